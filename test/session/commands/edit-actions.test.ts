import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Run } from '../../../src/session/session.ts'
import { parseRunFile } from '../../../src/session/share/file.ts'
import type { Action, Scenario } from '../../../src/sim/core/scenario.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { createLocalRun } from '../../../src/sim/engine/traced/local-run.ts'
import { share, TIMEOUT_MS } from '../../support/cases.ts'
import { openLocalRun, stateOf } from '../../support/open-run.ts'
import { digestOf, play, scenarioOf } from '../../support/play.ts'
import { savedText } from '../../support/saved.ts'

const KILL: Action = { at: 60, kind: 'kill', node: 2 }
const PARTITION: Action = {
  at: 100,
  kind: 'partition',
  members: '0-2',
  forTicks: 80,
  transport: 'both',
}
const planned = scenarioOf({ nodes: 6, params: { tFailMs: 2000 }, actions: [KILL, PARTITION] })

const open = (scenario: Scenario = planned): Run =>
  openLocalRun(scenario, {
    startEngine: (next) => ({ ...createLocalRun(next, WORKER_REGISTRY), dispose() {} }),
  })
/** Returns a fresh run of the current scenario. */
const digestFromStart = (run: Run): string => {
  const { scenario } = run.store.get()
  const { cursorTick } = run.player.store.get()
  return digestOf(play(scenario, cursorTick / scenario.params.ticksPerRound))
}
const actionsOf = (run: Run): readonly Action[] => run.store.get().scenario.actions

describe('an edit of a scheduled action', () => {
  test('that has not been shown changes the future without a branch', async () => {
    const run = open()
    await run.player.seek(50)
    const moved = { ...KILL, at: 90 }
    expect((await run.edit(0, moved)).ok).toBe(true)
    expect(actionsOf(run)).toEqual([moved, PARTITION])
    expect(run.store.get().branches).toHaveLength(1)
    await run.player.seek(300)
    expect(run.digest()).toBe(digestFromStart(run))
  })

  test('forks at the earlier of the two ticks, and keeps the old future as a branch', async () => {
    for (const [at, to] of [
      [60, 20],
      [60, 140],
    ] as const) {
      const run = open()
      await run.player.seek(300)
      const before = run.digest()
      await run.edit(0, { ...KILL, at: to })
      const { branches, branch } = run.store.get()
      const { cursorTick } = run.player.store.get()
      expect([branches.length, branch, cursorTick]).toEqual([2, 1, 300])
      expect(branches[1]).toMatchObject({
        parent: 0,
        change: 'edit',
        cause: { at: to, kind: 'kill', node: 2 },
      })
      expect(run.digest()).toBe(digestFromStart(run))
      expect(run.digest()).not.toBe(before)
      // Nothing changes before the earlier of the two ticks.
      await run.player.seek(Math.min(at, to))
      const common = run.digest()
      await run.switchBranch(0)
      expect(run.digest()).toBe(before)
      await run.player.seek(Math.min(at, to))
      expect(run.digest()).toBe(common)
    }
  })

  test('to null removes it', async () => {
    const run = open()
    await run.player.seek(300)
    await run.edit(0, null)
    expect(actionsOf(run)).toEqual([PARTITION])
    expect(run.frameAtCursor().up[2]).toBe(1)
    expect(run.digest()).toBe(digestFromStart(run))
    expect(run.store.get().branches[1]).toMatchObject({ change: 'removal', cause: KILL })
  })

  test('can extend its duration', async () => {
    const run = open()
    await run.player.seek(300)
    await run.edit(1, { ...PARTITION, forTicks: 150 })
    expect(actionsOf(run)[1]).toEqual({ ...PARTITION, forTicks: 150 })
    expect(run.digest()).toBe(digestFromStart(run))
  })

  test('that changes nothing has no effect', async () => {
    const run = open()
    await run.player.seek(300)
    const before = run.digest()
    await run.edit(0, { ...KILL })
    expect(run.store.get().branches).toHaveLength(1)
    expect(run.digest()).toBe(before)
  })

  test('that is invalid is rejected and changes nothing', async () => {
    const run = open()
    await run.player.seek(120)
    const { error: _, ...before } = stateOf(run)
    const digest = run.digest()
    for (const [index, raw] of [
      [2, null],
      [-1, null],
      [0.5, null],
      [0, {}],
      [0, { ...KILL, at: -1 }],
      [0, { ...KILL, node: 6 }],
      [1, { ...PARTITION, members: '0-9' }],
      [1, { ...PARTITION, forTicks: -1 }],
    ] as const) {
      expect((await run.edit(index, raw)).ok).toBe(false)
      const { error, ...after } = stateOf(run)
      expect(error).not.toBeNull()
      expect(after).toEqual(before)
      expect(run.digest()).toBe(digest)
    }
  })

  test('targets the action at that index when requested, whatever is inserted meanwhile', async () => {
    const run = open()
    await run.player.seek(50)
    // The first edit inserts an action before the one that the second targets.
    void run.act({ kind: 'kill', node: 4 })
    await run.edit(0, { ...KILL, at: 70 })
    expect(actionsOf(run).map(({ at, node }) => [at, node])).toEqual([
      [50, 4],
      [70, 2],
      [100, undefined],
    ])
  })
})

