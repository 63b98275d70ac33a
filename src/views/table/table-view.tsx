/**
 * The table view, the graph's text alternative: each node's actual state and the others' beliefs about it.
 */

import { memo } from 'react'
import { nodeName } from '../../locales/node-name.ts'
import type { Run, RunProps } from '../../session/session.ts'
import { ABSENT } from '../../sim/core/belief.ts'
import { type Frame, isRunning } from '../../sim/trace/frame.ts'
import { beliefCountsOf } from '../../sim/trace/queries/detection.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/messages.ts'
import { describeNodeState } from '../actual-state.ts'
import { beliefName, beliefsShown } from '../beliefs.ts'
import { elementCentre, useOpenMenu } from '../context-menu.ts'
import { BeliefMark } from '../legend/belief-mark.tsx'
import { presenterOf } from '../node-tables/registry.ts'
import { hasMeaningfulAge, stampAges } from '../presenters/stamps.ts'
import { useRefresh } from '../use-refresh.ts'
import { useViewState } from '../use-run.ts'
import '../../ui/table.css'
import './table-view.css'

/** Lists every node with its actual state and how many observers hold each belief about it. */
export function TableView({ run }: RunProps) {
  useRefresh(run)
  const t = useMessages()
  const selected = useViewState(run, (viewState) => viewState.selected)
  const { frame, protocol } = run
  const columns = beliefsShown(protocol)
  const ageMs = stampAges(run)
  const hasAges = hasMeaningfulAge(protocol)
  const presenter = presenterOf(run, t)
  const rowNames = presenter?.rowNames ?? []
  return (
    <table className="twin nodes">
      <caption className="unseen">{presenter ? t.tables.caption : t.twin.caption}</caption>
      <thead>
        <tr>
          <th scope="col">{t.twin.node}</th>
          <th scope="col">{t.twin.truth}</th>
          <th scope="col">{t.twin.actions}</th>
          {columns.map((belief) => (
            <th key={belief} scope="col" className="figure">
              <BeliefMark belief={beliefName(belief)} />{' '}
              <span className="word">{t.beliefs[beliefName(belief)]}</span>
            </th>
          ))}
          {rowNames.map((name) => (
            <th key={name} scope="col">
              {name}
            </th>
          ))}
          {hasAges && (
            <th scope="col" className="figure wide">
              {t.twin.ages}
            </th>
          )}
        </tr>
      </thead>
      <tbody>
        {Array.from({ length: frame.nodes }, (_, node) => {
          const opinions = beliefCountsOf(frame, node)
          const [leastMs, mostMs] = hasAges ? ageRange(frame, node, ageMs) : [null, null]
          return (
            <TableRow
              // biome-ignore lint/suspicious/noArrayIndexKey: a node is its index, and the table never reorders.
              key={node}
              run={run}
              node={node}
              up={frame.up[node] === 1}
              truth={describeNodeState(run, node, t)}
              columns={columns}
              opinions={opinions.join()}
              cells={rowNames
                .map((_, row) => (frame.up[node] === 1 ? presenter?.row(node, row).inWords : t.members.none))
                .join('\n')}
              hasAges={hasAges}
              leastMs={leastMs}
              mostMs={mostMs}
              selected={selected === node}
            />
          )
        })}
      </tbody>
    </table>
  )
}

/** Returns the minimum and maximum age, in ms, of the stamps that others hold for a node. */
function ageRange(
  frame: Frame,
  subject: number,
  ageMs: (pair: number) => number,
): readonly [number | null, number | null] {
  let min = Number.POSITIVE_INFINITY
  let max = Number.NEGATIVE_INFINITY
  for (let observer = 0; observer < frame.nodes; observer++) {
    if (observer === subject || !isRunning(frame, observer)) continue
    const pair = observer * frame.nodes + subject
    if (frame.stamps[pair] === ABSENT) continue
    min = Math.min(min, ageMs(pair))
    max = Math.max(max, ageMs(pair))
  }
  return max === Number.NEGATIVE_INFINITY ? [null, null] : [min, max]
}

interface TableRowProps {
  readonly run: Run
  readonly node: number
  readonly up: boolean
  readonly truth: string
  /** The beliefs that have a column. */
  readonly columns: readonly number[]
  /**
   * The number of observers per belief, by index into BELIEFS. Joined into a string, so that `memo` can
   * compare it.
   */
  readonly opinions: string
  /** The rows of the node's table, a line each; empty if the protocol has member lists. */
  readonly cells: string
  /** Whether stamp ages are meaningful in the protocol. */
  readonly hasAges: boolean
  /** The minimum and maximum age of the node's stamp among the others, or null if none has one. */
  readonly leastMs: number | null
  readonly mostMs: number | null
  readonly selected: boolean
}

/** One node's row. */
const TableRow = memo(function TableRow(props: TableRowProps) {
  const { run, node, up, truth, columns, cells, hasAges, leastMs, mostMs, selected } = props
  const t = useMessages()
  const openMenu = useOpenMenu()
  const { number, seconds } = t.format
  const counts = props.opinions.split(',').map(Number)
  const kind = up ? 'kill' : 'restart'
  const fault = t.faults[kind] as string
  return (
    <tr className={up ? undefined : 'down'} aria-selected={selected}>
      <th scope="row" translate="no">
        <button
          type="button"
          className="member"
          aria-pressed={selected}
          aria-label={t.twin.select(node)}
          onClick={() => run.viewState.set({ selected: selected ? null : node })}
        >
          {nodeName(node)}
        </button>
      </th>
      <td className="truth">{truth}</td>
      <td className="deeds">
        <button
          type="button"
          className="small"
          aria-label={t.faultOn(fault, node)}
          onClick={() => void run.inject({ kind, node })}
        >
          {fault}
        </button>
        <button
          type="button"
          className="small quiet"
          aria-haspopup="dialog"
          aria-label={t.acting.menu.moreFor(node)}
          title={t.acting.menu.moreFor(node)}
          onClick={({ currentTarget }) =>
            openMenu({ target: { kind: 'node', node }, ...elementCentre(currentTarget) })
          }
        >
          <Icon name="more" />
        </button>
      </td>
      {columns.map((belief) => (
        <td key={belief} className={`figure ${counts[belief] === 0 ? 'zero' : beliefName(belief)}`}>
          {number(counts[belief] as number)}
        </td>
      ))}
      {cells !== '' &&
        cells.split('\n').map((text, row) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a table's rows never reorder.
          <td key={row}>{text}</td>
        ))}
      {hasAges && (
        <td className="figure wide">
          {leastMs === null || mostMs === null
            ? t.members.none
            : t.twin.range(seconds(leastMs), seconds(mostMs))}
        </td>
      )}
    </tr>
  )
})
