/** The undo and redo buttons, each labelled with its step. */

import type { Messages } from '../../../locales/index.ts'
import { actionLabel } from '../../../locales/label.ts'
import { runTimeBase } from '../../../model/simulated/actual-state.ts'
import { useRun } from '../../../model/use-run.ts'
import type { UndoStep } from '../../../session/branches.ts'
import type { RunProps } from '../../../session/session.ts'
import type { TimeBase } from '../../../sim/core/time/clock.ts'
import { RoundButton } from '../../../ui/controls/round-button.tsx'
import { useMessages } from '../../../ui/messages.ts'

/** Redo appears after an undo. Undo then stays in its place, even if there is nothing more to undo. */
export function UndoButtons({ run }: RunProps) {
  const t = useMessages()
  const last = useRun(run, (state) => state.history.at(-1))
  const next = useRun(run, (state) => state.undone.at(-1))
  const timeBase = runTimeBase(run)
  const redone =
    next?.change?.kind === 'act' ? actionLabel(t.faultMessages, next.change.action, timeBase) : null
  return (
    <>
      <RoundButton
        icon="undo"
        label={undoLabel(last, timeBase, t)}
        disabled={!last}
        onClick={() => void run.undo()}
      />
      {next && <RoundButton icon="redo" label={t.acting.redo(redone)} onClick={() => void run.redo()} />}
    </>
  )
}

export function undoLabel(
  step: UndoStep | undefined,
  timeBase: TimeBase,
  { acting, faultMessages }: Messages,
): string {
  if (step === undefined) return acting.nothingToUndo
  const { change } = step
  if (change === null) return acting.undoBranch
  const what = actionLabel(faultMessages, change.action, timeBase)
  if (change.kind === 'edit') return acting.undoEdit(what)
  return change.kind === 'act' ? acting.undo(what) : acting.undoRemoval(what)
}
