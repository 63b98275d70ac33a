/** Reads a frame's member lists, in the columns of the protocol's presenter. */

import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { ABSENT, beliefName, DEAD, LIVE, REMOVED, SUSPECT, UNKNOWN } from '../../sim/core/members/belief.ts'
import type { MessageEntry } from '../../sim/core/records/round-details.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import { NO_TIMEOUT, type Timeout } from '../presenters/presenter.ts'
import { presenterFor } from '../presenters/registry.ts'
import { formatStamp, hasMeaningfulAge, stampAges } from '../presenters/stamps.ts'
import { summaryOf } from '../presenters/summary.ts'
import { tableLists } from '../presenters/tables/lists.ts'
import { createVerdictCheck } from '../verdicts.ts'
import { idsUpTo, type MemberListRow, type MemberLists, NOT_LISTED, type StampAge } from './member-lists.ts'

/** Returns the member lists of a frame. Defaults to the frame being drawn. */
export function readMemberLists(
  run: Run,
  t: Messages,
  frame: Frame = presenterFor(run.protocol).frameOf(run),
): MemberLists {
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
  const stamp = (observer: number, member: number): number => stamps[observer * nodes + member] as number
  const row = (observer: number, member: number): MemberListRow => {
    const belief = beliefs[observer * nodes + member] as number
    const value = stampText(stamp(observer, member))
    const state = observer === member ? t.beliefs.self : stateText(belief)
    const brief = belief === LIVE && value !== NOT_LISTED ? value : state
    const plain = { member, belief, value, detail: '', state, brief, ...timeoutOf(observer, member) }
    return { ...plain, ...columns.cells?.(observer, member, plain) }
  }
  const ageOfPair = stampAges(run, frame)
  const ageMs: StampAge = (observer, member) =>
    stamp(observer, member) === ABSENT ? null : ageOfPair(observer * nodes + member)
  const { headings, members = idsUpTo(nodes), drains = false, rule = null, remark = () => '' } = columns
  const { capacity = null, title = t.lists.of } = columns
  const heldBy = (observer: number): readonly number[] =>
    members.filter((member) => beliefs[observer * nodes + member] !== UNKNOWN)
  return {
    frame,
    headings,
    members,
    capacity,
    title,
    isNew: columns.isNew ?? ((receiver, entry) => isNewTo(frame, receiver, entry)),
    drains,
    rule,
    // A lesson about one entry has its own words for that, and may be asking for it. A script has its own rule.
    explanation: run.viewState.get().oneRow || run.schedule.scenario.code ? undefined : columns.explanation,
    remark,
    row,
    stamp,
    stampText,
    stateText,
    summary: (observer, entry, isInTrouble) => summaryOf(source, columns, observer, entry, isInTrouble),
    namesInformants: columns.namesInformants === true,
    hasNotes: true,
    ageMs: hasMeaningfulAge(run.protocol) ? ageMs : null,
    belief: (observer, member) => beliefs[observer * nodes + member] as number,
    left: (observer, member) => timeoutOf(observer, member).left,
    checkVerdict: createVerdictCheck(run, frame),
    inWords(observer, member) {
      const cells = row(observer, member)
      return columns.inWords?.(cells) ?? (drains ? cells.value : `${cells.state} ${cells.value}`)
    },
    covers: () => true,
    wholeList: (observer) => ({ members: capacity === null ? members : heldBy(observer) }),
  }
}

/**
 * Ranks the beliefs. If two entries have the same stamp, the one with the higher rank overrides the other.
 */
const SEVERITY: Readonly<Record<number, number>> = { [LIVE]: 0, [SUSPECT]: 1, [DEAD]: 2, [REMOVED]: 3 }

/** Whether an entry of a message is newer than what its receiver holds in a frame. */
export function isNewTo({ nodes, stamps, beliefs }: Frame, receiver: number, entry: MessageEntry): boolean {
  const { member, stamp, belief } = entry
  const pair = receiver * nodes + member
  const [heldStamp, heldBelief] = [stamps[pair] as number, beliefs[pair] as number]
  if (belief === UNKNOWN) return member !== receiver && stamp > heldStamp
  if (heldBelief === UNKNOWN) return true
  if (stamp !== ABSENT && stamp !== heldStamp)
    return stamp > heldStamp && (member !== receiver || belief !== LIVE)
  return (SEVERITY[belief] ?? 0) > (SEVERITY[heldBelief] ?? 0)
}
