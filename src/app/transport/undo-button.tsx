import type { Pace } from '../../core/clock.ts'
import type { Messages } from '../../locales/index.ts'
import { actionInWords } from '../../locales/label.ts'
import type { Run } from '../../run/run.ts'
import type { UndoStep } from '../../run/undo.ts'
import { LaterIcon } from '../../ui/later-icon.tsx'
import { useWords } from '../../ui/words.ts'
import { paceOf } from '../../views/moment.ts'
import { useRun } from '../../views/use-run.ts'

interface Props {
  readonly run: Run
}

/** Takes back what was done last. */
export function UndoButton({ run }: Props) {
  const words = useWords()
  const last = useRun(run, (state) => state.history.at(-1))
  if (last === undefined) return null
  const name = undoInWords(last, paceOf(run), words)
  return (
    <button
      type="button"
      className="quiet round"
      aria-label={name}
      title={name}
      onClick={() => void run.undo()}
    >
      <LaterIcon name="undo" />
    </button>
  )
}

function undoInWords({ change }: UndoStep, pace: Pace, { acting, faultWords }: Messages): string {
  if (change === null) return acting.undoBranch
  const what = actionInWords(faultWords, change.action, pace)
  if (change.kind === 'edit') return acting.undoEdit(what)
  return change.kind === 'act' ? acting.undo(what) : acting.undoRemoval(what)
}
