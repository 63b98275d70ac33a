/** Acting on a run with every kind of fault: single actions, batches, and edits of scheduled ones. */
import { describe, expect, test } from 'vitest'
import type { Run } from '../../src/session/session.ts'
import { randomFaults } from '../../src/sim/core/actions/random-faults.ts'
import { NOT_YET } from '../../src/sim/core/records/event.ts'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import { WORKER_REGISTRY } from '../../src/sim/engine/browser-registry.ts'
import { createLocalRun } from '../../src/sim/engine/traced/local-run.ts'
import { openLocalRun, stateOf } from '../support/open-run.ts'
import { digestOf, play, scenarioOf } from '../support/play.ts'

const scenario = scenarioOf({ nodes: 6, params: { tFailMs: 2000 } })

function open(one: Scenario = scenario) {
  let engines = 0
  const startEngine = (next: Scenario) => {
    engines++
    return createLocalRun(next, WORKER_REGISTRY)
  }
  return { run: openLocalRun(one, { startEngine }), engines: () => engines }
}

/** The run on the page must equal a fresh run of its scenario. */
function isTrue(run: Run): void {
  const { scenario: now } = run.store.get()
  const { cursorTick } = run.player.store.get()
  const ticksPerRound = now.params.ticksPerRound
  expect(cursorTick % ticksPerRound).toBe(0)
  expect(run.digest()).toBe(digestOf(play(now, cursorTick / ticksPerRound)))
}

describe('a node that joins a run', () => {
  test('may be the next unused node, without changing the past', async () => {
    const { run, engines } = open()
    await run.player.seek(200)
    const before = run.digest()
    run.viewState.dispatch({ type: 'select', node: 2 })
    const joined = await run.act({ kind: 'join', node: 6, through: 0 })
    expect(joined).toEqual({
      ok: true,
      value: { at: 200, kind: 'join', node: 6, through: 0, running: false },
    })
    expect(stateOf(run)).toMatchObject({ cursorTick: 200, selected: 2, scenario: { nodes: 7 } })
    expect([run.trace.nodes, engines(), run.digest()]).toEqual([7, 2, before])
    const { up, reason } = run.frameAtCursor()
    expect([up[6], reason[6]]).toEqual([0, NOT_YET])
    await run.player.seek(300)
    expect(run.frameAtCursor().up[6]).toBe(1)
    isTrue(run)
  })

  test('in the past keeps the old future as a branch', async () => {
    const { run } = open()
    await run.player.seek(300)
    const before = run.digest()
    await run.act({ at: 100, kind: 'join', node: 6, through: 0 })
    isTrue(run)
    expect(run.store.get().branches).toHaveLength(2)
    await run.switchBranch(0)
    expect([run.trace.nodes, run.player.store.get().cursorTick, run.digest()]).toEqual([6, 300, before])
    await run.switchBranch(1)
    expect(run.trace.nodes).toBe(7)
    isTrue(run)
  })

  test('may be an initial member, which stays one, but no node beyond the next', async () => {
    const { run } = open()
    await run.player.seek(100)
    const before = run.digest()
    expect(await run.act({ kind: 'join', node: 3, through: 0 })).toMatchObject({
      value: { node: 3, running: true },
    })
    expect(run.digest()).toBe(before)
    expect(run.frameAtCursor().up[3]).toBe(1)
    expect(await run.act({ kind: 'join', node: 7, through: 0 })).toMatchObject({
      error: { code: 'out-of-range' },
    })
    expect(await run.act({ kind: 'join', node: 6, through: 6 })).toMatchObject({ ok: false })
    await run.act({ kind: 'kill', node: 3 })
    expect(await run.act({ kind: 'join', node: 3, through: 0 })).toMatchObject({ ok: true })
  })

  test('cannot be targeted before it joins', async () => {
    const { run } = open()
    await run.player.seek(100)
    await run.act({ at: 200, kind: 'join', node: 6, through: 0 })
    expect(await run.act({ at: 150, kind: 'kill', node: 6 })).toMatchObject({
      error: { code: 'not-there-yet', values: { node: 6 } },
    })
    expect(await run.act({ at: 250, kind: 'kill', node: 6 })).toMatchObject({ ok: true })
  })

  test('is removed with all its actions when its join is deleted', async () => {
    const { run } = open()
    await run.player.seek(100)
    await run.act({ kind: 'join', node: 6, through: 0 })
    await run.act({ at: 300, kind: 'freeze', node: 6 })
    await run.act({ at: 300, kind: 'partition', members: '0-2' })
    await run.player.seek(200)
    await run.edit(0, null)
    expect(run.store.get().scenario).toMatchObject({ nodes: 6, actions: [{ kind: 'partition' }] })
    expect(run.trace.nodes).toBe(6)
    isTrue(run)
  })
})

