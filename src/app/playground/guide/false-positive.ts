/** Finds the false positive that the guide tells from its start to its end. */
import type { Messages } from '../../../locales/index.ts'
import { markedFalsePositives } from '../../../model/simulated/ages.ts'
import { stepAtCursor } from '../../../model/simulated/current-step.ts'
import type { Run } from '../../../session/session.ts'
import { topicOf } from '../../../session/topic/topic.ts'
import { isFailed } from '../../../sim/core/members/belief.ts'
import { falsePositivesAt, type Verdict, verdictsAbout } from '../../../sim/trace/queries/verdicts.ts'

/** How many rounds before and after a position are read. */
const NEARBY_ROUNDS = 8

function falsePositivesNear({ trace }: Run, member: number, tick: number): Verdict[] {
  const span = NEARBY_ROUNDS * trace.ticksPerRound
  const end = Math.min(tick + span, trace.rounds * trace.ticksPerRound)
  return verdictsAbout(trace, member, tick - span, end).filter(({ kind }) => kind === 'false-positive')
}

/**
 * Picks a false positive about the focus member, if possible one that has ended. Those marked in the chart come first,
 * but the chart follows only one node. If no node has accused the member lately, it picks the latest about any member.
 */
export function pickFalsePositive(run: Run, t: Messages): Verdict | null {
  const marks = markedFalsePositives(run, t)
  const { tick: now } = run.frame
  const candidates =
    marks.length > 0
      ? marks
      : falsePositivesNear(run, topicOf(run).member, now).filter(({ tick }) => tick < now)
  const aboutMember = candidates.find(({ endTick }) => endTick !== null) ?? candidates[0]
  const picked = aboutMember ?? falsePositivesAt(run.trace, now)?.latest
  if (!picked) return null
  const nearby = falsePositivesNear(run, picked.member, picked.tick)
  return nearby.find(({ tick, observer }) => tick === picked.tick && observer === picked.observer) ?? null
}

/** Returns the false positive about the focus member that the step in the spotlight begins or ends. */
export function falsePositiveShown(
  run: Run,
): { readonly verdict: Verdict; readonly hasEnded: boolean } | null {
  const member = topicOf(run).member
  // Of several observers, the age chart emphasises the last.
  for (const { node, tick, changes } of stepAtCursor(run)?.happenings.toReversed() ?? []) {
    const change = changes.find((each) => each.member === member)
    if (!change) continue
    const hasEnded = !isFailed(change.to)
    const verdict = falsePositivesNear(run, member, tick).find(
      (each) => each.observer === node && (hasEnded ? each.endTick : each.tick) === tick,
    )
    if (verdict) return { verdict, hasEnded }
  }
  return null
}
