import { expect, onTestFinished, test } from 'vitest'
import { addNode } from '../../src/app/playground/commands.ts'
import { withSetting } from '../../src/app/playground/controls/changes.ts'
import { defaultScenario } from '../../src/session/default-scenario.ts'
import { ORIGINAL_SYSTEM } from '../../src/session/original-system.ts'
import { UNKNOWN } from '../../src/sim/core/members/belief.ts'
import { WORKER_REGISTRY } from '../../src/sim/engine/browser-registry.ts'
import { slowTest, someOf } from '../support/cases.ts'
import { openLocalCluster } from '../support/local-cluster.ts'
import { openLocalRun } from '../support/open-run.ts'
import { pickProtocol } from '../support/pick-protocol.ts'
import { scenarioOf } from '../support/play.ts'

function open(raw: object) {
  const run = openLocalRun(scenarioOf(raw), {
    startWorkers(shards) {
      const cluster = openLocalCluster(shards)
      onTestFinished(() => cluster.dispose())
      return cluster
    },
  })
  return { run, scenario: () => run.store.get().scenario }
}

test.each([{ params: { tFailMs: 2000 } }, { protocol: 'swim' }])(
  'a small size after a large one has the earlier settings again: %j',
  async (raw) => {
    const { run, scenario } = open(raw)
    const before = scenario().params
    await run.resize(300)
    expect(scenario().params).not.toEqual(before)
    await run.resize(12)
    expect(scenario().nodes).toBe(12)
    expect(scenario().params).toEqual(before)
  },
)

/** The visitor's opening, and the timeouts that it has after each of these sizes. */
function visit() {
  const { run, scenario } = open(defaultScenario(WORKER_REGISTRY, 5))
  const timeoutsAt = async (...sizes: number[]) => {
    const timeouts = []
    for (const nodes of sizes) {
      await run.resize(nodes)
      timeouts.push(scenario().params.tFailMs)
    }
    return timeouts
  }
  const set = (name, value) => run.rerun((base) => withSetting(base, name, value, run.registry))
  return { run, scenario, timeoutsAt, set }
}

test.each(
  someOf(
    [
      ['timestamps', [2000, 3000, 4500, 2000]],
      ['heartbeats', [5000, 6000, 7500, 4500]],
    ],
    1,
  ),
)('the timeout of %s follows the size, there and back', async (protocol, expected) => {
  const { run, scenario, timeoutsAt } = visit()
  await pickProtocol(run, protocol)
  const first = scenario().params
  expect(await timeoutsAt(12, 64, 300, 5)).toEqual(expected)
  expect(scenario().params).toEqual(first)
})

test('φ accrual keeps its threshold, and accepts a longer pause in a larger cluster', async () => {
  const { run, scenario } = visit()
  await pickProtocol(run, 'phi')
  for (const [nodes, pauseMs] of [
    [12, 0],
    [64, 500],
    [5, 0],
  ]) {
    await run.resize(nodes)
    expect(scenario().params).toMatchObject({ threshold: 8, pauseMs })
  }
})

test.each([1000, 3000, 5000])('a timeout of %i ms that the user set stays at every size', async (ms) => {
  const { timeoutsAt, set } = visit()
  await set('tFailMs', ms)
  expect(await timeoutsAt(64, 12, 300, 5)).toEqual([ms, ms, ms, ms])
})

test('the timeout that suits 12 nodes is the user’s if it was set for 64', async () => {
  const { timeoutsAt, set } = visit()
  await timeoutsAt(64)
  await set('tFailMs', 2000)
  expect(await timeoutsAt(12, 64)).toEqual([2000, 2000])
})

test('the timeout goes on following after another setting has changed, and suits that too', async () => {
  const { timeoutsAt, set } = visit()
  await set('exchange', 'push')
  expect(await timeoutsAt(64, 5)).toEqual([6000, 2000])
})

test('adding nodes does not make the timeout the user’s', async () => {
  const { run, timeoutsAt } = visit()
  await timeoutsAt(16)
  addNode(run)
  expect(await timeoutsAt(64)).toEqual([3000])
})

test('where the original system gives way to gossip, it gets the timeout for that', async () => {
  const { run, scenario } = open({ ...ORIGINAL_SYSTEM, nodes: 5 })
  await run.resize(12)
  expect(scenario().params).toMatchObject(ORIGINAL_SYSTEM.params)
  await run.resize(64)
  expect(scenario().params).toMatchObject({ spread: 'gossip', tFailMs: 6000 })
})

