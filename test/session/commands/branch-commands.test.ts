import { describe, expect, test } from 'vitest'
import { MAXIMUM_BRANCHES, rootBranch } from '../../../src/session/branches.ts'
import { parseRunFile } from '../../../src/session/share/file.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { openFile, stateOf } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'
import { savedText } from '../../support/saved.ts'
import { digestFromStart, openSmallRun, pictureOf, scenario } from '../../support/small-run.ts'

describe('a restored branch', () => {
  test('remembers how far it was shown: acting before that creates another', async () => {
    const { run } = openSmallRun()
    await run.player.seek(500)
    await run.player.seek(200)
    const before = run.store.get().scenario
    const saved = savedText(run)
    for (const leave of [() => run.load(before), () => run.load({ nodes: 3 }), () => openFile(run, saved)]) {
      await leave()
      if (run.player.store.get().cursorTick !== 200) await run.switchBranch(0)
      const { branch, branches } = run.store.get()
      const { cursorTick } = run.player.store.get()
      expect(cursorTick).toBe(200)
      await run.act({ kind: 'kill', node: 1 })
      expect(run.store.get().branches).toHaveLength(branches.length + 1)
      expect(run.store.get().branches[branch]).toMatchObject({ scenario: before, seenTick: 500 })
    }
  })
})

describe('loading', () => {
  test('shows the new scenario from its start and disposes of the old engine', async () => {
    const { run, engines } = openSmallRun()
    await run.player.step(5)
    const loaded = await run.load({ nodes: 4, seed: 9 })
    expect(loaded.ok).toBe(true)
    expect(stateOf(run)).toMatchObject({ cursorTick: 0, scenario: { nodes: 4, seed: 9 }, status: 'ready' })
    expect(engines.map(({ disposed }) => disposed)).toEqual([true, false])
    await run.player.step(6)
    expect(run.digest()).toBe(digestFromStart(scenarioOf({ nodes: 4, seed: 9 }), 6))
  })

  test('does not wait for a long seek to finish', async () => {
    const { run } = openSmallRun()
    let furthest = 0
    let loaded: Promise<unknown> | undefined
    run.player.store.watch(() => {
      const { settledRounds } = run.player.store.get()
      if (settledRounds > 1) loaded ??= run.load({ nodes: 3 })
      furthest = Math.max(furthest, settledRounds)
    })
    await run.player.seek(5000)
    await loaded
    expect(furthest).toBeLessThan(100)
  })

  test('replaces an untouched run, and keeps any other as a branch', async () => {
    const { run } = openSmallRun()
    await run.load({ nodes: 4 })
    await run.load({ nodes: 5 })
    expect(run.store.get()).toMatchObject({ branch: 0, history: [] })
    expect(run.store.get().branches).toHaveLength(1)
    await run.act({ kind: 'kill', node: 1 })
    await run.load({ nodes: 6 })
    expect(run.store.get()).toMatchObject({ branch: 1 })
    await run.undo()
    expect(run.store.get().scenario).toMatchObject({ nodes: 5, actions: [{ kind: 'kill', node: 1 }] })
  })

  test('clears the old selection, and keeps the view and playback settings', async () => {
    const { run } = openSmallRun()
    await run.player.step(5)
    run.player.play()
    run.player.setSpeed(4)
    run.player.setEventFilter('agreed')
    run.viewState.load({ view: 'matrix', beside: 'graph', muted: ['live'], selected: 2, observer: 1 })
    await run.load({ nodes: 4 })
    expect(stateOf(run)).toMatchObject({
      roundsPerSecond: 4,
      eventFilter: 'agreed',
      cursorTick: 0,
      settledRounds: 1,
      playing: false,
      view: 'matrix',
      beside: 'graph',
      muted: ['live'],
      selected: null,
      observer: null,
    })
  })

  test('invalid input reports the error, starts no engine and leaves the run unchanged', async () => {
    const { run, engines } = openSmallRun()
    await run.player.step(5)
    const before = pictureOf(run)
    const bads = [
      null,
      [],
      'x',
      { nodes: 1e9 },
      { params: { fanout: -1 } },
      JSON.parse('{"params":{"__proto__":{}}}'),
    ]
    for (const raw of bads) {
      const result = await run.load(raw)
      expect(result.ok).toBe(false)
      if (!result.ok) expect(run.store.get().error).toEqual(result.error)
      expect(pictureOf(run)).toEqual(before)
    }
    expect(engines).toHaveLength(1)
    await run.player.step(1)
    expect(run.digest()).toBe(digestFromStart(scenario, 6))
  })
})

