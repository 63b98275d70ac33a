/** Commands that are given while the engine is busy. `any-pace.test.ts` tries random ones. */
import { afterEach, expect, test, vi } from 'vitest'
import { faultContextOf } from '../../../src/app/playground/faults/fault-choices.ts'
import { MAX_WAIT_MS } from '../../../src/session/commands/command-queue.ts'
import { OPENING } from '../../../src/session/opening.ts'
import { divergence } from '../../../src/session/recording/divergence.ts'
import { openRun } from '../../../src/session/session.ts'
import { topicOf } from '../../../src/session/topic/topic.ts'
import { withValue } from '../../../src/sim/core/scenario-variation.ts'
import { CUSTOM_PROTOCOL } from '../../../src/sim/core/user-code/custom-protocol.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { createLocalRun } from '../../../src/sim/engine/traced/local-run.ts'
import { BLANK_SCRIPT } from '../../../src/sim/script/templates.ts'
import { turn } from '../../support/dummy-worker.ts'
import { openFile, openLocalRun, stateOf } from '../../support/open-run.ts'
import { openPage } from '../../support/page.ts'
import { pickProtocol } from '../../support/pick-protocol.ts'
import { savedText } from '../../support/saved.ts'
import { openSlowRun } from '../../support/slow-run.ts'
import { digestFromStart, openSmallRun, scenario } from '../../support/small-run.ts'
import { openStubCluster } from '../samples/stub-cluster.ts'

const timeout = (ms) => (base) => withValue(base, 'tFailMs', ms)
const linkTo = (tick) => ({ scenario, tick, viewState: {}, digest: null })
const SPLIT = { kind: 'partition', members: '0-2' }

afterEach(() => vi.useRealTimers())

async function openAt(tick) {
  const { run } = openSlowRun(scenario, turn, { shared: linkTo(tick) })
  await run.opened
  return run
}

function openFreshPage() {
  const startEngine = (next) => createLocalRun(next, WORKER_REGISTRY)
  return openRun('', { registry: WORKER_REGISTRY, startEngine, opening: OPENING })
}

test('Undo during a slow rerun undoes the fault that came after it, at once', async () => {
  const run = await openAt(400)
  // A comparison is never previewed.
  await run.compare({ changes: [{ name: 'seed', value: 2 }] })
  void run.rerun(timeout(1000))
  await turn()
  void run.inject(SPLIT)
  const undone = run.undo()
  const expected = { params: { tFailMs: 1000 }, actions: [] }
  expect(stateOf(run)).toMatchObject({ scenario, wantedScenario: expected })
  await undone
  expect(stateOf(run)).toMatchObject({ scenario: expected, cursorTick: 400 })
  await run.redo()
  expect(stateOf(run).scenario.actions).toMatchObject([SPLIT])
})

test('a size keeps the protocol that was chosen just before', async () => {
  const run = await openAt(400)
  void pickProtocol(run, 'swim')
  await run.resize(12)
  expect(stateOf(run).scenario).toMatchObject({ protocol: 'swim', nodes: 12 })
})

test('a slider that moves while a link opens keeps its position, also in the address and after Undo', async () => {
  const { run } = openSlowRun(scenario, turn, { shared: linkTo(3000) })
  await turn()
  const done = run.rerun(timeout(1000))
  expect(run.saved()).toMatchObject({ tick: 3000, scenario: { params: { tFailMs: 1000 } }, digest: null })
  await done
  expect(stateOf(run).cursorTick).toBe(3000)
  await run.undo()
  expect(run.digest()).toBe(digestFromStart(scenario, 300))
})

test('a slider that moves while a large cluster joins ends at the same round', async () => {
  vi.useFakeTimers()
  const calm = await openStubCluster({ nodes: 4 })
  await calm.finish(calm.run.resize(8))
  const { run, idle, respond, finish, countAlive } = await openStubCluster({ nodes: 4 })
  const resized = run.resize(8)
  await idle()
  await respond()
  await finish(Promise.all([resized, run.rerun(timeout(1000))]))
  expect(stateOf(run).cursorTick).toBeGreaterThan(0)
  expect(stateOf(run).cursorTick).toBe(stateOf(calm.run).cursorTick)
  expect(countAlive()).toBe(1)
})

test('two quick undos and a redo keep the position', async () => {
  const run = await openAt(400)
  for (const seed of [1, 2]) await run.load({ nodes: 4, seed }, { tick: 400 + seed })
  await Promise.all([run.undo(), run.undo(), run.redo()])
  expect(stateOf(run)).toMatchObject({ cursorTick: 401, scenario: { seed: 1 } })
})

