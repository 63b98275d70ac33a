/** The undo and redo buttons, each labelled with its step. */
import type { Messages } from '../../../locales/index.ts'
import { actionLabel } from '../../../locales/label.ts'
import type { UndoStep } from '../../../session/branches.ts'
import type { RunProps } from '../../../session/session.ts'
import type { TimeBase } from '../../../sim/core/clock.ts'
import { Icon } from '../../../ui/icon.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { runTimeBase } from '../../../views/actual-state.ts'
import { useRun } from '../../../views/use-run.ts'

/** Redo appears after an undo. Undo then stays in its place, even if there is nothing more to undo. */
export function UndoButtons({ run }: RunProps) {
  const t = useMessages()
  const last = useRun(run, (state) => state.history.at(-1))
  const next = useRun(run, (state) => state.undone.at(-1))
  const timeBase = runTimeBase(run)
  const button = (command: 'undo' | 'redo', name: string, disabled: boolean) => (
    <button
      type="button"
      className="quiet round"
      aria-label={name}
      title={name}
      disabled={disabled}
      onClick={() => void run[command]()}
    >
      <Icon name={command} />
    </button>
  )
  const redone =
    next?.change?.kind === 'act' ? actionLabel(t.faultMessages, next.change.action, timeBase) : null
  return (
    <>
      {button('undo', last ? undoInWords(last, timeBase, t) : t.acting.nothingToUndo, !last)}
      {next && button('redo', t.acting.redo(redone), false)}
    </>
  )
}

function undoInWords({ change }: UndoStep, timeBase: TimeBase, { acting, faultMessages }: Messages): string {
  if (change === null) return acting.undoBranch
  const what = actionLabel(faultMessages, change.action, timeBase)
  if (change.kind === 'edit') return acting.undoEdit(what)
  return change.kind === 'act' ? acting.undo(what) : acting.undoRemoval(what)
}
