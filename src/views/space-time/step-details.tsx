/** The diagram's steps as text: the caption of the selected step, and the table alternative. */

import type { Cluster } from '../../model/cluster.ts'
import type { History, Steps, TickRange } from '../../model/history.ts'
import { stepKey } from '../../sim/trace/queries/causality.ts'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'
import { RoundButton } from '../../ui/round-button.tsx'
import type { Commands } from './use-commands.ts'
import '../../ui/table.css'

interface Props {
  readonly steps: Steps
  readonly range: TickRange
  readonly commands: Commands
}

/** Describes the selected step, or shows the legend if none is selected. */
export function StepCaption({
  steps,
  range,
  commands,
  picked,
}: Props & { readonly picked: string | undefined }) {
  const { selected, select, goToSelected } = commands
  const { spaceTime } = useMessages()
  if (!selected)
    return (
      // biome-ignore lint/a11y/noNoninteractiveTabindex: scroll containers must be focusable.
      <ul className="space-time-signs" tabIndex={0}>
        {picked && (
          <li>
            <b>
              <Names>{spaceTime.path(picked)}</Names>
            </b>
          </li>
        )}
        {steps.legend().map(([symbol, meaning]) => (
          <li key={meaning}>
            <b aria-hidden="true">{symbol}</b> {meaning}
          </li>
        ))}
      </ul>
    )
  const cone = steps.cone(selected, range)
  return (
    <>
      <p>
        <strong>{steps.time(selected.step)}</strong> {steps.describe(selected.step)}.{' '}
        {cone && <span className="note">{spaceTime.cone(cone.past.size, cone.future.size)}</span>}
      </p>
      <button type="button" className="quiet" onClick={goToSelected}>
        {spaceTime.goTo}
      </button>
      <RoundButton icon="close" label={spaceTime.clear} onClick={() => select(null)} />
    </>
  )
}

/** Only the latest rows are shown. */
const MAX_ROWS = 120

interface TableProps extends Props {
  readonly history: History
  readonly cluster: Cluster
}

/** The diagram's table alternative: the visible steps of the selected node, or of all nodes, oldest first. */
export function StepTable({ history, cluster, steps, range, commands: { selected, select } }: TableProps) {
  const { table } = useMessages().spaceTime
  const node = cluster.selected
  const toTick = Math.min(range.fromTick + range.spanTicks, history.horizon() ?? Infinity)
  const all = history
    .window(range)
    .steps.filter(({ step }) => step.tick < toTick && (node === null || step.node === node))
  const rows = all.slice(-MAX_ROWS)
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scroll containers must be focusable.
    <div className="space-time-table" tabIndex={0}>
      <table className="data-table">
        <caption>{table.caption(node === null ? null : cluster.name(node), rows.length, all.length)}</caption>
        <thead>
          <tr>
            <th scope="col">{table.time}</th>
            <th scope="col">{table.what}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={stepKey(row)} aria-selected={selected !== null && stepKey(row) === stepKey(selected)}>
              <th scope="row">
                <button type="button" className="quiet" onClick={() => select(row)}>
                  {steps.time(row.step)}
                </button>
              </th>
              <td>{steps.describe(row.step)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
