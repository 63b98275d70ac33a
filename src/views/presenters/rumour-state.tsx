/** The node panel's section for rumour mongering. */
import './rumour-state.css'
import { useMessages } from '../../ui/messages.ts'
import type { NodeProps } from '../use-run.ts'

/**
 * Shows a node's rumour state: whether it has heard the rumour, whether it still spreads it, and the messages
 * spent.
 */
export function RumourState({ run, node }: NodeProps) {
  const t = useMessages()
  const { frame } = run
  if (frame.up[node] !== 1) return null
  const [phase = 0, misses = 0, sent = 0] = frame.notes.map((values) => values[node * frame.nodes + node])
  return (
    <section className="rumour-state">
      <h3>{t.rumour.heading}</h3>
      <p>{t.rumour.phases[phase]}</p>
      <p className="note figure">{t.rumour.sent(sent, misses)}</p>
    </section>
  )
}
