/** The table of a node's member list in the side panel. */
import '../../ui/table.css'
import './member-list.css'
import { nodeName } from '../../locales/node-name.ts'
import type { Run } from '../../session/session.ts'
import { ABSENT } from '../../sim/core/belief.ts'
import { useMessages } from '../../ui/messages.ts'
import { readMemberLists } from '../lists/rows.ts'
import { describeStamp } from '../stamp.ts'
import { useRefresh } from '../use-refresh.ts'
import { useViewState } from '../use-run.ts'
import { EntryCells, EntryHeadings } from './entry-cells.tsx'
import { noteOf } from './notes.ts'

interface Props {
  readonly run: Run
  readonly observer: number
}

/** Shows a node's whole member list. Clicking a member's name follows the spread of the stamp held for it. */
export function MemberList({ run, observer }: Props) {
  useRefresh(run)
  const words = useMessages()
  const followed = useViewState(run, (viewState) => viewState.followed?.member)
  const { frame, protocol } = run
  const lists = readMemberLists(run, words)
  const remarkOn = (member: number): string => {
    const note = (name: string): number => noteOf(protocol, frame, name, observer, member) ?? 0
    const confirmed = protocol.evidence === 'suspicion' ? note('confirmations') : 0
    return [confirmed > 0 && words.swim.confirmed(confirmed), note('conflicts') > 0 && words.swim.conflict]
      .filter(Boolean)
      .join(' · ')
  }
  return (
    <table className="member-list">
      <caption>
        {words.members.caption(observer, words.format.seconds(run.schedule.clockOf(observer).at(frame.tick)))}
      </caption>
      <EntryHeadings first={words.members.member} headings={lists.headings} />
      <tbody>
        {lists.members.map((member) => {
          const stamp = frame.stamps[observer * frame.nodes + member] as number
          return (
            <tr key={member}>
              <th scope="row">
                {stamp === ABSENT ? (
                  nodeName(member)
                ) : (
                  <button
                    type="button"
                    className="member"
                    aria-pressed={followed === member}
                    aria-label={words.members.follow(member, describeStamp(protocol, stamp, words))}
                    title={words.members.followTitle}
                    onClick={() =>
                      run.viewState.set({ followed: followed === member ? null : { member, stamp } })
                    }
                  >
                    {nodeName(member)}
                  </button>
                )}
              </th>
              <EntryCells
                row={lists.row(observer, member)}
                headings={lists.headings}
                isSelf={member === observer}
                isFocus={followed === member}
                remark={remarkOn(member)}
              />
            </tr>
          )
        })}
      </tbody>
    </table>
  )
}
