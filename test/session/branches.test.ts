import { describe, expect, test } from 'vitest'
import {
  checkBranchLimit,
  isUntouched,
  MAXIMUM_BRANCHES,
  renumberBranches,
  rootBranch,
  updateBranch,
} from '../../src/session/branches.ts'
import { divergence } from '../../src/session/recording/divergence.ts'
import { withAction } from '../../src/sim/core/scenario.ts'
import { FAULTS } from '../../src/sim/faults/registry.ts'
import { scenarioOf } from '../support/play.ts'

const plain = scenarioOf({})
const kill = { at: 50, kind: 'kill', node: 3 }
const later = { at: 90, kind: 'kill', node: 4 }

describe('two scenarios', () => {
  test('that are equal never diverge', () => {
    expect(divergence(plain, scenarioOf({}), FAULTS)).toBeNull()
  })

  test('diverge at the first differing action', () => {
    expect(divergence(plain, withAction(plain, kill), FAULTS)).toBe(50)
    expect(divergence(withAction(plain, later), withAction(plain, kill), FAULTS)).toBe(50)
    expect(divergence(withAction(plain, kill), withAction(withAction(plain, kill), later), FAULTS)).toBe(90)
  })

  test('with a different seed, size or parameter share no prefix', () => {
    expect(divergence(plain, scenarioOf({ seed: 8 }), FAULTS)).toBe(-1)
    expect(divergence(plain, scenarioOf({ nodes: 13 }), FAULTS)).toBe(-1)
    expect(divergence(plain, scenarioOf({ params: { fanout: 2 } }), FAULTS)).toBe(-1)
  })

  test('diverge at once if an initial node of one joins the other late', () => {
    const joined = withAction(plain, { at: 90, kind: 'join', node: 11, through: 0 })
    expect(divergence(plain, joined, FAULTS)).toBe(0)
    expect(divergence(joined, withAction(joined, kill), FAULTS)).toBe(50)
  })
})

describe('branches', () => {
  test('keep their tree when renumbered', () => {
    const root = rootBranch(0, plain)
    const child = { ...rootBranch(1, withAction(plain, kill)), parent: 0, cause: kill }
    expect(renumberBranches([root, child], 5).map(({ id, parent }) => [id, parent])).toEqual([
      [5, null],
      [6, 5],
    ])
  })

  test('begin at tick 0 with nothing shown', () => {
    expect(rootBranch(3, plain)).toMatchObject({
      id: 3,
      parent: null,
      change: 'act',
      cursorTick: 0,
      seenTick: 0,
    })
  })

  test('are limited to what a file may hold', () => {
    const branches = Array.from({ length: MAXIMUM_BRANCHES }, (_, id) => rootBranch(id, plain))
    expect(checkBranchLimit(branches.slice(1))).toEqual({ ok: true, value: MAXIMUM_BRANCHES })
    expect(checkBranchLimit(branches).ok).toBe(false)
    expect(checkBranchLimit(branches.slice(1), 2).ok).toBe(false)
  })

  test('are updated one at a time', () => {
    const branches = [rootBranch(0, plain), rootBranch(1, plain)]
    expect(updateBranch(branches, 1, { name: 'storm' }).map(({ name }) => name)).toEqual([null, 'storm'])
  })

  test('can be discarded if the only one was never shown, named or edited', () => {
    const root = rootBranch(0, plain)
    expect([isUntouched([]), isUntouched([root])]).toEqual([true, true])
    const touched = [{ seenTick: 1 }, { name: 'storm' }, { scenario: withAction(plain, kill) }]
    for (const change of touched) expect(isUntouched([{ ...root, ...change }])).toBe(false)
    expect(isUntouched([root, rootBranch(1, plain)])).toBe(false)
  })
})
