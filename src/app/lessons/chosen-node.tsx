/** The panel of the selected node, inside a lesson or a challenge. */
import type { Run } from '../../run/run.ts'
import { useLooks } from '../../views/use-run.ts'
import { NodePanel } from '../node/node-panel.tsx'

interface SelectedNodeProps {
  readonly run: Run
}

/** Shows the selected node's panel, so that the student can act on it without leaving the lesson. */
export function ChosenNode({ run }: SelectedNodeProps) {
  const selected = useLooks(run, (looks) => looks.selected)
  return selected === null ? null : <NodePanel key={selected} run={run} node={selected} />
}
