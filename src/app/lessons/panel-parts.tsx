/** Parts that the lesson, challenge and task panels share. */

import type { Run, RunProps } from '../../session/session.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { useMessages } from '../../ui/messages.ts'
import { RoundButton } from '../../ui/round-button.tsx'
import { useChanges, useRun, useViewState } from '../../views/use-run.ts'
import { NodeList, NodePanel } from '../playground/node/node-panel.tsx'

export interface LessonPanelProps {
  readonly run: Run
  /** The name of a lesson, challenge or task. It may come from a link, and so be unknown. */
  readonly name: string
  /** Opens another lesson, or closes this one if `name` is null. */
  learn(name: string | null): void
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
  return selected === null ? null : <NodePanel key={selected} run={run} node={selected} />
}

/** The texts speak of tables, for which the graph may have no room. This shows the selected node's, or says how. */
export function SelectedList({ run }: RunProps) {
  useChanges(run)
  const { lessons } = useMessages()
  const selected = useViewState(run, (viewState) => viewState.selected)
  const hasLists = useRun(run, ({ replay }) => replay === null && detectsFailures(run.protocol))
  const isPresented = useViewState(run, (viewState) => viewState.present)
  if (!hasLists || isPresented) return null
  if (selected === null) return <p className="note lesson-tables">{lessons.tables}</p>
  return (
    <section className="node-list">
      <NodeList run={run} node={selected} />
    </section>
  )
}