test('a timeout that the user set for a large cluster stays at a small size', async () => {
  const { run, scenario } = open({ params: { tFailMs: 2000 } })
  await run.resize(300)
  await run.load({ ...scenario(), params: { ...scenario().params, tFailMs: 7000 } })
  await run.resize(12)
  expect(scenario()).toMatchObject({ nodes: 12, params: { tFailMs: 7000 } })
})

async function skipped(raw: object, round = 0) {
  const { run } = open({ nodes: 5, ...raw })
  await run.player.step(round)
  await run.resize(12)
  return { round: run.player.store.get().cursorTick / run.trace.ticksPerRound, frame: run.frameAtCursor() }
}

test.each(['timestamps', 'heartbeats', 'swim', 'redis'])(
  'with %s, every list is then full',
  async (protocol) => {
    const { round, frame } = await skipped({ protocol })
    expect(frame.beliefs).not.toContain(UNKNOWN)
    expect(round).toBeLessThan(20)
  },
)

test.each(['rumour', 'push-sum', 'anti-entropy'])('%s stays at its start', async (protocol) => {
  expect((await skipped({ protocol })).round).toBe(0)
})

test('it opens at the same round, however far the old run’s faults were watched', async () => {
  const actions = [{ at: 100, kind: 'kill', node: 3 }]
  expect((await skipped({ actions }, 50)).round).toBe(12)
})

test('it gives way to the user', async () => {
  const run = openLocalRun(scenarioOf({ protocol: 'heartbeats', nodes: 12 }))
  const skipping = run.resize(5)
  void run.player.seek(3)
  await skipping
  expect(run.player.store.get().cursorTick).toBe(3)
})

test('a fault that is injected at once comes after the join', async () => {
  const [calm, hasty] = [open({ nodes: 4 }), open({ nodes: 4 })]
  await calm.run.resize(24)
  const kill = { kind: 'kill', node: 1 }
  void hasty.run.resize(24)
  expect(await hasty.run.inject(kill)).toEqual(await calm.run.inject(kill))
  expect(hasty.scenario().actions).toMatchObject([{ at: 140 }])
})

test.each([64, 300])(
  'relay gives way to gossip at %i nodes, says so, and returns at a small size',
  async (nodes) => {
    const { run, scenario } = open({ nodes: 5, params: { spread: 'relay' } })
    await run.resize(nodes)
    expect(scenario()).toMatchObject({ nodes, params: { spread: 'gossip' } })
    expect(run.store.get().error).toEqual({ code: 'relay-replaced', values: { maximum: 24 } })
    await run.resize(5)
    expect(scenario().params.spread).toBe('relay')
    expect(run.store.get().error).toBeNull()
  },
)

test('controls count from the new size at once', async () => {
  const { run, scenario } = open({ params: { exchange: 'push-pull', tFailMs: 2000 } })
  const resizing = run.resize(64)
  for (let presses = 0; presses < 4; presses++) {
    const next = run.store.get().wantedScenario.params.tFailMs + 250
    void run.rerun((base) => withSetting(base, 'tFailMs', next, run.registry))
  }
  for (let clicks = 0; clicks < 3; clicks++) addNode(run)
  await resizing
  expect(scenario()).toMatchObject({ nodes: 67, params: { tFailMs: 4000 } })
})

test('the earlier settings also return after Undo and Redo', async () => {
  const { run, scenario } = open({ params: { tFailMs: 2000 } })
  await Promise.all([run.resize(300), run.resize(12), run.undo(), run.undo(), run.redo()])
  expect(scenario().params.tFailMs).toBeGreaterThan(2000)
  await run.resize(12)
  expect(scenario().params.tFailMs).toBe(2000)
})

for (const protocol of ['timestamps', 'heartbeats', 'swim', 'redis', 'phi', 'all-to-all'])
  slowTest(`from the opening page, ${protocol} has joined at 5, 12 and 64 nodes`, async () => {
    const run = openLocalRun(defaultScenario(WORKER_REGISTRY))
    await pickProtocol(run, protocol)
    for (const nodes of [5, 12, 64]) {
      await run.resize(nodes)
      expect(run.frameAtCursor().beliefs).not.toContain(UNKNOWN)
    }
  })
