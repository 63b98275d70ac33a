/** Code whose messages multiply is stopped. A small limit keeps these tests quick; `test/published` has the finite floods. */

import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { createApi } from '../../../src/app/api/api.ts'
import { checkScriptInvariants } from '../../../src/features/lab/grading/check-script.ts'
import { gradeScript } from '../../../src/features/lab/grading/grade.ts'
import { createSimulation, registerProtocol, simulate } from '../../../src/index.ts'
import { comparisonManagerOf } from '../../../src/model/race/comparison-manager.ts'
import { openSecondRun } from '../../../src/session/second-run.ts'
import type { Scenario } from '../../../src/sim/core/scenario.ts'
import { workersFor } from '../../../src/sim/core/shards.ts'
import { catchStorm, readStorm, stormError } from '../../../src/sim/core/user-code/message-storm.ts'
import { budgetOf, MB, THREAD_BUDGET } from '../../../src/sim/engine/memory-budget.ts'
import { createRoundLoad, estimateBytes } from '../../../src/sim/engine/message-load.ts'
import { LOCAL_REGISTRY as registry } from '../../../src/sim/engine/registry.ts'
import { followRun } from '../../../src/sim/engine/traced/call-replay.ts'
import { createLocalEngine } from '../../../src/sim/engine/traced/local-engine.ts'
import { createLocalRun } from '../../../src/sim/engine/traced/local-run.ts'
import { createWorkerEngine } from '../../../src/sim/engine/workers/worker-engine.ts'
import { PROTOCOL_LISTINGS, scriptOf } from '../../../src/sim/script/listings/registry.ts'
import {
  isFlooded,
  messagesSentBetween,
  sampleSentBetween,
} from '../../../src/sim/trace/queries/sent-messages.ts'
import * as painters from '../../../src/ui/painters.ts'
import { slowTest, someOf } from '../../support/cases.ts'
import { cli } from '../../support/cli.ts'
import { DUPLICATED_ECHO, FLOODS, fanOut, QUICK_STORM } from '../../support/floods.ts'
import { OUTAGE } from '../../support/incidents.ts'
import { stubLimit } from '../../support/message-limit.ts'
import { openLocalRun, stateOf } from '../../support/open-run.ts'
import { openPage } from '../../support/page.ts'
import { scenarioOf } from '../../support/play.ts'
import { stubWorkers } from '../../support/threads.ts'

const input = { nodes: 5, code: { text: QUICK_STORM } }
const scenario = scenarioOf(input)
const budget = { limitBytes: 20 * MB, isExhausted: () => true }
const storm = catchStorm(() => createLocalEngine({ scenario, registry: { ...registry, budget } }).run(200))
const tick = storm?.values.tick ?? 0
const rounds = Math.floor(tick / 10)
const sentence = `Messages are multiplying, so the run stopped at tick ${tick}.`
const open = (first: Scenario) =>
  openLocalRun(first, { startEngine: (next) => createLocalRun(next, registry) })

beforeEach(() => stubLimit(budget.limitBytes / MB, budget.isExhausted))

/** Draws the frames that a comparison run needs to catch up. Call it after `stubWorkers`, whose end restores the globals. */
function animate({ player }): void {
  // Other tests of this thread may have left painters of their own.
  const own = new Set<() => void>()
  const spy = vi.spyOn(painters, 'addPainter').mockImplementation((paint) => {
    own.add(paint)
    return () => own.delete(paint)
  })
  vi.stubGlobal('requestAnimationFrame', setImmediate)
  const timer = setInterval(() => {
    player.draw(0, false)
    for (const paint of own) paint()
  })
  onTestFinished(() => {
    clearInterval(timer)
    spy.mockRestore()
  })
}

test('the stop does not depend on checkpoints or on how far the engine is asked to run', () => {
  expect(rounds).toBeGreaterThan(1)
  const first = createLocalEngine({ scenario, registry })
  first.run(10 * rounds)
  const resumed = createLocalEngine({ scenario, registry, from: first.checkpoint() })
  const tickByTick = () => {
    for (let until = tick; until <= tick + 10; until++) resumed.run(until)
  }
  expect(catchStorm(tickByTick)).toEqual(storm)
})

