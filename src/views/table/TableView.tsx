import '../../ui/table.css'
import './table-view.css'
import { ABSENT } from '../../core/belief.ts'
import type { Run } from '../../run/run.ts'
import { type Frame, isRunning } from '../../trace/frame.ts'
import { beliefCountsOf } from '../../trace/questions/notice.ts'
import { useMessages } from '../../ui/words.ts'
import { beliefName, beliefsShown } from '../beliefs-shown.ts'
import { BeliefMark } from '../legend/belief-mark.tsx'
import { describeNodeState } from '../node-state.ts'
import { hasMeaningfulAge, stampAges } from '../stamp.ts'
import { useRefresh } from '../use-refresh.ts'
import { useViewState } from '../use-run.ts'
import { TableRow } from './table-row.tsx'

interface Props {
  readonly run: Run
}

/** Lists every node with its actual state and how many observers hold each belief about it. */
export function TableView({ run }: Props) {
  useRefresh(run)
  const words = useMessages()
  const selected = useViewState(run, (viewState) => viewState.selected)
  const { frame, protocol } = run
  const columns = beliefsShown(protocol)
  const ageMs = stampAges(run)
  const hasAges = hasMeaningfulAge(protocol)
  return (
    <table className="twin nodes">
      <caption className="unseen">{words.twin.caption}</caption>
      <thead>
        <tr>
          <th scope="col">{words.twin.node}</th>
          <th scope="col">{words.twin.truth}</th>
          <th scope="col">{words.twin.actions}</th>
          {columns.map((belief) => (
            <th key={belief} scope="col" className="figure">
              <BeliefMark belief={beliefName(belief)} />{' '}
              <span className="word">{words.beliefs[beliefName(belief)]}</span>
            </th>
          ))}
          {hasAges && (
            <th scope="col" className="figure wide">
              {words.twin.ages}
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
              truth={describeNodeState(run, node, words)}
              columns={columns}
              opinions={opinions.join()}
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
