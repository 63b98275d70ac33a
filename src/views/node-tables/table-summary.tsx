/** The side panel's cluster summary for a protocol with node tables. */
import type { RunProps } from '../../session/session.ts'
import { countUp } from '../../sim/trace/frame.ts'
import { useMessages } from '../../ui/messages.ts'
import { presenterOf } from './registry.ts'

export function TableSummary({ run }: RunProps) {
  const t = useMessages()
  const { truth } = t.views
  const { frame } = run
  const presenter = presenterOf(run, t)
  if (!presenter) return null
  const paused = frame.frozen.filter(Boolean).length
  // No node has started before the first tick.
  const figures = frame.tick > 0 ? presenter.figures() : []
  return (
    <section className="belief-truth">
      <h2>{truth.heading}</h2>
      <p className="condition">
        <span>{presenter.about}</span>
      </p>
      <dl>
        {[[truth.up(paused, 0, 0), truth.upOf(countUp(frame), frame.nodes)], ...figures].map(
          ([label, figure]) => (
            <div key={label}>
              <dt>{label}</dt>
              <dd>{figure}</dd>
            </div>
          ),
        )}
      </dl>
    </section>
  )
}
