import { describe, expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { enLazy } from '../../../src/locales/en-lazy.ts'
import type { Run } from '../../../src/session/session.ts'
import {
  comparisonOf,
  msPerTick,
  NO_DIFFERENCE,
  readComparison,
  twinOf,
} from '../../../src/session/twin/comparison.ts'
import { openTwin, type Twin } from '../../../src/session/twin/twin.ts'
import { withTwinCommands } from '../../../src/session/twin/twin-commands.ts'
import { NEVER } from '../../../src/sim/core/clock.ts'
import type { Scenario } from '../../../src/sim/core/scenario.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { createLocalRun } from '../../../src/sim/engine/traced/local-run.ts'
import { mergeOf } from '../../../src/views/lists/merge.ts'
import { CASES } from '../../support/cases.ts'
import { drawScenario } from '../../support/numbered-scenarios.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { digestOf, play, scenarioOf } from '../../support/play.ts'
import { digestFromStart } from '../../support/small-run.ts'

const twinOn = (run: Run, scenario: Scenario): Twin =>
  openTwin(run, scenario, (next) => createLocalRun(next, WORKER_REGISTRY))

/** Moves the twin to the run's drawn position. */
async function catchUp(run: Run, twin: Twin): Promise<void> {
  const ratio = msPerTick(run.store.get().scenario) / msPerTick(twin.run.store.get().scenario)
  for (let turns = 0; twin.run.frame.tick !== run.frame.tick * ratio; turns++) {
    if (turns > 1000) throw new Error(`the twin stays at ${twin.run.frame.tick}`)
    twin.follow()
    await new Promise((done) => setTimeout(done))
  }
}

/** Returns the twin's scenario according to the run's current view state. */
function twinNow(run: Run): Scenario {
  const { scenario } = run.store.get()
  const comparison = readComparison(run.viewState.get().twin, scenario, run.registry)
  const twin = comparison && twinOf(scenario, comparison, run.registry)
  if (!twin?.ok) throw new Error('there is no twin')
  return twin.value
}

test('a twin with longer rounds does not stand at a message by coincidence', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 12 }))
  const twin = twinOn(run, scenarioOf({ nodes: 12, protocol: 'swim' }))
  for (let tick = 1; tick <= 80; tick++) {
    await drawAt(run, tick)
    await expect
      .poll(
        () => {
          twin.follow()
          return twin.run.shownTick
        },
        { interval: 1 },
      )
      .toBeCloseTo(tick / 2)
    expect(mergeOf(twin.run, { ...en, ...enLazy })).toBeNull()
  }
  twin.end()
})

test('a run and its twin each match a standalone run at any cursor position', async () => {
  for (let number = 0; number < CASES.costly; number++) {
    const { scenario, rounds } = drawScenario(number)
    const made = twinOf(
      scenario,
      { ...NO_DIFFERENCE, changes: [{ name: 'fanout', value: 5 }] },
      LOCAL_REGISTRY,
    )
    if (!made.ok) throw new Error(made.error.code)
    const run = openLocalRun(scenario)
    const twin = twinOn(run, made.value)
    for (const round of [3, rounds, 1, rounds]) {
      await drawAt(run, round * scenario.params.ticksPerRound)
      await catchUp(run, twin)
      expect(run.digest()).toBe(digestOf(play(scenario, round)))
      expect(twin.run.digest()).toBe(digestOf(play(made.value, round)))
    }
    twin.end()
  }
})

test('a twin with another round length shows the same time', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 5 }))
  const twin = twinOn(run, scenarioOf({ nodes: 5, params: { ticksPerRound: 20 } }))
  await drawAt(run, 50)
  await catchUp(run, twin)
  expect(twin.run.frame.tick).toBe(100)
})

