import { describe, expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { readTracedCluster } from '../../../src/model/traced/cluster.ts'
import { readStep } from '../../../src/model/traced/step.ts'
import { withComparisonCommands } from '../../../src/session/comparison/commands.ts'
import {
  comparisonOf,
  comparisonScenario,
  msPerTick,
  NO_DIFFERENCE,
  readComparison,
} from '../../../src/session/comparison/comparison.ts'
import { type ComparisonRun, openComparisonRun } from '../../../src/session/comparison/comparison-run.ts'
import type { Run } from '../../../src/session/session.ts'
import { topicOf } from '../../../src/session/topic/topic.ts'
import type { Scenario } from '../../../src/sim/core/scenario.ts'
import { NEVER } from '../../../src/sim/core/time/clock.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { createLocalRun } from '../../../src/sim/engine/traced/local-run.ts'
import { CASES } from '../../support/cases.ts'
import { drawScenario } from '../../support/numbered-scenarios.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { digestOf, play, scenarioOf } from '../../support/play.ts'
import { digestFromStart } from '../../support/small-run.ts'

const openBeside = (run: Run, scenario: Scenario): ComparisonRun =>
  openComparisonRun(run, scenario, (next) => createLocalRun(next, WORKER_REGISTRY))

/** Moves the comparison run to the run's drawn position. */
async function catchUp(run: Run, second: ComparisonRun): Promise<void> {
  const ratio = msPerTick(run.store.get().scenario) / msPerTick(second.run.store.get().scenario)
  for (let frames = 0; second.run.frame.tick !== run.frame.tick * ratio; frames++) {
    if (frames > 1000) throw new Error(`the comparison run stays at ${second.run.frame.tick}`)
    second.follow()
    await new Promise((done) => setTimeout(done))
  }
}

/** Returns the comparison run's scenario according to the run's current view state. */
function otherScenario(run: Run): Scenario {
  const { scenario } = run.store.get()
  const comparison = readComparison(run.viewState.get().twin, run.registry)
  const second = comparison && comparisonScenario(scenario, comparison, run.registry)
  if (!second?.ok) throw new Error('there is no comparison run')
  return second.value
}

test('a comparison run with longer rounds does not stand at a message by coincidence', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 12 }))
  const second = openBeside(run, scenarioOf({ nodes: 12, protocol: 'swim' }))
  for (let tick = 1; tick <= 80; tick++) {
    await drawAt(run, tick)
    await expect
      .poll(
        () => {
          second.follow()
          return second.run.shownTick
        },
        { interval: 1 },
      )
      .toBeCloseTo(tick / 2)
    expect(readStep(second.run, en)).toBeNull()
  }
  second.end()
})

test('a run and its comparison run each match a standalone run at any cursor position', async () => {
  for (let number = 0; number < CASES.costly; number++) {
    const { scenario, rounds } = drawScenario(number)
    const made = comparisonScenario(
      scenario,
      { ...NO_DIFFERENCE, changes: [{ name: 'fanout', value: 5 }] },
      LOCAL_REGISTRY,
    )
    if (!made.ok) throw new Error(made.error.code)
    const run = openLocalRun(scenario)
    const second = openBeside(run, made.value)
    for (const round of [3, rounds, 1, rounds]) {
      await drawAt(run, round * scenario.params.ticksPerRound)
      await catchUp(run, second)
      expect(run.digest()).toBe(digestOf(play(scenario, round)))
      expect(second.run.digest()).toBe(digestOf(play(made.value, round)))
    }
    second.end()
  }
})

test('a comparison run with another round length shows the same time', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 5 }))
  const second = openBeside(run, scenarioOf({ nodes: 5, params: { ticksPerRound: 20 } }))
  await drawAt(run, 50)
  await catchUp(run, second)
  expect(second.run.frame.tick).toBe(100)
})

test('View as applies to both runs, as it does in their link', () => {
  const run = openLocalRun(scenarioOf({ nodes: 5 }))
  const second = openBeside(run, scenarioOf({ nodes: 5, seed: 8 }))
  for (const observer of [2, null]) {
    run.viewState.set({ observer })
    expect(second.run.viewState.get().observer).toBe(observer)
  }
  second.end()
})

test('a playing run waits for its comparison run until that is closed', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 5 }))
  const second = openBeside(run, scenarioOf({ nodes: 5, seed: 8 }))
  second.follow()
  const { awaitedTick } = run.player.store.get()
  expect(awaitedTick).toBeLessThan(1000)
  second.end()
  expect(run.player.store.get().awaitedTick).toBeGreaterThan(1_000_000)
})

/** A run that is compared with another seed, and the comparison run that its view shows. */
async function openCompared(both: boolean) {
  const run = openLocalRun(scenarioOf({ nodes: 6 }))
  const difference = { ...NO_DIFFERENCE, changes: [{ name: 'seed', value: 8 }] }
  await run.compare({ ...comparisonOf(difference), both })
  const second = openBeside(run, otherScenario(run))
  await drawAt(run, 50)
  await catchUp(run, second)
  return { run, second, wrapped: withComparisonCommands(run, second.run) }
}

