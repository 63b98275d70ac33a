/** The side panel of View as: the observer's clock and list. The revealed faults come below, so that the list stays. */
import './view-as.css'
import '../../../ui/table.css'
import '../../../views/panel/member-list.css'
import { useId } from 'react'
import type { Cluster } from '../../../model/cluster.ts'
import { faultsInForce } from '../../../model/faults-in-force.ts'
import type { MemberLists } from '../../../model/lists/member-lists.ts'
import { importantFirst } from '../../../model/lists/row-order.ts'
import { useCluster } from '../../../model/read.ts'
import { useLive } from '../../../model/use-run.ts'
import type { Viewpoint } from '../../../model/viewpoint.ts'
import type { RunProps } from '../../../session/session.ts'
import { useMessages } from '../../../ui/messages.ts'
import { Names } from '../../../ui/names.tsx'
import { EntryHeadings, EntryRow, useFirstRows } from '../../../views/panel/entry-cells.tsx'

export function ViewAsPanel({ run }: RunProps) {
  const cluster = useCluster(run)
  const viewpoint = cluster?.viewpoint
  if (!viewpoint) return null
  return (
    <section className="view-as-panel" data-hold>
      {viewpoint.lists ? (
        <OwnList run={run} cluster={cluster} viewpoint={viewpoint} lists={viewpoint.lists} />
      ) : (
        <h2>
          <Names>{cluster.describeState(viewpoint.observer)}</Names>
        </h2>
      )}
      {viewpoint.facts && <RevealedFaults run={run} />}
    </section>
  )
}

interface ListProps extends RunProps {
  readonly cluster: Cluster
  readonly viewpoint: Viewpoint
  readonly lists: MemberLists
}

function OwnList({ run, cluster, viewpoint, lists }: ListProps) {
  const t = useMessages()
  const id = useId()
  const { observer, subject, clockMs, changes } = viewpoint
  const all = lists.wholeList(observer)?.members ?? lists.members
  const ranked = importantFirst(all, (member) => lists.belief(observer, member), subject)
  const [members, more] = useFirstRows(run, ranked, true)
  return (
    <>
      <div className="own-list-head">
        <h2 id={id}>
          <Names>{lists.title(observer)}</Names>
        </h2>
        <p className="note figure">{t.observer.clock(t.format.exactSeconds(clockMs))}</p>
      </div>
      <table className="member-list" aria-labelledby={id}>
        <EntryHeadings first={t.members.member} headings={lists.headings} />
        <tbody>
          {members.map((member) => (
            <EntryRow
              key={member}
              className={[member === subject && 'focus', changes(observer, member) && 'changed']
                .filter(Boolean)
                .join(' ')}
              row={lists.row(observer, member)}
              wrong={null}
              headings={lists.headings}
              detectsFailures={cluster.detectsFailures}
              isSelf={member === observer}
              remark={lists.remark(observer, member)}
            >
              {member === observer ? (
                cluster.name(member)
              ) : (
                <button
                  type="button"
                  className="member"
                  aria-pressed={member === cluster.selected}
                  aria-label={t.observer.showEntry(member)}
                  onClick={() => cluster.click(member)}
                >
                  {cluster.name(member)}
                </button>
              )}
            </EntryRow>
          ))}
        </tbody>
      </table>
      {more}
      <p className="entry-explanation">
        <Names>{viewpoint.explanation()}</Names>
      </p>
    </>
  )
}

/** The faults in force, each with the button that ends it. */
function RevealedFaults({ run: handle }: RunProps) {
  const t = useMessages()
  const id = useId()
  const faults = faultsInForce(useLive(handle), t)
  if (faults.length === 0) return null
  return (
    <ul className="revealed-faults" aria-label={t.acting.inForce.label}>
      {faults.map(({ key, text, remedy, end }, at) => (
        <li key={key}>
          <span id={`${id}-${at}`}>
            <Names>{text}</Names>
          </span>
          <button type="button" aria-describedby={`${id}-${at}`} onClick={() => void end()}>
            {remedy}
          </button>
        </li>
      ))}
    </ul>
  )
}
