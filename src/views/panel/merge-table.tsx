/** After a step by message: the whole comparison of the message with its receiver's list. */
import '../../ui/table.css'
import './message-content.css'
import { nodeName } from '../../locales/node-name.ts'
import { type MemberLists, NOT_LISTED } from '../../model/lists/member-lists.ts'
import { readWholeCluster, useCluster } from '../../model/read.ts'
import type { RunProps } from '../../session/session.ts'
import { isSuspectedOrFailed } from '../../sim/core/members/belief.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'
import { EntryLabel } from './entry-cells.tsx'

export function MergeTable({ run, isUnseen }: RunProps & { readonly isUnseen?: boolean }) {
  const t = useMessages()
  const merge = useCluster(run, readWholeCluster)?.merge
  if (!merge?.rows || merge.isLost) return null
  const { flight, rows, before, merged, changes, changed } = merge
  const { from, to } = flight
  const lines = merged.members.flatMap((member) => {
    const row = rows.findLast((one) => one.member === member)
    return row || changes(to, member) ? { member, row } : []
  })
  if (lines.length === 0) return null
  return (
    <section className={isUnseen ? 'merge-table unseen' : 'merge-table'}>
      <h2>
        <Names>{t.lists.message(nodeName(from), nodeName(to))}</Names>
      </h2>
      <table>
        <thead>
          <tr>
            <th scope="col">{merged.table ? t.tables.row : t.members.member}</th>
            <th scope="col">{t.merge.sender(from)}</th>
            <th scope="col">{t.merge.held(to)}</th>
            <th scope="col">{t.merge.kept}</th>
          </tr>
        </thead>
        <tbody>
          {lines.map(({ member, row }) => {
            const isRefused =
              row && !row.isNew && !row.isRequest && !row.isAgreed && !changed.includes(member)
            const hasLabel = detectsFailures(run.protocol) && isSuspectedOrFailed(merged.belief(to, member))
            return (
              <tr key={member} className={changes(to, member) && !hasLabel ? 'new' : undefined}>
                <th scope="row" translate="no">
                  {merged.table?.rowNames[member] ?? nodeName(member)}
                </th>
                <td>{isRefused ? <s>{row.text}</s> : (row?.text ?? NOT_LISTED)}</td>
                <td>{before.inWords(to, member)}</td>
                <td>
                  {hasLabel ? (
                    <KeptBelief lists={merged} observer={to} member={member} />
                  ) : (
                    merged.inWords(to, member)
                  )}
                </td>
              </tr>
            )
          })}
        </tbody>
      </table>
    </section>
  )
}

interface KeptProps {
  readonly lists: MemberLists
  readonly observer: number
  readonly member: number
}

function KeptBelief({ lists, observer, member }: KeptProps) {
  const row = lists.row(observer, member)
  const wrong = lists.checkVerdict(observer, member, row.belief)
  const words = lists.inWords(observer, member)
  // Where entries time out, the words are only the stamp.
  if (!lists.drains) return <EntryLabel row={row} wrong={wrong} text={words} />
  return (
    <>
      {words} <EntryLabel row={row} wrong={wrong} text={row.state} />
    </>
  )
}
