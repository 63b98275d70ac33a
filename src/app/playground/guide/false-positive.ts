/** Finds the false positive that the guide tells from its start to its end. */
import { least, range, rollup } from 'd3'
import { stepAtCursor } from '../../../model/simulated/current-step.ts'
import type { Run } from '../../../session/session.ts'
import { accusedMember } from '../../../session/topic/accused.ts'
import { topicOf } from '../../../session/topic/topic.ts'
import { isFailed } from '../../../sim/core/members/belief.ts'
import { falsePositivesAt, type Verdict, verdictsAbout } from '../../../sim/trace/queries/verdicts.ts'

/** How many rounds before and after a position are read. */
const NEARBY_ROUNDS = 8
/** Those rounds are decoded once per member, so a larger cluster offers only the latest false positive's member. */
const MAX_COMPARED_MEMBERS = 24

function falsePositivesNear({ trace }: Run, member: number, tick: number): Verdict[] {
  const span = NEARBY_ROUNDS * trace.ticksPerRound
  const end = Math.min(tick + span, trace.rounds * trace.ticksPerRound)
  return verdictsAbout(trace, member, tick - span, end).filter(({ kind }) => kind === 'false-positive')
}

/** Turns to a member that is wrongly accused. If all have been cleared, goes back to the last accusation. */
export function bringFalsePositiveIntoView(run: Run): void {
  const { viewState, trace, frame, player } = run
  const latest = falsePositivesAt(trace, frame.tick)?.latest
  if (!latest) return
  const accused = accusedMember(frame, topicOf(run).member)
  viewState.load({ selected: null, followed: null, focus: accused ?? latest.member })
  if (accused === null && !player.store.get().playing) void player.seek(latest.tick + 1)
}

/** Picks a recent false positive that is easy to follow: it ends, and few others share its nodes and its instant. */
export function pickFalsePositive(run: Run): Verdict | null {
  const latest = falsePositivesAt(run.trace, run.frame.tick)?.latest
  if (!latest) return null
  const { nodes } = run.trace
  const members = nodes > MAX_COMPARED_MEMBERS ? [latest.member] : range(nodes)
  const recent = members
    .flatMap((member) => falsePositivesNear(run, member, latest.tick))
    .filter(({ tick }) => tick <= latest.tick)
    .sort((a, b) => b.tick - a.tick || b.observer - a.observer)
  const countSharing = (role: 'observer' | 'member') => {
    const keyOf = (verdict: Verdict): string => `${verdict.tick} ${verdict[role]}`
    const counts = rollup(recent, (group) => group.length, keyOf)
    return (verdict: Verdict): number => counts.get(keyOf(verdict)) ?? 0
  }
  const [byObserver, byMember] = [countSharing('observer'), countSharing('member')]
  const ended = recent.filter(({ endTick }) => endTick !== null)
  return (
    least(ended.length > 0 ? ended : recent, (verdict) => byObserver(verdict) + byMember(verdict)) ?? null
  )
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
