import { describe, expect, test } from 'vitest'
import { arrivalsIn } from '../../../src/sim/trace/position.ts'
import { openLocalRun, stateOf } from '../../support/open-run.ts'
import { play, scenarioOf } from '../../support/play.ts'

const messagePositions = (words) => arrivalsIn(words).map(({ after }) => after)

const deaths = scenarioOf({
  nodes: 5,
  actions: [
    { at: 35, kind: 'kill', node: 1 },
    { at: 35, kind: 'kill', node: 2 },
    { at: 850, kind: 'kill', node: 3 },
  ],
})

describe('running to the next event', () => {
  test('stops just after the first match, including one at the cursor’s tick', async () => {
    const run = openLocalRun(deaths)
    run.player.setEventFilter('first-noticed')
    const first = await run.player.runToEvent()
    const noticed = () => run.events.filter(({ kind }) => kind === 'first-noticed')
    expect(first).toBe(noticed()[0])
    const tick = first?.tick ?? 0
    expect(Math.ceil(stateOf(run).cursorTick)).toBe(tick + 1)
    await run.player.seek(tick)
    expect(await run.player.runToEvent()).toBe(first)
    await run.player.seek(850)
    const last = await run.player.runToEvent()
    expect(last).toMatchObject({ kind: 'first-noticed', node: 3 })
    expect(Math.ceil(stateOf(run).cursorTick)).toBe((last?.tick ?? 0) + 1)
    expect(stateOf(run)).toMatchObject({ lastMove: 'message', playing: false, error: null })
  })

  test('finds the very next event if any kind is accepted', async () => {
    const run = openLocalRun(deaths)
    run.player.setEventFilter('any')
    await run.player.seek(35)
    const found = await run.player.runToEvent()
    expect(found).toMatchObject({ kind: 'down', tick: 35, node: 1 })
    expect(stateOf(run).cursorTick).toBe(36)
    expect((await run.player.runToEvent())?.kind).not.toBe('down')
  })

  test('stays and says so if none is near, and looks further the next time', async () => {
    const run = openLocalRun(scenarioOf({ nodes: 1, params: { ticksPerRound: 2, roundMs: 1000 } }))
    run.player.setEventFilter('first-noticed')
    await run.player.seek(7)
    expect(await run.player.runToEvent()).toBe(null)
    expect(stateOf(run)).toMatchObject({ cursorTick: 7, error: null, report: { outcome: 'no-event' } })
    const { rounds } = stateOf(run).report
    expect(rounds).toBeGreaterThanOrEqual(160)
    expect(run.trace.rounds).toBeGreaterThan(3 + rounds)
    expect(run.trace.rounds).toBeLessThan(200)
    await run.player.runToEvent()
    expect(stateOf(run).report.rounds).toBeGreaterThanOrEqual(rounds + 160)
  })

  test('is cancelled by another command', async () => {
    const run = openLocalRun(scenarioOf({ nodes: 1 }))
    run.player.setEventFilter('first-noticed')
    const searching = run.player.runToEvent()
    while (run.trace.rounds < 20) await Promise.resolve()
    run.player.pause()
    expect(await searching).toBe(null)
    expect(stateOf(run).error).toBe(null)
    expect(run.trace.rounds).toBeLessThan(100)
  })
})

describe('going back to an event', () => {
  test('stops just after the last earlier match, or at the start', async () => {
    const run = openLocalRun(deaths)
    run.player.setEventFilter('first-noticed')
    await run.player.seek(1400)
    const noticed = run.events.filter(({ kind }) => kind === 'first-noticed')
    const ticks = [...new Set(noticed.map(({ tick }) => tick))].toReversed()
    expect(ticks).toHaveLength(2)
    for (const tick of ticks) {
      expect(await run.player.backToEvent()).toBe(noticed.findLast((one) => one.tick === tick))
      expect(Math.ceil(stateOf(run).cursorTick)).toBe(tick + 1)
    }
    expect(await run.player.backToEvent()).toBeNull()
    expect(stateOf(run).cursorTick).toBe(0)
  })

  test('visits all events at distinct ticks if any kind is accepted', async () => {
    const run = openLocalRun(deaths)
    await run.player.seek(200)
    const ticks = [...new Set(run.events.map(({ tick }) => tick).filter((tick) => tick < 199))].toReversed()
    for (const tick of ticks) expect((await run.player.backToEvent())?.tick).toBe(tick)
  })
})

describe('stepping by message', () => {
  test('visits every message, and the same ones backward', async () => {
    const run = openLocalRun(deaths)
    run.player.setFollowsFocus(false)
    const all = play(deaths, 4).flatMap(({ words }) => messagePositions(words))
    const at = () => stateOf(run).cursorTick
    const there: number[] = []
    for (const _ of all) {
      await run.player.stepMessage(1)
      there.push(at())
    }
    expect(there).toEqual(all)
    const back: number[] = []
    for (const _ of all) {
      await run.player.stepMessage(-1)
      back.push(at())
    }
    expect(back).toEqual([0, ...all.slice(0, -1)].reverse())
  })

  test('stays in place if none is near', async () => {
    const run = openLocalRun(scenarioOf({ nodes: 1 }))
    await run.player.seek(15)
    await run.player.stepMessage(1)
    expect(stateOf(run).cursorTick).toBe(15)
    await run.player.stepMessage(-1)
    expect(stateOf(run).cursorTick).toBe(0)
  })
})