slowTest('the graph’s sample of a flooded round is small, and has every link', async () => {
  stubLimit(350)
  const { player, trace } = open(scenarioOf(FLOODS[2].scenario))
  await player.seek(20)
  const sample = sampleSentBetween(trace, 1, 1)
  expect([0, 1].map((round) => isFlooded(trace, round))).toEqual([false, true])
  expect(sampleSentBetween(trace, 0, 0)).toEqual(messagesSentBetween(trace, 0, 0))
  expect(sample.length).toBeLessThan(21_000)
  expect(new Set(sample.map(({ from, to }) => `${from} ${to}`)).size).toBe(12 * 11)
})

test('a script keeps a worker per node up to the default size', () => {
  const { code } = input
  expect(workersFor(scenarioOf({ code }))).toBe(12)
  expect(workersFor(scenarioOf({ code, nodes: 13 }))).toBe(4)
})

test('too many messages in flight are no storm while the round is within its limit', () => {
  expect(simulate(fanOut(5000), { rounds: 3 }).messages).toBe(5001)
})

test('a checkpoint keeps the count of a node’s messages in flight', () => {
  stubLimit(1, () => false)
  const { code, ...rest } = fanOut(3000)
  const twice = scenarioOf({
    ...rest,
    params: { latencyMinTicks: 20, latencyMaxTicks: 20 },
    code: { ...code, text: code.text.replace('round() === 1', 'tick() < 20') },
  })
  const first = createLocalEngine({ scenario: twice, registry })
  first.run(30)
  const resumed = createLocalEngine({ scenario: twice, registry, from: first.checkpoint() })
  expect(() => resumed.run(60)).toThrow('stopped at tick 30')
})

test('messages that only the network multiplies run until the memory is exhausted', () => {
  const [early, late] = [0.2, 2].map((megabytes) => {
    stubLimit(0.1, (flightBytes) => flightBytes > megabytes * MB)
    return catchStorm(() => simulate(DUPLICATED_ECHO, { rounds: 10 }))?.values.tick
  })
  expect(late).toBeGreaterThan(early)
})

test('an estimate alone does not stop a registered protocol’s finite fan-out', () => {
  stubLimit(1, (flightBytes) => flightBytes > MB)
  const body = new Float64Array(10_000)
  registerProtocol({
    name: 'heavy-fan-out',
    start: () => ({}),
    onRound: (_, { id }) => (id === 0 ? [{ to: 1, body: 0 }] : []),
    onMessage: (_, { from }) => (from === 0 ? Array(100).fill({ to: 0, body }) : []),
    members: () => [],
  })
  expect(simulate({ protocol: 'heavy-fan-out', nodes: 2 }, { rounds: 3 }).messages).toBeGreaterThan(200)
})

function nodeBudget(heapMb: number, usedMb = 0, externalMb = 0) {
  const heap = { heap_size_limit: heapMb * MB, used_heap_size: usedMb * MB, external_memory: externalMb * MB }
  const modules = {
    os: { totalmem: () => 16_000 * MB },
    v8: {
      getHeapStatistics: () => heap,
      getHeapSpaceStatistics: () => [{ space_name: 'new_space', space_size: 100 * MB }],
    },
  }
  return budgetOf({ getBuiltinModule: (name) => modules[name] })
}

test('the limit grows with Node’s heap, and is never below that of 1.4.0', () => {
  const budgets = [budgetOf(undefined), nodeBudget(500), nodeBudget(3000), nodeBudget(9000)]
  expect(budgets.map(({ limitBytes }) => limitBytes / MB)).toEqual([350, 350, 1000, 3000])
})

test('Node measures its memory, and a browser goes by the estimate', () => {
  const budgets = [nodeBudget(1100, 890, 7000), nodeBudget(1100, 910), nodeBudget(1100, 0, 9000)]
  expect(budgets.map(({ isExhausted }) => isExhausted(50_000 * MB))).toEqual([false, true, true])
  expect([3000 * MB, 4000 * MB].map(budgetOf(undefined).isExhausted)).toEqual([false, true])
})

test('a grade does not depend on the machine’s memory', () => {
  const small = gradeScript({ scenario })
  stubLimit(50_000, () => false)
  expect(gradeScript({ scenario })).toEqual(small)
  expect(small.tests[0]?.failure?.finding.code).toBe('storm')
})

const sending = (megabytes, isRunaway) => [
  { posted: [0, 0, 0, 0], load: { bytes: megabytes * 1e6, multiplies: isRunaway, isRunaway } },
]

test('heavy traffic is a storm only in a round in which messages multiply', () => {
  const load = createRoundLoad(300e6, 20, 7, 0)
  expect(load.add(sending(2000, false))).toBeNull()
  expect(load.add(sending(1, true))?.values).toMatchObject({ tick: 20, before: 7 })
})

