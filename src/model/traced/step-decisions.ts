/** The sentences on what nodes decide in a step: the beliefs that they change, and the messages that they retry. */

import { groups } from 'd3'
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import type { Happening } from '../../session/steps/happenings.ts'
import { wasPausedDuring } from '../../session/steps/probes.ts'
import { distinct } from '../../sim/core/lists.ts'
import { UNKNOWN } from '../../sim/core/members/belief.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import type { Action } from '../../sim/core/scenario.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import { scriptForNode } from '../../sim/core/user-code/custom-protocol.ts'
import type { Reason } from '../presenters/presenter.ts'
import { presenterFor } from '../presenters/registry.ts'
import type { StepReading } from './step.ts'
import { describeClocks } from './step-clocks.ts'

export interface Context extends StepReading {
  readonly run: Run
  readonly t: Messages
}

/** Whether a node runs a script. A script may lower a stamp, so captions say "changed" for it, and not "newer". */
export function runsScript({ schedule }: Run, node: number): boolean {
  return scriptForNode(schedule.scenario, node) !== undefined
}

/**
 * Describes every belief change. Observers that reach the same belief for the same reason share a sentence.
 */
export function describeChanges({ run, t, step, before, after }: Context): string[] {
  if (!detectsFailures(run.protocol)) return []
  const { steps } = t
  const source = { run, t, frame: before.frame }
  const { explain } = presenterFor(run.protocol)
  const reasonFor = (happening: Happening, change: Happening['changes'][number]): Reason | null => {
    if (happening.kind === 'up') return { text: steps.starts, isVague: true }
    const isCommand = ({ at, kind, by, node }: Action): boolean =>
      kind === 'remove' && at === happening.tick && by === happening.node && node === change.member
    if (happening.kind === 'wake' && run.schedule.scenario.actions.some(isCommand))
      return { text: steps.operator, isVague: true }
    // The presenter's explanation applies only to the built-in protocol. A script may change a belief for any
    // reason.
    return runsScript(run, happening.node) ? null : explain(source, happening, change, after.frame)
  }
  const beliefChanges = step.happenings.flatMap((happening) =>
    happening.changes.map((change) => {
      const reason = reasonFor(happening, change)
      const clocks = reason?.measured && describeClocks(run, t, happening, reason.measured)
      return { ...change, observer: happening.node, reason, clocks }
    }),
  )
  // Group equal reasons. Formatting a reason with no names leaves only its wording and numbers, which serve
  // as a key.
  const alike = groups(
    beliefChanges,
    ({ from, to, reason, clocks }) =>
      `${from === UNKNOWN} ${to} ${reason?.text([], [])} ${reason?.sequel} ${clocks?.cause}`,
  )
  return alike.flatMap(([, group]) => {
    const observers = distinct(group.map(({ observer }) => observer))
    const members = distinct(group.map(({ member }) => member))
    const { from, to, reason, clocks } = group[0] as (typeof group)[number]
    let clause = from === UNKNOWN ? steps.adds : steps.marks
    if (reason && !reason.isVague) clause = steps.soMarks
    const because = reason?.text(observers, members) ?? null
    return [
      steps.sentence(clause(observers, members, after.stateText(to)), because),
      ...(clocks ? [clocks.text] : []),
      ...(reason?.sequel ? [reason.sequel] : []),
    ]
  })
}

/** Describes the messages that a node sends because a timeout expired, such as indirect probes. */
export function describeRetries({ run, t, before }: Context, happening: Happening): string[] {
  const { node, tick, retries } = happening
  const { params } = run.schedule.scenario
  const { steps, format } = t
  const receivers = (wanted: string): number[] =>
    distinct(retries.filter(({ kind }) => kind === wanted).map(({ flight }) => flight.to))
  const [helpers, nacked, pinged] = [receivers('request'), receivers('nack'), receivers('ping')]
  const probe = retries.find(({ kind, part }) => kind !== 'nack' && part)?.part?.probe
  const sentences: string[] = []
  if (probe || helpers.length > 0) {
    const waited = probe && format.exactSeconds(clockAt(tick, params) - clockAt(probe.startTick, params))
    const noAck =
      probe && wasPausedDuring(before.frame, probe) ? steps.reasons.pausedProbe : steps.reasons.noAck
    const reason = probe && waited ? noAck([node], [probe.target], waited) : steps.timer([node])
    const clause = helpers.length > 0 ? steps.retries['ping-req'](helpers.length) : steps.retries.tcp
    sentences.push(steps.sentence(clause, reason))
    const clocks =
      probe && describeClocks(run, t, happening, { sinceTick: probe.startTick, clock: 'monotonic' })
    if (clocks) sentences.push(clocks.text)
  } else if (pinged.length > 0)
    sentences.push(steps.retries.ping(node, pinged, format.exactSeconds(Number(params.nodeTimeoutMs) / 2)))
  if (nacked.length > 0) sentences.push(steps.retries.nack(node, nacked))
  return sentences
}