test('a comparison run’s view can read the cluster as it was before a step', async () => {
  const { second, wrapped } = await openCompared(true)
  await second.run.player.stepMessage(1)
  second.run.player.draw(0, false)
  const listsBefore = (run) => readTracedCluster(run, en).step.before().lists.frame
  expect(listsBefore(wrapped)).toEqual(listsBefore(second.run))
  expect(listsBefore(wrapped).stamps).not.toEqual(wrapped.frame.stamps)
  second.end()
})

test('an action in either view applies to both runs', async () => {
  const { run, wrapped } = await openCompared(true)
  await run.act({ kind: 'kill', node: 2 })
  await wrapped.act({ kind: 'kill', node: 3 })
  const killed = [
    { at: 50, kind: 'kill', node: 2 },
    { at: 50, kind: 'kill', node: 3 },
  ]
  expect(run.store.get().scenario.actions).toEqual(killed)
  expect(otherScenario(run)).toMatchObject({ seed: 8, actions: killed })
})

test('an action can apply to one run only, and be undone step by step', async () => {
  const { run, second, wrapped } = await openCompared(false)
  await run.act({ kind: 'kill', node: 2 })
  await wrapped.act({ kind: 'kill', node: 3 })
  expect(run.store.get().scenario.actions).toEqual([{ at: 50, kind: 'kill', node: 2 }])
  expect(otherScenario(run).actions).toEqual([{ at: 50, kind: 'kill', node: 3 }])
  await run.undo()
  expect(otherScenario(run).actions).toEqual([])
  await run.undo()
  expect([run.store.get().scenario.actions, otherScenario(run).actions]).toEqual([[], []])
  await run.undo()
  expect(run.viewState.get().twin).toBe(null)
  second.end()
})

test('a comparison run continues after an action and matches a fresh run of that scenario', async () => {
  const { run, second } = await openCompared(true)
  await run.act({ kind: 'kill', node: 2 })
  expect(await second.switchScenario(otherScenario(run))).toBe(true)
  await drawAt(run, 200)
  await catchUp(run, second)
  expect(second.run.digest()).toBe(digestFromStart(otherScenario(run), 20))
})

test('the invalid parts of a comparison are left out', () => {
  const read = (raw: object) => readComparison(raw, LOCAL_REGISTRY)
  expect(read({ changes: 7, without: [{ at: -1 }, 'x'], also: {}, both: 0, picture: [] })).toEqual(
    comparisonOf(NO_DIFFERENCE),
  )
})

describe('the comparison run of a playing run', () => {
  /**
   * Both have been shown for forty rounds and are at round 10. The comparison run's rounds have twice as many ticks.
   */
  async function openPlaying(speed: number, backward = false, frames: readonly number[] = [50, 100, 70]) {
    const run = openLocalRun(scenarioOf({ nodes: 5 }))
    const second = openBeside(run, scenarioOf({ nodes: 5, params: { ticksPerRound: 20 } }))
    for (const tick of [400, 100]) {
      await drawAt(run, tick)
      await catchUp(run, second)
    }
    run.player.setSpeed(speed)
    run.player.play(backward)
    const shown = frames.map((ms) => {
      run.player.draw(ms, true)
      second.follow()
      return [run.shownTick, second.run.shownTick]
    })
    return { run, second, shown }
  }

  test.each([
    [2, false, [101, 103, 104.4]],
    [2, true, [99, 97, 95.6]],
    [8, false, [104, 112, 117.6]],
  ])('moves with it at %s rounds per second, backward: %s', async (speed, backward, ticks) => {
    const { second, shown } = await openPlaying(speed, backward)
    shown.forEach(([here = 0, there = 0], at) => {
      expect(here).toBeCloseTo(ticks[at] ?? 0, 9)
      expect(there).toBeCloseTo(2 * here, 9)
    })
    expect(second.run.player.store.get()).toMatchObject({ playing: true, backward })
    expect(second.run.player.store.get().roundsPerSecond).toBe(Math.max(4, speed))
    second.end()
  })

  test('prefetches for at most 64 rounds per second', async () => {
    const { second } = await openPlaying(100, false, [5])
    expect(second.run.player.store.get().roundsPerSecond).toBe(64)
    second.end()
  })

  test('pauses with it at the same position', async () => {
    const { run, second } = await openPlaying(2)
    run.player.pause()
    run.player.draw(1000, true)
    await catchUp(run, second)
    expect(second.run.player.store.get()).toMatchObject({ playing: false, cursorTick: 2 * run.shownTick })
    second.end()
  })

  test('makes it wait while behind, but not after failing', async () => {
    const { run, second } = await openPlaying(2)
    expect(run.player.store.get().awaitedTick).toBe(400)
    second.end()
    expect(run.player.store.get().awaitedTick).toBe(NEVER)
  })
})

