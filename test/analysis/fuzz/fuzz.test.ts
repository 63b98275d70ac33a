import { describe, expect, test } from 'vitest'
import { fuzzCaseLink, fuzzPassed, runFuzzer } from '../../../src/analysis/fuzz/fuzz.ts'
import { checkFuzzCase, generateFuzzCase } from '../../../src/analysis/fuzz/fuzz-case.ts'
import { readFragment, writeFragment } from '../../../src/session/share/link.ts'
import type { Fault } from '../../../src/sim/core/actions/fault.ts'
import { randomFaults } from '../../../src/sim/core/actions/random-faults.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { type Invariant, InvariantViolation } from '../../../src/sim/invariants/invariant.ts'
import { INVARIANTS } from '../../../src/sim/invariants/registry.ts'
import { IS_FULL, share, slowTest } from '../../support/cases.ts'
import { cli } from '../../support/cli.ts'
import { scenarioOf } from '../../support/play.ts'

const MANY = 2000
const SCHEDULES = Math.max(10, share(MANY))
/** Fewer would not cover every kind of fault. */
const SHOWS_KINDS = SCHEDULES >= 50
const FEW = IS_FULL ? 20 : 2
/** Faults that take effect only when they coincide with something else, so a few schedules may miss them. */
const RARE = ['thaw', 'remove', 'sync', 'drop', 'delay', 'deliver', 'duplicate', 'flip', 'healed partition']
const spared = SCHEDULES < MANY ? RARE : []
/** Each new kind of fault changes what a few schedules draw, so one or two may be missing. */
const MISSABLE = SCHEDULES < MANY ? 2 : 0

describe('the fuzzer', () => {
  const exceptions = spared.length > 0 ? `, but for ${spared.join(', ')}` : ''
  const shown = SHOWS_KINDS ? `, and each kind of fault takes hold${exceptions}` : ''
  slowTest(
    `finds no violation in ${SCHEDULES} cases${shown}`,
    () => {
      const report = runFuzzer(1, SCHEDULES)
      expect(report.broken).toEqual([])
      if (!SHOWS_KINDS) return
      expect(report.missing.filter((what) => !spared.includes(what)).slice(MISSABLE)).toEqual([])
      expect(Object.keys(report.happened)).toEqual(
        expect.arrayContaining([...LOCAL_REGISTRY.faults.map(({ kind }) => kind), ...RARE.slice(-1)]),
      )
    },
    120_000,
  )

  // One fuzzed run in 100,000 hit this: a stamp learned under a second name surfaces when the first name's
  // holder dies.
  test('reports no invented stamp for a node that has had two names', () => {
    const params = {
      dialect: 'serf',
      indirectChecks: 0,
      updatesPerMessage: 2,
      deadReclaimMs: 76,
      ticksPerRound: 4,
    }
    const actions = [
      { at: 0, kind: 'crash', node: 2 },
      { at: 20, kind: 'leave', node: 0 },
      { at: 37, kind: 'restart', node: 4 },
      { at: 39, kind: 'garble', to: '0,1,3', percent: 66 },
      { at: 51, kind: 'conflict', node: 1, other: 2 },
    ]
    const scenario = scenarioOf({ protocol: 'swim', nodes: 5, seed: 2_425_354_662, params, actions })
    expect(checkFuzzCase({ scenario, rounds: 30 }, LOCAL_REGISTRY, INVARIANTS).violation).toBeNull()
  })

  test('is deterministic', () => {
    const { digest } = runFuzzer(9, FEW)
    expect(runFuzzer(9, FEW).digest).toBe(digest)
    expect(runFuzzer(10, FEW).digest).not.toBe(digest)
  })

  test('fails on a violation, with a link to the round and a minimal set of faults', () => {
    const noCrash: Invariant = {
      name: 'no crash',
      sentence: 'no node crashes',
      check({ scenario }) {
        const crash = scenario.actions.find(({ kind }) => kind === 'crash')
        if (crash) throw new InvariantViolation('a node crashed', crash.at)
      },
    }
    const report = runFuzzer(1, 20, LOCAL_REGISTRY, [noCrash])
    expect(fuzzPassed(report)).toBe(false)
    const [first] = report.broken
    expect(first).toMatchObject({ law: 'no crash', message: 'a node crashed', faults: 1 })
    const opened = readFragment(first?.link ?? '', LOCAL_REGISTRY)
    if (!opened.ok) throw new Error('the link does not open')
    const { scenario, tick } = opened.value
    const [crash] = scenario.actions
    expect(crash?.kind).toBe('crash')
    expect(Math.floor((crash?.at ?? 0) / scenario.params.ticksPerRound)).toBe(
      tick / scenario.params.ticksPerRound,
    )
  })

  slowTest('fails when a run throws', () => {
    const passes = (): never => {
      throw new Error('boom')
    }
    const faults = LOCAL_REGISTRY.faults.map((fault) =>
      fault.category === 'omission' ? lasting({ ...fault, passes }) : fault,
    )
    const registry = { ...LOCAL_REGISTRY, faults }
    const report = runFuzzer(1, 60, registry)
    expect(report.broken[0]).toMatchObject({ law: 'exception', message: 'boom' })
    expect(report.broken[0]?.faults).toBeLessThanOrEqual(5)
  })

  test('fails when coverage is incomplete', async () => {
    expect(fuzzPassed(runFuzzer(1, 1))).toBe(false)
    const { stdout, code } = await cli(['storm', '--schedules', '1'])
    expect(code).toBe(1)
    expect(JSON.parse(stdout).missing.length).toBeGreaterThan(5)
  })

  test('writes the same links as the page', () => {
    const schedule = generateFuzzCase(1, 3, LOCAL_REGISTRY)
    const { scenario } = schedule
    const tick = 2 * scenario.params.ticksPerRound
    const opened = readFragment(fuzzCaseLink(schedule, tick + 1), LOCAL_REGISTRY)
    expect(opened).toMatchObject({ ok: true, value: { scenario, tick } })
    const own = { scenario, tick, viewState: { view: 'graph' }, digest: null }
    expect(readFragment(writeFragment(own, LOCAL_REGISTRY), LOCAL_REGISTRY)).toEqual(opened)
  })
})

describe('a random fault schedule', () => {
  const plan = { faults: LOCAL_REGISTRY.faults, nodes: 12, seed: 7, from: 100, until: 500, count: 40 }

  test('has about the requested number of faults, sorted and within the time range', () => {
    const actions = randomFaults(plan)
    expect(actions.length).toBeGreaterThan(30)
    expect([...actions].sort((a, b) => a.at - b.at)).toEqual(actions)
    for (const { at } of actions) expect(at >= 100 && at < 500).toBe(true)
    expect(new Set(actions.map(({ kind }) => kind)).size).toBeGreaterThan(15)
  })

  test('is the same for the same seed', () => {
    expect(randomFaults(plan)).toEqual(randomFaults(plan))
    expect(randomFaults({ ...plan, seed: 8 })).not.toEqual(randomFaults(plan))
  })
})

/** A permanent fault. */
function lasting(fault: Fault): Fault {
  const forTicks = {
    kind: 'number',
    name: 'forTicks',
    unit: 'ticks',
    default: 0,
    minimum: 0,
    maximum: 0,
  } as const
  return { ...fault, fields: [forTicks] }
}
