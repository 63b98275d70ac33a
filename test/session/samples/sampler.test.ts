/** The session's commands on a large cluster, with workers that respond when the test says so. */

import * as fc from 'fast-check'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { failedDownloads, retryDownloads } from '../../../src/session/downloads.ts'
import { MAX_SAMPLES } from '../../../src/session/samples/sample-store.ts'
import type { Run } from '../../../src/session/session.ts'
import { spreadTheory } from '../../../src/sim/core/math/spread-theory.ts'
import { share, slowTest, TIMEOUT_MS } from '../../support/cases.ts'
import { stateOf } from '../../support/open-run.ts'
import { NODES, openStubCluster, pastOf } from './stub-cluster.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

const kill = (node: number, at?: number) => ({ kind: 'kill', node, ...(at === undefined ? {} : { at }) })

test('a large cluster starts at round 0 with frames that have no entries for pairs', async () => {
  const { run, samples, requests } = await openStubCluster()
  expect(requests).toMatchObject([{ rounds: 0, member: 4, close: null, block: null }])
  expect(stateOf(run)).toMatchObject({ kind: 'samples', status: 'ready', cursorTick: 0 })
  expect([run.frame.up.length, run.frame.beliefs.length, run.digest()]).toEqual([NODES, 0, null])
  expect(samples.current?.round).toBe(0)
})

test('a rumour is always sampled for the node that starts it', async () => {
  const { run, samples } = await openStubCluster({ protocol: 'rumour' })
  run.viewState.dispatch({ type: 'select', node: 3 })
  expect(samples.member).toBe(0)
})

test('two steps requested during a running round both happen, and a seek ends on a whole round', async () => {
  const { run, requests, finish } = await openStubCluster()
  await finish([run.player.step(1), run.player.step(1)])
  expect(requests.map(({ rounds }) => rounds)).toEqual([0, 1, 2])
  await finish(run.player.seek(34))
  expect(stateOf(run).cursorTick).toBe(40)
})

test.each([
  kill(4),
  { kind: 'restart', node: 4 },
  { kind: 'partition', members: '0-3' },
  { kind: 'loss', percent: 30 },
])('$kind is injected at the cursor without a replay, and shown one round later', async (action) => {
  const { run, requests, started, finish } = await openStubCluster()
  await finish(run.player.step(1))
  await finish(run.inject(action))
  expect(requests.at(-1)).toMatchObject({ rounds: 2, scenario: { actions: [{ at: 10, ...action }] } })
  expect([started.length, stateOf(run).cursorTick, stateOf(run).branches.length]).toEqual([1, 20, 1])
})

test('an invalid action is rejected, and no node can be added', async () => {
  const { run, requests, finish } = await openStubCluster()
  const results = Promise.all([run.inject(kill(8)), run.inject({ kind: 'join', node: 8, through: 0 })])
  await finish()
  expect(await results).toMatchObject([
    { error: { code: 'out-of-range' } },
    { error: { code: 'out-of-range' } },
  ])
  expect(requests).toHaveLength(1)
})

test('an action during playback follows the running round, and playback goes on', async () => {
  const { run, started, idle, finish } = await openStubCluster()
  run.player.play()
  run.player.draw(16, true)
  await idle()
  await finish(run.inject(kill(4)))
  expect(stateOf(run)).toMatchObject({ playing: true, scenario: { actions: [{ at: 10 }] } })
  expect(started).toHaveLength(1)
})

test('pausing finishes the running round, so that an action there needs no replay', async () => {
  const { run, requests, started, idle, finish } = await openStubCluster()
  run.player.play()
  run.player.draw(16, true)
  await idle()
  run.player.pause()
  await finish()
  expect(stateOf(run)).toMatchObject({ playing: false, cursorTick: 10 })
  vi.advanceTimersByTime(5000)
  expect(requests.map(({ rounds }) => rounds)).toEqual([0, 1])
  await finish(run.inject(kill(4)))
  expect(started).toHaveLength(1)
})

test('playback keeps its speed, shows stored rounds first and runs less than two rounds ahead', async () => {
  const { run, requests, respond, finish } = await openStubCluster()
  await finish(run.player.seek(40))
  await finish(run.player.seek(10))
  run.player.setSpeed(8)
  run.player.play()
  for (let frame = 0; frame < 80; frame++) {
    run.player.draw(12.5, true)
    await respond()
    await respond()
    expect(run.trace.rounds - Math.max(3, run.shownTick / 10)).toBeLessThan(2)
  }
  expect(run.shownTick).toBe(90)
  expect(requests.map(({ rounds }) => rounds)).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10])
})

test('playback that waits long for a round shows that it is computing', async () => {
  const { run, idle, finish } = await openStubCluster()
  run.player.play()
  for (let frame = 0; frame < 15; frame++) run.player.draw(100, true)
  await idle()
  expect(stateOf(run).computing).toBe(true)
  await finish()
  run.player.draw(16, true)
  expect(stateOf(run).computing).toBe(false)
})

