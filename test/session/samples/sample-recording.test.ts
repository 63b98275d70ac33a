/** Round samples show the same run as a full trace, and links and files carry them. */
import { afterEach, expect, test } from 'vitest'
import { playgroundStateOf, readFrame } from '../../../src/app/api/state.ts'
import { megabytesToConfirm, withLargeClusters, workersOn } from '../../../src/session/samples/limits.ts'
import { shardsFor } from '../../../src/session/samples/runner.ts'
import { openRun, type Run } from '../../../src/session/session.ts'
import { writeLink } from '../../../src/session/share/link.ts'
import { readScenario, type Scenario } from '../../../src/sim/core/scenario.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { createLocalRun } from '../../../src/sim/engine/traced/local-run.ts'
import type { ClusterWorkers } from '../../../src/sim/engine/workers/large-cluster/cluster-workers.ts'
import { openLocalCluster } from '../../support/local-cluster.ts'
import { drawAt, openFile, openLocalRun, stateOf } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'
import { SMALL_REGISTRY } from './stub-cluster.ts'

const DESKTOP = { cores: 1, isPhone: false }
const clusters: ClusterWorkers[] = []
const OPTIONS = {
  registry: WORKER_REGISTRY,
  startEngine: (scenario: Scenario) => createLocalRun(scenario, WORKER_REGISTRY),
  startWorkers(shards: number): ClusterWorkers {
    clusters.push(openLocalCluster(shards))
    return clusters.at(-1) as ClusterWorkers
  },
}
afterEach(() => {
  for (const cluster of clusters.splice(0)) cluster.dispose()
})

const FAST = [
  { at: 20, kind: 'kill', node: 1 },
  { at: 25, kind: 'freeze', node: 2, forTicks: 30 },
  { at: 40, kind: 'restart', node: 3 },
  { at: 60, kind: 'restart', node: 1 },
]
const SLOW = [
  { at: 10, kind: 'freeze', node: 5 },
  { at: 30, kind: 'leave', node: 4 },
  { at: 35, kind: 'join', node: 7, through: 0 },
  { at: 50, kind: 'thaw', node: 5 },
]

test.each([
  ['timestamps', FAST, 2],
  ['heartbeats', FAST, 1],
  ['swim', FAST, 3],
  ['timestamps', SLOW, 1],
  ['swim', SLOW, 1],
])(
  '%s has the states, events, rows and columns of its full trace (%#)',
  async (protocol, actions, workers) => {
    const scenario = scenarioOf({ protocol, nodes: 8, actions })
    const device = { ...DESKTOP, workers }
    const runs = [
      openLocalRun(scenario, { ...OPTIONS, registry: SMALL_REGISTRY, device }),
      openLocalRun(scenario),
    ]
    const read = async (run: Run, tick: number) => {
      await drawAt(run, tick)
      const { up, frozen, sinceTick, reason } = run.frame
      const isProcessEvent = (kind: string): boolean => ['down', 'up', 'froze', 'resumed'].includes(kind)
      return {
        state: playgroundStateOf(run),
        nodes: [...up].map((isUp, node) => [isUp, frozen[node], sinceTick[node], isUp || reason[node]]),
        events: run.events.flatMap((event) =>
          isProcessEvent(event.kind) ? `${event.tick} ${event.kind}` : [],
        ),
        row: await readFrame(run, { observer: 6 }),
        column: await readFrame(run, { subject: 1 }),
      }
    }
    for (const tick of [20, 40, 100, 60]) {
      const [sampled, traced] = await Promise.all(runs.map((run) => read(run, tick)))
      expect(sampled, `at tick ${tick}`).toEqual(traced)
    }
    expect(runs.map(({ kind }) => kind)).toEqual(['samples', 'trace'])
  },
)

test('a removed or changed action that is still to come takes effect in the running cluster', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 300, actions: [{ at: 20, kind: 'kill', node: 1 }] }), OPTIONS)
  await run.player.step(1)
  await run.edit(0, { at: 20, kind: 'kill', node: 2 })
  await drawAt(run, 30)
  expect([...run.frame.up.subarray(0, 3), clusters.length]).toEqual([1, 1, 0, 1])
  expect(await readFrame(run, undefined)).toMatchObject({ error: { code: 'frame-too-large' } })
  for (const part of [null, {}, { node: 1 }, { observer: 1, subject: 2 }, { subject: 300 }])
    expect((await readFrame(run, part)).ok).toBe(false)
})

test('a link and a file carry a large cluster, and undo crosses between the engines', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 5 }), OPTIONS)
  await run.player.step(2)
  await run.compare({ changes: [] })
  await run.load({ nodes: 300 })
  await run.player.step(2)
  await run.inject({ kind: 'kill', node: 7 })
  const [fragment, file] = [run.fragment(), run.fileText()]
  if (!fragment.ok || !file.ok) throw new Error('the run could not be shared')
  const [linked, loaded] = [openRun(fragment.value, OPTIONS), openRun('', OPTIONS)]
  await Promise.all([linked.opened, openFile(loaded, file.value)])
  const { scenario } = run.store.get()
  for (const other of [linked, loaded])
    expect(stateOf(other)).toMatchObject({
      kind: 'samples',
      scenario,
      cursorTick: 30,
      focus: 7,
      twin: null,
      error: null,
    })
  await run.undo()
  await run.undo()
  expect(stateOf(run)).toMatchObject({
    kind: 'trace',
    cursorTick: 20,
    scenario: { nodes: 5 },
    twin: { changes: [] },
  })
  await run.redo()
  await run.redo()
  expect(stateOf(run)).toMatchObject({ kind: 'samples', scenario, cursorTick: 30, twin: null })
})

