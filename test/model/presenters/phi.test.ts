/** The φ that is drawn equals the φ that the node would compute, at the cursor and along the whole curve. */
import { describe, expect, test } from 'vitest'
import { phiDuring, phiIn, phiRules } from '../../../src/model/presenters/phi-values.ts'
import { type PhiRules, scaledPhi } from '../../../src/sim/core/math/phi.ts'
import { ABSENT } from '../../../src/sim/core/members/belief.ts'
import type { Scenario } from '../../../src/sim/core/scenario.ts'
import { clockAt, type TimeBase } from '../../../src/sim/core/time/clock.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../../src/sim/engine/traced/local-engine.ts'
import { phiAt } from '../../../src/sim/protocols/phi/arrivals.ts'
import type { PhiState } from '../../../src/sim/protocols/phi/state.ts'
import { emptyFrame } from '../../../src/sim/trace/frame.ts'
import { silencesOf } from '../../../src/sim/trace/queries/silences.ts'
import { play, scenarioOf, traceOf } from '../../support/play.ts'

const NODES = 5
const ROUNDS = 90

const scenarioIn = (form: string): Scenario =>
  scenarioOf({
    protocol: 'phi',
    nodes: NODES,
    seed: 3,
    params: { form, window: 20, estimateMs: 500 },
    actions: [
      { at: 300, kind: 'kill', node: 2 },
      { at: 650, kind: 'restart', node: 2 },
      { at: 700, kind: 'restart', node: 4 },
    ],
  })

/** Returns the φ that `observer` would compute for `subject` just before a tick, or null if it is unknown. */
function truePhi(state: PhiState, subject: number, nowMs: number, rules: PhiRules): number | null {
  const arrivals = state.arrivals[subject]
  if (arrivals === undefined || state.stamps[subject] === ABSENT) return null
  const value = phiAt(arrivals, nowMs, rules)
  return value === null ? null : Math.max(0, scaledPhi(value, rules.form))
}

function expectSame(found: number | null, wanted: number | null, where: string): void {
  if (found === wanted) return
  // Notes are rounded to a µs.
  const close = Math.abs((found ?? Number.NaN) - (wanted ?? Number.NaN)) <= 1e-4 * Math.max(1, wanted ?? 0)
  if (!close) throw new Error(`${where}: ${found} is drawn and ${wanted} is true`)
}

describe.each(['cassandra', 'pekko', 'chitchat'])('as implemented by %s', (form) => {
  const scenario = scenarioIn(form)
  const rules = phiRules(scenario.params) as PhiRules
  const timeBase: TimeBase = scenario.params
  const clock = { at: (tick: number): number => clockAt(tick, timeBase) }
  /** By tick, observer and subject. */
  const truth = new Map<string, number | null>()
  const engine = createLocalEngine({ scenario, registry: LOCAL_REGISTRY, records: false })
  for (let tick = 1; tick <= ROUNDS * 10; tick++) {
    engine.run(tick)
    engine.hosts.forEach((host, observer) => {
      const state = host?.snapshot().state as PhiState | undefined
      for (let subject = 0; state && subject < NODES; subject++)
        truth.set(`${tick}/${observer}/${subject}`, truePhi(state, subject, clockAt(tick, timeBase), rules))
    })
  }

  test('φ at the cursor is what the node would compute', () => {
    const trace = traceOf(scenario, play(scenario, ROUNDS))
    const frame = emptyFrame(NODES, 2)
    for (let tick = 1; tick < ROUNDS * 10; tick += 7) {
      trace.seek(frame, tick)
      for (let pair = 0; pair < NODES * NODES; pair++) {
        const [observer, subject] = [Math.floor(pair / NODES), pair % NODES]
        if (observer === subject || frame.up[observer] !== 1 || frame.stamps[pair] === ABSENT) continue
        const wanted = truth.get(`${tick}/${observer}/${subject}`) as number | null
        expectSame(phiIn(frame, pair, rules, clock), wanted, `tick ${tick}, ${observer} of ${subject}`)
      }
    }
  })

  test('φ on the curve is what the node computed then', () => {
    const trace = traceOf(scenario, play(scenario, ROUNDS))
    let compared = 0
    for (const cursor of [250, 395, 660, 899]) {
      const first = Math.max(0, Math.floor(cursor / 10) - 40)
      for (let subject = 0; subject < NODES; subject++)
        silencesOf(trace, subject, first, cursor).forEach((silences, observer) => {
          for (const silence of observer === subject ? [] : silences)
            for (let tick = silence.fromTick + 1; tick <= silence.untilTick; tick++) {
              compared++
              const wanted = truth.get(`${tick}/${observer}/${subject}`) as number | null
              const where = `cursor ${cursor}, tick ${tick}, ${observer} of ${subject}`
              expectSame(phiDuring(silence, tick, rules, clock), wanted, where)
            }
        })
    }
    expect(compared).toBeGreaterThan(5000)
  })
})

test('other protocols have no φ', () =>
  expect(phiRules(scenarioOf({ protocol: 'timestamps' }).params)).toBeNull())
