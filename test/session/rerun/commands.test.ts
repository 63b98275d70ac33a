import { afterEach, expect, test, vi } from 'vitest'
import { HANDOVER_DELAY_MS, withHandover } from '../../../src/session/rerun/handover.ts'
import { withValue } from '../../../src/sim/core/scenario-variation.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { createLocalRun } from '../../../src/sim/engine/traced/local-run.ts'
import { drawAt, openLocalRun, stateOf } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'
import { digestFromStart, openSmallRun, pictureOf, scenario } from '../../support/small-run.ts'
import { openStubCluster } from '../samples/stub-cluster.ts'

const timeout = (ms) => (base) => withValue(base, 'tFailMs', ms)

afterEach(() => vi.useRealTimers())

test('a rerun keeps the instant, the faults and the view, and each gesture is one undo step', async () => {
  const { run, engines } = openSmallRun()
  await run.act({ at: 50, kind: 'kill', node: 2 })
  await drawAt(run, 200)
  run.viewState.load({ selected: 1, observer: 1, caption: 'Watch n2' })
  const [first, view] = [run.digest(), run.viewState.get()]
  const gesture = {}
  for (const ms of [1500, 1000, 500]) await run.rerun(timeout(ms), gesture)
  const dragged = stateOf(run).scenario
  expect(dragged).toMatchObject({ params: { tFailMs: 500 }, actions: [{ kind: 'kill' }] })
  expect(run.frame.tick).toBe(200)
  expect(run.digest()).toBe(digestFromStart(dragged, 20))
  expect(stateOf(run).branches).toHaveLength(2)

  await run.rerun(timeout(750))
  await run.undo()
  expect(stateOf(run).scenario).toBe(dragged)
  await run.undo()
  expect(run.digest()).toBe(first)
  await run.redo()
  expect(run.digest()).toBe(digestFromStart(dragged, 20))
  expect(run.viewState.get()).toEqual(view)
  expect(engines.filter(({ disposed }) => !disposed)).toHaveLength(1)
})

test('a gesture that ends on its starting value leaves no undo step, and keeps the step to redo', async () => {
  const { run } = openSmallRun()
  await drawAt(run, 200)
  await run.rerun(timeout(750))
  await run.undo()
  const { scenario: first, branch, branches, history, undone } = stateOf(run)
  const digest = run.digest()
  const gesture = {}
  for (const ms of [1500, 2000, 2500, 2000]) await run.rerun(timeout(ms), gesture)
  expect(stateOf(run)).toMatchObject({ scenario: first, branch, history, undone })
  expect(stateOf(run).branches).toHaveLength(branches.length)
  expect(run.digest()).toBe(digest)
  await run.redo()
  expect(stateOf(run).scenario.params.tFailMs).toBe(750)
})

test('a fault in the middle of a gesture is kept, and ends the gesture', async () => {
  const { run } = openSmallRun()
  const gesture = {}
  await run.rerun(timeout(1500), gesture)
  await run.act({ at: 50, kind: 'kill', node: 2 })
  await run.rerun(timeout(1000), gesture)
  expect(stateOf(run).scenario.actions).toHaveLength(1)
  expect(stateOf(run).history).toHaveLength(3)
})

test('of several waiting values only the latest runs', async () => {
  const { run, engines } = openSmallRun()
  await Promise.all([1500, 1000, 500].map((ms) => run.rerun(timeout(ms))))
  expect(stateOf(run).scenario.params.tFailMs).toBe(500)
  expect(engines).toHaveLength(2)
})

test('a change of one setting does not cancel that of another', async () => {
  const { run } = openSmallRun()
  await Promise.all([run.rerun(timeout(500)), run.rerun((base) => withValue(base, 'loss', 20))])
  expect(stateOf(run).scenario).toMatchObject({ params: { tFailMs: 500 }, actions: [{ percent: 20 }] })
})

