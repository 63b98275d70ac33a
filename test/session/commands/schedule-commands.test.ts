import { describe, expect, test, vi } from 'vitest'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { createLocalRun } from '../../../src/sim/engine/traced/local-run.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'
import { digestFromStart, openSmallRun, pictureOf, scenario } from '../../support/small-run.ts'

describe('an action', () => {
  test('happens now and is added to the scenario', async () => {
    const { run } = openSmallRun()
    await run.player.step(5)
    expect(await run.act({ kind: 'kill', node: 2 })).toEqual({
      ok: true,
      value: { at: 50, kind: 'kill', node: 2 },
    })
    await run.player.step(10)
    expect(run.frameAtCursor().up[2]).toBe(0)
    expect(run.store.get().scenario.actions).toEqual([{ at: 50, kind: 'kill', node: 2 }])
    expect(run.digest()).toBe(digestFromStart(run.store.get().scenario, 15))
  })

  test('in the past gives the same run as if scheduled from the start', async () => {
    const { run } = openSmallRun()
    await run.player.seek(300)
    await run.act({ at: 77, kind: 'kill', node: 4 })
    const actions = [{ at: 77, kind: 'kill', node: 4 }]
    expect(run.player.store.get().cursorTick).toBe(300)
    expect(run.digest()).toBe(digestFromStart(scenarioOf({ ...scenario, actions }), 30))
    expect(run.frameAtCursor().up[4]).toBe(0)
  })

  test('in the past keeps the old future as a branch that can be restored', async () => {
    const { run } = openSmallRun()
    await run.player.seek(300)
    const before = run.digest()
    await run.player.seek(100)
    await run.act({ kind: 'kill', node: 1 })
    const { branches, branch } = run.store.get()
    expect([branches.length, branch]).toEqual([2, 1])
    expect(branches[1]).toMatchObject({ parent: 0, change: 'act', cause: { at: 100, kind: 'kill', node: 1 } })
    await run.switchBranch(0)
    await run.player.seek(300)
    expect(run.digest()).toBe(before)
    await run.switchBranch(1)
    expect(run.player.store.get().cursorTick).toBe(100)
    await run.player.seek(101)
    expect(run.frameAtCursor().up[1]).toBe(0)
  })

  test('in a branch’s unshown future creates no branch, however far the previous one was shown', async () => {
    const { run } = openSmallRun()
    await run.player.seek(300)
    await run.player.seek(100)
    await run.act({ kind: 'kill', node: 1 })
    await run.act({ at: 200, kind: 'kill', node: 2 })
    expect(run.store.get().branches).toHaveLength(2)
  })

  test('that is invalid is rejected and changes nothing', async () => {
    const { run } = openSmallRun()
    await run.player.step(5)
    const before = pictureOf(run)
    for (const raw of [
      null,
      {},
      { kind: 'kill' },
      { kind: 'kill', node: 6 },
      { kind: 'melt', node: 1 },
      { at: -1, kind: 'kill', node: 1 },
    ]) {
      expect((await run.act(raw)).ok).toBe(false)
      expect(run.store.get().error).not.toBe(null)
      expect(pictureOf(run)).toEqual(before)
    }
    await run.act({ kind: 'kill', node: 1 })
    expect(run.store.get().error).toBe(null)
  })
})

describe('injecting a fault', () => {
  test('holds playback until the engine has the new scenario, so that the old future is never shown', async () => {
    let finishFork = null
    const startEngine = (scenario) => {
      const engine = createLocalRun(scenario, WORKER_REGISTRY)
      const fork = async (...given) => {
        await new Promise((resolve) => {
          finishFork = resolve
        })
        return engine.fork(...given)
      }
      return { ...engine, fork }
    }
    const run = openLocalRun(scenarioOf({ nodes: 4 }), { startEngine })
    await run.player.seek(90)
    await drawAt(run, 50)
    run.player.play()
    const injected = run.inject({ kind: 'kill', node: 2 })
    await vi.waitUntil(() => finishFork)
    for (let frame = 0; frame < 5; frame++) run.player.draw(100, true)
    expect(run.shownTick).toBe(50)
    finishFork()
    await injected
    await run.player.seek(60)
    run.player.draw(0, false)
    expect(run.frame.up[2]).toBe(0)
  })

  test('advances a paused run by one tick, and does not move a playing one', async () => {
    const { run } = openSmallRun()
    await run.player.step(5)
    expect(await run.inject({ kind: 'kill', node: 2 })).toMatchObject({ value: { at: 50 } })
    expect(run.player.store.get().cursorTick).toBe(51)
    await run.inject({ kind: 'kill', node: 3, at: 20 })
    expect(run.player.store.get().cursorTick).toBe(51)
    expect(await run.inject({ kind: 'none' })).toMatchObject({ ok: false })
    expect(run.player.store.get().cursorTick).toBe(51)
    run.player.play()
    await run.inject({ kind: 'kill', node: 4 })
    expect(run.player.store.get()).toMatchObject({ cursorTick: 51, playing: true })
  })
})