test('a playing run waits for its twin until that is closed', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 5 }))
  const twin = twinOn(run, scenarioOf({ nodes: 5, seed: 8 }))
  twin.follow()
  const { awaitedTick } = run.player.store.get()
  expect(awaitedTick).toBeLessThan(1000)
  twin.end()
  expect(run.player.store.get().awaitedTick).toBeGreaterThan(1_000_000)
})

/** A run that is compared with another seed, and the twin that its view shows. */
async function openCompared(both: boolean) {
  const run = openLocalRun(scenarioOf({ nodes: 6 }))
  const difference = { ...NO_DIFFERENCE, changes: [{ name: 'seed', value: 8 }] }
  await run.compare({ ...comparisonOf(difference), both })
  const twin = twinOn(run, twinNow(run))
  await drawAt(run, 50)
  await catchUp(run, twin)
  return { run, twin, hands: withTwinCommands(run, twin.run) }
}

test('an action in either view applies to both runs', async () => {
  const { run, hands } = await openCompared(true)
  await run.act({ kind: 'kill', node: 2 })
  await hands.act({ kind: 'kill', node: 3 })
  const killed = [
    { at: 50, kind: 'kill', node: 2 },
    { at: 50, kind: 'kill', node: 3 },
  ]
  expect(run.store.get().scenario.actions).toEqual(killed)
  expect(twinNow(run)).toMatchObject({ seed: 8, actions: killed })
})

test('an action can apply to one run only, and be undone step by step', async () => {
  const { run, twin, hands } = await openCompared(false)
  await run.act({ kind: 'kill', node: 2 })
  await hands.act({ kind: 'kill', node: 3 })
  expect(run.store.get().scenario.actions).toEqual([{ at: 50, kind: 'kill', node: 2 }])
  expect(twinNow(run).actions).toEqual([{ at: 50, kind: 'kill', node: 3 }])
  await run.undo()
  expect(twinNow(run).actions).toEqual([])
  await run.undo()
  expect([run.store.get().scenario.actions, twinNow(run).actions]).toEqual([[], []])
  await run.undo()
  expect(run.viewState.get().twin).toBe(null)
  twin.end()
})

test('a twin continues after an action and matches a fresh run of that scenario', async () => {
  const { run, twin } = await openCompared(true)
  await run.act({ kind: 'kill', node: 2 })
  expect(await twin.switchScenario(twinNow(run))).toBe(true)
  await drawAt(run, 200)
  await catchUp(run, twin)
  expect(twin.run.digest()).toBe(digestFromStart(twinNow(run), 20))
})

test('links in the original single-change format keep their meaning', () => {
  const scenario = scenarioOf({ actions: [{ at: 20, kind: 'kill', node: 2 }] })
  const read = (raw: object) => readComparison(raw, scenario, LOCAL_REGISTRY)
  expect(read({ name: 'tFailMs', value: 1000 })?.changes).toEqual([{ name: 'tFailMs', value: 1000 }])
  expect(read({ name: 'faults', value: null })?.without).toEqual(scenario.actions)
  expect(read({ changes: 7, without: [{ at: -1 }, 'x'], also: {}, both: 0, picture: [] })).toEqual(
    comparisonOf(NO_DIFFERENCE),
  )
})

