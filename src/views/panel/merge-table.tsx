/** After a step by message: the whole comparison of the message with its receiver's list. */
import '../../ui/table.css'
import './message-content.css'
import { nodeName } from '../../locales/node-name.ts'
import { NOT_LISTED } from '../../model/lists/member-lists.ts'
import { useCluster } from '../../model/read.ts'
import type { RunProps } from '../../session/session.ts'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'

export function MergeTable({ run }: RunProps) {
  const t = useMessages()
  const merge = useCluster(run)?.merge
  if (!merge?.rows || merge.isLost) return null
  const { flight, rows, before, merged, changes, changed } = merge
  const { from, to } = flight
  const lines = merged.members.flatMap((member) => {
    const row = rows.findLast((one) => one.member === member)
    return row || changes(to, member) ? { member, row } : []
  })
  if (lines.length === 0) return null
  return (
    <section className="merge-table">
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
            return (
              <tr key={member} className={changes(to, member) ? 'new' : undefined}>
                <th scope="row" translate="no">
                  {merged.table?.rowNames[member] ?? nodeName(member)}
                </th>
                <td>{isRefused ? <s>{row.text}</s> : (row?.text ?? NOT_LISTED)}</td>
                <td>{before.inWords(to, member)}</td>
                <td>{merged.inWords(to, member)}</td>
              </tr>
            )
          })}
        </tbody>
      </table>
    </section>
  )
}