test('running out of memory is no storm unless messages multiply', () => {
  const load = createRoundLoad(300e6, 20, 7, 0)
  load.markExhausted()
  expect(load.add(sending(2000, false))).toBeNull()
})

test.each([false, true])('an estimate of the bodies stops a script whose legacy mark is %s', (legacy) => {
  stubLimit(0.001, (flightBytes) => flightBytes > 0.1 * MB)
  const finite = `let memberList = perMember(ABSENT)
    let beliefs = perMember(UNKNOWN)
    function onRound() { for (const id of neighbours()) send(id, 'm', 0) }
    function onMessage(from, kind, hops) { if (hops === 0) for (const id of neighbours()) send(id, 'm', range(2000)) }`
  const stormOf = (text) => {
    const code = { text, legacy, declares: { messages: ['m'] } }
    return catchStorm(() => simulate({ protocol: 'own', nodes: 5, code }, { rounds: 3 }))
  }
  expect(stormOf(finite)?.code).toBe('message-storm')
  expect(stormOf(finite.replace('range(2000)', '1')), 'as many small messages').toBeFalsy()
})

test('only messages that are still in flight count in the next round', () => {
  const load = createRoundLoad(300e6, 0, 0, 0)
  expect(load.add(sending(300, true))).toBeNull()
  expect([0, 1, 2].map((inFlight) => load.nextRound(10, inFlight).startBytes)).toEqual([0, 150e6, 300e6])
})

test('a body of any shape is weighed', () => {
  const list = Array.from({ length: 1000 }, (_, i) => i)
  const cyclic = { list }
  cyclic.self = cyclic
  for (const body of [
    list,
    cyclic,
    new Set(list),
    new Map([[0, list]]),
    new Float64Array(list),
    'x'.repeat(8000),
  ])
    expect(estimateBytes(body)).toBeGreaterThan(8000)
})

test('the figures survive a copy to another thread, and are not read from the text', () => {
  const error = stormError(storm)
  expect(readStorm(structuredClone(error))).toEqual(storm)
  expect(readStorm(new Error(error.message))).toBeNull()
})

const counts = someOf([2, 5], 1)

slowTest.each(counts)('%i workers stop there too, and go on once the storm is prevented', async (shards) => {
  const stub = stubWorkers()
  const listener = { crashed: vi.fn(), failed: vi.fn() }
  const engine = createWorkerEngine(scenario, listener, shards)
  onTestFinished(() => {
    engine.dispose()
    stub.end()
  })
  expect(await engine.advance(20)).toHaveLength(rounds)
  expect(await engine.storm?.()).toEqual(storm)
  expect((await engine.inspect(rounds)).messages).toEqual([])

  const calm = scenarioOf({
    ...input,
    actions: [1, 2, 3, 4].map((node) => ({ at: 10 * rounds, kind: 'kill', node })),
  })
  await engine.fork(calm, 10 * rounds)
  const expected = createLocalEngine({ scenario: calm, registry }).run(100)
  expect((await engine.advance(10)).at(-1)?.digest).toEqual(expected.at(-1)?.digest)
  expect(listener.crashed).not.toHaveBeenCalled()
  expect(listener.failed).not.toHaveBeenCalled()
})

test.each([
  ['JS heap out of memory', 'message-storm'],
  ['another error', undefined],
])('beyond the limit, a worker that is lost to "%s" gives %s', async (message, code) => {
  stubLimit(1, () => false)
  const stub = stubWorkers()
  const engine = createWorkerEngine(scenario, { crashed: vi.fn(), failed: vi.fn() }, 2)
  onTestFinished(() => {
    engine.dispose()
    stub.end()
  })
  await engine.advance(2)
  stub.workers.at(-1)?.onerror?.({ message, preventDefault() {} })
  await engine.advance(3)
  expect((await engine.storm?.())?.code).toBe(code)
})

