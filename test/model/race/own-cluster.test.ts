/** Each question starts from the user's own cluster, whatever was asked before. */
import { describe, expect, test } from 'vitest'
import { withSetting } from '../../../src/app/playground/controls/changes.ts'
import { latencyMs } from '../../../src/model/race/protocol-change.ts'
import { askQuestion } from '../../../src/model/race/start-race.ts'
import { suggestionsFor } from '../../../src/model/race/suggestions.ts'
import { ownClusterOf } from '../../../src/session/comparison/own-cluster.ts'
import { defaultScenario } from '../../../src/session/default-scenario.ts'
import { WORKER_REGISTRY as registry } from '../../../src/sim/engine/browser-registry.ts'
import { DECLARATIONS } from '../../../src/sim/protocols/registry.ts'
import { slowTest, someOf } from '../../support/cases.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { pickProtocol } from '../../support/pick-protocol.ts'
import { scenarioOf } from '../../support/play.ts'
import { showComparison } from '../../support/race.ts'

const OPENING = defaultScenario(registry, 5)
const offeredIn = (run) => suggestionsFor(ownClusterOf(run.store.get(), registry), registry)

async function open(scenario) {
  const run = openLocalRun(scenario)
  await drawAt(run, 3 * scenario.params.ticksPerRound)
  const { playOut } = showComparison(run)
  /** Chooses a question as the chooser does, watches a little, and returns what it has set up. */
  async function ask(kind) {
    await askQuestion(
      run,
      offeredIn(run).find((one) => one.kind === kind),
    )
    const { cursorTick } = run.player.store.get()
    const otherRun = await playOut(Math.ceil(cursorTick / run.trace.ticksPerRound) + 3)
    const scenarios = [run, otherRun].map(({ store }) => store.get().scenario)
    return { scenarios, cursorTick, followed: run.viewState.get().followed }
  }
  return { run, ask, playOut }
}

const CLUSTERS = [
  ['the opening run', OPENING],
  ['a run with its own crash', scenarioOf({ ...OPENING, actions: [{ at: 200, kind: 'kill', node: 4 }] })],
  ...DECLARATIONS.map(({ name }) => [name, scenarioOf({ protocol: name, nodes: 6 })]),
]

test.each(someOf(CLUSTERS, 2))(
  'in %s, a question gives the same two runs first or after another',
  async (_, scenario) => {
    const kinds = suggestionsFor(scenario, registry).map(({ kind }) => kind)
    for (const kind of kinds) {
      const first = await (await open(scenario)).ask(kind)
      for (const earlier of someOf(kinds, 2)) {
        const { run, ask } = await open(scenario)
        await ask(earlier)
        expect(offeredIn(run).map((one) => one.kind)).toEqual(kinds)
        expect(await ask(kind), `${kind} after ${earlier}`).toEqual(first)
      }
    }
  },
)

describe('“Which detects a crash sooner” gives the same two runs and the same kill from either side', () => {
  /** Opens a protocol and a size through the menus, watches for some rounds, and asks. */
  async function raceFrom(protocol, nodes, watchedRounds) {
    const { run, ask, playOut } = await open(OPENING)
    await pickProtocol(run, protocol)
    await run.resize(nodes)
    await playOut()
    await drawAt(run, run.wantedTick + watchedRounds * run.trace.ticksPerRound)
    return (await ask('protocol')).scenarios
  }

  async function expectSameRace(nodes, watchedRounds) {
    const [timestamps, swim] = await raceFrom('timestamps', nodes, watchedRounds)
    expect([timestamps, swim]).toMatchObject([
      { protocol: 'timestamps', nodes, actions: [{ kind: 'kill' }] },
      { protocol: 'swim', nodes, actions: timestamps.actions },
    ])
    expect(await raceFrom('swim', nodes, 0)).toEqual([swim, timestamps])
  }

  test.each([0, 40])('with 12 nodes, after %i rounds of watching', (rounds) => expectSameRace(12, rounds))
  slowTest('with 64 nodes', () => expectSameRace(64, 0))
})

test('what the user did during a race stays, while the question’s crash and network go', async () => {
  const { run, ask, playOut } = await open(OPENING)
  const { scenarios } = await ask('protocol')
  const [kill] = scenarios[0].actions
  expect(scenarios[0].params).toMatchObject({ ticksPerRound: 20, latencyMaxTicks: 2 })
  await run.inject({ kind: 'restart', node: kill.node })
  await run.inject({ kind: 'freeze', node: 4 })
  await run.rerun((base) => withSetting(base, 'tFailMs', 3000, registry))
  await playOut()
  const [{ params, actions }] = (await ask('fanout')).scenarios
  expect(params).toMatchObject({ ticksPerRound: 10, latencyMaxTicks: 4, tFailMs: 3000 })
  expect(actions).toMatchObject([{ kind: 'freeze', node: 4 }])
})

// The opening run's minimum is 4 ticks, so a maximum of 3 could not be combined with it.
test.each([3, 6])(
  'a latency of up to %i ticks, set during a race, stays as long as it was',
  async (ticks) => {
    const { run, ask, playOut } = await open(OPENING)
    await ask('protocol')
    await run.rerun((base) => withSetting(base, 'latencyMaxTicks', ticks, registry))
    await playOut()
    const chosenMs = latencyMs(run.store.get().scenario)
    expect(chosenMs[1]).toBe(ticks * 12.5)
    const own = ownClusterOf(run.store.get(), registry)
    expect(latencyMs(own)).toEqual(chosenMs)
    expect(own.actions).toEqual([])
  },
)

