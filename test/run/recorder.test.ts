import { describe, expect, test } from 'vitest'
import { WORKER_REGISTRY } from '../../src/fleet/browser-registry.ts'
import { createLocalRun } from '../../src/fleet/local-run.ts'
import { openLocalRun, stateOf } from '../support/open-run.ts'
import { openSmallRun, scenario } from '../support/small-run.ts'

describe('what happened', () => {
  test('is remembered when the rounds in which it did were let go before all of a batch was there', async () => {
    const killed = { ...scenario, actions: [{ at: 33, kind: 'kill', node: 2 }] }
    const [{ run: roomy }, { run: tight }] = [openSmallRun(killed), openSmallRun(killed, 5_000)]
    for (const run of [roomy, tight]) await run.player.seek(2000)
    expect(tight.trace.missing({ from: 3, to: 4 })).not.toBeNull()
    expect(tight.news).toEqual(roomy.news)
    expect(roomy.news.map(({ kind }) => kind)).toContain('down')
  })
})

describe('the news of a fork', () => {
  test('are those of the new future, also for whoever has read them while it was computed', async () => {
    const run = openLocalRun(scenario, {
      startFleet(next) {
        const fleet = createLocalRun(next, WORKER_REGISTRY)
        return {
          ...fleet,
          fork(...where) {
            // The page draws on meanwhile.
            void run.news
            return fleet.fork(...where)
          },
        }
      },
    })
    await run.act({ kind: 'partition', members: '0,1', at: 5, forTicks: 10 })
    await run.player.seek(400)
    const { rounds } = run.trace
    await run.act({ kind: 'kill', node: 2, at: 100 })
    expect(run.trace.rounds).toBe(rounds)
    expect(run.news).toContainEqual(expect.objectContaining({ kind: 'down', node: 2 }))
  })
})

test('news that were cut off are gone before any round takes their place', async () => {
  const { run } = openSmallRun()
  await run.act({ kind: 'partition', members: '0,1', at: 5, forTicks: 10 })
  await run.act({ kind: 'kill', node: 2, at: 100 })
  await run.player.seek(200)
  const isDown = () => run.news.some(({ kind }) => kind === 'down')
  expect(isDown()).toBe(true)
  run.trace.cut(5)
  expect(isDown()).toBe(false)
})

describe('rounds that were let go', () => {
  test('are computed again when somebody goes back to them, and are as they were', async () => {
    const [{ run: roomy }, { run: tight }] = [openSmallRun(), openSmallRun(scenario, 5_000)]
    for (const run of [roomy, tight]) await run.player.seek(2000)
    expect(tight.trace.missing({ from: 40, to: 41 })).not.toBeNull()
    for (const tick of [405, 1200, 20]) {
      for (const run of [roomy, tight]) await run.player.seek(tick)
      expect(tight.frameAtCursor()).toEqual(roomy.frameAtCursor())
      expect(tight.store.get().problem).toBeNull()
    }
  })

  test('are not shown when they come back otherwise than they were, which is said', async () => {
    const other = createLocalRun({ ...scenario, seed: scenario.seed + 1 }, WORKER_REGISTRY)
    await other.advance(200)
    const run = openLocalRun(scenario, {
      startFleet: (next) => ({ ...createLocalRun(next, WORKER_REGISTRY), recall: other.recall }),
      budgetBytes: 40_000,
    })
    await run.player.seek(2000)
    await run.player.seek(405)
    expect(stateOf(run)).toMatchObject({ cursorTick: 2000, problem: { code: 'other-digest' } })
  })
})

describe('a node that crashes by itself', () => {
  test('is written into the scenario, so that the run can be computed again', async () => {
    const { run, fleets } = openSmallRun()
    await run.player.step(3)
    fleets[0]?.listener.crashed({ nodes: [4], tick: 30, message: 'boom' })
    expect(run.store.get().crashes).toEqual([{ nodes: [4], tick: 30, message: 'boom' }])
    expect(run.store.get().scenario.actions).toEqual([{ at: 30, kind: 'crash', node: 4 }])
  })

  test('is written there too when it does so while a larger cluster is made for one that joins', async () => {
    const { run, fleets } = openSmallRun()
    await run.player.step(3)
    // What can be done is fetched when it is first wanted, which takes longer than what is looked at here.
    expect(await run.act({ kind: 'join', node: 9, through: 0 })).toMatchObject({ ok: false })
    const joined = run.act({ kind: 'join', node: 6, through: 0 })
    for (let i = 0; i < 200 && fleets.length < 2; i++) await Promise.resolve()
    fleets[1]?.listener.crashed({ nodes: [4], tick: 20, message: 'boom' })
    expect(await joined).toMatchObject({ ok: true })
    const { scenario, crashes } = run.store.get()
    expect(scenario.actions.map(({ kind }) => kind)).toEqual(['crash', 'join'])
    expect(crashes).toEqual([{ nodes: [4], tick: 20, message: 'boom' }])
  })
})

describe('a cluster that is lost', () => {
  test('is said to be, and a reset starts it anew; what becomes of an old one then is nobody’s business', async () => {
    const { run, fleets } = openSmallRun()
    await run.player.step(3)
    run.player.play()
    fleets[0]?.listener.failed('boom')
    expect(stateOf(run)).toMatchObject({ status: 'failed', playing: false })
    await run.player.step(9)
    expect(run.trace.rounds).toBeLessThan(12)
    await run.reset()
    expect(stateOf(run)).toMatchObject({ status: 'ready', cursorTick: 0 })
    expect(fleets).toHaveLength(2)
    fleets[0]?.listener.failed('boom')
    expect(stateOf(run).status).toBe('ready')
  })

  test('a crash that comes again by itself is told and not written into the scenario', async () => {
    const { run, fleets } = openSmallRun()
    await run.player.step(3)
    fleets[0]?.listener.crashed({ nodes: [4], tick: 30, message: 'boom', recurs: true })
    expect(run.store.get()).toMatchObject({ crashes: [{ nodes: [4] }], scenario: { actions: [] } })
  })
})
