/** The panel of the selected node, inside a lesson or a challenge. */
import type { Run } from '../../run/run.ts'
import { useViewState } from '../../views/use-run.ts'
import { NodePanel } from '../node/node-panel.tsx'

interface SelectedNodeProps {
  readonly run: Run
}

/** Shows the selected node's panel, so that the student can act on it without leaving the lesson. */
export function SelectedNodePanel({ run }: SelectedNodeProps) {
  const selected = useViewState(run, (viewState) => viewState.selected)
  return selected === null ? null : <NodePanel key={selected} run={run} node={selected} />
}
