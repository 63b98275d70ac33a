/** The side panel's cluster summary for a protocol with node tables. */
import type { LiveProps } from '../../../session/session.ts'
import { countUp } from '../../../sim/trace/frame.ts'
import { useMessages } from '../../../ui/messages.ts'
import { Figure } from '../figure.tsx'
import type { TablePresenter, TableSource } from './presenter.ts'

interface Props extends LiveProps {
  present(source: TableSource): TablePresenter
}

export function TableSummary({ run, present }: Props) {
  const t = useMessages()
  const truth = t.clusterStatus
  const { frame } = run
  const presenter = present({ run, frame, t })
  const paused = frame.frozen.filter(Boolean).length
  // No node has started before the first tick.
  const figures = frame.tick > 0 ? presenter.figures() : []
  return (
    <section className="belief-truth">
      <p className="condition">
        <span>{presenter.about}</span>
      </p>
      <dl>
        <Figure label={truth.up(paused, 0, 0)} value={truth.upOf(countUp(frame), frame.nodes)} />
        {figures.map(([label, value]) => (
          <Figure key={label} label={label} value={value} />
        ))}
      </dl>
    </section>
  )
}