describe('several changes', () => {
  test('form one atomic step', async () => {
    const run = open()
    await run.player.seek(50)
    const storm = [1, 2, 3].map((node) => ({ old: null, next: { at: 200 + node, kind: 'kill', node } }))
    expect((await run.revise([...storm, { old: null, next: { kind: 'melt' } }])).ok).toBe(false)
    expect(actionsOf(run)).toHaveLength(2)
    expect((await run.revise(storm)).ok).toBe(true)
    expect(actionsOf(run)).toHaveLength(5)
    await run.undo()
    expect(actionsOf(run)).toEqual([KILL, PARTITION])
  })
})

describe('undo', () => {
  test('of an action returns to the moment before it, and loses nothing', async () => {
    const run = open(scenarioOf({ nodes: 6 }))
    await run.player.seek(100)
    const before = run.digest()
    await run.inject({ kind: 'kill', node: 1 })
    await run.player.seek(200)
    const killed = run.digest()
    await run.undo()
    expect(stateOf(run)).toMatchObject({ cursorTick: 100, scenario: { actions: [] }, history: [] })
    expect(stateOf(run).branches[1]).toMatchObject({ change: 'removal', cause: { at: 100, kind: 'kill' } })
    expect(run.digest()).toBe(before)
    await run.player.seek(200)
    expect(run.digest()).toBe(digestFromStart(run))
    await run.switchBranch(0)
    expect(run.player.store.get().cursorTick).toBe(200)
    expect(run.digest()).toBe(killed)
  })

  test('of an edit is an edit', async () => {
    const run = open()
    await run.player.seek(50)
    await run.edit(0, { ...KILL, at: 70 })
    await run.player.seek(80)
    await run.undo()
    expect(stateOf(run)).toMatchObject({ cursorTick: 50, scenario: { actions: [KILL, PARTITION] } })
    expect(stateOf(run).branches[1]?.change).toBe('edit')
  })

  test('of an action in the past returns to the previous branch, where it was left', async () => {
    const run = open(scenarioOf({ nodes: 6 }))
    await run.player.seek(300)
    await run.player.seek(100)
    await run.act({ kind: 'kill', node: 1 })
    await run.player.seek(150)
    await run.undo()
    expect(stateOf(run)).toMatchObject({ branch: 0, cursorTick: 100, scenario: { actions: [] } })
    await run.player.seek(300)
    expect(run.frameAtCursor().up[1]).toBe(1)
  })

  test('goes back step by step through actions, edits and loads', async () => {
    const run = open(scenarioOf({ nodes: 6 }))
    const moments: object[] = []
    const note = () => {
      const { scenario } = run.store.get()
      const { cursorTick } = run.player.store.get()
      return { actions: scenario.actions, nodes: scenario.nodes, cursorTick, digest: run.digest() }
    }
    for (const step of [
      () => run.act({ at: 120, kind: 'kill', node: 1 }),
      () => run.inject({ kind: 'kill', node: 2 }),
      () => run.edit(0, null),
      () => run.act({ at: 20, kind: 'kill', node: 3 }),
      () => run.load({ nodes: 4 }),
      () => run.act({ at: 60, kind: 'kill', node: 0 }),
      () => run.edit(0, { at: 30, kind: 'kill', node: 0 }),
      () => run.switchBranch(1),
    ]) {
      await run.player.step(10)
      moments.push(note())
      await step()
    }
    for (const moment of moments.reverse()) {
      await run.undo()
      expect(note()).toEqual(moment)
    }
    expect(run.store.get().history).toEqual([])
    await run.undo()
    expect(note()).toEqual(moments.at(-1))
  })
})

