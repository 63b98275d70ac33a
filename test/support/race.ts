/** Runs comparisons as the page does, without workers or an animation loop. */
import { onTestFinished, vi } from 'vitest'
import { comparisonPlan } from '../../src/features/experiments/page/comparison-plan.ts'
import { comparisonManagerOf } from '../../src/model/race/comparison-manager.ts'
import { areInSync } from '../../src/model/race/divergence.ts'
import { questionOf } from '../../src/model/race/question.ts'
import { proposalFor } from '../../src/model/race/suggestions.ts'
import { comparisonScenario } from '../../src/session/comparison/comparison.ts'
import * as comparisonRuns from '../../src/session/comparison/comparison-run.ts'
import { TOP_SPEED } from '../../src/session/player/player-state.ts'
import { steadyLoss } from '../../src/sim/core/actions/steady-loss.ts'
import { WORKER_REGISTRY as registry } from '../../src/sim/engine/browser-registry.ts'
import { createLocalRun } from '../../src/sim/engine/traced/local-run.ts'
import * as painters from '../../src/ui/painters.ts'
import { textsIn } from './page-text/render.tsx'

const { openComparisonRun } = comparisonRuns
const MAX_FRAMES = 20_000

/** Mounts a run's comparison until the test ends, and sets the top speed. */
export function showComparison(run) {
  const spies = [
    vi
      .spyOn(comparisonRuns, 'openComparisonRun')
      .mockImplementation((first, scenario) =>
        openComparisonRun(first, scenario, (next) => createLocalRun(next, registry)),
      ),
    vi.spyOn(painters, 'addPainter'),
  ]
  const manager = comparisonManagerOf(run)
  let release = manager.retain()
  // Other tests of this thread may have left painters of their own.
  const [poll] = spies[1].mock.lastCall
  spies[1].mockRestore()
  onTestFinished(() => {
    release()
    spies[0].mockRestore()
  })
  run.player.setSpeed(TOP_SPEED)

  /** Draws frames until playback has paused and both runs show the same time. It pauses by itself at `lastRound`. */
  async function playOut(lastRound = Number.POSITIVE_INFINITY) {
    for (let frames = 0; frames < MAX_FRAMES; frames++) {
      run.player.draw(16, run.player.store.get().playing)
      poll()
      await new Promise(setImmediate)
      const { playing, cursorTick } = run.player.store.get()
      const { otherRun } = manager.store.get()
      if (playing && cursorTick >= lastRound * run.trace.ticksPerRound)
        await run.player.seek(lastRound * run.trace.ticksPerRound)
      else if (
        !playing &&
        run.shownTick === cursorTick &&
        !manager.isUpdating &&
        (!otherRun || areInSync(run, otherRun))
      )
        return otherRun
    }
    throw new Error('the comparison does not come to rest')
  }
  /** Unmounts the comparison and mounts it again, as leaving its view and coming back does. */
  function remount() {
    release()
    release = manager.retain()
  }
  return { manager, playOut, poll, remount }
}

/** The experiment that Measure over many runs opens; null if the button is absent. */
export function experimentOf(scenario, difference, loss = steadyLoss(scenario)) {
  const other = comparisonScenario(scenario, difference, registry).value
  const question = questionOf(scenario, other, difference, registry)
  return comparisonPlan({ question, scenarios: [scenario, other] }, question.goal, loss, registry)
}

/** Like `experimentOf`, after one setting was chosen in the chooser. */
export function experimentFor(scenario, change, loss?) {
  const { difference, rerun } = proposalFor(change, scenario, registry)
  return experimentOf(rerun ?? scenario, difference, loss)
}

/** Reads an answer's bars from markup: by title, the two values. */
export function barsIn(markup) {
  const charts = [...markup.matchAll(/<div class="(?:gain|price)">(.*?)<\/dl>/g)].map(([, chart]) => chart)
  return Object.fromEntries(
    charts.map((chart) => [textsIn(chart, /<h3>(.*?)<\/h3>/g)[0], textsIn(chart, /<dd.*?>(.*?)<\/dd>/g)]),
  )
}