describe('the page’s memory guard', () => {
  // n0 crashes, which must be reported only once. Each other node sends 2.5 MB at once, which fits if it alone does.
  const finite = `let memberList = perMember(ABSENT)
    let beliefs = perMember(UNKNOWN)
    function onRound() {
      if (self === 0) send(0, 'm', 0)
      if (round() === 3) for (const id of neighbours()) send(id, 'm', 0)
    }
    function onMessage(from, kind, hops) { if (hops === 0) for (const i of range(35)) send(from, 'm', range(2000)) }`
  const params = { latencyMinTicks: 4, latencyMaxTicks: 4 }
  const scenarioWith = (text) =>
    scenarioOf({ protocol: 'own', nodes: 5, params, code: { text, declares: { messages: ['m'] } } })

  function digestOf(scenario) {
    const stubbed = { ...THREAD_BUDGET }
    THREAD_BUDGET.isExhausted = () => false
    const { digest } = simulate(scenario, { rounds: 8 })
    Object.assign(THREAD_BUDGET, stubbed)
    return digest
  }

  function openGuarded(text, options = {}) {
    stubLimit(2, (flightBytes) => flightBytes > 10 * MB)
    onTestFinished(stubWorkers().end)
    return openLocalRun(scenarioWith(text), { startEngine: createWorkerEngine, ...options })
  }

  function openLink(options = {}) {
    const scenario = scenarioWith(finite)
    const shared = { scenario, tick: 80, viewState: {}, digest: null }
    return openGuarded(finite, { scenario, shared, ...options })
  }

  /** Draws frames until playback stops, or has passed tick 80. */
  async function playOn({ player }) {
    const isOver = () => {
      player.draw(100, true)
      return !player.store.get().playing || player.position > 80
    }
    player.setSpeed(16)
    await expect.poll(isOver, { timeout: 20_000, interval: 5 }).toBe(true)
  }

  const ASKED = { error: { isPrecaution: true } }
  const ARRIVED = { cursorTick: 80, error: null }

  test('stops a script, which then continues to the digest that it has on one thread', async () => {
    const run = openGuarded(finite)
    await run.player.seek(80)
    expect(stateOf(run).error).toMatchObject({ isPrecaution: true, values: { wantedTick: 80 } })
    expect(stateOf(run).cursorTick).toBeGreaterThan(10)
    expect(stateOf(run).cursorTick).toBeLessThan(80)
    await run.memoryGuard.continueAnyway()
    expect(run.player.storm).toBeNull()
    expect(run.digest()).toBe(digestOf(scenarioWith(finite)))
    expect(stateOf(run).crashes).toHaveLength(1)
    await run.act({ kind: 'kill', node: 4, at: 200 })
    expect(run.player.storm, 'the stop that was passed').toBeNull()
  })

  slowTest.each([
    [10, true],
    [30, undefined],
  ])('counts all shards that send in the same window, with room for %i MB', async (roomMb, isPrecaution) => {
    // Each of the five nodes sends 2.4 MB at once, which counts twice.
    const text = `let memberList = perMember(ABSENT)
      let beliefs = perMember(UNKNOWN)
      function onRound() { if (round() === 3) for (const id of neighbours()) send(id, 'm', 0) }
      function onMessage(from, kind, body) { if (body === 0) for (const i of range(25)) send(from, 'm', range(2000)) }`
    const run = openGuarded(finite)
    Object.assign(THREAD_BUDGET, { limitBytes: 2 * MB, isExhausted: (bytes) => bytes > roomMb * MB })
    await run.load(scenarioWith(text))
    await run.player.seek(80)
    expect(run.player.storm?.isPrecaution).toBe(isPrecaution)
    expect(stateOf(run).cursorTick === 80).toBe(!isPrecaution)
  })

  test('asks again once the scenario has changed, also back to the one that was agreed to', async () => {
    const run = openGuarded(finite)
    run.memoryGuard.continueAnyway()
    await run.player.seek(10)
    expect(run.memoryGuard.isOn(), 'after another move').toBe(false)
    await run.act({ kind: 'kill', node: 4, at: 70 })
    expect(run.memoryGuard.isOn()).toBe(true)
    await run.undo()
    await run.player.seek(80)
    expect(stateOf(run)).toMatchObject(ASKED)
  })

  test('never asks a program, even where it has just asked a person', async () => {
    const run = openGuarded(finite)
    await run.player.seek(80)
    expect(stateOf(run)).toMatchObject(ASKED)
    await createApi(openPage(run)).seek(80)
    expect(stateOf(run)).toMatchObject(ARRIVED)
    expect(run.digest()).toBe(digestOf(scenarioWith(finite)))
  })

  test('lets a program’s playback go on after its call has returned', async () => {
    const run = openGuarded(finite)
    await createApi(openPage(run)).play()
    await playOn(run)
    expect(run.player.position).toBeGreaterThan(80)
    expect(stateOf(run).error).toBeNull()
  })

  test.each([
    ['seek', ({ player }) => player.seek(80)],
    ['search', ({ player }) => player.stepMessage(1000)],
    [
      'playback',
      (run) => {
        run.player.play()
        return playOn(run)
      },
    ],
  ])('stops a person’s %s in a run that a program has moved', async (_, move) => {
    const run = openGuarded(finite)
    await createApi(openPage(run)).seek(10)
    await move(run)
    expect(stateOf(run)).toMatchObject(ASKED)
  })

  const WATCHING = [['state'], ['frame'], ['digest'], ['pause'], ['select', 1], ['follow', null]]
  test.each(WATCHING)('leaves the question to the person when a program calls %s', async (name, ...args) => {
    const run = openGuarded(finite)
    await run.player.seek(80)
    await createApi(openPage(run))[name](...args)
    expect(stateOf(run)).toMatchObject(ASKED)
    expect(run.memoryGuard.isOn()).toBe(true)
  })

  const KILL = { kind: 'kill', node: 4, at: 70 }
  const DRIVING = [
    ['step'],
    ['seek', 10],
    ['play'],
    ['act', KILL],
    ['edit', 0, null],
    ['undo'],
    ['redo'],
    ['load', {}],
  ]
  test.each(DRIVING)('is off for a program’s %s, in that session only', async (name, ...args) => {
    const run = openGuarded(finite)
    const other = openLocalRun(scenarioWith(finite))
    await run.act(KILL)
    await createApi(openPage(run))[name](...args)
    expect([run.memoryGuard.isOn(), other.memoryGuard.isOn()]).toEqual([false, true])
  })

  test('treats a second run as part of the first run’s move', async () => {
    const first = openGuarded(finite)
    const { run, dispose } = openSecondRun(first, scenarioWith(finite))
    onTestFinished(dispose)
    await run.player.seek(80)
    expect(stateOf(run).cursorTick).toBeLessThan(80)
    await createApi(openPage(first)).step()
    await run.player.seek(80)
    expect(stateOf(run).cursorTick).toBe(80)
  })

  test('never asks a program, even while logs are open, but asks the person after it', async () => {
    const run = openGuarded(finite)
    animate(run)
    await run.openIncident(OUTAGE)
    const api = createApi(openPage(run))
    // The crash would pause a person's playback.
    const heavy = scenarioWith(finite.replace("if (self === 0) send(0, 'm', 0)", ''))
    const digest = digestOf(heavy)
    await api.load({ ...heavy, actions: [0, 1, 2, 3].map((node) => ({ at: 0, kind: 'kill', node })) })
    await api.step(8)
    expect(await api.twin(heavy)).toMatchObject({ tick: 80, digest })

    await api.twin(null)
    await api.load(heavy)
    run.player.play()
    await playOn(run)
    expect(stateOf(run)).toMatchObject(ASKED)
    await api.seek(80)
    expect(await api.digest()).toBe(digest)
    expect(stateOf(run)).toMatchObject(ARRIVED)
  })

  test('takes a program to the position of a link that it had stopped', async () => {
    const run = openLink()
    await run.opened
    expect(stateOf(run)).toMatchObject(ASKED)
    await createApi(openPage(run)).state()
    expect(stateOf(run)).toMatchObject(ARRIVED)
  })

  test('does not stop a program whose first call comes while a link is being computed', async () => {
    const run = openLink({
      startEngine(...options) {
        const engine = createWorkerEngine(...options)
        const advance = (round, ...rest) => {
          const chunks = engine.advance(round, ...rest)
          if (round > 1) createApi(openPage(run)).state()
          return chunks
        }
        return { ...engine, advance }
      },
    })
    await run.opened
    expect(stateOf(run)).toMatchObject(ARRIVED)
  })

  test.each([
    ['a script that exhausts the memory while the shards take turns', finite],
    ['one that breaks the count', finite.replace('range(35)', 'range(5000)').replace('range(2000)', '1')],
  ])('offers no way on for %s', async (_, text) => {
    const run = openGuarded(text)
    Object.assign(THREAD_BUDGET, { limitBytes: 0.001 * MB, isExhausted: (bytes) => bytes > 0.1 * MB })
    await run.player.seek(80)
    expect(run.player.storm).toEqual({ code: 'message-storm', values: expect.any(Object) })
    expect(run.memoryGuard.continueAnyway()).toBeNull()
    expect(run.player.storm).not.toBeNull()
  })
})

