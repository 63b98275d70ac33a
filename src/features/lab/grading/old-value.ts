/** The story of a restarted member whose value from before the crash beats the values that it has sent since. */
import { ABSENT } from '../../../sim/core/members/belief.ts'
import { findChange, findRefusal } from '../../../sim/script/explain/deciding-line.ts'
import type { LoggedCall } from './entry-log.ts'
import { type Case, type Course, isDrop, lastFault, momentOf } from './moments.ts'
import { isListed } from './settled.ts'

export interface OldValuePlot {
  readonly kind: 'old-value'
  readonly oldValue: number
  /** The value from after the restart that lost to it. */
  readonly newValue: number
}

/**
 * Returns a test of whether a value is from before the member's restart, although it is higher than the member's own
 * at a position. Such a value looks like news, but is none.
 */
export function oldValueTest(wrong: Case): (value: number | null, position: number) => boolean {
  const { member } = wrong.entry
  const restart = lastFault(wrong, 'restarted')
  if (!restart) return () => false
  const everyone = Array.from({ length: wrong.scenario.nodes }, (_, node) => wrong.callsOf(node, member))
  const earlier = everyone.flat().filter(({ position }) => position < restart.position)
  const values = new Set(earlier.map(({ after }) => after.value))
  const own = wrong.callsOf(member, member).filter(({ after }) => after.value !== ABSENT)
  return (value, position) => {
    if (value === null || !values.has(value) || position < restart.position) return false
    const current = own.findLast((call) => call.position <= position) ?? own[0]
    return current !== undefined && current.after.value < value
  }
}

/** Returns null unless such a value has replaced a new one, or kept one out, since the entry was last right. */
export function tellOldValue(wrong: Case): { plot: OldValuePlot; course: Course } | null {
  const restart = lastFault(wrong, 'restarted')
  if (!restart) return null
  const isOld = oldValueTest(wrong)
  const calls = wrong.calls.filter(({ position }) => position > restart.position)
  const holdsNew = ({ after, position }: LoggedCall): boolean =>
    isListed(after) && !isOld(after.value, position)
  const lastRight = calls.findLastIndex(holdsNew)
  const since = calls.slice(lastRight + 1)
  const drop = since.find(isDrop)

  const [next] = since
  if (lastRight >= 0 && next && next.from !== null && isOld(next.after.value, next.position)) {
    const plot = { kind: 'old-value', oldValue: next.after.value, newValue: next.before.value } as const
    const others = [restart, drop && momentOf('dropped', drop)]
    return {
      plot,
      course: { deciding: momentOf('changed', next), line: wrong.replay(next, findChange), others },
    }
  }

  const refusal = since.find(
    ({ from, offered, before, after, position }) =>
      from === wrong.entry.member &&
      (offered ?? ABSENT) !== ABSENT &&
      before.value === after.value &&
      isOld(before.value, position),
  )
  if (!refusal) return null
  const newValue = refusal.offered as number
  const line = wrong.replay(refusal, (target, member) => findRefusal(target, member, [newValue]))
  // A script may also refuse the member for another reason, such as a ban.
  const compared = line?.reason?.text.match(/\d+(\.\d+)?/g)?.map(Number) ?? []
  if (!compared.includes(refusal.before.value) || !compared.includes(newValue)) return null
  return {
    plot: { kind: 'old-value', oldValue: refusal.before.value, newValue },
    course: { deciding: momentOf('ignored', refusal), line, others: [restart] },
  }
}
