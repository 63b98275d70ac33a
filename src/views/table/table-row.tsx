import { memo } from 'react'
import { nodeName } from '../../locales/node-name.ts'
import type { Run } from '../../run/run.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/words.ts'
import { beliefName } from '../beliefs-shown.ts'
import { elementCentre, useOpenMenu } from '../pointing.ts'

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
  /** Whether stamp ages are meaningful in the protocol. */
  readonly hasAges: boolean
  /** The minimum and maximum age of the node's stamp among the others, or null if none has one. */
  readonly leastMs: number | null
  readonly mostMs: number | null
  readonly selected: boolean
}

/** One node's row. */
export const TableRow = memo(function TableRow(props: TableRowProps) {
  const { run, node, up, truth, columns, hasAges, leastMs, mostMs, selected } = props
  const words = useMessages()
  const openMenu = useOpenMenu()
  const { number, seconds } = words.format
  const counts = props.opinions.split(',').map(Number)
  const kind = up ? 'kill' : 'restart'
  const fault = words.faults[kind] as string
  return (
    <tr className={up ? undefined : 'down'} aria-selected={selected}>
      <th scope="row">
        <button
          type="button"
          className="member"
          aria-pressed={selected}
          aria-label={words.twin.select(node)}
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
          aria-label={words.faultOn(fault, node)}
          onClick={() => void run.inject({ kind, node })}
        >
          {fault}
        </button>
        <button
          type="button"
          className="small quiet"
          aria-haspopup="dialog"
          aria-label={words.acting.menu.moreFor(node)}
          title={words.acting.menu.moreFor(node)}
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
      {hasAges && (
        <td className="figure wide">
          {leastMs === null || mostMs === null
            ? words.members.none
            : words.twin.range(seconds(leastMs), seconds(mostMs))}
        </td>
      )}
    </tr>
  )
})
