import { expect, test } from 'vitest'
import { type CrowdSummary, summariseCrowd } from '../../../../src/app/playground/crowd/summary.ts'
import type { CrowdState, RoundSample } from '../../../../src/session/crowd/crowd.ts'
import { spreadTheory } from '../../../../src/sim/core/spread-theory.ts'
import { createCrowdEngine } from '../../../../src/sim/engine/fast/large-cluster.ts'
import { readRoundSample } from '../../../../src/sim/engine/fast/round-sample.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { scenarioOf } from '../../../support/play.ts'

const NODES = 32
const MEMBER = 20
const THEORY = spreadTheory(NODES, 'push', 1)
const [T_FAIL, T_CLEANUP] = [20, 40]

/** Runs a large timestamps cluster, and summarises its samples at the end of any round. */
function run(rounds: number, ...actions: object[]): (round: number) => CrowdSummary {
  const params = { tFailMs: T_FAIL * 250, tCleanupMs: T_CLEANUP * 250 }
  return tell(rounds, { params, actions })
}

/** The same for any large cluster. `marks` gives the rounds at which the user began to follow an update. */
function tell(rounds: number, said: object, marks: readonly number[] = [0]): (round: number) => CrowdSummary {
  const scenario = scenarioOf({ nodes: NODES, seed: 3, ...said })
  const engine = createCrowdEngine(scenario, LOCAL_REGISTRY)
  const samples = Array.from({ length: rounds + 1 }, (_, round) => {
    engine.run(round * scenario.params.ticksPerRound)
    return readRoundSample(engine, MEMBER, round)
  })
  const state = { scenario, marks, samples, theory: THEORY } as unknown as CrowdState
  return (round) => summariseCrowd(state, samples[round] as RoundSample)
}

test('reports when a member failed and who detected it first', () => {
  const at = run(60, { at: 200, kind: 'kill', node: MEMBER }, { at: 550, kind: 'heal' })
  expect(at(20).detection).toBe(null)
  expect(at(21).detection).toEqual({ round: 20, doubts: 0, first: null })
  const { first } = at(50).detection ?? {}
  expect(first?.round).toBeGreaterThanOrEqual(20 + T_FAIL)
  expect(first?.nodes.length).toBeGreaterThan(0)
  // Later actions do not change that.
  expect(at(60).detection).toEqual(at(50).detection)
})

test('the sides of a healed partition count as apart until they reconnect', () => {
  const at = run(
    90,
    { at: 200, kind: 'partition', members: '0-15' },
    { at: 500, kind: 'heal' },
    { at: 850, kind: 'region', members: '0-7' },
  )
  expect([19, 25, 49, 52, 80, 88].map((round) => at(round).division?.kind)).toEqual([
    undefined,
    'cut',
    'cut',
    'apart',
    undefined,
    'far',
  ])
})

test('a partition counts as healed from its end until the next action', () => {
  const at = run(
    8,
    { at: 20, kind: 'partition', members: '0-15' },
    { at: 40, kind: 'heal' },
    { at: 60, kind: 'kill', node: 1 },
  )
  expect([1, 3, 5, 7].map((round) => at(round).healing !== null)).toEqual([false, false, true, false])
})

test('a node restarted long after a partition is suspected by all, and the sides are not apart', () => {
  const at = run(
    200,
    { at: 200, kind: 'partition', members: '0-15' },
    { at: 500, kind: 'heal' },
    { at: 1200, kind: 'kill', node: MEMBER },
    { at: 1800, kind: 'restart', node: MEMBER },
  )
  const back = [180, 181, 182].map(at).find(({ counts }) => counts.doubts > 0)
  expect(back?.counts.doubts, 'somebody has not heard of it yet').toBeGreaterThan(0)
  expect([180, 181, 182, 183].map((round) => at(round).division)).toEqual([null, null, null, null])
})

test('suspects are still contacted, so the sides of a partition are not apart', () => {
  const actions = [
    { at: 200, kind: 'partition', members: '0-15' },
    { at: 260, kind: 'heal' },
  ]
  const at = tell(20, { seed: 1, protocol: 'swim', params: { ticksPerRound: 20, acquainted: true }, actions })
  const after = [13, 14, 15].map(at)
  expect(Math.max(...after.map(({ counts }) => counts.doubts))).toBeGreaterThan(NODES / 4)
  expect(after.map(({ division }) => division)).toEqual([null, null, null])
})

test('a false positive before a failure does not count as detecting it', () => {
  const at = run(75, { at: 200, kind: 'partition', members: '0-15' }, { at: 450, kind: 'kill', node: MEMBER })
  expect(at(44).counts.doubts, 'the other side').toBe(16)
  expect(at(50).detection).toEqual({ round: 45, doubts: NODES / 2, first: null })
  const { first } = at(75).detection ?? {}
  expect(first?.round).toBeGreaterThanOrEqual(45 + T_FAIL)
  expect(first?.nodes.filter((node) => node < 16)).toEqual([])
})

