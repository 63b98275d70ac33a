/** The diagram as a table, oldest event first. */
import type { Cluster } from '../../model/cluster.ts'
import type { Story } from '../../model/history.ts'
import { useMessages } from '../../ui/messages.ts'
import type { Diagram } from './diagram.ts'
import { eventsInView, remarksOf } from './events.ts'
import '../../ui/table.css'

/** Only the latest rows are shown. */
const MAX_ROWS = 120

interface Props {
  readonly story: Story
  readonly cluster: Cluster
  readonly diagram: Diagram
}

export function EventTable({ story, cluster: { name }, diagram }: Props) {
  const { table } = useMessages().spaceTime
  const all = eventsInView(diagram)
  const rows = all.slice(-MAX_ROWS)
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scroll containers must be focusable.
    <div className="space-time-table" tabIndex={0}>
      <table className="data-table">
        <caption>{[table.caption(rows.length, all.length), ...remarksOf(diagram)].join(' · ')}</caption>
        <thead>
          <tr>
            <th scope="col">{table.time}</th>
            <th scope="col">{table.node}</th>
            <th scope="col">{table.message}</th>
            <th scope="col">{table.what(story.member())}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={[row.tick, row.node, row.from, row.seq, row.text].join()}>
              <th scope="row">
                <button type="button" className="quiet" onClick={() => story.stepTo(row)}>
                  {story.time(row.tick)}
                </button>
              </th>
              <td>{name(row.node)}</td>
              <td>
                {row.arrow &&
                  table.arrival(story.kindName(row.arrow), row.arrow.from, row.arrow.end === 'lost')}
              </td>
              <td>{row.text}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
