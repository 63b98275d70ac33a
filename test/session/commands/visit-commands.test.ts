/** What survives a visit, a nested visit and a reload. */
import { describe, expect, test } from 'vitest'
import { parseRunFile } from '../../../src/session/share/file.ts'
import { visitOf } from '../../../src/session/visits.ts'
import { scenarioOf } from '../../support/play.ts'
import { openSmallRun, pictureOf } from '../../support/small-run.ts'

const KINDS = ['lesson', 'failure', 'finding']
const other = (nodes: number) => scenarioOf({ nodes, actions: [{ kind: 'kill', node: 1, at: 30 }] })
const isVisiting = (run, kind) => visitOf(run.store.get(), kind) !== undefined

async function visit(run, kind, scenario = other(3)) {
  if (kind !== 'lesson') return run.visit({ kind, scenario })
  await run.visit({ kind })
  await run.load(scenario)
}

async function playedRun() {
  const { run } = openSmallRun()
  await run.player.seek(70)
  await run.act({ kind: 'kill', node: 2 })
  return run
}

function placeOf(run) {
  const { scenario, branches, branch } = run.store.get()
  return [scenario, run.wantedTick, run.digest(), branches[branch].name]
}

async function reloaded(left, run = openSmallRun().run) {
  const saved = parseRunFile(left.fileText().value, left.loadRegistry).value
  await run.openSaved({ ...saved, visits: JSON.parse(JSON.stringify(left.store.get().visits)) }, true)
  return run
}

describe.each(KINDS)('a visit to a %s', (kind) => {
  test('returns to the same place, after a fault, a setting and a second visit', async () => {
    const run = await playedRun()
    run.rename(0, 'Mine')
    const before = placeOf(run)
    await visit(run, kind)
    await run.player.seek(60)
    await run.act({ kind: 'kill', node: 2, at: 10 })
    await run.rerun((base) => ({ ...base, seed: 99 }))
    await visit(run, kind, other(4))
    await run.leave(kind, [other(3), other(4)])
    expect(placeOf(run)).toEqual(before)
    expect(isVisiting(run, kind)).toBe(false)
    expect(run.store.get().branches).toHaveLength(5)
  })

  test('keeps a run that was never played, without naming it', async () => {
    const { run } = openSmallRun()
    const { scenario } = run.store.get()
    await visit(run, kind)
    expect(run.store.get().branches[0]).toMatchObject({ scenario, name: null })
    await run.leave(kind)
    expect(run.store.get().scenario).toEqual(scenario)
  })

  test('restores the view, unless the user is debugging', async () => {
    const run = await playedRun()
    run.viewState.set({ view: 'matrix' })
    await visit(run, kind)
    run.viewState.set({ view: 'table', present: true })
    await run.leave(kind)
    expect(run.viewState.get()).toMatchObject({
      view: kind === 'failure' ? 'table' : 'matrix',
      present: true,
    })
  })

  test.each(KINDS.filter((inner) => inner !== kind))('outlasts a nested %s and a reload', async (inner) => {
    const left = await playedRun()
    const own = placeOf(left)
    await visit(left, kind)
    await left.player.seek(45)
    const outer = placeOf(left)
    await visit(left, inner, scenarioOf({ nodes: 4 }))
    // A frame's backup opens beside another run, so its branches get new ids.
    for (const run of [await reloaded(left), await reloaded(left, await playedRun()), left]) {
      await run.leave(inner)
      expect(placeOf(run)).toEqual(outer)
      await run.leave(kind)
      expect(placeOf(run)).toEqual(own)
    }
  })

  test('goes on in an unrelated run only if it is a lesson', async () => {
    const run = await playedRun()
    await visit(run, kind)
    await run.load({ nodes: 7 })
    await run.leave(kind)
    expect(run.store.get().branch).toBe(kind === 'lesson' ? 0 : 2)
  })

  test('is not written to a file', async () => {
    const run = await playedRun()
    await visit(run, kind)
    expect(run.fileText().value).not.toContain('visit')
  })
})

test('lessons in a row leave no branch, undo step or speed behind', async () => {
  const run = await playedRun()
  run.player.setSpeed(2)
  const { branches: _, ...before } = pictureOf(run)
  const { history } = run.store.get()
  let leaving: unknown
  for (const nodes of [3, 4, 5]) {
    await visit(run, 'lesson', other(nodes))
    run.player.setSpeed(8)
    // The page does not await this before it opens the next lesson.
    leaving = run.leave('lesson', [other(nodes)])
  }
  await leaving
  const { branches, ...now } = pictureOf(run)
  expect(now).toEqual(before)
  expect(branches).toMatchObject([{ name: null, scenario: before.scenario }])
  expect(run.store.get().history).toEqual(history)
  expect(run.player.store.get().roundsPerSecond).toBe(2)
})

