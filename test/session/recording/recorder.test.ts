import { describe, expect, test } from 'vitest'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { createLocalRun } from '../../../src/sim/engine/traced/local-run.ts'
import { openLocalRun, stateOf } from '../../support/open-run.ts'
import { openSmallRun, scenario } from '../../support/small-run.ts'

describe('an event', () => {
  test('is retained even if its round is evicted before its batch is complete', async () => {
    const killed = { ...scenario, actions: [{ at: 33, kind: 'kill', node: 2 }] }
    const [{ run: roomy }, { run: tight }] = [openSmallRun(killed), openSmallRun(killed, 5_000)]
    for (const run of [roomy, tight]) await run.player.seek(2000)
    expect(tight.trace.missing({ from: 3, to: 4 })).not.toBeNull()
    expect(tight.events).toEqual(roomy.events)
    expect(roomy.events.map(({ kind }) => kind)).toContain('down')
  })
})

describe('the events after a fork', () => {
  test('are those of the new future, even if they were read during the fork', async () => {
    const run = openLocalRun(scenario, {
      startEngine(next) {
        const engine = createLocalRun(next, WORKER_REGISTRY)
        return {
          ...engine,
          fork(...where) {
            // The page keeps drawing meanwhile.
            void run.events
            return engine.fork(...where)
          },
        }
      },
    })
    await run.act({ kind: 'partition', members: '0,1', at: 5, forTicks: 10 })
    await run.player.seek(400)
    const { rounds } = run.trace
    await run.act({ kind: 'kill', node: 2, at: 100 })
    expect(run.trace.rounds).toBe(rounds)
    expect(run.events).toContainEqual(expect.objectContaining({ kind: 'down', node: 2 }))
  })
})

test('cut events are gone before any round replaces them', async () => {
  const { run } = openSmallRun()
  await run.act({ kind: 'partition', members: '0,1', at: 5, forTicks: 10 })
  await run.act({ kind: 'kill', node: 2, at: 100 })
  await run.player.seek(200)
  const isDown = () => run.events.some(({ kind }) => kind === 'down')
  expect(isDown()).toBe(true)
  run.trace.cut(5)
  expect(isDown()).toBe(false)
})

describe('evicted rounds', () => {
  test('are replayed unchanged when the cursor returns to them', async () => {
    const [{ run: roomy }, { run: tight }] = [openSmallRun(), openSmallRun(scenario, 5_000)]
    for (const run of [roomy, tight]) await run.player.seek(2000)
    expect(tight.trace.missing({ from: 40, to: 41 })).not.toBeNull()
    for (const tick of [405, 1200, 20]) {
      for (const run of [roomy, tight]) await run.player.seek(tick)
      expect(tight.frameAtCursor()).toEqual(roomy.frameAtCursor())
      expect(tight.store.get().error).toBeNull()
    }
  })

  test('are not shown if their replay differs, and an error is reported', async () => {
    const other = createLocalRun({ ...scenario, seed: scenario.seed + 1 }, WORKER_REGISTRY)
    await other.advance(200)
    const run = openLocalRun(scenario, {
      startEngine: (next) => ({ ...createLocalRun(next, WORKER_REGISTRY), replay: other.replay }),
      budgetBytes: 40_000,
    })
    await run.player.seek(2000)
    await run.player.seek(405)
    expect(stateOf(run)).toMatchObject({ cursorTick: 2000, error: { code: 'other-digest' } })
  })
})

describe('an unscheduled crash', () => {
  test('is added to the scenario so that the run can be replayed', async () => {
    const { run, engines } = openSmallRun()
    await run.player.step(3)
    engines[0]?.listener.crashed({ nodes: [4], tick: 30, message: 'boom' })
    expect(run.store.get().crashes).toEqual([{ nodes: [4], tick: 30, message: 'boom' }])
    expect(run.store.get().scenario.actions).toEqual([{ at: 30, kind: 'crash', node: 4 }])
  })

  test('is also added if it happens while the cluster is being enlarged for a join', async () => {
    const { run, engines } = openSmallRun()
    await run.player.step(3)
    // The commands are loaded lazily, which takes longer than the behaviour under test.
    expect(await run.act({ kind: 'join', node: 9, through: 0 })).toMatchObject({ ok: false })
    const joined = run.act({ kind: 'join', node: 6, through: 0 })
    for (let i = 0; i < 200 && engines.length < 2; i++) await Promise.resolve()
    engines[1]?.listener.crashed({ nodes: [4], tick: 20, message: 'boom' })
    expect(await joined).toMatchObject({ ok: true })
    const { scenario, crashes } = run.store.get()
    expect(scenario.actions.map(({ kind }) => kind)).toEqual(['crash', 'join'])
    expect(crashes).toEqual([{ nodes: [4], tick: 20, message: 'boom' }])
  })
})

describe('a lost engine', () => {
  test('is reported, a reset restarts it, and the old one is then ignored', async () => {
    const { run, engines } = openSmallRun()
    await run.player.step(3)
    run.player.play()
    engines[0]?.listener.failed('boom')
    expect(stateOf(run)).toMatchObject({ status: 'failed', playing: false })
    await run.player.step(9)
    expect(run.trace.rounds).toBeLessThan(12)
    await run.reset()
    expect(stateOf(run)).toMatchObject({ status: 'ready', cursorTick: 0 })
    expect(engines).toHaveLength(2)
    engines[0]?.listener.failed('boom')
    expect(stateOf(run).status).toBe('ready')
  })

  test('a recurring crash is reported but not added to the scenario', async () => {
    const { run, engines } = openSmallRun()
    await run.player.step(3)
    engines[0]?.listener.crashed({ nodes: [4], tick: 30, message: 'boom', recurs: true })
    expect(run.store.get()).toMatchObject({ crashes: [{ nodes: [4] }], scenario: { actions: [] } })
  })
})

test('undoing a join lets go of the node that no longer exists', async () => {
  const run = openLocalRun(scenario)
  await run.player.step(2)
  run.viewState.dispatch({ type: 'highlight', member: 1 })
  await run.inject({ kind: 'join', node: scenario.nodes, through: 0 })
  run.viewState.dispatch({ type: 'select', node: scenario.nodes })
  await run.undo()
  expect(run.viewState.get()).toMatchObject({ selected: null, focus: 1 })
})