describe('at the branch limit', () => {
  const branches = Array.from({ length: MAXIMUM_BRANCHES - 1 }, (_, id) => rootBranch(id, scenario))
  const file = savedText({ scenario, tick: 0, viewState: {}, digest: null, branches, branch: 0 })

  test('no load, file or reset adds a branch', async () => {
    const { run, engines } = openSmallRun()
    await run.player.step(1)
    expect((await openFile(run, file)).ok).toBe(true)
    const before = pictureOf(run)
    const refused = { ok: false, error: { code: 'too-many-branches' } }
    expect(await run.load({ nodes: 3 })).toMatchObject(refused)
    expect(await openFile(run, file)).toMatchObject(refused)
    await run.reset()
    expect(run.store.get().error).toMatchObject(refused.error)
    expect(pictureOf(run)).toEqual(before)
    expect(engines).toHaveLength(2)
    expect(parseRunFile(savedText(run), WORKER_REGISTRY).ok).toBe(true)
  })

  test('neither an action nor an undo adds a branch', async () => {
    const { run } = openSmallRun()
    await run.player.step(2)
    await run.act({ kind: 'kill', node: 1 })
    expect((await openFile(run, file)).ok).toBe(true)
    const refused = { code: 'too-many-branches', values: { maximum: MAXIMUM_BRANCHES } }
    const full = pictureOf(run)
    expect(full.branches).toHaveLength(MAXIMUM_BRANCHES)
    expect(await run.act({ kind: 'kill', node: 2 })).toEqual({ ok: false, error: refused })
    expect(await run.revise([{ old: null, next: { kind: 'heal' } }])).toEqual({ ok: false, error: refused })
    expect(pictureOf(run)).toEqual(full)
    // The first undo returns to an existing branch; the second would create one.
    await run.undo()
    const before = pictureOf(run)
    expect(before.history).toHaveLength(1)
    run.dismiss()
    await run.undo()
    expect(run.store.get().error).toEqual(refused)
    expect(pictureOf(run)).toEqual(before)
  })
})

describe('a reset', () => {
  test('returns to the start and keeps the actions', async () => {
    const { run } = openSmallRun()
    await run.player.step(5)
    await run.act({ kind: 'kill', node: 2 })
    await run.player.step(5)
    const before = { digest: run.digest(), frame: run.frameAtCursor() }
    await run.reset()
    expect(stateOf(run)).toMatchObject({ cursorTick: 0, scenario: { actions: [{ at: 50 }] } })
    expect(run.store.get().branches).toHaveLength(1)
    await run.player.step(10)
    expect({ digest: run.digest(), frame: run.frameAtCursor() }).toEqual(before)
  })
})

test('a file can replace only a run without actions', async () => {
  const saved = savedText({
    scenario,
    tick: 0,
    viewState: {},
    digest: null,
    branch: 0,
    branches: [rootBranch(0, scenario), rootBranch(1, scenarioOf({ nodes: 3 }))],
  })
  const { run } = openSmallRun()
  await run.player.step(3)
  expect((await openFile(run, saved, true)).ok).toBe(true)
  expect(run.store.get().branches).toHaveLength(2)
  await run.player.step(3)
  await run.act({ kind: 'kill', node: 1 })
  expect((await openFile(run, saved, true)).ok).toBe(true)
  expect(run.store.get().branches).toHaveLength(4)
})
