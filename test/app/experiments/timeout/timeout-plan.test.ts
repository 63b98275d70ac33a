/** The timeout advisor: which settings it tries, and what it reads from a run. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { inProject } from '../../../../scripts/project.mjs'
import { SYSTEMS } from '../../../../src/app/experiments/timeout/systems.ts'
import {
  type TimeoutQuestion,
  timeoutPlanOf,
  timeoutSettingOf,
} from '../../../../src/app/experiments/timeout/timeout-plan.ts'
import { readPlan } from '../../../../src/experiments/sweep/plan.ts'
import { runSweepBlock } from '../../../../src/experiments/sweep/task.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'

const QUESTION: TimeoutQuestion = {
  nodes: 6,
  loss: 0,
  latencyMs: 1,
  regionMs: 40,
  pauseMs: 30_000,
  trials: 2,
  systems: SYSTEMS.map(({ name }) => name),
}

const read = (raw: unknown) => {
  const plan = readPlan(raw, LOCAL_REGISTRY)
  if (!plan.ok) throw new Error(`${plan.problem.code} ${JSON.stringify(plan.problem.values)}`)
  return plan.value
}

test('every system can be tried with its defaults and written as its own configuration', () => {
  const { across, cells } = read(timeoutPlanOf(QUESTION))
  for (const system of SYSTEMS) {
    const tried = across.values.flatMap((name, cell) => {
      const setting = timeoutSettingOf(name)
      return setting?.system === system ? [{ value: setting.value, cell }] : []
    })
    expect(tried.map(({ value }) => value)).toEqual(system.values)
    expect(system.values).toContain(system.shipped)
    for (const { value, cell } of tried) expect(cells[cell]?.scenario.params[system.knob]).toBe(value)
    expect(system.write(system.shipped)).toMatch(/\d/)
  }
})

test('only a node that pauses for longer than the suspicion timeout is declared dead', () => {
  const valuesOf = (pauseMs: number) => {
    const plan = read(timeoutPlanOf({ ...QUESTION, systems: ['Consul LAN'], pauseMs }))
    return runSweepBlock(plan, { cell: 0, block: 0 }).values
  }
  expect(valuesOf(30_000)).toMatchObject({ falseDeaths: [0, 0], pausedDeaths: [1, 1] })
  expect(valuesOf(500)).toMatchObject({ falseDeaths: [0, 0], pausedDeaths: [0, 0] })
})

test('the plan in the docs is valid', () => {
  const plan = read(JSON.parse(readFileSync(inProject('docs/plans/timeouts.json'), 'utf8')))
  expect(plan.across.values.map(timeoutSettingOf)).not.toContain(null)
})