describe('the selection in a run or its comparison run', () => {
  test('is copied to the other if the node exists there', () => {
    const run = openLocalRun(scenarioOf({ nodes: 6 }))
    const second = openBeside(run, scenarioOf({ nodes: 4 }))
    run.viewState.load({ selected: 3, muted: ['stale'], followed: { member: 3, stamp: 500 } })
    const chosen = { selected: 3, muted: ['stale'], followed: { member: 3, stamp: 500 } }
    expect(second.run.viewState.get()).toMatchObject(chosen)
    run.viewState.load({ selected: 4, muted: [], followed: { member: 4, stamp: 500 } })
    expect(second.run.viewState.get()).toMatchObject({ selected: null, followed: null, muted: [] })
    expect(run.viewState.get()).toMatchObject({ selected: 4, followed: { member: 4 } })
    second.run.viewState.dispatch({ type: 'select', node: 2 })
    expect(run.viewState.get()).toMatchObject({ selected: 2, followed: null })
    second.end()
    run.viewState.dispatch({ type: 'select', node: 1 })
    expect(second.run.viewState.get().selected).toBe(2)
  })

  test('includes a node that joins both', async () => {
    const run = openLocalRun(scenarioOf({ nodes: 4 }))
    const second = openBeside(run, run.schedule.scenario)
    await run.player.seek(20)
    await run.inject({ kind: 'join', node: 4, through: 0 })
    await second.switchScenario(run.schedule.scenario)
    expect(second.run.viewState.get().focus).toBe(4)
  })
})

test('an action in a paused comparison run’s view shows in both at the same time', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 5 }))
  const slower = { ...NO_DIFFERENCE, changes: [{ name: 'ticksPerRound', value: 20 }] }
  await run.compare(comparisonOf(slower))
  const second = openBeside(run, otherScenario(run))
  await drawAt(run, 50)
  await catchUp(run, second)
  const wrapped = withComparisonCommands(run, second.run)
  expect(await wrapped.inject({ kind: 'kill', node: 2 })).toMatchObject({ value: { at: 100 } })
  expect(run.store.get().scenario.actions).toEqual([{ at: 50, kind: 'kill', node: 2 }])
  expect(run.player.store.get().cursorTick).toBe(51)
  await wrapped.player.seek(61)
  expect(run.player.store.get().cursorTick).toBe(31)
  expect(await second.switchScenario(otherScenario(run))).toBe(true)
  expect(await wrapped.edit(0, { at: 140, kind: 'kill', node: 3 })).toMatchObject({ ok: true })
  expect(run.store.get().scenario.actions).toEqual([{ at: 70, kind: 'kill', node: 3 }])
  expect(await wrapped.edit(-1, { at: 140, kind: 'kill', node: 2 })).toMatchObject({
    error: { code: 'no-such-action' },
  })
  expect(await wrapped.inject({ kind: 'kill', node: 9 })).toMatchObject({ ok: false })
  expect(run.player.store.get().cursorTick).toBe(31)
  second.end()
})

test('both runs are about the member that is wrongly accused in the first', async () => {
  const hasty = (seed: number) =>
    scenarioOf({ nodes: 12, seed, params: { exchange: 'push-pull', tFailMs: 750 } })
  const run = openLocalRun(hasty(1))
  const second = openBeside(run, hasty(2))
  const members = new Set()
  for (let tick = 60; tick <= 200; tick += 10) {
    await drawAt(run, tick)
    const { member } = topicOf(run)
    await catchUp(run, second)
    expect([topicOf(run).member, topicOf(second.run).member]).toEqual([member, member])
    members.add(member)
  }
  expect(members.size).toBeGreaterThan(1)
  second.end()
})

test.each([true, false])(
  'two faults in a comparison run’s view share an instant (in both runs: %s)',
  async (both) => {
    const run = openLocalRun(scenarioOf({ nodes: 5 }))
    await run.compare({
      ...comparisonOf({ ...NO_DIFFERENCE, changes: [{ name: 'ticksPerRound', value: 20 }] }),
      both,
    })
    const second = openBeside(run, otherScenario(run))
    const wrapped = withComparisonCommands(run, second.run)
    await drawAt(run, 50)
    for (const node of [2, 3]) {
      await catchUp(run, second)
      await wrapped.inject({ kind: 'kill', node })
      await second.switchScenario(otherScenario(run))
      run.player.draw(0, false)
    }
    expect(otherScenario(run).actions.map(({ at }) => at)).toEqual([100, 100])
    expect(run.store.get().scenario.actions.map(({ at }) => at)).toEqual(both ? [50, 50] : [])
    expect(run.store.get().branches).toHaveLength(1)
    second.end()
  },
)
