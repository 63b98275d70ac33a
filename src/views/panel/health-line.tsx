/** The node panel's line for Lifeguard's local health score. */
import type { Run } from '../../session/session.ts'
import { useMessages } from '../../ui/messages.ts'
import { useRun } from '../use-run.ts'
import { noteOf } from './notes.ts'

interface Props {
  readonly run: Run
  readonly node: number
}

/** Shows a node's local health score (Lifeguard), if the protocol tracks one. */
export function HealthLine({ run, node }: Props) {
  const words = useMessages()
  const { params } = useRun(run, (state) => state.scenario)
  const score = noteOf(run.protocol, run.frame, 'health', node, node)
  if (score === null || params.awareness !== true || run.frame.up[node] !== 1) return null
  return <p className="note figure">{score === 0 ? words.swim.healthy : words.swim.slow(score)}</p>
}
