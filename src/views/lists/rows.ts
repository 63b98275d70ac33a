/** Reads a frame's member lists, in the columns of the protocol's presenter. */
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { ABSENT, LIVE } from '../../sim/core/belief.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import { beliefName } from '../beliefs.ts'
import { tableLists } from '../node-tables/lists.ts'
import { NO_TIMEOUT, type Timeout } from '../presenters/presenter.ts'
import { presenterFor } from '../presenters/registry.ts'
import { idsUpTo, type MemberLists, NOT_LISTED } from './member-lists.ts'

export type { Headings, MemberListRow, MemberLists } from './member-lists.ts'

/** A corrupted stamp can have fifteen digits. */
const LONGEST_PLAIN = 1e7

/** The member lists of a frame, by default the one that is drawn. */
export function readMemberLists(run: Run, t: Messages, frame: Frame = run.frame): MemberLists {
  const source = { run, frame, t }
  const presenter = presenterFor(run.protocol)
  if (presenter.table) return tableLists(source, presenter.table(source))
  const { nodes, stamps, beliefs } = frame
  const columns = presenter.columns(source)
  const stateText = (belief: number): string => columns.stateText?.(belief) ?? t.beliefs[beliefName(belief)]
  const stampText = (stamp: number): string => {
    if (stamp === ABSENT) return NOT_LISTED
    const isTime = run.protocol.stamp === 'timestamp'
    const number = isTime ? stamp / 1000 : stamp
    if (Math.abs(number) >= LONGEST_PLAIN) return t.format.brief(number)
    return isTime ? t.format.hundredths(number) : String(number)
  }
  const timeoutOf = (observer: number, member: number): Timeout =>
    (observer !== member && columns.timeout?.(observer, member)) || NO_TIMEOUT
  return {
    frame,
    stampText,
    stateText,
    headings: columns.headings,
    members: columns.members ?? idsUpTo(nodes),
    drains: columns.drains ?? false,
    left: (observer, member) => timeoutOf(observer, member).left,
    row(observer, member) {
      const belief = beliefs[observer * nodes + member] as number
      const value = stampText(stamps[observer * nodes + member] as number)
      const state = observer === member ? t.beliefs.self : stateText(belief)
      const brief = belief === LIVE && value !== NOT_LISTED ? value : state
      const plain = { member, belief, value, detail: '', state, brief, ...timeoutOf(observer, member) }
      return { ...plain, ...columns.cells?.(observer, member, plain) }
    },
  }
}
