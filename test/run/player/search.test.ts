import { describe, expect, test } from 'vitest'
import { messagePositions } from '../../../src/trace/position.ts'
import { openLocalRun, stateOf } from '../../support/open-run.ts'
import { play, scenarioOf } from '../../support/play.ts'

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
    run.player.want('first-noticed')
    const first = await run.player.runToNews()
    const noticed = () => run.news.filter(({ kind }) => kind === 'first-noticed')
    expect(first).toBe(noticed()[0])
    const tick = first?.tick ?? 0
    expect(stateOf(run).cursorTick).toBe(tick + 1)
    await run.player.seek(tick)
    expect(await run.player.runToNews()).toBe(first)
    await run.player.seek(850)
    const last = await run.player.runToNews()
    expect(last).toMatchObject({ kind: 'first-noticed', node: 3 })
    expect(stateOf(run)).toMatchObject({ cursorTick: (last?.tick ?? 0) + 1, playing: false, problem: null })
  })

  test('finds the very next event if any kind is accepted', async () => {
    const run = openLocalRun(deaths)
    run.player.want('any')
    await run.player.seek(35)
    const found = await run.player.runToNews()
    expect(found).toMatchObject({ kind: 'down', tick: 35, node: 1 })
    expect(stateOf(run).cursorTick).toBe(36)
    expect((await run.player.runToNews())?.kind).not.toBe('down')
  })

  test('stays and reports an error if there is none in 2000 rounds', async () => {
    const run = openLocalRun(scenarioOf({ nodes: 1, params: { ticksPerRound: 2, roundMs: 1000 } }))
    run.player.want('first-noticed')
    await run.player.seek(7)
    expect(await run.player.runToNews()).toBe(null)
    expect(stateOf(run)).toMatchObject({
      cursorTick: 7,
      problem: { code: 'no-news', values: { rounds: 2000 } },
    })
    expect(run.trace.rounds).toBeGreaterThanOrEqual(2000)
    expect(run.trace.rounds).toBeLessThan(2040)
  })

  test('is cancelled by another command', async () => {
    const run = openLocalRun(scenarioOf({ nodes: 1 }))
    run.player.want('first-noticed')
    const searching = run.player.runToNews()
    while (run.trace.rounds < 20) await Promise.resolve()
    run.player.pause()
    expect(await searching).toBe(null)
    expect(stateOf(run).problem).toBe(null)
    expect(run.trace.rounds).toBeLessThan(100)
  })
})

describe('going back to an event', () => {
  test('stops just after the last earlier match, or at the start', async () => {
    const run = openLocalRun(deaths)
    run.player.want('first-noticed')
    await run.player.seek(1400)
    const noticed = run.news.filter(({ kind }) => kind === 'first-noticed')
    const ticks = [...new Set(noticed.map(({ tick }) => tick))].toReversed()
    expect(ticks).toHaveLength(2)
    for (const tick of ticks) {
      expect(await run.player.backToNews()).toBe(noticed.findLast((one) => one.tick === tick))
      expect(stateOf(run).cursorTick).toBe(tick + 1)
    }
    expect(await run.player.backToNews()).toBeNull()
    expect(stateOf(run).cursorTick).toBe(0)
  })

  test('visits all events at distinct ticks if any kind is accepted', async () => {
    const run = openLocalRun(deaths)
    await run.player.seek(200)
    const ticks = [...new Set(run.news.map(({ tick }) => tick).filter((tick) => tick < 199))].toReversed()
    for (const tick of ticks) expect((await run.player.backToNews())?.tick).toBe(tick)
  })
})

describe('stepping by message', () => {
  test('visits every message, and the same ones backward', async () => {
    const run = openLocalRun(deaths)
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
