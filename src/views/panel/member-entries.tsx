/** The table of the other nodes' entries for one member. */
import '../../ui/controls/kbd.css'
import '../../ui/table.css'
import './member-list.css'
import { useState } from 'react'
import { nodeName } from '../../locales/node-name.ts'
import { capabilitiesOf } from '../../model/capabilities.ts'
import { memberListsOf } from '../../model/read-lists.ts'
import type { Run } from '../../session/session.ts'
import { LIVE, SUSPECT } from '../../sim/core/members/belief.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'
import { Explained } from '../../ui/overlays/explained.tsx'
import { EntryHeadings, EntryRow, useFirstRows } from './entry-cells.tsx'
import { FoldContent } from './fold-content.tsx'

interface Props {
  readonly run: Run
  readonly member: number
  readonly isOpenByDefault: boolean
}

/** What each of the other nodes holds for a member, and how long is left until that times out. */
export function MemberEntries({ run, member, isOpenByDefault }: Props) {
  const t = useMessages()
  const { entries } = t.node
  const { frame } = run
  const lists = memberListsOf(run, t)
  const hasRow = (node: number): boolean => lists.capacity === null || lists.row(node, member).belief === LIVE
  const others = [...frame.up.keys()].filter(
    (node) => node !== member && frame.up[node] === 1 && hasRow(node),
  )
  const [shown, more] = useFirstRows(run, others)
  const [isOpen, setOpen] = useState(isOpenByDefault)
  if (!lists.covers(member)) return null
  const rows = shown.map((node) => ({ node, row: lists.row(node, member) }))
  // The button stays after the wait, so that the table below it does not jump.
  const canRunOn = capabilitiesOf(run).hasTrace && detectsFailures(run.protocol) && !isRunning(frame, member)
  const isAwaited = others.some((node) => [LIVE, SUSPECT].includes(lists.belief(node, member)))
  if (!lists.members.includes(member) || rows.length === 0) return null
  return (
    <section className="member-entries">
      {canRunOn && (
        <button
          type="button"
          className="run-on"
          disabled={!isAwaited}
          onClick={() => void run.player.runToEvent()}
        >
          <Icon name="step" /> {entries.runOn} <kbd translate="no">N</kbd>
        </button>
      )}
      <details
        className="fold"
        open={isOpenByDefault}
        onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
      >
        <summary>
          <h2>
            <Names>{entries.heading(member)}</Names>
          </h2>
        </summary>
        <FoldContent run={run} isOpen={isOpen}>
          <table className="member-list">
            <EntryHeadings first={t.tableView.node} headings={lists.headings} />
            <tbody>
              {rows.map(({ node, row }) => (
                <EntryRow
                  key={node}
                  row={row}
                  wrong={lists.checkVerdict(node, member, row.belief)}
                  headings={lists.headings}
                  detectsFailures={detectsFailures(run.protocol)}
                  isSelf={false}
                >
                  {nodeName(node)}
                </EntryRow>
              ))}
            </tbody>
          </table>
          {more}
          {lists.rule !== null && (
            <p className="note">
              <Explained>{lists.rule}</Explained>
            </p>
          )}
        </FoldContent>
      </details>
    </section>
  )
}