test('a slow rerun reports its progress, and a new value cancels it', async () => {
  const { run, engines } = openSmallRun()
  await drawAt(run, 400)
  // A comparison is never previewed.
  await run.compare({ changes: [{ name: 'seed', value: 2 }] })
  expect(run.canPreview()).toBe(false)
  const shown = new Set()
  let second = null
  run.store.watch(() => {
    const { rerunProgress, scenario: now } = run.store.get()
    shown.add(now.params.tFailMs)
    if (rerunProgress > 0) second ??= run.rerun(timeout(500))
  })
  await run.rerun(timeout(1000))
  await second
  expect([...shown]).toEqual([2000, 500])
  expect(stateOf(run).rerunProgress).toBeNull()
  expect(engines.map(({ disposed }) => disposed)).toEqual([true, true, false])
})

test.each([0, 1, 9, 20])(
  'a large cluster’s rerun that is replaced after %i rounds leaves one cluster',
  async (rounds) => {
    vi.useFakeTimers()
    const { run, countAlive, idle, respond, finish, rest } = await openStubCluster()
    await finish(run.player.seek(200))
    void run.rerun(timeout(1000))
    await idle()
    for (let round = 0; round < rounds; round++) await respond()
    await rest(run.rerun(timeout(500)))
    expect(stateOf(run).scenario.params.tFailMs).toBe(500)
    expect(countAlive()).toBe(1)
  },
)

test('an invalid value or a failed engine leaves the run as it was', async () => {
  const startPreview = (next, listener) => ({
    ...createLocalRun(next, WORKER_REGISTRY),
    ...(next !== scenario && {
      async advance() {
        listener.failed('lost')
        return []
      },
    }),
  })
  const run = openLocalRun(scenario, { startPreview })
  await drawAt(run, 100)
  const before = pictureOf(run)
  await run.rerun(timeout(-1))
  expect(stateOf(run).error?.code).toBe('out-of-range')
  await run.rerun(timeout(500))
  expect(stateOf(run).error?.code).toBe('no-cluster')
  expect(pictureOf(run)).toEqual(before)
})

/** Opens a run whose previews hand over to a mesh, and logs which of them computes. */
function openPreviewed(meshScenario = (next) => next) {
  vi.useFakeTimers()
  const log = []
  const logged = (name, adapt) => (next) => {
    const engine = createLocalRun(adapt(next), WORKER_REGISTRY)
    const advance = (round) => {
      log.push(name)
      return engine.advance(round)
    }
    return { ...engine, advance, dispose: () => log.push(`end of ${name}`) }
  }
  const startPreview = withHandover(
    logged('preview', (next) => next),
    logged('mesh', meshScenario),
  )
  return { run: openLocalRun(scenario, { startPreview }), log }
}

test('the mesh takes over from the preview, with a fault that was injected meanwhile', async () => {
  const { run, log } = openPreviewed()
  await drawAt(run, 100)
  await run.rerun(timeout(500))
  await run.inject({ at: 95, kind: 'kill', node: 2 })
  expect(log).not.toContain('mesh')
  await vi.advanceTimersByTimeAsync(HANDOVER_DELAY_MS)
  await drawAt(run, 300)
  expect(log.slice(-2)).toEqual(['end of preview', 'mesh'])
  expect(run.digest()).toBe(digestFromStart(stateOf(run).scenario, 30))
  expect(stateOf(run).status).toBe('ready')
})

test('the first run and another size are shown before their mesh starts', async () => {
  const { run, log } = openPreviewed()
  await drawAt(run, 100)
  await run.resize(12)
  expect(log).not.toContain('mesh')
  await vi.advanceTimersByTimeAsync(HANDOVER_DELAY_MS)
  await drawAt(run, 300)
  expect(log.slice(-2)).toEqual(['end of preview', 'mesh'])
  expect(run.digest()).toBe(digestFromStart(stateOf(run).scenario, 30))
})

test("a program's commands run in the mesh, except while a slider may be moving", async () => {
  const { run, log } = openPreviewed()
  await drawAt(run, 400)
  log.length = 0
  await run.inWorkers(run.player.step(1))
  expect(log).toEqual(['mesh', 'mesh', 'end of preview', 'mesh'])
  await run.inWorkers(run.load({ nodes: 3 }))
  expect(log).not.toContain('preview')
  await run.rerun(timeout(500))
  await run.inWorkers(run.player.step(2))
  expect(log.at(-1)).toBe('preview')
})

