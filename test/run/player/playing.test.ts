import { describe, expect, test } from 'vitest'
import { WORKER_REGISTRY } from '../../../src/fleet/browser-registry.ts'
import { createLocalRun } from '../../../src/fleet/local-run.ts'
import type { Player } from '../../../src/run/player/player.ts'
import { openLocalRun, stateOf } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

/** A run that has been seen for forty rounds, of ten ticks each, and stands at a tick. */
async function openAt(tick: number) {
  const run = openLocalRun(scenarioOf({ nodes: 3 }))
  await run.player.seek(400)
  await run.player.seek(tick)
  run.player.draw(0, false)
  return run
}

describe('a run that plays', () => {
  test('is heard while what was opened is on its way, and plays from there', async () => {
    const scenario = scenarioOf({ nodes: 3 })
    const run = openLocalRun(scenario, { shared: { scenario, tick: 300, looks: {}, digest: null } })
    run.player.play()
    run.player.draw(50, true)
    const turnsBefore = () => run.act({ kind: 'kill', node: 9 })
    await turnsBefore()
    expect(stateOf(run)).toMatchObject({ playing: true, cursorTick: 300 })
    run.player.setSpeed(1)
    run.player.draw(0, true)
    await turnsBefore()
    run.player.draw(100, true)
    expect(run.shownTick).toBe(301)
  })

  test('is heard right after a jump, and plays from where that leads', async () => {
    const run = await openAt(100)
    const jump = run.player.seek(200)
    run.player.play()
    await jump
    expect(stateOf(run)).toMatchObject({ playing: true, cursorTick: 200 })
  })

  test('plays a branch when it is there', async () => {
    const run = await openAt(100)
    await run.player.playAfter(run.load(scenarioOf({ nodes: 4 })))
    expect(stateOf(run)).toMatchObject({ playing: true, cursorTick: 0 })
  })

  test.each([
    ['paused', (player: Player) => player.pause()],
    ['went elsewhere', (player: Player) => void player.seek(200)],
  ])('does not play a branch if somebody has %s before it is there', async (_, meanwhile) => {
    const run = await openAt(100)
    const playing = run.player.playAfter(run.load(scenarioOf({ nodes: 4 })))
    meanwhile(run.player)
    await playing
    expect(stateOf(run).playing).toBe(false)
  })

  test('stands still until a jump is over, and is not seen to play from where it was', async () => {
    const run = await openAt(100)
    const jump = run.player.seek(800)
    run.player.play()
    await Promise.resolve()
    run.player.draw(50, true)
    expect(run.shownTick).toBe(100)
    await jump
    expect(stateOf(run)).toMatchObject({ playing: true, cursorTick: 800 })
  })

  test('stands still, too, while a jump has to wait for its turn', async () => {
    const run = await openAt(100)
    const deed = run.act({ kind: 'kill', node: 1 })
    const jump = run.player.seek(200)
    run.player.play()
    for (let frame = 0; frame < 3; frame++) {
      run.player.draw(50, true)
      expect(run.shownTick).toBe(100)
      await Promise.resolve()
    }
    await deed
    await jump
    expect(stateOf(run)).toMatchObject({ playing: true, cursorTick: 200 })
  })

  test('takes an act that says no time for the next tick that is not drawn yet', async () => {
    const run = await openAt(100)
    run.player.setSpeed(1)
    run.player.play()
    run.player.draw(50, true)
    expect(run.shownTick).toBe(100.5)
    expect(await run.act({ kind: 'kill', node: 1 })).toMatchObject({ value: { at: 101 } })
  })

  test('goes as fast as was asked for, and at the top speed to the end of what is there', async () => {
    const run = await openAt(100)
    run.player.setSpeed(100)
    run.player.play()
    run.player.draw(100, true)
    expect(run.shownTick).toBe(200)
    run.player.setSpeed(Number.POSITIVE_INFINITY)
    run.player.draw(1, true)
    expect(run.shownTick).toBe(400)
  })

  test('goes back by no more than 64 rounds a second, and stops at the start', async () => {
    const run = await openAt(300)
    run.player.setSpeed(Number.POSITIVE_INFINITY)
    run.player.play(true)
    run.player.draw(100, true)
    expect(run.shownTick).toBe(236)
    for (const _ of [0, 1, 2, 3]) run.player.draw(100, true)
    expect(run.shownTick).toBe(0)
    expect(stateOf(run)).toMatchObject({ playing: false, cursorTick: 0 })
  })

  test('stands still with reduced motion until the time of a round is over, and then shows the next', async () => {
    const run = await openAt(100)
    run.player.setSpeed(4)
    run.player.play()
    const shown = [100, 100, 49, 1, 100].map((ms) => {
      run.player.draw(ms, false)
      return run.shownTick
    })
    expect(shown).toEqual([100, 100, 100, 110, 110])
  })

  test('begins from the cursor when the picture still glides to it, whichever way it plays', async () => {
    for (const [backward, from, to] of [
      [false, 100, 110],
      [false, 110, 100],
      [true, 100, 110],
      [true, 110, 100],
    ] as const) {
      const run = await openAt(from)
      await run.player.seek(to)
      run.player.play(backward)
      expect(run.shownTick).toBe(to)
    }
  })

  test('stops where it is held, and may play back from there', async () => {
    const run = await openAt(100)
    run.player.hold(110)
    run.player.setSpeed(10)
    run.player.play()
    run.player.draw(50, true)
    expect(stateOf(run)).toMatchObject({ cursorTick: 105, playing: true })
    run.player.draw(100, true)
    expect(stateOf(run)).toMatchObject({ cursorTick: 110, playing: false })
    run.player.play(true)
    run.player.draw(0, true)
    expect(stateOf(run).playing).toBe(true)
  })

  test('says how fast it really is while it plays on, and nothing of that when it stands or plays back', async () => {
    const run = await openAt(300)
    const reachedAfter = () => {
      for (let frame = 0; frame < 25; frame++) run.player.draw(100, true)
      return stateOf(run).reachedPerSecond
    }
    run.player.await(310)
    run.player.setSpeed(2)
    run.player.play()
    expect(reachedAfter()).toBe(0.5)
    run.player.play(true)
    expect(reachedAfter()).toBe(null)
    run.player.pause()
    expect(reachedAfter()).toBe(null)
  })

  test('goes on from where it was after a picture that waited, as in a hidden tab', async () => {
    const run = await openAt(100)
    run.player.setSpeed(10)
    run.player.play()
    run.player.draw(60_000, true)
    expect(run.shownTick).toBe(110)
  })
})