test('silence is measured from its start whatever is followed later, and a paused member issues no update', () => {
  const params = { tFailMs: T_FAIL * 250, tCleanupMs: T_CLEANUP * 250 }
  const cut = tell(34, { params, actions: [{ at: 200, kind: 'partition', members: '0-15' }] }, [0, 30])
  expect(cut(33)).toMatchObject({ timeoutRounds: T_FAIL - 10, since: { round: 30 }, makesUpdates: true })
  const frozen = tell(34, { params, actions: [{ at: 200, kind: 'freeze', node: MEMBER }] }, [0, 30])
  expect(frozen(33)).toMatchObject({ timeoutRounds: null, makesUpdates: false })
  const killed = tell(34, { protocol: 'swim', actions: [{ at: 200, kind: 'kill', node: MEMBER }] })
  expect(killed(33).timeoutRounds, 'silence alone tells SWIM nothing').toBe(null)
})

test('the curve starts from the existing suspicions, not from zero', () => {
  const at = run(52, { at: 200, kind: 'partition', members: '0-15' }, { at: 500, kind: 'loss' })
  const [made, ...points] = at(52).points
  expect(made).toMatchObject({ rounds: 0, having: 1, doubts: 16 })
  expect(points.map(({ rounds }) => rounds)).toEqual([1, 2])
})

test.each([
  ['freeze', 'frozen'],
  ['freeze thaw', 'up'],
  ['leave', 'left'],
  ['leave kill', 'left'],
  ['kill leave', 'down'],
  ['freeze leave kill', 'down'],
  ['leave restart crash', 'down'],
])('after “%s” the member is reported as %s', (kinds, condition) => {
  const at = run(2, ...kinds.split(' ').map((kind, i) => ({ at: 10 + i, kind, node: MEMBER })))
  expect([at(1).condition, at(2).condition]).toEqual(['up', condition])
})

test('lists the active faults, except those that are described in detail', () => {
  const at = run(
    3,
    { at: 1, kind: 'offset', node: MEMBER, forTicks: 25 },
    { at: 2, kind: 'freeze', node: MEMBER },
    { at: 3, kind: 'freeze', node: 1 },
    { at: 4, kind: 'partition', members: '0-15' },
  )
  expect([0, 2, 3].map((round) => at(round).faults.map(({ from }) => from))).toEqual([[], [1, 3], [3]])
})

test('an update blocked by a partition is followed after healing until it has crossed', () => {
  const at = run(40, { at: 150, kind: 'partition', members: '0-15' }, { at: 320, kind: 'heal' })
  expect(at(33).stamp).toBe(at(32).stamp)
  expect(at(32).counts.having).toBeLessThanOrEqual(NODES / 2)
  expect(at(40).counts.having).toBeGreaterThan(NODES / 2)
  expect(at(40).theory, 'arithmetic knows nothing of what held it up').toBe(null)
})

test('the curve marks the round in which a partition healed', () => {
  const at = run(40, { at: 100, kind: 'partition', members: '0-15' }, { at: 350, kind: 'heal' })
  expect([34, 36, 40].map((round) => at(round).healing)).toEqual([null, 25, 25])
})

test('a node that suspected a member and then received its last update detects the failure with the others', () => {
  const at = run(
    90,
    { at: 150, kind: 'partition', members: '0-15' },
    { at: 400, kind: 'heal' },
    { at: 540, kind: 'kill', node: MEMBER },
  )
  const { doubts = 0, first } = at(90).detection ?? {}
  expect(doubts).toBeGreaterThan(0)
  const round = first?.round ?? 0
  expect(first?.nodes.length).toBe(at(round).counts.doubts - at(round - 1).counts.doubts)
  expect(first?.nodes.length).toBeGreaterThan(NODES - 1 - doubts)
})

test('the network is impaired while a link fault is active, but not by a kill', () => {
  const at = run(6, { at: 0, kind: 'kill', node: 1 }, { at: 25, kind: 'loss', percent: 10, forTicks: 20 })
  expect([2, 3, 4, 5].map((round) => at(round).hasFault)).toEqual([false, true, true, false])
})

test('a partition of one transport is an active fault and draws no wall', () => {
  const at = run(4, { at: 10, kind: 'partition', members: '0-15', transport: 'streams', forTicks: 15 })
  expect(at(2)).toMatchObject({
    division: null,
    faults: [{ action: { kind: 'partition' } }],
    hasFault: true,
  })
  expect(at(4).healing).toBe(null)
})