test('a run that opens at tick 0 becomes ready', async () => {
  const run = await openAt(40)
  await run.reset()
  await run.resize(12)
  await run.undo()
  expect(stateOf(run)).toMatchObject({ status: 'ready', cursorTick: 0, scenario })
  await run.openLink(linkTo(0))
  expect(stateOf(run).status).toBe('ready')
})

test.each([{ kind: 'kill', node: 1 }, { kind: 'restart', node: 1 }, SPLIT])(
  'a double click records one $kind',
  async (fault) => {
    const run = await openAt(40)
    const [first, second] = await Promise.all([run.inject(fault), run.inject(fault)])
    expect(second).toEqual(first)
    expect(stateOf(run)).toMatchObject({ scenario: { actions: [fault] }, history: [{}] })
  },
)

test('a fault can be repeated once it has ended', async () => {
  const run = await openAt(40)
  const pause = { kind: 'freeze', node: 1, forTicks: 5 }
  for (const fault of [SPLIT, { kind: 'heal' }, SPLIT, pause, pause]) {
    await run.inject(fault)
    await run.player.step(1)
  }
  expect(stateOf(run).scenario.actions).toHaveLength(5)
})

test('an action that is drawn can be removed during a rerun', async () => {
  const run = await openAt(40)
  await run.inject(SPLIT)
  void run.rerun(timeout(1000))
  expect(await run.edit(0, null)).toMatchObject({ value: { actions: [], params: { tFailMs: 1000 } } })
})

test.each(['play', 'runToEvent'])(
  '%s while the cluster starts counts as a use of the run',
  async (command) => {
    const run = openFreshPage()
    const { opening } = openPage(run)
    opening.offer()
    expect(opening.isUnclaimed()).toBe(true)
    void run.player[command]()
    expect(opening.isUnclaimed()).toBe(false)
    await run.opened
    run.player.pause()
  },
)

test('a saved run replaces the opening run, unless that has been used', async () => {
  const saved = savedText(await openAt(70))
  const [fresh, used] = [openFreshPage(), openFreshPage()]
  await Promise.all([fresh.opened, used.player.step(1)])
  const runs = [fresh, used, await openAt(40)]
  for (const run of runs) await openFile(run, saved)
  expect(runs.map((run) => stateOf(run).branches.length)).toEqual([1, 2, 2])
})

test('a load does not wait for an engine that never answers', async () => {
  let hangs = true
  const { run, alive } = openSlowRun(scenario, () => hangs && new Promise(() => undefined))
  await turn()
  hangs = false
  await run.load({ nodes: 3 })
  expect([stateOf(run).status, alive.size]).toEqual(['ready', 1])
})

test('a slow search gives way to a command that waits for it', async () => {
  vi.useFakeTimers()
  const { run } = openSlowRun(scenario, () => new Promise(() => undefined))
  const search = run.player.runToEvent()
  void run.inject(SPLIT)
  expect(stateOf(run).history).toEqual([])
  await vi.advanceTimersByTimeAsync(MAX_WAIT_MS)
  expect(await search).toBeNull()
  expect(stateOf(run).history).toHaveLength(1)
})

test('a step during a slow rerun does not start it again', async () => {
  const { run, engines } = openSmallRun()
  await run.player.seek(400)
  await run.compare({ changes: [{ name: 'seed', value: 2 }] })
  void run.rerun(timeout(1000))
  while (!stateOf(run).rerunProgress) await Promise.resolve()
  await run.player.step(1)
  expect([stateOf(run).cursorTick, engines.length]).toEqual([410, 2])
})

test('Undo restores a script’s declaration', async () => {
  const run = openLocalRun(scenario, { startEngine: (next) => createLocalRun(next, LOCAL_REGISTRY) })
  const load = (stamp) => {
    const code = { text: BLANK_SCRIPT, members: '', declares: { stamp, settings: [], messages: ['push'] } }
    return run.load({ protocol: CUSTOM_PROTOCOL, nodes: 3, code }, { tick: 10 })
  }
  const { value: first } = await load('timestamp')
  const { value: second } = await load('heartbeat')
  expect(second.code).not.toEqual(first.code)
  await run.undo()
  expect(stateOf(run).scenario).toBe(first)
  expect(run.saved().branches.map((branch) => branch.scenario)).toEqual([first, second])
  expect(divergence(first, second, WORKER_REGISTRY.faults)).toBe(-1)
})