test.each(['fanout', 'protocol'])(
  'after %s and Stop comparing, a question gives the same two runs',
  async (earlier) => {
    const first = await (await open(OPENING)).ask('timeout')
    const { run, ask, playOut } = await open(OPENING)
    await ask(earlier)
    await run.compare(null)
    await playOut()
    expect(await ask('timeout')).toEqual(first)
  },
)

test.each([
  ['another size', (run) => run.resize(8)],
  ['Stop comparing and another size', (run) => run.compare(null).then(() => run.resize(8))],
  [
    'another protocol and back',
    (run) => pickProtocol(run, 'ring').then(() => pickProtocol(run, 'timestamps')),
  ],
])('the question’s network does not outlast %s', async (_, detour) => {
  const { run, ask, playOut } = await open(OPENING)
  await ask('protocol')
  await detour(run)
  await playOut()
  expect(run.store.get().protocolSettings.timestamps.params).toEqual(OPENING.params)
  expect((await ask('timeout')).scenarios[0].params).toEqual(OPENING.params)
})

test('a run that was opened since is the user’s own, even if it has the same crash', async () => {
  const { run, ask } = await open(OPENING)
  const [raced] = (await ask('timeout')).scenarios
  await run.load({ ...raced, seed: 9 })
  expect(ownClusterOf(run.store.get(), registry).actions).toEqual(raced.actions)
})

test('after two questions, one Undo returns to the user’s run', async () => {
  const { run, ask, playOut } = await open(OPENING)
  await ask('protocol')
  await ask('timeout')
  await run.undo()
  await playOut()
  expect(run.store.get()).toMatchObject({ scenario: OPENING, history: [] })
})

const scenariosIn = (run) => {
  const { branches, branch, wantedScenario } = run.store.get()
  return branches.map(({ id, scenario }) => (id === branch ? wantedScenario : scenario))
}

test.each([
  ['one after another', async () => {}],
  ['with Stop comparing between them', (run) => run.compare(null)],
])('questions that are asked %s leave no branches behind', async (_, between) => {
  const { run, ask, playOut } = await open(OPENING)
  for (const kind of ['timeout', 'protocol', 'exchange', 'fanout', 'relay', 'loss']) {
    await between(run)
    await playOut()
    await ask(kind)
    // A race with other settings is another run, so the user's stays beside it.
    expect(scenariosIn(run).slice(0, -1), kind).toEqual(kind === 'protocol' ? [OPENING] : [])
  }
  const raced = run.store.get().scenario
  await run.undo()
  await playOut()
  expect([run.store.get().scenario, run.frame.tick, run.viewState.get().twin]).toEqual([OPENING, 30, null])
  await run.redo()
  await playOut()
  expect(run.store.get().scenario).toEqual(raced)
})

test('questions keep the user’s branches, and the future that the user has seen', async () => {
  const { run, ask, playOut } = await open(OPENING)
  await drawAt(run, 800)
  await drawAt(run, 200)
  await run.inject({ kind: 'freeze', node: 4, forTicks: 10 })
  await drawAt(run, 900)
  await drawAt(run, 300)
  const own = scenariosIn(run)
  for (const kind of ['timeout', 'protocol', 'loss', 'timeout']) {
    await ask(kind)
    expect(scenariosIn(run).slice(0, -1), kind).toEqual(own)
  }
  expect(
    run.store
      .get()
      .branches.map(({ seenTick }) => seenTick)
      .slice(0, 2),
  ).toEqual([800, 900])
  await run.undo()
  await run.undo()
  await playOut()
  expect(run.store.get()).toMatchObject({ scenario: OPENING, history: [] })
})

const pause = (run) => run.inject({ kind: 'freeze', node: 4 })

test.each(
  someOf(
    ['timeout', 'protocol'].flatMap((kind) => [
      [kind, 'named', (run) => run.rename(run.store.get().branch, 'mine'), false],
      [kind, 'added a fault to', pause, false],
      [kind, 'added a fault to, and undone that', pause, true],
    ]),
    2,
  ),
)('a race about the %s that the user has %s stays as a branch', async (kind, _, change, isUndone) => {
  const { run, ask, playOut } = await open(OPENING)
  await ask(kind)
  await change(run)
  await playOut()
  const changed = run.store.get().scenario
  if (isUndone) await run.undo()
  await playOut()
  await ask('fanout')
  await ask('loss')
  expect(scenariosIn(run)).toContainEqual(changed)
})

test.each([
  ['stays if the user has named that branch since', 'mine', true],
  ['goes if it has only been watched', null, false],
])('a race on the user’s own branch %s', async (_, name, isKept) => {
  const { run, ask, playOut } = await open(OPENING)
  await pause(run)
  await playOut()
  const { branch } = run.store.get()
  const [raced] = (await ask('timeout')).scenarios
  expect(run.store.get().branch).toBe(branch)
  run.rename(branch, name)
  await ask('fanout')
  expect(scenariosIn(run).some(({ actions }) => actions.length === raced.actions.length)).toBe(isKept)
})
