/**
 * Builds the notes under a comparison's answer: caveats about the setup, and explanations of surprising results. An
 * explanation is given only if it is true of every run with such settings.
 */

import type { Messages } from '../../locales/index.ts'
import { type Difference, unsharedActions } from '../../session/comparison/comparison.ts'
import { latestRaceStep } from '../../session/comparison/own-cluster.ts'
import type { Run } from '../../session/session.ts'
import { LOSS, steadyLoss } from '../../sim/core/actions/steady-loss.ts'
import type { Registry } from '../../sim/core/scenario.ts'
import { scenarioDeclaration } from '../../sim/core/user-code/custom-protocol.ts'
import { noteOnDetection } from '../figures/detection.ts'
import { compact } from '../figures/figure.ts'
import type { Answer } from './answer.ts'
import { describeLatency, PROTOCOL } from './describe-change.ts'
import type { Pairing } from './pairing.ts'
import { isOver } from './progress.ts'
import { ownLatencyOf, visibleChanges } from './protocol-change.ts'
import { priceOf } from './question.ts'
import { type Both, mapBoth, type Race } from './race.ts'

/** Returns the notes that the side panel shows under the bars. */
export function raceNotes(
  run: Run,
  race: Race,
  answer: Answer,
  pairing: Pairing,
  difference: Difference,
  t: Messages,
): string[] {
  const { notes } = t.race
  const { subject, results } = race
  const isWaiting = subject?.goal === 'spread' && !isOver(results[0].progress)
  const timesMs = mapBoth(results, ({ progress }) => progress?.ms ?? null)
  return compact([
    ...notesOnSetup(run, pairing, difference, t),
    subject?.goal === 'detect' && reasonForDetection(pairing, timesMs, run.registry, t),
    noteOnJoins(race, answer, t),
    subject?.goal === 'forget' && notes.mayNeverForget,
    isWaiting && run.frame.frozen.includes(1) && notes.paused,
  ])
}

/** Returns a warning if a charted traffic rate may include join messages. */
export function noteOnJoins({ results }: Race, { charts }: Answer, t: Messages): string | null {
  const showsRate = charts.some(({ figure }) => figure === 'messages' || figure === 'bytes')
  return showsRate && results.some(({ hasJoins }) => hasJoins) ? t.race.notes.joins : null
}

/** Returns the notes on how the runs were set up. They do not change during playback. */
export function notesOnSetup(run: Run, pairing: Pairing, difference: Difference, t: Messages): string[] {
  const isAboutTraffic = priceOf(pairing.question, pairing.question.goal) !== 'falsePositives'
  return compact([
    ...notesOnSettings(run, pairing, difference),
    noteOnNetwork(run, pairing, t),
    isAboutTraffic && noteOnStart(pairing, t),
  ])
}

/** Returns the runs' full names, if their short names do not cover every difference. */
function notesOnSettings({ registry }: Run, pairing: Pairing, difference: Difference): string[] {
  const { scenarios, names, fullNames, isLettered } = pairing
  const [scenario, other] = scenarios
  const differsInMore =
    visibleChanges(difference.changes, scenario).length > 1 ||
    ownLatencyOf(other, scenario) !== null ||
    unsharedActions(scenario, difference, registry).length > 0
  if (isLettered) return [`${names[0]} · ${fullNames.here}`, `${names[1]} · ${fullNames.there}`]
  return differsInMore ? [fullNames.here, fullNames.there] : []
}

/** Returns a note if starting the race changed the main run's latency to suit the other protocol. */
function noteOnNetwork(run: Run, { question, scenarios, names }: Pairing, t: Messages): string | null {
  const step = latestRaceStep(run.store.get().history)
  if (!step?.isRerun || question.change?.name !== PROTOCOL) return null
  const [here, there] = scenarios.map((one) => describeLatency(one, t))
  const isShared = here === there && here !== describeLatency(step.scenario, t)
  return isShared ? t.race.notes.network(names[1], here as string) : null
}

/** Returns a note if SWIM starts with all members known, so that its traffic has no joins. */
export function noteOnStart({ scenarios }: Pick<Pairing, 'scenarios'>, t: Messages): string | null {
  return scenarios.some(({ params }) => params.acquainted === true) ? t.race.notes.acquainted : null
}

/** Explains detection times that look wrong: shorter under loss, or shorter than the timeout. */
export function reasonForDetection(
  { question, scenarios }: Pick<Pairing, 'question' | 'scenarios'>,
  timesMs: Both<number | null>,
  registry: Registry,
  t: Messages,
): string | null {
  const setting = question.change?.name
  // A comparison of two protocols has too many notes already, and a script may use any rule.
  if (setting === PROTOCOL || scenarios.some(({ code }) => code)) return null
  if (setting === LOSS.name && scenarioDeclaration(scenarios[0], registry).bySilence) {
    const [clean, lossy] =
      steadyLoss(scenarios[0]) < steadyLoss(scenarios[1]) ? timesMs : timesMs.toReversed()
    if (lossy && lossy < (clean ?? Number.POSITIVE_INFINITY)) return t.race.notes.olderNews
  }
  const isBeforeTimeout = scenarios.some(({ protocol, params }, side) => {
    const ms = timesMs[side]
    return protocol === 'timestamps' && ms && ms < Number(params.tFailMs)
  })
  return isBeforeTimeout ? t.race.notes.lastTimestamp : null
}

/** Returns any remarks on each run's detection, such as that some nodes had a head start. */
export function notesOnDetection({ subject, results }: Race, { names }: Pairing, t: Messages): string[] {
  if (subject?.goal !== 'detect') return []
  return results.flatMap(({ detection }, side) => {
    // The answer already says if a node was presumed dead before it crashed.
    const note = detection && detection.ms !== 0 && noteOnDetection(detection, t)
    return note ? t.race.notes.detection(names[side] as string, subject.node, note) : []
  })
}
