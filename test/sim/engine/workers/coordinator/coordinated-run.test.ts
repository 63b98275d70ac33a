import { describe, expect, test, vi } from 'vitest'
import { packDiagnostic } from '../../../../../src/sim/core/user-code/diagnostic.ts'
import { createLocalEngine } from '../../../../../src/sim/engine/traced/local-engine.ts'
import { createLocalRun } from '../../../../../src/sim/engine/traced/local-run.ts'
import { createCoordinatedRun } from '../../../../../src/sim/engine/workers/coordinator/coordinated-run.ts'
import { runShard } from '../../../../../src/sim/engine/workers/shard/shard-thread.ts'
import { DummyWorker } from '../../../../support/dummy-worker.ts'
import { at, type Scene, stage } from '../../../../support/scripted-nodes.ts'

/** n0 wakes in the middle of these rounds, which reveals the ones that are recomputed. */
const wakes = [0, 1, 63, 64, 65, 127, 128, 129].map((round) => 10 * round + 5)

/** A run in one worker, whose nodes are separate instances from those that the coordinator runs itself. */
function open(scene: Scene = {}) {
  const [here, there] = [stage({ wakes, ...scene }), stage({ wakes, ...scene })]
  const workers: DummyWorker[] = []
  const launch = () => {
    const [worker, thread] = [new DummyWorker(), new DummyWorker()]
    const to = (other: DummyWorker) => (message: unknown) =>
      void Promise.resolve(structuredClone(message)).then((copy) => other.says(copy))
    worker.postMessage = to(thread)
    thread.postMessage = to(worker)
    runShard(thread, () => there.registry)
    workers.push(worker)
    return worker
  }
  const crashed = vi.fn()
  return { ...here, run: createCoordinatedRun({ ...here, shards: 1, launch, crashed }), workers, crashed }
}

function openLocal(scene: Scene = {}) {
  const here = stage({ wakes, ...scene })
  return { ...here, run: createLocalRun(here.scenario, here.registry) }
}

const straight = (actions: Scene['actions'], rounds: number) =>
  createLocalEngine(stage({ wakes, actions })).run(10 * rounds)

describe.each([
  ['in workers', open],
  ['on one thread', openLocal],
])('a run %s', (_, begin) => {
  test.each([
    [63, 0],
    [64, 64],
    [127, 64],
    [129, 128],
  ])('recomputes round %i starting from round %i', async (round, first) => {
    const { run, calls } = begin()
    const chunks = [...(await run.advance(2)), ...(await run.advance(130))]
    calls.length = 0
    expect(await run.replay(round, round + 1)).toEqual([chunks[round]])
    expect(calls.find(({ does }) => does === 'wakes')?.tick).toBe(10 * first + 5)
  })

  test.each([
    [0, 0],
    [2, 3],
    [2, 19],
    [2, 20],
    [2, 33],
    [66, 12],
    [66, 640],
    [66, 652],
  ])('of %i rounds that is forked at tick %i equals a fresh run', async (rounds, tick) => {
    const before = [at(7, 'kill', { node: 2 }), at(670, 'restart', { node: 2, memory: true })]
    const actions = [...before, at(tick, 'offset')]
    const { run } = begin({ actions: before })
    await run.advance(rounds)
    const round = await run.fork(stage({ actions }).scenario, tick)
    const chunks = await run.advance(68)
    const whole = straight(actions, 68)
    expect([chunks[0]?.round, chunks.at(-1)]).toEqual([round, whole[67]])
    for (const again of [63, 67]) expect(await run.replay(again, again + 1)).toEqual([whole[again]])
  })

  test('recomputes nothing when forked at its current position', async () => {
    const { run, scenario, calls } = begin()
    await run.advance(2)
    calls.length = 0
    expect([await run.fork(scenario, 20), calls]).toEqual([2, []])
  })

  test('does not reuse checkpoints of an abandoned future', async () => {
    const { run } = begin()
    const actions = [at(12, 'kill')]
    await run.advance(66)
    await run.fork(stage({ actions }).scenario, 12)
    await run.advance(64)
    expect(await run.replay(64, 65)).toEqual(straight(actions, 65).slice(64))
  })
})

test('a run in workers rewinds only to the changed round', async () => {
  const { run, scenario } = open()
  await run.advance(4)
  expect(await run.fork(scenario, 29)).toBe(2)
})

test('nodes lost between two calls keep the same state as after a scheduled crash', async () => {
  const actions = [at(33, 'restart', { memory: true })]
  const { run, workers, crashed } = open({ actions })
  await run.advance(2)
  workers[0]?.throws('lost')
  expect(crashed.mock.calls[0]?.[0]).toEqual({ nodes: [0, 1, 2], tick: 20, message: 'lost' })
  const whole = straight([...[0, 1, 2].map((node) => at(20, 'crash', { node })), ...actions], 5)
  expect(await run.advance(5)).toEqual(whole.slice(2))
  expect(await run.replay(0, 5)).toEqual(whole)
})

test('a run in workers rewinds from the nearest checkpoint', async () => {
  const { run, scenario, deeds } = open()
  await run.advance(67)
  await run.fork(scenario, 660)
  expect(deeds()).toBe('645 wakes, 655 wakes')
})

test('a run on one thread keeps the checkpoints before a change', async () => {
  const { run, scenario, calls, deeds } = openLocal()
  expect(await run.advance(1)).toHaveLength(1)
  await run.advance(130)
  await run.fork(scenario, 1290)
  calls.length = 0
  await run.replay(64, 65)
  expect(deeds()).toBe('645 wakes')
})

test('a script crashes its node on every run, leaving the same state as on one thread', async () => {
  const list = stage({}).protocol.members
  const members: typeof list = (state, env) => {
    if (env.tick !== 15) return list(state, env)
    throw new Error(
      packDiagnostic({ code: 'no-sense', line: 0, column: 0, length: 0, piece: '', values: {} }),
    )
  }
  const { run, crashed, scenario, registry } = open({
    actions: [at(25, 'restart', { memory: true })],
    protocol: { members },
    hasText: true,
  })
  const whole = createLocalEngine({ scenario, registry })
  expect(await run.advance(4)).toEqual(whole.run(40))
  expect(crashed.mock.calls.map(([crash]) => crash)).toEqual(whole.crashes)
  expect(whole.crashes).toMatchObject([{ nodes: [0], recurs: true }])
})