test('a session stops after the last whole round, says why, and can step back', async () => {
  const run = open(scenario)
  await run.player.seek(200)
  expect(stateOf(run)).toMatchObject({ status: 'ready', cursorTick: 10 * rounds, error: storm })
  run.dismiss()
  await run.player.stepMessage(1)
  expect(stateOf(run)).toMatchObject({ cursorTick: 10 * rounds, error: storm })
  await run.player.stepMessage(-1)
  expect(stateOf(run).cursorTick).toBeLessThan(10 * rounds)
})

test('a comparison that a storm keeps from catching up is rejected, until it is replaced', async () => {
  onTestFinished(stubWorkers().end)
  const calm = { ...input, actions: [0, 1, 2, 3].map((node) => ({ at: 0, kind: 'kill', node })) }
  const run = open(scenarioOf(calm))
  animate(run)
  // The page keeps the comparison for as long as it shows it.
  onTestFinished(comparisonManagerOf(run).retain())
  const api = createApi(openPage(run))
  await api.step(20)
  await expect(api.twin(input)).rejects.toThrow('Messages are multiplying')
  expect(await api.twin(calm)).toMatchObject({ tick: 200, partedAt: null })
  expect(stateOf(run).error, 'the main run never stopped').toBeNull()
})

test('the search for a line ends at the storm', () => {
  const after = { kind: 'wake', node: 0, tick: 10, from: -1, seq: -1 } as const
  expect(followRun(scenario, QUICK_STORM, registry).find(after, 1)).toBeNull()
})

