/** The table of outages. A row moves the replay to its outage, or opens if it has several. */

import { useMemo, useState } from 'react'
import { Icon } from '../../../ui/icon.tsx'
import { useMessages } from '../../../ui/messages.ts'
import type { Describer } from '../describe.ts'
import { type Row, tableOf } from '../findings/outage-rows.ts'
import type { Outage } from '../findings/outages.ts'
import { occasionOf } from '../findings/quotes.ts'
import { possibleDuplicates } from '../members/unmatched.ts'
import { hypothesisFor } from '../scenario.ts'
import { OtherLines } from './quoted-lines.tsx'
import { type ReplayProps, useReplay } from './replay/use-replay.ts'
import { SimulateButton } from './simulate-button.tsx'

/** How many rows are listed at a time. A longer table is summarised. */
const PAGE = 12

interface Props extends ReplayProps {
  readonly describe: Describer
}

export function OutageTable({ outages, ...props }: Props & { readonly outages: readonly Outage[] }) {
  const { outages: words } = useMessages().logs
  const { rows, isSummary } = useMemo(() => tableOf(outages, PAGE), [outages])
  const { incident } = props.replay
  const fewest = useMemo(
    () => outages.length - possibleDuplicates(incident, outages).size,
    [incident, outages],
  )
  return (
    <section aria-label={words.heading}>
      <h2>{words.count(fewest, outages.length)}</h2>
      {isSummary && <p className="hint">{words.summarised}</p>}
      {rows.length > 0 && (
        <table className="outage-table">
          <thead>
            <tr>
              <th scope="col">{words.member}</th>
              <th scope="col">{words.began}</th>
              <th scope="col">{words.lasted}</th>
            </tr>
          </thead>
          <Rows rows={rows} {...props} />
        </table>
      )}
    </section>
  )
}

function Rows({ rows, ...props }: Props & { readonly rows: readonly Row[]; readonly isPart?: boolean }) {
  const { logs } = useMessages()
  const [shown, setShown] = useState(PAGE)
  const hidden = rows.slice(shown).reduce((sum, row) => sum + row.length, 0)
  return (
    <>
      {rows.slice(0, shown).map((row) => (
        <OutageRow key={row[0]?.evidence[0]} row={row} isAlone={rows.length === 1} {...props} />
      ))}
      {rows.length > PAGE && (
        <tbody>
          <tr>
            <td colSpan={3}>
              {/* The button stays when all rows are shown, so that keyboard focus is not lost. */}
              <button
                type="button"
                className="quiet"
                onClick={() => setShown(hidden > 0 ? shown + PAGE : PAGE)}
              >
                {hidden > 0 ? logs.outages.showMore(hidden) : logs.outages.showFewer}
              </button>
            </td>
          </tr>
        </tbody>
      )}
    </>
  )
}

interface RowProps extends Props {
  readonly row: Row
  readonly isPart?: boolean
  readonly isAlone: boolean
}

function OutageRow({ row, isPart, isAlone, ...props }: RowProps) {
  const { replay, describe } = props
  const { logs, logFindings } = useMessages()
  const [isOpen, setOpen] = useState(false)
  const text = useMemo(() => describe.row(row), [describe, row])
  const parts = useMemo(() => (isOpen ? row.map((outage) => [outage]) : []), [isOpen, row])
  const { member, evidence } = row[0] as Outage
  const hypothesis = useMemo(() => hypothesisFor(row[0] as Outage), [row])
  const occasion = useMemo(() => occasionOf(row), [row])
  const first = evidence[0] as number
  const isGroup = row.length > 1
  const isCurrent = useReplay(replay, ({ count }) => !isGroup && count - 1 === first)
  const show = (): void => {
    if (isGroup) setOpen(!isOpen)
    if (isOpen) return
    replay.select(isGroup ? null : member)
    replay.showEvent(first)
  }
  return (
    <>
      <tbody className={isPart ? 'outage part' : 'outage'} data-current={isCurrent}>
        <tr>
          <th scope="rowgroup">
            <button
              type="button"
              className="bare"
              aria-label={`${text.member}, ${text.began}`}
              aria-current={isCurrent}
              aria-expanded={isGroup ? isOpen : undefined}
              onClick={show}
            >
              {text.member}
              {isGroup && <Icon name={isOpen ? 'up' : 'down'} />}
            </button>
          </th>
          <td>{text.began}</td>
          <td>{text.lasted}</td>
        </tr>
        <tr>
          <td colSpan={3}>
            <div className="outage-details">
              {logs.outages.details(text.worst, text.reporters, text.ended)}
              {!isGroup && (
                <SimulateButton
                  replay={replay}
                  hypothesis={hypothesis}
                  title={logFindings.fault(hypothesis.causes[0], text.member)}
                />
              )}
            </div>
            {!isOpen && <OtherLines incident={replay.incident} occasion={occasion} isOpen={isAlone} />}
          </td>
        </tr>
      </tbody>
      {isOpen && <Rows rows={parts} isPart {...props} />}
    </>
  )
}