test('acting in the past replays to that point, keeps the old run, and undo shows it at once', async () => {
  const { run, samples, requests, started, idle, respond, finish } = await openStubCluster({
    actions: [kill(2, 80)],
  })
  await finish(run.player.seek(90))
  await finish(run.player.seek(70))
  const injected = run.inject(kill(4))
  await idle()
  await respond()
  expect(samples.progress).toEqual({ round: 1, until: 7 })
  expect(samples.current?.round, 'the earlier rounds stay').toBe(7)
  await finish(injected)
  expect(stateOf(run)).toMatchObject({
    cursorTick: 80,
    branch: 1,
    scenario: { actions: [{ at: 70 }, { at: 80 }] },
  })
  expect([started.length, samples.progress, run.trace.rounds]).toEqual([2, null, 8])
  const count = requests.length
  void run.undo()
  await idle()
  expect([stateOf(run).cursorTick, stateOf(run).branch, run.trace.rounds]).toEqual([70, 0, 9])
  expect(requests.length - count, 'the replay has only begun').toBe(1)
  await finish(run.redo())
  expect(stateOf(run)).toMatchObject({ cursorTick: 80, branch: 1, undone: [] })
})

test.each([{ kind: 'offset', node: 2, aheadMs: 100 }, { kind: 'garble' }])(
  'a cluster stays sharded through a kill, uses one worker for $kind, and is sharded again on undo',
  async (fault) => {
    const { run, started, finish } = await openStubCluster({}, 3)
    for (const command of [() => run.inject(kill(1)), () => run.inject(fault), run.undo])
      await finish(command())
    expect(started).toEqual([3, 1, 3])
  },
)

test('another focus member is sampled at once, and its history is replayed only on request', async () => {
  const { run, samples, started, countAlive, rest } = await openStubCluster()
  await rest(run.player.seek(40))
  run.viewState.dispatch({ type: 'highlight', member: 2 })
  expect(samples.current, 'the old sample stays until then').toMatchObject({ member: 4, round: 4 })
  await rest()
  expect([samples.current?.member, samples.history(4).length, started.length]).toEqual([2, 1, 1])
  samples.history(0)
  await rest()
  expect(samples.history(0).map(({ round, member }) => [round, member])).toEqual(
    [0, 1, 2, 3, 4].map((round) => [round, 2]),
  )
  expect(countAlive()).toBe(2)
  vi.advanceTimersByTime(3000)
  expect(countAlive(), 'the second cluster is discarded').toBe(1)
})

test('a selected node and the matrix are sampled at the cursor, also during a request and in the past', async () => {
  const { run, samples, idle, rest } = await openStubCluster()
  void run.player.seek(30)
  await idle()
  run.viewState.dispatch({ type: 'select', node: 3 })
  await rest()
  expect(samples.current).toMatchObject({ round: 3, close: 3, member: 3 })
  await rest(run.player.seek(10))
  samples.selectBlock({ row: 1, column: 2 })
  await rest()
  expect(samples.current).toMatchObject({ round: 1, close: 3, blocks: { place: { row: 1, column: 2 } } })
  expect(stateOf(run).cursorTick).toBe(10)
})

test('a seek waits for workers that could not be downloaded, and arrives after a retry', async () => {
  const { run, idle, respond, finish } = await openStubCluster()
  const seek = run.player.seek(30)
  await idle()
  await respond({ shard: 0, shards: 1 })
  expect(failedDownloads.get()).toMatchObject([{ kind: 'cluster', isRepeated: false }])
  retryDownloads()
  await finish(seek)
  expect(stateOf(run)).toMatchObject({ status: 'ready', cursorTick: 30 })
})

const FAILURES = [
  [
    { shard: 1, shards: 2, thrown: 'RangeError' },
    { code: 'worker-lost', values: { worker: 2, workers: 2, names: 'n4–n7' } },
  ],
  [{ fits: 4 }, { code: 'out-of-memory', values: { maximum: 4 } }],
] as const

test.each(FAILURES)(
  'after %j the cause is named, earlier rounds remain, and acting starts again',
  async (response, failure) => {
    const { run, samples, countAlive, idle, respond, finish } = await openStubCluster()
    await finish(run.player.seek(20))
    void run.player.step(1)
    await idle()
    await respond(response)
    expect(stateOf(run)).toMatchObject({ status: 'failed', failure, cursorTick: 20, playing: false })
    await finish(run.player.step(-1))
    expect([samples.current?.round, countAlive(), stateOf(run).status]).toEqual([1, 0, 'failed'])
    await finish(run.inject(kill(1)))
    expect(stateOf(run)).toMatchObject({ status: 'ready', failure: null, cursorTick: 20 })
  },
)

