import '../../ui/table.css'
import './member-list.css'
import { ABSENT } from '../../core/belief.ts'
import { nodeName } from '../../locales/node-name.ts'
import type { Run } from '../../run/run.ts'
import { useWords } from '../../ui/words.ts'
import { listsOf } from '../lists/rows.ts'
import { stampInWords } from '../stamp.ts'
import { useRefresh } from '../use-refresh.ts'
import { useLooks } from '../use-run.ts'
import { EntryCells, EntryHeadings } from './entry-cells.tsx'
import { noteOf } from './notes.ts'

interface Props {
  readonly run: Run
  readonly observer: number
}

/** A node's whole member list. A member's name follows the stamp that the node holds for it. */
export function MemberList({ run, observer }: Props) {
  useRefresh(run)
  const words = useWords()
  const followed = useLooks(run, (looks) => looks.followed?.member)
  const { frame, protocol } = run
  const lists = listsOf(run, words)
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
        {words.members.caption(observer, words.format.seconds(run.plan.clockOf(observer).at(frame.tick)))}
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
                    aria-label={words.members.follow(member, stampInWords(protocol, stamp, words))}
                    title={words.members.followTitle}
                    onClick={() =>
                      run.looks.set({ followed: followed === member ? null : { member, stamp } })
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