describe('the twin of a playing run', () => {
  /**
   * Both have been shown for forty rounds and are at round 10. The twin's rounds have twice as many ticks.
   */
  async function openPlaying(speed: number, backward = false, frames: readonly number[] = [50, 100, 70]) {
    const run = openLocalRun(scenarioOf({ nodes: 5 }))
    const twin = twinOn(run, scenarioOf({ nodes: 5, params: { ticksPerRound: 20 } }))
    for (const tick of [400, 100]) {
      await drawAt(run, tick)
      await catchUp(run, twin)
    }
    run.player.setSpeed(speed)
    run.player.play(backward)
    const shown = frames.map((ms) => {
      run.player.draw(ms, true)
      twin.follow()
      return [run.shownTick, twin.run.shownTick]
    })
    return { run, twin, shown }
  }

  test.each([
    [2, false, [101, 103, 104.4]],
    [2, true, [99, 97, 95.6]],
    [8, false, [104, 112, 117.6]],
  ])('moves with it at %s rounds per second, backward: %s', async (speed, backward, ticks) => {
    const { twin, shown } = await openPlaying(speed, backward)
    shown.forEach(([here = 0, there = 0], at) => {
      expect(here).toBeCloseTo(ticks[at] ?? 0, 9)
      expect(there).toBeCloseTo(2 * here, 9)
    })
    expect(twin.run.player.store.get()).toMatchObject({ playing: true, backward })
    expect(twin.run.player.store.get().roundsPerSecond).toBe(Math.max(4, speed))
    twin.end()
  })

  test('prefetches for at most 64 rounds per second', async () => {
    const { twin } = await openPlaying(100, false, [5])
    expect(twin.run.player.store.get().roundsPerSecond).toBe(64)
    twin.end()
  })

  test('pauses with it at the same position', async () => {
    const { run, twin } = await openPlaying(2)
    run.player.pause()
    run.player.draw(1000, true)
    await catchUp(run, twin)
    expect(twin.run.player.store.get()).toMatchObject({ playing: false, cursorTick: 2 * run.shownTick })
    twin.end()
  })

  test('makes it wait while behind, but not after failing', async () => {
    const { run, twin } = await openPlaying(2)
    expect(run.player.store.get().awaitedTick).toBe(400)
    twin.end()
    expect(run.player.store.get().awaitedTick).toBe(NEVER)
  })
})

describe('the selection in a run or its twin', () => {
  test('is copied to the other if the node exists there', () => {
    const run = openLocalRun(scenarioOf({ nodes: 6 }))
    const twin = twinOn(run, scenarioOf({ nodes: 4 }))
    run.viewState.set({ selected: 3, muted: ['stale'], followed: { member: 3, stamp: 500 } })
    const chosen = { selected: 3, muted: ['stale'], followed: { member: 3, stamp: 500 } }
    expect(twin.run.viewState.get()).toMatchObject(chosen)
    run.viewState.set({ selected: 4, muted: [], followed: { member: 4, stamp: 500 } })
    expect(twin.run.viewState.get()).toMatchObject({ ...chosen, muted: [] })
    twin.run.viewState.set({ selected: null, followed: null })
    expect(run.viewState.get()).toMatchObject({ selected: null, followed: null })
    twin.end()
    run.viewState.set({ selected: 1 })
    expect(twin.run.viewState.get().selected).toBe(null)
  })
})

test('an action in a paused twin’s view shows in both at the same time', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 5 }))
  const slower = { ...NO_DIFFERENCE, changes: [{ name: 'ticksPerRound', value: 20 }] }
  await run.compare(comparisonOf(slower))
  const twin = twinOn(run, twinNow(run))
  await drawAt(run, 50)
  await catchUp(run, twin)
  const hands = withTwinCommands(run, twin.run)
  expect(await hands.inject({ kind: 'kill', node: 2 })).toMatchObject({ value: { at: 100 } })
  expect(run.store.get().scenario.actions).toEqual([{ at: 50, kind: 'kill', node: 2 }])
  expect(run.player.store.get().cursorTick).toBe(51)
  await hands.player.seek(61)
  expect(run.player.store.get().cursorTick).toBe(31)
  expect(await twin.switchScenario(twinNow(run))).toBe(true)
  expect(await hands.edit(0, { at: 140, kind: 'kill', node: 3 })).toMatchObject({ ok: true })
  expect(run.store.get().scenario.actions).toEqual([{ at: 70, kind: 'kill', node: 3 }])
  expect(await hands.edit(-1, { at: 140, kind: 'kill', node: 2 })).toMatchObject({
    error: { code: 'no-such-action' },
  })
  expect(await hands.inject({ kind: 'kill', node: 9 })).toMatchObject({ ok: false })
  expect(run.player.store.get().cursorTick).toBe(31)
  twin.end()
})
