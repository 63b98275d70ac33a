/**
 * The table view, the graph's text alternative: each node's actual state and the others' beliefs about it.
 */

import { memo } from 'react'
import type { Messages } from '../../locales/index.ts'
import { nodeName } from '../../locales/node-name.ts'
import type { Run, RunProps } from '../../session/session.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/messages.ts'
import { beliefName } from '../beliefs.ts'
import { type Cluster, countBeliefs } from '../cluster/cluster.ts'
import { useCluster } from '../cluster/read.ts'
import { elementCentre, useOpenMenu } from '../context-menu.ts'
import { BeliefMark } from '../legend/belief-mark.tsx'
import type { StampAge } from '../lists/member-lists.ts'
import '../../ui/table.css'
import './table-view.css'

/** Lists every node with its actual state and how many observers hold each belief about it. */
export function TableView({ run }: RunProps) {
  const t = useMessages()
  const cluster = useCluster(run)
  if (!cluster?.lists) return null
  const { table, ageMs } = cluster.lists
  const rowNames = table?.rowNames ?? []
  return (
    <table className="twin nodes">
      <caption className="unseen">{table ? t.tables.caption : t.tableView.caption}</caption>
      <thead>
        <tr>
          <th scope="col">{t.tableView.node}</th>
          <th scope="col">{t.tableView.truth}</th>
          <th scope="col">{t.tableView.actions}</th>
          {cluster.beliefs.map((belief) => (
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
          {ageMs && (
            <th scope="col" className="figure wide">
              {t.tableView.ages}
            </th>
          )}
        </tr>
      </thead>
      <tbody>
        {cluster.order.map((node) => {
          const isUp = ['running', 'paused'].includes(cluster.state(node))
          const cells = rowNames.map((_, row) => (isUp ? table?.row(node, row).inWords : t.members.none))
          return (
            <TableRow
              key={node}
              run={run}
              node={node}
              isUp={isUp}
              state={cluster.describeState(node)}
              columns={cluster.beliefs}
              counts={countBeliefs(cluster, node).join()}
              cells={cells.join('\n')}
              ages={ageMs && describeAges(cluster, node, ageMs, t)}
              selected={cluster.selected === node}
            />
          )
        })}
      </tbody>
    </table>
  )
}

/** Gives the range of the ages of the stamps that the others hold for a member. */
function describeAges({ order, observes }: Cluster, member: number, ageMs: StampAge, t: Messages): string {
  const ages = order
    .filter((node) => node !== member && observes(node))
    .flatMap((node) => ageMs(node, member) ?? [])
  if (ages.length === 0) return t.members.none
  return t.tableView.range(t.format.seconds(Math.min(...ages)), t.format.seconds(Math.max(...ages)))
}

interface TableRowProps {
  readonly run: Run
  readonly node: number
  readonly isUp: boolean
  readonly state: string
  /** The beliefs that have a column. */
  readonly columns: readonly number[]
  /**
   * The number of observers per belief, by index into BELIEFS. Joined into a string, so that `memo` can
   * compare it.
   */
  readonly counts: string
  /** The rows of the node's table, a line each; empty if the protocol has member lists. */
  readonly cells: string
  /** Null if a stamp's age means nothing in the protocol. */
  readonly ages: string | null
  readonly selected: boolean
}

/** One node's row. */
const TableRow = memo(function TableRow(props: TableRowProps) {
  const { run, node, isUp, state, columns, cells, ages, selected } = props
  const t = useMessages()
  const openMenu = useOpenMenu()
  const { number } = t.format
  const counts = props.counts.split(',').map(Number)
  const kind = isUp ? 'kill' : 'restart'
  const fault = t.faults[kind] as string
  return (
    <tr className={isUp ? undefined : 'down'} aria-selected={selected}>
      <th scope="row" translate="no">
        <button
          type="button"
          className="member"
          aria-pressed={selected}
          aria-label={t.tableView.select(node)}
          onClick={() => run.viewState.set({ selected: selected ? null : node })}
        >
          {nodeName(node)}
        </button>
      </th>
      <td className="truth">{state}</td>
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
      {ages !== null && <td className="figure wide">{ages}</td>}
    </tr>
  )
})