test('no undo step leads to a lesson’s discarded branch', async () => {
  const { run } = openSmallRun()
  for (const seed of [98, 99]) await run.rerun((base) => ({ ...base, seed }))
  await visit(run, 'lesson')
  // The step that leaves the lesson takes the place of one of the user's own.
  for (let steps = 0; steps < 3; steps++) await run.undo()
  await run.switchBranch(3)
  await run.leave('lesson', [other(3)])
  expect(run.store.get()).toMatchObject({ branch: 2, history: [{ branch: 0 }], undone: [] })
  expect(run.store.get().branches).toHaveLength(3)
})

test('after a reload within a lesson, its comparison and story stay out of the original run', async () => {
  const { run: left } = openSmallRun()
  const [{ scenario }, before] = [left.store.get(), left.viewState.get()]
  await visit(left, 'lesson')
  const twin = { changes: [{ name: 'nodes', value: 4 }], brief: true }
  left.viewState.set({ twin, story: { rangeMs: [0, 500] }, muted: ['stale'] })
  const run = await reloaded(left)
  // The lesson starts again.
  await run.visit({ kind: 'lesson' })
  await run.leave('lesson', [other(3)])
  expect(run.store.get().scenario).toEqual(scenario)
  expect(run.viewState.get()).toEqual(before)
})

test('a dropped branch does not pass its visit on to the next one with its id', async () => {
  const run = await playedRun()
  await visit(run, 'failure')
  const drag = {}
  await run.rerun((base) => ({ ...base, seed: 99 }), drag)
  await run.rerun((base) => base, drag)
  expect(isVisiting(run, 'failure')).toBe(true)
  await run.load({ nodes: 7 })
  expect(isVisiting(run, 'failure')).toBe(false)
})

test('a visit says whether the user has moved on, and is stored once however often it is repeated', async () => {
  const run = await playedRun()
  const [isThere] = await Promise.all([visit(run, 'failure'), run.load({ nodes: 7 })])
  expect(isThere).toBe(false)
  for (let times = 0; times < 3; times++) expect(await visit(run, 'failure')).toBe(true)
  expect(run.store.get().visits).toHaveLength(2)
})

test('each finding leads back to the view of its own run', async () => {
  const run = await playedRun()
  const findings = []
  for (const [nodes, view] of [
    [5, 'matrix'],
    [12, 'table'],
  ] as const) {
    await run.resize(nodes)
    run.viewState.set({ view })
    run.viewState.dispatch({ type: 'select', node: nodes - 1 })
    await visit(run, 'finding')
    findings.push({ branch: run.store.get().branch, nodes, view })
    await run.leave('finding')
  }
  for (const { branch, nodes, view } of findings) {
    await run.switchBranch(branch)
    await run.leave('finding')
    expect(run.store.get().scenario.nodes).toBe(nodes)
    expect(run.viewState.get()).toMatchObject({ view, selected: nodes - 1 })
  }
})

describe.each(KINDS)('Redo after a visit to a %s', (kind) => {
  const leave = (run) => run.leave(kind, kind === 'lesson' ? [other(3), other(4)] : undefined)

  test('is kept if the user only watched', async () => {
    const run = await playedRun()
    await run.rerun((base) => ({ ...base, seed: 99 }))
    const before = placeOf(run)
    await run.undo()
    await run.undo()
    for (let times = 0; times < 2; times++) {
      await visit(run, kind)
      await run.player.seek(60)
      await visit(run, kind, other(4))
      await leave(run)
    }
    await run.redo()
    await run.redo()
    expect(placeOf(run)).toEqual(before)
  })

  test.each(['the visited run', 'their own run'])('is gone if the user changed %s', async (changed) => {
    const run = await playedRun()
    await run.undo()
    const home = run.store.get().branch
    await visit(run, kind)
    const visited = run.store.get().branch
    if (changed === 'their own run') await run.switchBranch(home)
    await run.act({ kind: 'kill', node: 0, at: 900 })
    await run.switchBranch(visited)
    await leave(run)
    expect(run.store.get()).toMatchObject({ branch: home, undone: [] })
  })
})

test('a step that was redone does not return when the same finding is left again', async () => {
  const run = await playedRun()
  await run.resize(7)
  await run.undo()
  await visit(run, 'finding')
  const visited = run.store.get().branch
  await run.leave('finding')
  await run.redo()
  expect(run.store.get().scenario.nodes).toBe(7)
  await run.switchBranch(visited)
  await run.leave('finding')
  expect(run.store.get().undone).toEqual([])
})
