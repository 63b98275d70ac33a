/** The columns of a member list in the panel, which are those of the tables on the graph. */
import { LIVE } from '../../sim/core/belief.ts'
import { useMessages } from '../../ui/messages.ts'
import { beliefName } from '../beliefs.ts'
import { BeliefMark } from '../legend/belief-mark.tsx'
import type { Headings, MemberListRow } from '../lists/rows.ts'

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
        <th scope="col">{headings.state}</th>
      </tr>
    </thead>
  )
}

interface CellsProps {
  readonly row: MemberListRow
  readonly headings: Headings
  readonly isSelf: boolean
  readonly isFocus: boolean
  /** What else there is to say of the entry. */
  readonly remark?: string
}

export function EntryCells({ row, headings, isSelf, isFocus, remark }: CellsProps) {
  const { format } = useMessages()
  const { belief, value, detail, state, left, leftMs } = row
  const hasBar = belief === LIVE && left !== null
  return (
    <>
      <td className="figure">{value}</td>
      {headings.detail !== null && <td className="figure">{detail}</td>}
      <td className={`belief ${isSelf ? 'self' : beliefName(belief)}`}>
        {hasBar ? (
          <span className="time-left">
            <span className={isFocus ? 'bar focus' : 'bar'} aria-hidden="true">
              <span style={{ transform: `scaleX(${left})` }} />
            </span>
            <span className="unseen">{state}</span> {leftMs !== null && format.seconds(leftMs)}
          </span>
        ) : (
          <>
            {!isSelf && <BeliefMark belief={beliefName(belief)} />} {state}
          </>
        )}
        {remark && ` · ${remark}`}
      </td>
    </>
  )
}
