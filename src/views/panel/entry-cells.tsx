/** The columns of a member list in the panel, which are those of the tables on the graph. */
import { type ReactNode, useState } from 'react'
import type { Headings, MemberListRow } from '../../model/lists/member-lists.ts'
import { SHORT_LIST_ROWS } from '../../model/lists/row-order.ts'
import { useViewState } from '../../model/use-run.ts'
import type { WrongVerdict } from '../../model/verdicts.ts'
import type { RunHandle } from '../../session/session.ts'
import { beliefName, isSuspectedOrFailed, LIVE, UNKNOWN } from '../../sim/core/members/belief.ts'
import { useMessages } from '../../ui/messages.ts'
import { BeliefLabel } from '../beliefs/belief-label.tsx'

/** Longer tables are cut short. One that nobody asked for would push the cluster's status out of sight. */
const MAX_ROWS = { selected: 256, unasked: 24 }
const MORE_ROWS = 50

/**
 * Shortens a long table. Returns the nodes to show, and the button that shows more. If the rows that matter come first,
 * a dozen are enough.
 */
export function useFirstRows(
  run: RunHandle,
  nodes: readonly number[],
  isRanked = false,
): readonly [readonly number[], ReactNode] {
  const { lists } = useMessages()
  const [limit, setLimit] = useState(SHORT_LIST_ROWS)
  const maxRows = useViewState(run, ({ selected }) => MAX_ROWS[selected === null ? 'unasked' : 'selected'])
  if (nodes.length <= Math.max(isRanked ? 0 : maxRows, limit)) return [nodes, null]
  return [
    nodes.slice(0, limit),
    <button key="more" type="button" className="quiet" onClick={() => setLimit(limit + MORE_ROWS)}>
      {lists.more(nodes.length - limit)}
    </button>,
  ]
}

export function EntryHeadings({ first, headings }: { readonly first: string; readonly headings: Headings }) {
  return (
    <thead>
      <tr>
        <th scope="col">{first}</th>
        <th scope="col" className="figure">
          {headings.value}
        </th>
        {headings.detail !== null && (
          <th scope="col" className="figure">
            {headings.detail}
          </th>
        )}
        {headings.state && <th scope="col">{headings.state}</th>}
      </tr>
    </thead>
  )
}

interface CellsProps {
  readonly row: MemberListRow
  readonly headings: Headings
  readonly wrong: WrongVerdict | null
  /** Whether the states are beliefs. A rumour's are its phases. */
  readonly detectsFailures: boolean
  readonly isSelf: boolean
  /** What else there is to say of the entry. */
  readonly remark?: string
}

interface RowProps extends CellsProps {
  readonly className?: string
  /** The row's heading. */
  readonly children: ReactNode
}

export function EntryRow({ className, children, ...props }: RowProps) {
  const { headings, row } = props
  const { value, detail } = row
  return (
    <tr className={className}>
      <th scope="row" translate="no">
        {children}
      </th>
      <td className="figure" translate="no">
        {value}
      </td>
      {headings.detail !== null && (
        <td className="figure" translate="no">
          {detail}
        </td>
      )}
      {headings.state && <StateCell {...props} />}
    </tr>
  )
}

interface LabelProps extends Pick<CellsProps, 'row' | 'wrong'> {
  readonly text: string
}

/** The label of an entry that is a suspicion or a verdict. */
export function EntryLabel({ row, wrong, text }: LabelProps) {
  const { verdicts } = useMessages()
  const title = wrong ? verdicts.inWords(verdicts.truths[wrong]) : undefined
  return (
    <BeliefLabel belief={row.belief} isWrong={wrong !== null} left={row.left} title={title}>
      {wrong ? verdicts.label(text) : text}
    </BeliefLabel>
  )
}

function StateCell(props: CellsProps) {
  const { row, isSelf, remark } = props
  return (
    <td className={`belief ${isSelf ? 'self' : beliefName(row.belief)}`}>
      <State {...props} />
      {remark && ` · ${remark}`}
    </td>
  )
}

function State({ row, wrong, detectsFailures, isSelf }: CellsProps) {
  const { beliefs, format } = useMessages()
  const { belief, state, left, leftMs } = row
  if (detectsFailures && !isSelf && isSuspectedOrFailed(belief))
    return <EntryLabel row={row} wrong={wrong} text={state} />
  if (belief !== LIVE || left === null) {
    // As on the graph, the dash already says that a member is not listed.
    const isUnlisted = belief === UNKNOWN && state === beliefs.unknown
    return <span className={isUnlisted ? 'unseen' : undefined}>{state}</span>
  }
  return (
    <span className="time-left">
      <span className="bar" aria-hidden="true">
        <span style={{ transform: `scaleX(${left})` }} />
      </span>
      <span className="unseen">{state}</span>
      {/* Rounded up, as on the graph, so that it reads zero only when the time has run out. */}
      {leftMs !== null && (
        <span className="left" translate="no">
          {` ${format.seconds(Math.ceil(leftMs / 10) * 10)}`}
        </span>
      )}
    </span>
  )
}
