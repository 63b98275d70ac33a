/**
 * The table view, the graph's text alternative: each node's actual state and the others' beliefs about it.
 */

import type { Messages } from '../../locales/index.ts'
import { type Cluster, countBeliefs } from '../../model/cluster.ts'
import type { MemberLists, StampAge } from '../../model/lists/member-lists.ts'
import { readWholeCluster, useCluster } from '../../model/read.ts'
import type { RunProps } from '../../session/session.ts'
import { beliefName, isSuspectedOrFailed } from '../../sim/core/members/belief.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/messages.ts'
import { WrongSign } from '../../ui/wrong-sign.tsx'
import { BeliefLabel } from '../beliefs/belief-label.tsx'
import { BeliefMark } from '../legend/belief-mark.tsx'
import { elementCentre } from '../menu-request.ts'
import { useOpenMenu } from '../use-open-menu.ts'
import '../../ui/table.css'
import './table-view.css'

/** Lists every node with its actual state and how many observers hold each belief about it. */
export function TableView({ run }: RunProps) {
  const t = useMessages()
  const cluster = useCluster(run, readWholeCluster)
  if (!cluster?.lists) return null
  const { lists } = cluster
  const { table, ageMs } = lists
  return (
    <table className="data-table nodes">
      <caption className="unseen">{table ? t.tables.caption : t.tableView.caption}</caption>
      <thead>
        <tr>
          <th scope="col">{t.tableView.node}</th>
          <th scope="col">{t.tableView.truth}</th>
          <th scope="col" className="row-actions">
            {t.tableView.actions}
          </th>
          {cluster.beliefs.map((belief) => (
            <th key={belief} scope="col" className="figure">
              <BeliefMark belief={beliefName(belief)} />{' '}
              <span className="word">{t.beliefs[beliefName(belief)]}</span>
            </th>
          ))}
          {table?.rowNames.map((name) => (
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
        {cluster.order.map((node) => (
          <TableRow key={node} run={run} cluster={cluster} lists={lists} node={node} />
        ))}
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

interface TableRowProps extends RunProps {
  readonly cluster: Cluster
  readonly lists: MemberLists
  readonly node: number
}

function TableRow({ run, cluster, lists: { table, ageMs }, node }: TableRowProps) {
  const t = useMessages()
  const openMenu = useOpenMenu()
  const counts = countBeliefs(cluster, node)
  const selected = cluster.selected === node
  const isUp = ['running', 'paused'].includes(cluster.state(node))
  const kind = isUp ? 'kill' : 'restart'
  const fault = t.faults[kind] as string
  return (
    <tr
      className={isUp ? undefined : 'down'}
      aria-selected={selected}
      aria-current={cluster.step?.nodes.includes(node) ? 'step' : undefined}
    >
      <th scope="row" translate="no">
        <button
          type="button"
          className={cluster.hasStamps && node === cluster.focus ? 'member focus' : 'member'}
          aria-pressed={selected}
          aria-label={t.tableView.select(node)}
          onClick={() => cluster.click(node)}
        >
          {cluster.name(node)}
        </button>
      </th>
      <td className="truth">{cluster.describeState(node)}</td>
      <td className="row-actions">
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
      {cluster.beliefs.map((belief) => (
        <CountCell key={belief} cluster={cluster} member={node} belief={belief} count={counts[belief] ?? 0} />
      ))}
      {table?.rowNames.map((name, row) => (
        <td key={name}>{isUp ? table.row(node, row).inWords : t.members.none}</td>
      ))}
      {ageMs && <td className="figure wide">{describeAges(cluster, node, ageMs, t)}</td>}
    </tr>
  )
}

interface CountProps {
  readonly cluster: Cluster
  readonly member: number
  readonly belief: number
  readonly count: number
}

/** How many observers hold a belief about a member. */
function CountCell({ cluster, member, belief, count }: CountProps) {
  const { format, verdicts } = useMessages()
  if (count === 0 || !cluster.detectsFailures || !isSuspectedOrFailed(belief))
    return <td className={count === 0 ? 'figure zero' : 'figure'}>{format.number(count)}</td>
  const isWrong = cluster.order.some((observer) => cluster.checkVerdict(observer, member, belief))
  return (
    <td className="figure">
      <BeliefLabel belief={belief} isWrong={isWrong} title={isWrong ? verdicts.legend : undefined}>
        {isWrong && <WrongSign label={verdicts.legend} />}
        {format.number(count)}
      </BeliefLabel>
    </td>
  )
}