test('an engine that throws rejects the command', async () => {
  const { run } = openSlowRun(scenario, () => Promise.reject(new Error('broken')))
  await expect(run.player.step(1)).rejects.toThrow('broken')
})

test.each([
  ['Undo', 100, (run) => run.undo()],
  ['a branch', 500, (run) => run.switchBranch(0)],
  ['an action', 300, (run) => Promise.all([run.player.seek(300), run.act({ kind: 'heal' })])],
  ['Undo, but not of a seek after it', 100, (run) => Promise.all([run.undo(), run.player.seek(900)])],
])('Pause keeps the position of %s', async (_, tick, command) => {
  const run = await openAt(500)
  await run.act({ kind: 'kill', node: 1, at: 50 })
  await run.player.seek(100)
  await run.act({ ...SPLIT, at: 600 })
  await run.player.seek(200)
  await Promise.all([command(run), run.player.pause()])
  expect(stateOf(run).cursorTick).toBe(tick)
})

test('Pause keeps the position of a link that is opening', async () => {
  const { run } = openSlowRun(scenario, turn, { shared: linkTo(1000) })
  while (stateOf(run).status !== 'ready') await turn()
  run.player.pause()
  await run.opened
  expect(run.saved().tick).toBe(1000)
})

test('the picture waits while a long seek evicts the round that is being animated', async () => {
  const { run } = openSlowRun(scenario, turn, { budgetBytes: 40_000 })
  await run.player.nextRound()
  const seeking = run.player.seek(3000)
  while (run.trace.holds(0)) await turn()
  run.player.draw(16, true)
  expect(run.frame.tick).toBe(0)
  await seeking
  run.player.draw(0, false)
  expect(run.frame.tick).toBe(3000)
})

test('a node that is still being added has taken its id, but not the focus', async () => {
  const run = await openAt(40)
  run.viewState.dispatch({ type: 'select', node: 2 })
  const joining = run.inject({ kind: 'join', node: scenario.nodes, through: 0 })
  expect([faultContextOf(run).nodes, topicOf(run).member]).toEqual([scenario.nodes + 1, 2])
  await joining
  expect(topicOf(run).member).toBe(scenario.nodes)
})

test('a node can be restarted again a round later', async () => {
  const run = await openAt(50)
  await run.inject({ kind: 'restart', node: 1 })
  await run.player.step(1)
  await run.inject({ kind: 'restart', node: 1 })
  expect(stateOf(run).scenario.actions).toMatchObject([{ at: 50 }, { at: 60 }])
})

test.each([
  ['join', (run) => run.act({ kind: 'join', node: scenario.nodes, through: 0 })],
  ['rerun', (run) => run.rerun(timeout(1000))],
])('a %s that is rolled back fails, and the action before it succeeds', async (_, command) => {
  const startEngine = (next, listener) => {
    const engine = createLocalRun(next, WORKER_REGISTRY)
    return next === scenario ? engine : { ...engine, advance: async () => listener.failed('lost') }
  }
  const run = openLocalRun(scenario, { startEngine })
  await run.player.seek(100)
  const split = run.act(SPLIT)
  while (stateOf(run).scenario === scenario) await Promise.resolve()
  expect(await command(run)).toMatchObject({ error: { code: 'no-cluster' } })
  expect(await split).toMatchObject({ ok: true })
  expect(stateOf(run).wantedScenario).toMatchObject({ ...scenario, actions: [SPLIT] })
})

test.each([null, { member: 1, stamp: 1e9 }])(
  'a cancelled step stops computing rounds, following %j',
  async (followed) => {
    const run = await openAt(40)
    for (let node = 0; node < scenario.nodes; node++) await run.act({ kind: 'kill', node })
    await run.player.seek(100)
    run.viewState.dispatch({ type: 'follow', update: followed })
    void run.player.stepMessage(1)
    while (run.trace.rounds < 12) await turn()
    run.player.pause()
    await run.player.step(0)
    expect(run.trace.rounds).toBeLessThan(15)
    expect(stateOf(run).followsFocus).toBe(true)
  },
)

test('a fault that leaves the cursor between two messages keeps it within its own tick', async () => {
  const run = await openAt(0)
  await run.load({ nodes: 5, protocol: 'swim' }, { tick: 200 })
  await run.inject({ kind: 'freeze', node: 1 })
  await run.player.step(3)
  const { value } = await run.inject({ kind: 'thaw', node: 1 })
  expect(Math.ceil(stateOf(run).cursorTick)).toBe(value.at + 1)
})