describe('several actions at once', () => {
  test('are applied in one fork, or not at all', async () => {
    const { run } = open()
    await run.player.seek(200)
    const { faults } = WORKER_REGISTRY
    const storm = randomFaults({ faults, nodes: 6, seed: 5, from: 60, until: 180, count: 12 }).filter(
      ({ kind }) => kind !== 'join',
    )
    expect(await run.revise(storm.map((next) => ({ old: null, next })))).toMatchObject({ ok: true })
    expect(run.store.get().branches).toHaveLength(2)
    isTrue(run)
    const { scenario: before } = run.store.get()
    const half = [1, 99].map((node) => ({ old: null, next: { kind: 'kill', node } }))
    expect(await run.revise(half)).toMatchObject({ ok: false })
    expect(run.store.get().scenario).toBe(before)
    expect(await run.revise([])).toEqual({ ok: true, value: before })
  })
})

describe('a scheduled action', () => {
  const spans = scenarioOf({
    ...scenario,
    actions: [
      { at: 100, kind: 'freeze', node: 2, forTicks: 150 },
      { at: 120, kind: 'loss', percent: 40 },
      { at: 130, kind: 'offset', node: 1, aheadMs: -900 },
      { at: 140, kind: 'slow', node: 3, every: 7 },
    ],
  })

  test('can be moved, which forks at the earlier tick', async () => {
    const { run } = open(spans)
    await run.player.seek(300)
    await run.edit(0, { at: 150, kind: 'freeze', node: 2, forTicks: 150 })
    expect(run.store.get().scenario.actions.map(({ at }) => at)).toEqual([120, 130, 140, 150])
    expect(run.store.get().branches).toHaveLength(2)
    isTrue(run)
  })

  test('can be ended now without changing the past', async () => {
    for (const [index, action] of spans.actions.entries()) {
      const { run } = open(spans)
      await run.player.seek(200)
      const before = run.digest()
      await run.edit(index, { ...action, forTicks: 200 - action.at })
      expect(run.store.get().branches, action.kind).toHaveLength(1)
      expect(run.digest()).toBe(before)
      await run.player.seek(400)
      isTrue(run)
    }
  })

  test('can be lengthened and shortened in the past', async () => {
    for (const forTicks of [30, 199, 400, 0])
      for (const [index, action] of spans.actions.entries()) {
        const { run } = open(spans)
        await run.player.seek(400)
        await run.edit(index, { ...action, forTicks })
        isTrue(run)
      }
  })

  test('can be removed', async () => {
    for (const index of spans.actions.keys()) {
      const { run } = open(spans)
      await run.player.seek(300)
      await run.edit(index, null)
      expect(run.store.get().scenario.actions).toHaveLength(3)
      isTrue(run)
    }
  })

  test('cannot be made invalid, or edited if it does not exist', async () => {
    const { run } = open(spans)
    await run.player.seek(300)
    for (const [index, raw] of [
      [0, { kind: 'freeze', node: 99 }],
      [0, { kind: 'explode' }],
      [9, null],
    ] as const)
      expect((await run.edit(index, raw)).ok).toBe(false)
    expect(run.store.get().scenario).toEqual(spans)
  })
})

describe('a clock', () => {
  test('of a node reflects its faults', async () => {
    const { run } = open()
    await run.player.seek(100)
    await run.act({ kind: 'offset', node: 2, aheadMs: 6000 })
    expect([
      run.schedule.clockOf(2).at(99),
      run.schedule.clockOf(2).at(100),
      run.schedule.clockOf(3).at(100),
    ]).toEqual([2475, 8500, 2500])
  })
})