test('a #crowd= link opens at its round, focus member, selected node and followed update', async () => {
  const open = async (raw: object) => {
    const run = openRun(writeLink('crowd', JSON.stringify(raw)), OPTIONS)
    await run.opened
    return stateOf(run)
  }
  const scenario = { nodes: 300 }
  expect(await open({ scenario, member: 5, close: 3, round: 4, marks: [0, 2, 9] })).toMatchObject({
    scenario,
    cursorTick: 40,
    focus: 5,
    selected: 3,
    followed: { member: 5, round: 2 },
  })
  const odd = { scenario, member: 300, close: -1, marks: ['x', 1e9], round: 1e12 }
  expect(await open(odd)).toMatchObject({ scenario, cursorTick: 0, focus: 0, selected: null, followed: null })
  expect(await open({ scenario: { nodes: 10_001 } })).toMatchObject({ error: { code: 'out-of-range' } })
})

test('a link that needs much memory starts nothing until the user agrees', async () => {
  const link = writeLink('run', JSON.stringify({ scenario: { nodes: 10_000 } }))
  const never = {
    run: () => new Promise<never>(() => undefined),
    computeTheory: async () => null,
    dispose: () => undefined,
  }
  const open = (isConfirmed = false): Run =>
    openRun(link, { ...OPTIONS, startWorkers: () => never, isConfirmed })
  const [declined, ignored, accepted] = [open(), open(), open()]
  expect(stateOf(declined)).toMatchObject({
    scenario: { nodes: 12 },
    question: { nodes: 10_000, megabytes: 524 },
  })
  declined.store.get().question?.answer(false)
  await ignored.inject({ kind: 'kill', node: 1 })
  for (const run of [declined, ignored]) {
    await run.opened
    expect(stateOf(run)).toMatchObject({ scenario: { nodes: 12 }, question: null, error: null })
  }
  accepted.store.get().question?.answer(true)
  await expect.poll(() => stateOf(accepted).scenario.nodes).toBe(10_000)
  expect(stateOf(open(true))).toMatchObject({ scenario: { nodes: 10_000 }, question: null })
  expect(megabytesToConfirm(scenarioOf({ nodes: 4096 }), WORKER_REGISTRY, DESKTOP)).toBe(null)
})

test.each([
  [{ nodes: 257, protocol: 'redis' }, false, 'too-large-for-protocol', 256],
  [{ nodes: 4097, protocol: 'heartbeats' }, false, 'too-large-for-protocol', 4096],
  [{ nodes: 257, params: { spread: 'broadcast' } }, false, 'too-large-for-broadcast', 256],
  [{ nodes: 257, code: { text: 'let a = 1' } }, false, 'too-large-for-script', 256],
  [{ nodes: 1025 }, true, 'too-large-for-device', 1024],
])('%j is refused with its limit, at which it is accepted', (raw, isPhone, code, maximum) => {
  const registry = withLargeClusters(WORKER_REGISTRY, { cores: 1, isPhone })
  expect(readScenario(raw, registry)).toEqual({ ok: false, error: { code, values: { maximum } } })
  expect(readScenario({ ...raw, nodes: maximum }, registry).ok).toBe(true)
})

test('SWIM gets all cores but one, at most four; phones and full-list protocols get one worker', () => {
  const swim = { protocol: 'swim' }
  expect([1, 2, 3, 5, 16].map((cores) => workersOn({ cores, isPhone: false }, swim))).toEqual([1, 1, 2, 4, 4])
  expect(workersOn({ cores: 16, isPhone: true }, swim)).toBe(1)
  expect(workersOn({ cores: 16, isPhone: false }, { protocol: 'timestamps' })).toBe(1)
  expect(shardsFor(scenarioOf({ nodes: 3 }), 4), 'no shard is without nodes').toBe(3)
})

test('removing the join that made a cluster large returns to a full trace, and undo to samples', async () => {
  const scenario = scenarioOf({ nodes: 5, actions: [{ at: 30, kind: 'join', node: 4, through: 0 }] })
  const run = openLocalRun(scenario, { ...OPTIONS, registry: SMALL_REGISTRY })
  await run.edit(0, null)
  expect(stateOf(run)).toMatchObject({ kind: 'trace', scenario: { nodes: 4 } })
  await run.undo()
  expect(stateOf(run)).toMatchObject({ kind: 'samples', scenario: { nodes: 5 } })
})

test('two kills without a step between them share an instant in a large cluster too', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 5 }), OPTIONS)
  await run.load({ nodes: 300 })
  await run.player.step(2)
  for (const node of [7, 8]) await run.inject({ kind: 'kill', node })
  expect(run.store.get().scenario.actions.map(({ at }) => at)).toEqual([20, 20])
  expect(run.player.store.get().cursorTick).toBe(30)
  expect([...run.frameAtCursor().up.subarray(6, 10)]).toEqual([1, 0, 0, 1])
})
