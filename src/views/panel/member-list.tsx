/** The table of a node's member list in the side panel. */
import '../../ui/table.css'
import './member-list.css'
import { nodeName } from '../../locales/node-name.ts'
import type { RoundSample } from '../../session/samples/round-samples.ts'
import type { Run } from '../../session/session.ts'
import { ABSENT } from '../../sim/core/belief.ts'
import { useMessages } from '../../ui/messages.ts'
import { focusMember } from '../lists/focus.ts'
import { describeStamp } from '../presenters/stamps.ts'
import { contactsOf } from '../samples/counts.ts'
import { describeBeliefCounts, failedFirst, memberListsOf, stampIn } from '../samples/lists.ts'
import { useRefresh } from '../use-refresh.ts'
import { useViewState } from '../use-run.ts'
import { EntryCells, EntryHeadings, useFirstRows } from './entry-cells.tsx'
import { noteOf } from './notes.ts'

interface Props {
  readonly run: Run
  readonly observer: number
}

/** Shows a node's whole member list. Clicking a member's name follows the spread of the stamp held for it. */
export function MemberList({ run, observer }: Props) {
  useRefresh(run)
  const t = useMessages()
  const followed = useViewState(run, (viewState) => viewState.followed?.member)
  const { frame, protocol } = run
  const focus = focusMember(run)
  const lists = memberListsOf(run, t)
  const sample = run.samples?.current
  const list = sample?.close === observer ? sample.list : null
  const [members, more] = useFirstRows(run, list ? failedFirst(lists.members, list) : lists.members)
  if (run.samples && !list) return <p className="note">{t.later.loading}</p>
  const remarkOn = (member: number): string => {
    const note = (name: string): number => noteOf(protocol, frame, name, observer, member) ?? 0
    const confirmed = protocol.evidence === 'suspicion' ? note('confirmations') : 0
    return [confirmed > 0 && t.swim.confirmed(confirmed), note('conflicts') > 0 && t.swim.conflict]
      .filter(Boolean)
      .join(' · ')
  }
  return (
    <>
      {list && lists.members.length > 1 && <p className="note figure">{describeBeliefCounts(list, t)}</p>}
      <table className="member-list">
        <caption>
          {t.members.caption(observer, t.format.seconds(run.schedule.clockOf(observer).at(frame.tick)))}
        </caption>
        <EntryHeadings first={t.members.member} headings={lists.headings} />
        <tbody>
          {members.map((member) => {
            const stamp = sample
              ? stampIn(sample, observer, member)
              : (frame.stamps[observer * frame.nodes + member] as number)
            return (
              <tr key={member} className={member === focus ? 'focus' : undefined}>
                <th scope="row" translate="no">
                  {stamp === ABSENT ? (
                    nodeName(member)
                  ) : (
                    <button
                      type="button"
                      className="member"
                      aria-pressed={followed === member}
                      aria-label={t.members.follow(member, describeStamp(protocol, stamp, t))}
                      title={t.members.followTitle}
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
                  isFocus={member === focus}
                  remark={remarkOn(member)}
                />
              </tr>
            )
          })}
        </tbody>
      </table>
      {more}
      {sample && <Contacts sample={sample} node={observer} />}
    </>
  )
}

/** A seed node can have thousands of contacts. */
const MAX_CONTACTS = 8

/** Names the nodes that the graph joins to the selected one. */
function Contacts({ sample, node }: { readonly sample: RoundSample; readonly node: number }) {
  const { largeCluster, lists, format } = useMessages()
  const lines = Object.entries(contactsOf(sample, node)).flatMap(([kind, nodes]: [string, number[]]) => {
    if (nodes.length === 0) return []
    const rest = nodes.length > MAX_CONTACTS ? [lists.more(nodes.length - MAX_CONTACTS)] : []
    const names = format.list([...nodes.slice(0, MAX_CONTACTS).map(nodeName), ...rest])
    return largeCluster.contacts[kind as keyof typeof largeCluster.contacts](names)
  })
  return <p className="note contacts">{lines.join(' ')}</p>
}
