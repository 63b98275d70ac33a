import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { togglePlay } from '../../../src/app/playground/commands.ts'
import { FURTHEST_TICK } from '../../../src/session/share/link.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { createLocalRun } from '../../../src/sim/engine/traced/local-run.ts'
import { turn } from '../../support/dummy-worker.ts'
import { openLocalRun, stateOf } from '../../support/open-run.ts'
import { openPage } from '../../support/page.ts'
import { endTick, scenarioOf } from '../../support/play.ts'
import { digestFromStart, openSmallRun, scenario } from '../../support/small-run.ts'

describe('the cursor', () => {
  test('steps by whole rounds in both directions, and stops at the start', async () => {
    const { run } = openSmallRun()
    const ticks: number[] = []
    for (const rounds of [1, 4, -2, -9]) {
      await run.player.step(rounds)
      ticks.push(run.player.store.get().cursorTick)
    }
    expect(ticks).toEqual([10, 50, 30, 0])
    await run.player.seek(33)
    await run.player.step(1)
    expect(run.player.store.get().cursorTick).toBe(40)
    await run.player.seek(33)
    await run.player.step(-1)
    expect(run.player.store.get().cursorTick).toBe(30)
  })

  test('moves to the start of its round on a step of zero', async () => {
    const { run } = openSmallRun()
    await run.player.seek(33)
    await run.player.step(0)
    expect(run.player.store.get().cursorTick).toBe(30)
  })

  test('does not pass its limit until that is lifted', async () => {
    const { run } = openSmallRun()
    run.player.hold(40)
    await run.player.seek(70)
    expect(run.player.store.get().cursorTick).toBe(40)
    run.player.hold(null)
    await run.player.seek(70)
    expect(run.player.store.get().cursorTick).toBe(70)
  })

  test('gives the same frame and digest from any direction', async () => {
    const { run } = openSmallRun()
    const seen = new Map<number, object>()
    for (const tick of [7, 250, 93, 250, 0, 93, 7, 400]) {
      await run.player.seek(tick)
      const picture = { digest: run.digest(), frame: run.frameAtCursor() }
      if (seen.has(tick)) expect(picture).toEqual(seen.get(tick))
      seen.set(tick, picture)
      expect(run.frameAtCursor().tick).toBe(tick)
    }
    expect(run.digest()).toBe(digestFromStart(scenario, 40))
  })

  test('steps from message to message', async () => {
    const { run } = openSmallRun()
    await run.player.seek(30)
    await run.player.stepMessage(3)
    const after = run.player.store.get().cursorTick
    expect(after).toBeGreaterThan(30)
    await run.player.stepMessage(1)
    expect(run.player.store.get().cursorTick).toBeGreaterThan(after)
    await run.player.stepMessage(-1)
    expect(run.player.store.get().cursorTick).toBeCloseTo(after, 9)
  })
})

test('stays, or goes to the start, if there is no message', async () => {
  const { run } = openSmallRun(scenarioOf({ nodes: 1 }))
  await run.player.seek(33)
  await run.player.stepMessage(1)
  expect([run.player.store.get().cursorTick, run.trace.rounds]).toEqual([33, 4 + 64])
  await run.player.stepMessage(-1)
  expect(run.player.store.get().cursorTick).toBe(0)
})

describe('the longest seek that a link allows', () => {
  test('shows progress in batches and is cancelled by pausing', async () => {
    const { run } = openSmallRun()
    let settled = 0
    let most = 0
    run.player.store.watch(() => {
      const { settledRounds, computing } = run.player.store.get()
      if (settledRounds === settled) return
      most = Math.max(most, settledRounds - settled)
      settled = settledRounds
      if (computing) togglePlay(openPage(run))
      else run.player.draw(16, true)
    })
    await run.player.seek(FURTHEST_TICK)
    expect(most).toBeLessThanOrEqual(32)
    expect(stateOf(run)).toMatchObject({ cursorTick: 0, playing: false, computing: false, error: null })
    await run.player.step(1)
    expect(run.player.store.get().cursorTick).toBe(10)
  })
})

test('pressing Play during a link’s long seek plays from the target', async () => {
  const scenario = scenarioOf({ nodes: 5 })
  let goOn = (): void => undefined
  const slowly = new Promise<void>((resolve) => {
    goOn = resolve
  })
  const run = openLocalRun(scenario, {
    shared: { scenario, tick: 2150, viewState: {}, digest: null },
    startEngine(next) {
      const engine = createLocalRun(next, WORKER_REGISTRY)
      return {
        ...engine,
        async advance(round) {
          if (round > 1) await slowly
          return engine.advance(round)
        },
      }
    },
  })
  const { player } = run
  // Long enough for the page to show that it is computing.
  await turn()
  const longAfterMs = performance.now() + 250
  const clock = vi.spyOn(performance, 'now').mockReturnValue(longAfterMs)
  onTestFinished(() => clock.mockRestore())
  player.draw(16, true)
  expect(player.store.get()).toMatchObject({ cursorTick: 0, computing: true, destinationTick: 2150 })
  togglePlay(openPage(run))
  player.draw(16, true)
  expect(player.store.get()).toMatchObject({ cursorTick: 0, playing: true })
  goOn()
  await expect.poll(() => player.store.get().destinationTick).toBeNull()
  expect(player.store.get()).toMatchObject({ cursorTick: 2150, playing: true })
  await expect
    .poll(() => {
      player.draw(50, true)
      return player.store.get().cursorTick
    })
    .toBeGreaterThan(2150)
  player.pause()
})

describe('playing', () => {
  test('changes neither the run state nor the view state, so their watchers do not redraw', async () => {
    const { run } = openSmallRun()
    await run.player.step(4)
    await run.player.seek(0)
    let told = 0
    run.store.watch(() => told++)
    run.viewState.watch(() => told++)
    run.player.play()
    for (let i = 0; i < 20; i++) run.player.draw(16, true)
    expect(run.player.store.get().cursorTick).toBeGreaterThan(0)
    expect(told).toBe(0)
  })

  test('moves the cursor with elapsed time and settles ahead of it', async () => {
    const { run } = openSmallRun()
    await run.player.step(1)
    run.player.play()
    for (let i = 0; i < 120; i++) {
      run.player.draw(50, true)
      await new Promise((done) => setTimeout(done, 0))
    }
    const { cursorTick, settledRounds, playing } = run.player.store.get()
    expect(playing).toBe(true)
    expect(cursorTick).toBeGreaterThan(40)
    expect(cursorTick).toBeLessThanOrEqual(endTick(scenario, settledRounds))
    run.player.pause()
    expect(run.player.store.get().playing).toBe(false)
    expect(run.digest()).toBe(await digestAt(cursorTick))
  })
})

async function digestAt(tick: number): Promise<string> {
  const { run } = openSmallRun()
  await run.player.seek(tick)
  return run.digest()
}
