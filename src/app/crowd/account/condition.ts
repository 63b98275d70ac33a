import type { ActiveFault } from '../../../core/span.ts'
import type { RoundSample } from '../../../run/crowd/crowd.ts'

/** The focus member's actual state, whatever the others believe. */
export type MemberCondition = 'up' | 'frozen' | 'down' | 'left'

/** Returns the member's state just before a tick. A round sample only says whether it has a process. */
export function memberConditionOf(
  spans: readonly ActiveFault[],
  tick: number,
  { member, up }: Pick<RoundSample, 'member' | 'up'>,
): MemberCondition {
  const own = spans.filter(
    ({ fault, action, from }) => from < tick && fault.question === 'life' && action.node === member,
  )
  const isFrozenAt = (then: number): boolean =>
    own.some(({ fault, from, until }) => fault.kind === 'freeze' && from <= then && then < until)
  if (up[member] === 1) return isFrozenAt(tick - 1) ? 'frozen' : 'up'
  const life = own.slice(own.findLastIndex(({ fault }) => STARTS.has(fault.kind)) + 1)
  // Only the first stop after a start counts, and a frozen node cannot announce that it leaves.
  const end = life.find(({ fault, from }) =>
    fault.kind === 'leave' ? !isFrozenAt(from) : ENDS.has(fault.kind),
  )
  return end?.fault.kind === 'leave' ? 'left' : 'down'
}

const STARTS: ReadonlySet<string> = new Set(['restart', 'join', 'conflict'])
const ENDS: ReadonlySet<string> = new Set(['kill', 'crash'])
