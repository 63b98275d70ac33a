/** An experiment, the page, Compare and the command give the same figures for the same run. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { prepareTrial } from '../../src/features/experiments/sweep/block.ts'
import { HEALTHY_ROUNDS, MAX_TRIAL_ROUNDS } from '../../src/features/experiments/sweep/measure.ts'
import { runSweepTrial } from '../../src/features/experiments/sweep/task.ts'
import { readRace } from '../../src/model/race/race.ts'
import { tradeOffOf } from '../../src/model/trade-off.ts'
import { detectsFailures } from '../../src/sim/core/protocol.ts'
import { DECLARATIONS } from '../../src/sim/protocols/registry.ts'
import { slowShare, someOf, TIMEOUT_MS } from '../support/cases.ts'
import { cli } from '../support/cli.ts'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { scenarioOf } from '../support/play.ts'
import { planOf } from '../support/sweep.ts'

const FAULTS = {
  none: () => [],
  pause: (at, length) => [{ at, kind: 'freeze', node: 1, forTicks: length }],
  restart: (at, length) => [
    { at, kind: 'kill', node: 1 },
    { at: at + length, kind: 'restart', node: 1 },
  ],
  leave: (at) => [{ at, kind: 'leave', node: 1 }],
  join: (at) => [{ at, kind: 'join', node: 1, through: 0 }],
}

const trials = fc.record({
  nodes: fc.integer({ min: 3, max: 7 }),
  seed: fc.nat(),
  loss: fc.constantFrom(0, 20, 50),
  steps: fc.nat(7),
  fault: fc.constantFrom(...Object.keys(FAULTS)),
  round: fc.integer({ min: 20, max: 55 }),
})

async function figuresAt(scenario, rounds) {
  const run = openLocalRun(scenario)
  await drawAt(run, rounds * scenario.params.ticksPerRound)
  const { stdout } = await cli(`run - --rounds ${rounds}`, { stdin: JSON.stringify(scenario) })
  return {
    page: tradeOffOf(run),
    compare: readRace(run, run).results[0],
    command: JSON.parse(stdout),
  }
}

async function checkFalsePositives({ scenario }, { falsePositives }) {
  const { page, compare, command } = await figuresAt(scenario, HEALTHY_ROUNDS)
  expect(page.falsePositives.givenUp).toBe(falsePositives)
  expect(compare.falsePositives.givenUp).toBe(falsePositives)
  expect(command.falsePositives).toBe(falsePositives)
}

async function checkDetection({ scenario, tick, node }, { allDetected, firstDetected }) {
  const { roundMs, ticksPerRound } = scenario.params
  const rounds = allDetected === null ? MAX_TRIAL_ROUNDS : Math.ceil(allDetected / ticksPerRound) + 30
  const { page, compare, command } = await figuresAt(scenario, Math.floor(tick / ticksPerRound) + rounds)
  const msOf = (ticks) => (ticks === null ? null : (ticks * roundMs) / ticksPerRound)
  const ms = msOf(allDetected)
  expect(page.detection).toMatchObject({ node, ms })
  expect(command.killed.findLast((death) => death.node === node).detectionMs).toBe(ms)
  expect(compare.progress.ms).toBe(ms)
  if (allDetected !== null && firstDetected !== undefined)
    expect(compare.detection.firstMs).toBe(msOf(firstDetected))
}

const cases = DECLARATIONS.filter(detectsFailures).flatMap((detector) =>
  ['noticing', 'calm', 'weighing'].map((measure) => [measure, detector.name, detector]),
)

test.each(someOf(cases, 4))(
  'a trial of %s with %s has the same figures everywhere',
  (measure, protocol, detector) =>
    fc.assert(
      fc.property(trials, async ({ nodes, seed, loss, steps, fault, round }) => {
        const { params } = scenarioOf({ protocol, nodes })
        const { name, minimum, step } = detector.mainParameter(params, nodes)
        const actions = FAULTS[fault](round * params.ticksPerRound, 20 * params.ticksPerRound)
        const scenario = { protocol, nodes, actions, params: { [name]: minimum + steps * step } }
        const plan = planOf({ measure, scenario, seed, across: { name: 'loss', values: [loss] } })
        const trial = prepareTrial(plan, 0, 0)
        // A victim that is already down cannot be killed.
        fc.pre(trial.node !== 1 || !['restart', 'leave'].includes(fault))
        const outcomes = runSweepTrial(plan, 0, 0)
        if (measure !== 'noticing') await checkFalsePositives(trial, outcomes)
        if (measure !== 'calm') await checkDetection(trial, outcomes)
      }),
      { numRuns: slowShare(40), endOnFailure: true },
    ),
  TIMEOUT_MS,
)