test('the library throws, for a script and for a registered protocol', () => {
  expect(() => simulate(input)).toThrow(sentence)
  registerProtocol({
    name: 'echo-twice',
    start: () => ({}),
    onRound: (_, { id }) => [{ to: 1 - id, body: 0 }],
    onMessage: (_, { from }) => [0, 1].map(() => ({ to: from, body: new Float64Array(1000) })),
    members: () => [],
  })
  const simulation = createSimulation({ protocol: 'echo-twice', nodes: 2 })
  expect(() => simulation.step(100)).toThrow('Messages are multiplying')
  expect(() => simulation.step()).toThrow('Messages are multiplying')
  expect(simulation.frame().round).toBeGreaterThan(3)
})

test.each([
  ['run', input],
  ['sweep', { scenario: input, measure: 'noticing', across: { name: 'nodes', values: [5] }, trials: 2 }],
])('the command %s fails with the message', async (command, file) => {
  const folder = mkdtempSync(join(tmpdir(), 'storm-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const out = command === 'sweep' ? ['--out', join(folder, 'results.jsonl')] : []
  const { code, stderr } = await cli([command, '-', ...out], { stdin: JSON.stringify(file) })
  expect(stderr).toContain('error: Messages are multiplying')
  expect(code).toBe(1)
})

slowTest('the script check reports the storm in a run without needless faults', () => {
  const result = [...checkScriptInvariants({ scenario, runs: 50 })].at(-1)
  expect(result?.broken[0]).toMatchObject({ invariant: 'storm', scenario: { actions: [] } })
})

const HEAVY = [
  ...PROTOCOL_LISTINGS.map(({ protocol, without }) => ({ protocol, params: { ...without } })),
  { protocol: 'timestamps', params: { spread: 'broadcast', exchange: 'push-pull' } },
  { protocol: 'timestamps', params: { fanout: 64, exchange: 'push-pull', latencyMinTicks: 100 } },
  { protocol: 'timestamps', params: { spread: 'relay', exchange: 'push-pull' } },
  { protocol: 'ring', params: { watchers: 8 } },
]

slowTest.each(HEAVY)('$protocol $params uses under 40 MB a round, with duplicates and a pause', (heavy) => {
  stubLimit(350)
  const actions = [
    { at: 0, kind: 'duplicates', percent: 100, forTicks: 0 },
    { at: 50, kind: 'freeze', node: 0, forTicks: 250 },
    { at: 50, kind: 'slow', node: 1, every: 30, forTicks: 0 },
  ]
  const builtIn = scenarioOf({ ...heavy, nodes: 12, actions })
  const scripted = scenarioOf({ ...builtIn, code: { text: scriptOf(builtIn) } })
  let bytes = 0
  const onTransmit = ({ body }) => {
    bytes += estimateBytes(body)
  }
  const engine = createLocalEngine({ scenario: scripted, registry, records: false, onTransmit })
  const { ticksPerRound } = scripted.params
  let peak = 0
  for (let until = ticksPerRound; until <= 400; until += ticksPerRound) {
    engine.run(until)
    peak = Math.max(peak, bytes)
    bytes = engine.checkpoint().coordinator.loadBytes
  }
  expect(peak).toBeGreaterThan(0)
  expect(peak).toBeLessThan(40 * MB)
})
