/** The undo button, labelled with the step that it would undo. */
import type { Messages } from '../../../locales/index.ts'
import { actionLabel } from '../../../locales/label.ts'
import type { UndoStep } from '../../../session/branches.ts'
import type { Run } from '../../../session/session.ts'
import type { TimeBase } from '../../../sim/core/clock.ts'
import { LazyIcon } from '../../../ui/lazy-icon.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { runTimeBase } from '../../../views/actual-state.ts'
import { useRun } from '../../../views/use-run.ts'

interface Props {
  readonly run: Run
}

/** Renders nothing while there is nothing to undo. */
export function UndoButton({ run }: Props) {
  const words = useMessages()
  const last = useRun(run, (state) => state.history.at(-1))
  if (last === undefined) return null
  const name = undoInWords(last, runTimeBase(run), words)
  return (
    <button
      type="button"
      className="quiet round"
      aria-label={name}
      title={name}
      onClick={() => void run.undo()}
    >
      <LazyIcon name="undo" />
    </button>
  )
}

function undoInWords({ change }: UndoStep, timeBase: TimeBase, { acting, faultWords }: Messages): string {
  if (change === null) return acting.undoBranch
  const what = actionLabel(faultWords, change.action, timeBase)
  if (change.kind === 'edit') return acting.undoEdit(what)
  return change.kind === 'act' ? acting.undo(what) : acting.undoRemoval(what)
}
