/** Reads a frame's member lists, in the columns of the protocol's presenter. */

import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { ABSENT, LIVE } from '../../sim/core/belief.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import { beliefName } from '../beliefs.ts'
import { tableLists } from '../node-tables/lists.ts'
import { NO_TIMEOUT, type Timeout } from '../presenters/presenter.ts'
import { presenterFor } from '../presenters/registry.ts'
import { formatStamp } from '../presenters/stamps.ts'
import { idsUpTo, type MemberLists, NOT_LISTED } from './member-lists.ts'

export type { Headings, MemberListRow, MemberLists } from './member-lists.ts'

/** The member lists of a frame, by default the one that is drawn. */
export function readMemberLists(run: Run, t: Messages, frame: Frame = run.frame): MemberLists {
  const source = { run, frame, t }
  const presenter = presenterFor(run.protocol)
  if (presenter.table) return tableLists(source, presenter.table(source))
  const { nodes, stamps, beliefs } = frame
  const columns = presenter.columns(source)
  const stateText = (belief: number): string => columns.stateText?.(belief) ?? t.beliefs[beliefName(belief)]
  const stampText = (stamp: number): string =>
    stamp === ABSENT ? NOT_LISTED : formatStamp(run.protocol, stamp, t)
  const timeoutOf = (observer: number, member: number): Timeout =>
    (observer !== member && columns.timeout?.(observer, member)) || NO_TIMEOUT
  return {
    frame,
    stampText,
    stateText,
    headings: columns.headings,
    members: columns.members ?? idsUpTo(nodes),
    drains: columns.drains ?? false,
    hasNotes: true,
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
