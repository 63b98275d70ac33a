/** The notes that a comparison's figures need. A reason is given only where it holds for every run of its kind. */

import { describeTimeout } from '../../locales/describe-timeout.ts'
import type { Messages } from '../../locales/index.ts'
import { noteOnDetection } from '../../model/figures/detection.ts'
import { compact } from '../../model/figures/figure.ts'
import { isOver } from '../../model/race/progress.ts'
import type { Race } from '../../model/race/race.ts'
import { type Difference, unsharedActions } from '../../session/comparison/comparison.ts'
import type { Run } from '../../session/session.ts'
import { LOSS } from '../../sim/core/actions/steady-loss.ts'
import { describeLatency, PROTOCOL } from './describe-change.ts'
import { ownLatencyOf, visibleChanges } from './protocol-change.ts'
import { hasFurtherLoss } from './short-names.ts'
import type { Pairing } from './use-comparison.ts'

export function raceNotes(
  run: Run,
  race: Race,
  pairing: Pairing,
  difference: Difference,
  t: Messages,
): string[] {
  const { question, scenarios } = pairing
  const isWaiting = race.subject?.goal === 'spread' && !isOver(race.results[0].progress)
  return compact([
    ...notesOnSettings(run, race, pairing, difference, t),
    noteOnNetwork(run, pairing, t),
    question.change?.name === LOSS.name && hasFurtherLoss(scenarios[0]) && t.race.notes.furtherLoss,
    race.subject?.goal === 'forget' && t.race.notes.mayNeverForget,
    isWaiting && run.frame.frozen.includes(1) && t.race.notes.paused,
    ...notesOnDetection(race, pairing, t),
    race.subject?.goal === 'spread' && reasonForSpread(run, pairing, t),
  ])
}

/** What the short names leave out: any further difference, and the timeouts of two protocols. */
function notesOnSettings(
  { registry }: Run,
  race: Race,
  pairing: Pairing,
  difference: Difference,
  t: Messages,
): string[] {
  const { question, scenarios, names, fullNames, isLettered } = pairing
  const [scenario, other] = scenarios
  const differsInMore =
    visibleChanges(difference.changes, scenario).length > 1 ||
    ownLatencyOf(other, scenario) !== null ||
    unsharedActions(scenario, difference, registry).length > 0
  if (isLettered) return [`${names[0]} · ${fullNames.here}`, `${names[1]} · ${fullNames.there}`]
  if (differsInMore) return [fullNames.here, fullNames.there]
  if (question.change?.name !== PROTOCOL) return []
  const timeouts = scenarios.flatMap((one, side) => {
    const timeout = describeTimeout(one, registry, t)
    return timeout ? t.race.notes.timeout(names[side] as string, timeout.label, timeout.value) : []
  })
  // A healthy cluster's traffic, which an experiment measures, may favour the other protocol.
  return [
    [...timeouts, ...(race.subject?.goal === 'detect' ? [t.race.notes.crashTraffic] : [])].join(
      t.steps.space,
    ),
  ]
}

/** Says so if the question has changed the main run's network. */
function noteOnNetwork(run: Run, { question, scenarios, names }: Pairing, t: Messages): string | null {
  const step = run.store.get().history.findLast(({ isRace }) => isRace)
  if (!step?.isRerun || question.change?.name !== PROTOCOL) return null
  const [here, there] = scenarios.map((one) => describeLatency(one, t))
  const isShared = here === there && here !== describeLatency(step.scenario, t)
  return isShared ? t.race.notes.network(names[1], here as string) : null
}

function notesOnDetection(
  { subject, results }: Race,
  { question, scenarios, names }: Pairing,
  t: Messages,
): string[] {
  if (subject?.goal !== 'detect') return []
  const own = results.flatMap(({ detection }, side) => {
    // The answer already says if a node was presumed dead before it crashed.
    const note = detection && detection.ms !== 0 && noteOnDetection(detection, t)
    return note ? t.race.notes.detection(names[side] as string, subject.node, note) : []
  })
  const isBeforeTimeout = scenarios.some(({ protocol, code, params }, side) => {
    const ms = results[side]?.detection?.ms
    return protocol === 'timestamps' && !code && ms && ms < Number(params.tFailMs)
  })
  // Two protocols' own notes leave no room for it.
  const explains = isBeforeTimeout && own.length === 0 && question.change?.name !== PROTOCOL
  return explains ? [t.race.notes.lastTimestamp(subject.node)] : own
}

/** What the setting does, unless a script has replaced the protocol's rules. */
function reasonForSpread(run: Run, { question, scenarios }: Pairing, t: Messages): string | null {
  const name = question.change?.name
  if (name === undefined || run.store.get().scenario.code) return null
  if (name === 'fanout') return t.race.notes.fanout
  const reasons = scenarios.flatMap(({ params }) => t.race.notes.choices[`${name} ${params[name]}`] ?? [])
  return reasons.join(t.steps.space) || null
}