test('a paused preview gets its mesh after a fault is scheduled for later', async () => {
  const { run, log } = openPreviewed()
  await drawAt(run, 100)
  await run.act({ at: 500, kind: 'kill', node: 2 })
  await vi.advanceTimersByTimeAsync(HANDOVER_DELAY_MS)
  expect(log.slice(-2)).toEqual(['mesh', 'end of preview'])
})

test('a mesh that does not reproduce the preview fails the run', async () => {
  const { run } = openPreviewed((next) => scenarioOf({ ...next, seed: 99 }))
  await drawAt(run, 100)
  await run.rerun(timeout(500))
  await vi.advanceTimersByTimeAsync(HANDOVER_DELAY_MS)
  expect(stateOf(run).status).toBe('failed')
})

/** A compared run with n3 killed. `command` is called in the middle of its next slow rerun. */
async function interruptedBy(command) {
  const { run, engines } = openSmallRun()
  await run.compare({ changes: [{ name: 'seed', value: 2 }] })
  await run.act({ at: 100, kind: 'kill', node: 3 })
  await drawAt(run, 400)
  const timeouts = new Set()
  let done = null
  run.store.watch(() => {
    timeouts.add(stateOf(run).scenario.params.tFailMs)
    if (stateOf(run).rerunProgress > 0) done ??= Promise.resolve().then(() => command(run))
  })
  await run.rerun(timeout(1000))
  await done
  expect(engines.filter(({ disposed }) => !disposed)).toHaveLength(1)
  return { run, wasShown: timeouts.has(1000) }
}

test('Undo abandons a slow rerun, and undoes nothing else', async () => {
  const { run, wasShown } = await interruptedBy((one) => one.undo())
  expect(wasShown).toBe(false)
  expect(stateOf(run)).toMatchObject({
    scenario: { actions: [{ kind: 'kill' }] },
    cursorTick: 400,
    error: null,
  })
})

test('Reset keeps the setting of a slow rerun, but does not wait for its rounds', async () => {
  const { run, wasShown } = await interruptedBy((one) => one.reset())
  expect(wasShown).toBe(true)
  expect(run.trace.rounds).toBeLessThan(40)
  expect(stateOf(run)).toMatchObject({ cursorTick: 0, rerunProgress: null, error: null })
})

test('loading does not wait for a slow rerun', async () => {
  const { run, wasShown } = await interruptedBy((one) => one.load({ nodes: 4 }))
  expect(wasShown).toBe(false)
  expect(stateOf(run)).toMatchObject({ cursorTick: 0, rerunProgress: null, error: null })
})

test('pausing does not abandon a slow rerun', async () => {
  expect((await interruptedBy((run) => run.player.pause())).wasShown).toBe(true)
})

test('a second Undo during a slow one undoes the step before', async () => {
  const { run } = await interruptedBy(() => undefined)
  let second = null
  run.store.watch(() => {
    if (stateOf(run).rerunProgress > 0) second ??= run.undo()
  })
  await run.undo()
  await second
  expect(stateOf(run).scenario).toEqual(scenario)
})

test('a rerun clears the redo stack', async () => {
  const { run } = openSmallRun()
  await run.inject({ kind: 'kill', node: 1 })
  await run.undo()
  await run.rerun(timeout(500))
  await run.redo()
  expect(stateOf(run)).toMatchObject({ undone: [], scenario: { params: { tFailMs: 500 }, actions: [] } })
})

test('a protocol with more ticks in a round shows the same point of the same round', async () => {
  const { run } = openSmallRun()
  await drawAt(run, 125)
  await run.rerun(() => ({ protocol: 'swim', nodes: 6, params: { ticksPerRound: 40 } }))
  expect([stateOf(run).cursorTick, run.frame.tick]).toEqual([500, 500])
})
