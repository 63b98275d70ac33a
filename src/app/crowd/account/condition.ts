import type { Span } from '../../../core/span.ts'
import type { Column } from '../../../run/crowd/crowd.ts'

/** What is so of the member that is looked at, whatever the others believe. */
export type MemberCondition = 'up' | 'frozen' | 'down' | 'left'

/** The member's condition when all before a tick has happened; a column only says whether it has a process. */
export function conditionOf(
  spans: readonly Span[],
  tick: number,
  { member, up }: Pick<Column, 'member' | 'up'>,
): MemberCondition {
  const own = spans.filter(
    ({ fault, action, from }) => from < tick && fault.question === 'life' && action.node === member,
  )
  const isFrozenAt = (then: number): boolean =>
    own.some(({ fault, from, until }) => fault.kind === 'freeze' && from <= then && then < until)
  if (up[member] === 1) return isFrozenAt(tick - 1) ? 'frozen' : 'up'
  const life = own.slice(own.findLastIndex(({ fault }) => STARTS.has(fault.kind)) + 1)
  // Only the first end of a life is one, and who is frozen cannot say good-bye.
  const end = life.find(({ fault, from }) =>
    fault.kind === 'leave' ? !isFrozenAt(from) : ENDS.has(fault.kind),
  )
  return end?.fault.kind === 'leave' ? 'left' : 'down'
}

const STARTS: ReadonlySet<string> = new Set(['restart', 'join', 'conflict'])
const ENDS: ReadonlySet<string> = new Set(['kill', 'crash'])
