/** The table of a node's member list in the side panel. */
import { hasStamps } from '../../sim/core/members/holding.ts'
import '../../ui/table.css'
import './member-list.css'
import { nodeName } from '../../locales/node-name.ts'
import { importantFirst } from '../../model/lists/row-order.ts'
import { describeStamp, isTimestamp } from '../../model/presenters/stamps.ts'
import { memberListsOf } from '../../model/read-lists.ts'
import { useViewState } from '../../model/use-run.ts'
import type { Run } from '../../session/session.ts'
import { topicOf } from '../../session/topic/topic.ts'
import { ABSENT } from '../../sim/core/members/belief.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'
import { EntryHeadings, EntryRow, useFirstRows } from './entry-cells.tsx'

interface Props {
  readonly run: Run
  readonly observer: number
  /** A table that is only for screen readers has no buttons, which would take the focus out of sight. */
  readonly isUnseen?: boolean
}

/** Shows a node's whole member list. Clicking a member's name follows the spread of the stamp held for it. */
export function MemberList({ run, observer, isUnseen }: Props) {
  const t = useMessages()
  const followed = useViewState(run, (viewState) => viewState.followed?.member)
  const { frame, protocol } = run
  const focus = hasStamps(protocol) ? topicOf(run).member : null
  const lists = memberListsOf(run, t)
  const list = lists.wholeList(observer)
  const all = list?.members ?? lists.members
  // A partial view has an order of its own.
  const isRanked = lists.capacity === null
  const ordered = isRanked ? importantFirst(all, (member) => lists.belief(observer, member), focus) : all
  const [members, more] = useFirstRows(run, ordered, isRanked && !isUnseen)
  if (list === null) return <p className="note">{t.later.loading}</p>
  // The caption's time is on the clock that the entries use. Only timestamps come from the wall clock.
  const { clockOf, monotonicOf, timeBase } = run.schedule
  const nowMs = (isTimestamp(protocol) ? clockOf : monotonicOf)(observer).at(frame.tick)
  const caption = nowMs === clockAt(frame.tick, timeBase) ? t.members.caption : t.members.captionByClock
  return (
    <>
      {list.summary && <p className="note figure">{list.summary}</p>}
      {/* To a screen reader, a new table is one change, and a patched one is several for each row. */}
      <table className="member-list" key={isUnseen ? `${observer} ${frame.tick}` : undefined}>
        <caption>
          <Names>{caption(observer, t.format.seconds(nowMs))}</Names>
        </caption>
        <EntryHeadings first={t.members.member} headings={lists.headings} />
        <tbody>
          {members.map((member) => {
            const stamp = lists.stamp(observer, member)
            return (
              <EntryRow
                key={member}
                className={member === focus ? 'focus' : undefined}
                row={lists.row(observer, member)}
                wrong={lists.checkVerdict(observer, member, lists.belief(observer, member))}
                headings={lists.headings}
                detectsFailures={detectsFailures(protocol)}
                isSelf={member === observer}
                remark={lists.remark(observer, member)}
              >
                {stamp === ABSENT || isUnseen ? (
                  nodeName(member)
                ) : (
                  <button
                    type="button"
                    className="member"
                    aria-pressed={followed === member}
                    aria-label={t.members.follow(member, describeStamp(protocol, stamp, t))}
                    title={t.members.followTitle}
                    onClick={() =>
                      run.viewState.dispatch({
                        type: 'follow',
                        update: followed === member ? null : { member, stamp },
                      })
                    }
                  >
                    {nodeName(member)}
                  </button>
                )}
              </EntryRow>
            )
          })}
        </tbody>
      </table>
      {more}
      {list.contacts !== undefined && (
        <p className="note contacts">
          <Names>{list.contacts}</Names>
        </p>
      )}
    </>
  )
}
