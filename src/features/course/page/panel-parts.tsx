/** Parts that the lesson, challenge and task panels share. */

import { NodeControls, NodeData, NodeDetails, NodeList } from '../../../app/playground/node/node-panel.tsx'
import { useIsViewedAs, useLive, useRun, useViewState } from '../../../model/use-run.ts'
import type { RunProps } from '../../../session/session.ts'
import { detectsFailures } from '../../../sim/core/protocol.ts'
import { RoundButton } from '../../../ui/controls/round-button.tsx'

export interface LessonPanelProps extends RunProps {
  /** The name of a lesson, challenge or task. It may come from a link, and so be unknown. */
  readonly name: string
}

interface HeaderProps {
  readonly title: string
  /** The label of the close button. */
  readonly leave: string
  close(): void
}

/** The panel's title and close button. */
export function LessonHeader({ title, leave, close }: HeaderProps) {
  return (
    <div className="lesson-head">
      <p>{title}</p>
      <RoundButton icon="close" label={leave} onClick={close} />
    </div>
  )
}

/** Shows the selected node's panel, so that the student can act on it without leaving the lesson. */
export function SelectedNodePanel({ run }: RunProps) {
  const selected = useViewState(run, (viewState) => viewState.selected)
  if (useIsViewedAs(run) || selected === null) return null
  return (
    <div key={selected}>
      <NodeControls run={run} node={selected} />
      <NodeData run={run} node={selected} />
      <NodeDetails run={run} node={selected} />
    </div>
  )
}

/** The texts speak of tables, for which the graph may have no room. */
export function SelectedList({ run: handle }: RunProps) {
  const run = useLive(handle)
  const { selected, present } = useViewState(run, (viewState) => viewState)
  const hasLists = useRun(run, ({ replay }) => replay === null && detectsFailures(run.protocol))
  if (useIsViewedAs(run) || !hasLists || present || selected === null) return null
  return (
    <section className="node-list">
      <NodeList run={run} node={selected} />
    </section>
  )
}