describe('a node that joins late', () => {
  test('enlarges the cluster, which shrinks again when the join is removed', async () => {
    const run = open(scenarioOf({ nodes: 5 }))
    await run.player.seek(100)
    const before = run.digest()
    expect((await run.act({ kind: 'join', node: 5, through: 0 })).ok).toBe(true)
    expect(stateOf(run)).toMatchObject({ cursorTick: 100, scenario: { nodes: 6 } })
    await run.player.seek(200)
    expect(run.frameAtCursor().up[5]).toBe(1)
    expect(run.digest()).toBe(digestFromStart(run))
    await run.act({ kind: 'kill', node: 5 })
    await run.edit(0, null)
    expect(stateOf(run)).toMatchObject({ cursorTick: 200, scenario: { nodes: 5, actions: [] } })
    await run.player.seek(100)
    expect(run.digest()).toBe(before)
  })

  test('can be moved in time, but not past its other actions', async () => {
    const run = open(scenarioOf({ nodes: 5 }))
    await run.act({ at: 50, kind: 'join', node: 5, through: 0 })
    await run.act({ at: 90, kind: 'kill', node: 5 })
    expect((await run.edit(0, { at: 70, kind: 'join', node: 5, through: 0 })).ok).toBe(true)
    expect(await run.edit(0, { at: 95, kind: 'join', node: 5, through: 0 })).toMatchObject({
      error: { code: 'not-there-yet' },
    })
    expect(run.store.get().scenario.nodes).toBe(6)
  })
})

describe('invariant', () => {
  test(
    'after any edits, the run equals a fresh run of its scenario',
    async () => {
      const edits = fc.array(
        fc.record({
          seek: fc.nat(40),
          index: fc.nat(5),
          at: fc.nat(300),
          forTicks: fc.nat(200),
          how: fc.constantFrom('add', 'kill', 'move', 'remove', 'undo'),
          node: fc.nat(4),
        }),
        { minLength: 1, maxLength: 8 },
      )
      await fc.assert(
        fc.property(fc.nat(1000), edits, async (seed, list) => {
          const run = open(scenarioOf({ nodes: 5, seed, params: { tFailMs: 1000, tCleanupMs: 2000 } }))
          for (const { seek, index, at, forTicks, how, node } of list) {
            await run.player.seek(seek * 10)
            const old = actionsOf(run)[index]
            if (how === 'undo') await run.undo()
            else if (how === 'kill') await run.act({ kind: 'kill', node })
            else if (how === 'add' || old === undefined) await run.act({ at, kind: 'freeze', node, forTicks })
            else await run.edit(index, how === 'remove' ? null : { ...old, at })
            await run.player.step(1)
            expect(run.digest()).toBe(digestFromStart(run))
          }
          for (const { id } of run.store.get().branches) {
            await run.switchBranch(id)
            await run.player.seek(400)
            expect(run.digest()).toBe(digestFromStart(run))
          }
          // A file restores every branch and its origin.
          const saved = parseRunFile(savedText(run), LOCAL_REGISTRY)
          const told = run.store.get().branches.map(({ change, cause }) => ({ change, cause }))
          expect(saved).toMatchObject({ ok: true, value: { branches: told } })
        }),
        { numRuns: share(40) },
      )
    },
    TIMEOUT_MS,
  )
})
