/** Measure over many runs repeats a comparison's question, with its two runs' settings. */
import { expect, test } from 'vitest'
import { prepareTrial } from '../../../../src/features/experiments/sweep/block.ts'
import { runSweepTrial } from '../../../../src/features/experiments/sweep/task.ts'
import { progressOf } from '../../../../src/model/race/progress.ts'
import { questionOf } from '../../../../src/model/race/question.ts'
import { suggestionsFor } from '../../../../src/model/race/suggestions.ts'
import { nextUpdateOf } from '../../../../src/model/simulated/followed.ts'
import {
  comparisonScenario,
  msPerTick,
  NO_DIFFERENCE,
} from '../../../../src/session/comparison/comparison.ts'
import { defaultScenario } from '../../../../src/session/default-scenario.ts'
import { followedIn } from '../../../../src/session/topic/followed.ts'
import { WORKER_REGISTRY as registry } from '../../../../src/sim/engine/browser-registry.ts'
import { DECLARATIONS } from '../../../../src/sim/protocols/registry.ts'
import { someOf } from '../../../support/cases.ts'
import { drawAt, openLocalRun } from '../../../support/open-run.ts'
import { scenarioOf } from '../../../support/play.ts'
import { experimentFor, experimentOf } from '../../../support/race.ts'
import { planOf } from '../../../support/sweep.ts'

const OPENING = defaultScenario(registry, 5)
const MAX_ROUNDS = 60

const CASES = [OPENING, ...DECLARATIONS.map(({ name }) => scenarioOf({ protocol: name, nodes: 5 }))].flatMap(
  (scenario) =>
    suggestionsFor(scenario, registry).map((suggestion) => [
      scenario.protocol,
      suggestion.kind,
      scenario,
      suggestion,
    ]),
)

const withoutSeed = ({ seed: _, ...rest }) => rest

/** The progress that a comparison would show for a trial's run. */
async function shownFor({ scenario, tick, node }, goal) {
  const run = openLocalRun(scenario)
  await drawAt(run, tick)
  const update = goal === 'spread' && (followedIn(run) ?? nextUpdateOf(run, run.frame, node))
  await drawAt(run, tick + MAX_ROUNDS * scenario.params.ticksPerRound)
  return progressOf(run, { goal, node, update })
}

test.each(someOf(CASES, 3))(
  '%s, %s: the outcome is the figure of the comparison',
  async (_, kind, scenario, { difference, rerun }) => {
    const here = rerun ?? scenario
    const there = comparisonScenario(here, difference, registry).value
    const { goal } = questionOf(here, there, difference, registry)
    const experiment = experimentOf(here, difference)
    // No measure counts the time to forget a node, or the figures of a node table.
    if (goal === 'forget' || goal === null) return expect(experiment).toBeNull()

    const plan = planOf(experiment.plan)
    const compared = kind === 'seed' ? [here] : [here, there]
    expect(plan.cells.map((cell) => withoutSeed(cell.scenario))).toEqual(compared.map(withoutSeed))
    for (const cell of plan.cells.keys()) {
      const trial = prepareTrial(plan, cell, 0)
      const outcomes = runSweepTrial(plan, cell, 0)
      const { ms, count, total } = await shownFor(trial, goal)
      const unitMs = goal === 'spread' ? trial.scenario.params.roundMs : msPerTick(trial.scenario)
      if (outcomes.residue) expect([ms, total - count]).toEqual([null, outcomes.residue])
      else if (outcomes[experiment.outcome] === null) expect(ms).toBeNull()
      // Clocks count whole milliseconds, and a tick of SWIM's network lasts 12.5.
      else
        expect(
          [Math.floor, Math.ceil].map((round) => round(outcomes[experiment.outcome] * unitMs)),
        ).toContain(ms)
      if (goal === 'detect') expect(outcomes.falsePositives).toBeTypeOf('number')
    }
  },
)

test.each([
  ['nodes', 9, [5, 9]],
  ['loss', 0.5, [0, 0.5]],
  ['fanout', 2, [1, 2]],
])('a comparison of %s is an axis of its plan', (name, value, values) => {
  const { across, lines } = planOf(experimentFor(OPENING, { name, value }).plan)
  expect(lines ?? across).toEqual({ name, values })
})

test('runs that differ in several settings are two clusters', () => {
  const changes = [
    { name: 'fanout', value: 3 },
    { name: 'nodes', value: 8 },
  ]
  const { cells } = planOf(experimentOf(OPENING, { ...NO_DIFFERENCE, changes }).plan)
  expect(cells.map(({ scenario }) => [scenario.nodes, scenario.params.fanout])).toEqual([
    [5, 1],
    [8, 3],
  ])
})

test('a shared fault is left out, and a fault of one run cannot be measured', () => {
  const scenario = scenarioOf({ ...OPENING, actions: [{ at: 50, kind: 'kill', node: 2 }] })
  const { cells } = planOf(experimentFor(scenario, { name: 'tFailMs', value: 1000 }).plan)
  expect(cells.flatMap((cell) => cell.scenario.actions)).toEqual([])
  expect(experimentOf(scenario, { ...NO_DIFFERENCE, without: scenario.actions })).toBeNull()
})