test.each(FAILURES)(
  'after %j in a replay the main cluster goes on, and the replay is not repeated',
  async (response, error) => {
    const { run, samples, started, respond, finish, rest } = await openStubCluster()
    await finish(run.player.seek(20))
    await finish(run.viewState.dispatch({ type: 'highlight', member: 1 }))
    await finish(samples.history(0))
    vi.advanceTimersByTime(300)
    await respond(response)
    await rest(run.player.step(1))
    expect(stateOf(run)).toMatchObject({ status: 'ready', error, cursorTick: 30 })
    expect(started).toHaveLength(2)
  },
)

test('the theory is computed once, in a worker that is then discarded', async () => {
  const { samples, started, countAlive, idle } = await openStubCluster()
  const mode = { exchange: 'push', fanout: 1 } as const
  expect(samples.theory(mode)).toBe(null)
  await idle()
  expect(samples.theory(mode)).toEqual(spreadTheory(NODES, 'push', 1))
  expect([started.length, countAlive()]).toEqual([2, 1])
})

slowTest(
  'a long run evicts its oldest samples, except the one shown, and replays them when needed',
  async () => {
    const { run, samples, finish } = await openStubCluster()
    await finish(run.player.seek(50))
    await finish(run.player.seek((MAX_SAMPLES + 20) * 10))
    const stored = Array.from(
      { length: MAX_SAMPLES + 21 },
      (_, round) => samples.at(round)?.round ?? [],
    ).flat()
    expect([stored.length, ...stored.slice(0, 2)]).toEqual([MAX_SAMPLES, 5, 22])
    await finish(run.player.seek(30))
    expect(samples.current?.round).toBe(3)
  },
)

test('what needs the full trace is refused, and the cursor stays', async () => {
  const { run, finish } = await openStubCluster()
  const format = { name: '', extension: '', mime: '', open: () => expect.unreachable() }
  const { player } = run
  for (const command of [
    () => player.stepMessage(1),
    player.runToEvent,
    player.backToEvent,
    () => run.export(format),
    () => run.compare({ changes: {} }),
  ]) {
    run.dismiss()
    await finish(command())
    expect(stateOf(run)).toMatchObject({ error: { code: 'needs-trace' }, cursorTick: 0, twin: null })
  }
})

const node = fc.nat(NODES - 1)
const tick = fc.nat(12).map((round) => round * 10)
const COMMANDS = {
  step: (run: Run) => run.player.step(1),
  play: (run: Run) => run.player.play(),
  pause: (run: Run) => run.player.pause(),
  undo: (run: Run) => run.undo(),
  redo: (run: Run) => run.redo(),
  seek: (run: Run, _: number, at: number) => run.player.seek(at),
  focus: (run: Run, focus: number) => run.viewState.dispatch({ type: 'highlight', member: focus }),
  select: (run: Run, selected: number) => run.viewState.dispatch({ type: 'select', node: selected }),
  block: (run: Run, row: number) => run.samples?.selectBlock(row < 3 ? { row, column: 0 } : null),
  history: (run: Run) => run.samples?.history(0),
  read: (run: Run, member: number) => run.samples?.read(0, member, null),
  kill: (run: Run, victim: number) => run.inject(kill(victim)),
  restart: (run: Run, victim: number, at: number) => run.act({ kind: 'restart', node: victim, at }),
  remove: (run: Run) => run.edit(0, null),
}

slowTest(
  'after any commands and any worker delays, every round shows what the scenario produces',
  async () => {
    const name = fc.constantFrom(...(Object.keys(COMMANDS) as (keyof typeof COMMANDS)[]))
    /** A command, its arguments, the number of responses that follow it, and how long the user then waits. */
    const script = fc.array(fc.tuple(name, node, tick, fc.nat(4), fc.constantFrom(0, 0, 100, 600)), {
      maxLength: 14,
    })
    await fc.assert(
      fc.property(script, async (commands) => {
        const { run, samples, countAlive, idle, respond, finish, rest } = await openStubCluster()
        for (const [command, index, at, responses, ms] of commands) {
          void COMMANDS[command](run, index, at)
          await idle()
          for (let i = 0; i < responses; i++) await respond()
          vi.advanceTimersByTime(ms)
          run.player.draw(ms, true)
        }
        await finish()
        await rest(run.player.pause())
        await rest(samples.history(0))
        const { scenario, cursorTick, selected } = stateOf(run)
        const rounds = Array.from({ length: Math.floor(cursorTick / 10) + 1 }, (_, round) => round)
        expect(samples.history(0).map(({ stamps }) => stamps)).toEqual(
          rounds.map((round) => pastOf(scenario, round)),
        )
        for (let round = 0; round <= run.trace.rounds; round++)
          expect(samples.at(round)?.stamps).toEqual(pastOf(scenario, round))
        if (selected !== null) expect(samples.current?.close).toBe(selected)
        vi.advanceTimersByTime(3000)
        expect([samples.progress, countAlive(), stateOf(run).status]).toEqual([null, 1, 'ready'])
        await finish(run.player.step(1))
        expect(samples.current?.round).toBe(rounds.length)
      }),
      { numRuns: Math.max(40, share(1000)) },
    )
  },
  TIMEOUT_MS,
)
