import { expect, test } from 'vitest'
import { areCurrent } from '../../../../src/features/experiments/sweep/block.ts'
import {
  formatBlockLine,
  formatPlanLine,
  readResults,
} from '../../../../src/features/experiments/sweep/results.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { sweep } from '../../../support/sweep.ts'
import PLAN from './plans/seed-axis.json'

const ONE_SIZE = { name: 'nodes', values: [6] }
const timesOf = (raw: object) => sweep(raw).found.map(({ values }) => values.allDetected)

test('each seed of an axis has the trials of the plan with that seed', () => {
  const alone = PLAN.across.values.flatMap((seed) => timesOf({ ...PLAN, across: ONE_SIZE, seed }))
  expect(new Set(alone.map(String)).size).toBe(3)
  expect(timesOf(PLAN)).toEqual(alone)
  expect(timesOf({ ...PLAN, across: ONE_SIZE, lines: PLAN.across })).toEqual(alone)
})

test('stored blocks count only if they were drawn from their cell’s seed', () => {
  const { plan, found } = sweep(PLAN)
  const current = (blocks: typeof found) => {
    const text = formatPlanLine(JSON.stringify(PLAN)) + blocks.map(formatBlockLine).join('')
    const read = readResults(text, LOCAL_REGISTRY).value.found
    expect(read, 'none is lost in reading').toEqual(blocks)
    return read.filter((block) => areCurrent(plan, [block]))
  }
  expect(current(found)).toEqual(found)
  expect(current(found.map(({ cell }) => ({ ...found[0], cell })))).toEqual([found[0]])
})
