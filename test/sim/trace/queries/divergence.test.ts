import { describe, expect, test } from 'vitest'
import { EMPTY_DIGEST, foldDigest } from '../../../../src/sim/core/records/digest.ts'
import { type Scenario, withoutDefaults } from '../../../../src/sim/core/scenario.ts'
import { withValue } from '../../../../src/sim/core/scenario-variation.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { findTraceDivergence } from '../../../../src/sim/trace/queries/divergence.ts'
import { share } from '../../../support/cases.ts'
import { type Pen, traceBy, wordsBy } from '../../../support/handwritten-trace.ts'
import { drawScenario } from '../../../support/numbered-scenarios.ts'
import { digestOf, endTick, hear, play, scenarioOf, traceOf } from '../../../support/play.ts'

test('diverging runs are equal exactly up to the reported tick', () => {
  let parted = 0
  for (let number = 0; number < share(60) + 4; number++) {
    const { scenario, rounds } = drawScenario(number)
    const written = withoutDefaults(scenario, LOCAL_REGISTRY) as Readonly<Record<string, unknown>>
    const changed = scenarioOf(withValue(written, 'seed', scenario.seed + 1))
    const chunks = [play(scenario, rounds), play(changed, rounds)]
    const [one, other] = chunks.map((all) => traceOf(scenario, all))
    if (!one || !other) throw new Error('there are two traces')
    const end = endTick(scenario, rounds)
    const divergence = findTraceDivergence(one, other, end)
    expect(divergence === null).toBe(digestOf(chunks[0] ?? []) === digestOf(chunks[1] ?? []))
    if (divergence === null) continue
    parted++
    expect(one.digestAt(divergence.tick)).toEqual(other.digestAt(divergence.tick))
    expect(one.digestAt(divergence.tick + 1)).not.toEqual(other.digestAt(divergence.tick + 1))
    expect(findTraceDivergence(one, other, divergence.tick)).toBe(null)
  }
  expect(parted).toBeGreaterThan(2)
})

test('a node that picks another peer is named', () => {
  const scenarios = [7, 8].map((seed) => scenarioOf({ nodes: 6, seed }))
  const chunks = scenarios.map((scenario) => play(scenario, 4))
  const [one, other] = chunks.map((all, i) => traceOf(scenarios[i] ?? scenarioOf({}), all))
  const divergence = one && other ? findTraceDivergence(one, other, 40) : null
  const sends = chunks.map((all) => {
    const found: string[] = []
    hear(all, { send: (tick, from, _seq, to) => found.push(`${tick}: ${from} → ${to}`) })
    return found
  })
  const first = sends[0]?.findIndex((sent, i) => sent !== sends[1]?.[i]) ?? -1
  const lines = [divergence?.first, divergence?.second].map(
    (sent) => `${divergence?.tick}: ${sent?.node} → ${sent?.other}`,
  )
  expect(lines).toEqual(sends.map((found) => found[first]))
})

describe('where no event can be named', () => {
  const traceIn = (scenario: Scenario, rounds: number, budgetBytes?: number) =>
    traceOf(scenario, play(scenario, rounds), budgetBytes)
  const first = scenarioOf({ nodes: 6, seed: 7 })
  const nobody = { first: null, second: null }

  test('runs with different round lengths diverge at once', () => {
    const other = scenarioOf({ nodes: 6, seed: 7, params: { ticksPerRound: 20 } })
    expect(findTraceDivergence(traceIn(first, 4), traceIn(other, 4), 40)).toEqual({
      tick: 0,
      ...nobody,
    })
  })

  test('runs diverge at the start of the differing round if it was evicted', () => {
    const killed = scenarioOf({ nodes: 6, seed: 7, actions: [{ at: 34, kind: 'kill', node: 2 }] })
    expect(findTraceDivergence(traceIn(first, 40), traceIn(killed, 40), 400)).toMatchObject({ tick: 34 })
    const tight = traceIn(killed, 40, 5000)
    expect(tight.holds(3)).toBe(false)
    expect(findTraceDivergence(traceIn(first, 40), tight, 400)).toEqual({ tick: 30, ...nobody })
    expect(findTraceDivergence(tight, traceIn(first, 40), 400)).toEqual({ tick: 30, ...nobody })
  })
})

describe('two runs that began with three events', () => {
  type Write = (pen: Pen) => unknown
  const written = (...rounds: readonly Write[]) => {
    const trace = traceBy()
    let digest = EMPTY_DIGEST
    for (const words of [(pen: Pen) => pen.tick(0).up(0).up(1).up(2), ...rounds].map(wordsBy)) {
      digest = foldDigest(digest, words)
      trace.append({ round: trace.rounds, words, digest })
    }
    return trace
  }
  const ends =
    (tick: number, ...nodes: readonly number[]) =>
    (pen: Pen) =>
      nodes.reduce((next, node) => next.down(node), pen.tick(tick))
  const idle: Write = (pen) => pen.tick(11).wake(0)
  const quiet: Write = () => undefined

  test.each<[string, Write[], Write[], number, number, number | null]>([
    ['each has an event of its own', [ends(12, 0, 1)], [ends(12, 0, 2)], 12, 1, 2],
    ['one has an event more at the end', [ends(12, 0, 1)], [ends(12, 0)], 12, 1, null],
    ['one has an event more before a common one', [ends(12, 0, 1)], [ends(12, 1)], 12, 0, null],
    ['one has an event sooner', [ends(12, 0)], [ends(13, 0)], 12, 0, null],
    ['more differs than a turn in which nothing was done', [idle, ends(22, 0)], [quiet, quiet], 22, 0, null],
  ])('diverge where %s', (_, here, there, tick, node, itsNode) => {
    const [one, other] = [written(...here), written(...there)]
    const [own, its] = [{ node }, itsNode === null ? null : { node: itsNode }]
    expect(findTraceDivergence(one, other, tick + 1)).toMatchObject({ tick, first: own, second: its })
    expect(findTraceDivergence(other, one, 99)).toMatchObject({ tick, first: its, second: own })
    expect(findTraceDivergence(one, other, tick)).toBeNull()
  })

  test('do not diverge in a round that only one of them has', () => {
    for (const second of [idle, quiet])
      expect(findTraceDivergence(written(second, ends(22, 0)), written(quiet), 99)).toBeNull()
  })
})

test.each([0, 1, 2, 3, 38])(
  'runs that diverge in round %i still report that round once the first rounds are evicted',
  (round) => {
    const [one, other] = [[], [{ at: 10 * round, kind: 'kill', node: 1 }]].map((actions) => {
      const scenario = scenarioOf({ nodes: 3, actions })
      return traceOf(scenario, play(scenario, 40), 5000)
    })
    expect(one && other && findTraceDivergence(one, other, 400)).toMatchObject({
      tick: 10 * round,
    })
  },
)