test('what was only played is kept as a branch, too, when it is changed in the past', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 3 }))
  while (run.trace.rounds === 0) await Promise.resolve()
  run.player.setSpeed(2)
  run.player.play()
  run.player.draw(100, true)
  run.player.pause()
  expect(stateOf(run).cursorTick).toBe(2)
  await run.act({ kind: 'kill', node: 1, at: 0 })
  expect(stateOf(run).branches[0]?.seenTick).toBe(2)
})

test('the same branch is chosen again without a trace', async () => {
  const run = await openAt(30)
  await run.choose(stateOf(run).branch)
  expect(stateOf(run).history).toEqual([])
})

/** Lets everything happen that waits for nothing outside. */
const settle = () => new Promise((done) => setTimeout(done))

/** A run at the start of a round, and what its fleet is asked for from then on. */
async function openWatched(round: number) {
  const asked: (readonly [rounds: number, calmly: boolean | undefined])[] = []
  const recalled: number[] = []
  const run = openLocalRun(scenarioOf({ nodes: 3 }), {
    budgetBytes: 60_000,
    startFleet(scenario) {
      const fleet = createLocalRun(scenario, WORKER_REGISTRY)
      return {
        ...fleet,
        advance(rounds, calmly) {
          asked.push([rounds, calmly])
          return fleet.advance(rounds, calmly)
        },
        recall(from, to) {
          recalled.push(from)
          return fleet.recall(from, to)
        },
      }
    },
  })
  await run.player.seek(round * 10)
  run.player.draw(0, false)
  asked.length = 0
  return { run, asked, recalled }
}

describe('a run that plays at a speed', () => {
  test.each([
    [1, 13, true],
    [4, 13, true],
    [5, 14, false],
    [20, 17, false],
    [Number.POSITIVE_INFINITY, 26, false],
  ])(
    '%s rounds a second has the rounds up to the %sth made ready, calmly: %s',
    async (speed, round, calmly) => {
      const { run, asked } = await openWatched(10)
      run.player.setSpeed(speed)
      run.player.play()
      run.player.draw(0, true)
      run.player.draw(0, true)
      await settle()
      expect(asked).toEqual([[round, calmly]])
    },
  )

  test('asks for nothing while all that comes next is there, or while it stands', async () => {
    const { run, asked } = await openWatched(40)
    run.player.draw(0, true)
    await run.player.seek(100)
    run.player.draw(0, true)
    run.player.setSpeed(4)
    run.player.play()
    run.player.draw(0, true)
    await settle()
    expect(asked).toEqual([])
  })

  test('back passes the rounds that were let go, which are computed again', async () => {
    const { run, recalled } = await openWatched(600)
    const held = run.trace.heldFrom(599)
    expect(held).toBeGreaterThan(100)
    run.player.setSpeed(64)
    run.player.play(true)
    for (let frame = 0; frame < 60; frame++) {
      run.player.draw(100, true)
      await settle()
    }
    expect(recalled.length).toBeGreaterThan(0)
    expect(Math.max(...recalled)).toBeLessThan(held)
    expect(run.shownTick).toBeLessThan(10 * held - 1000)
  })
})
