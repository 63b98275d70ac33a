/** The buttons that change the run. They appear at the free end of their row, so that no other control moves. */

import { type ReactNode, useState } from 'react'
import type { Messages } from '../../../locales/index.ts'
import { actionLabel } from '../../../locales/label.ts'
import { useCapabilities } from '../../../model/capabilities.ts'
import { runTimeBase } from '../../../model/simulated/actual-state.ts'
import { useIsViewedAs, useRun } from '../../../model/use-run.ts'
import type { UndoStep } from '../../../session/branches.ts'
import type { RunProps } from '../../../session/session.ts'
import type { TimeBase } from '../../../sim/core/time/clock.ts'
import { RoundButton } from '../../../ui/controls/round-button.tsx'
import { Icon } from '../../../ui/icon.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { Dialog } from '../../../ui/overlays/dialog.tsx'
import { lazy } from '../../../views/lazy.tsx'
import { usePage } from '../../page.ts'
import { FaultsInForce } from '../faults/faults-in-force.tsx'
import './run-tools.css'

const BranchTree = lazy(async () => (await import('../../../views/panel/branch-tree.tsx')).BranchTree)

/** Causes faults, and undoes those that are in force. */
export function RunTools({ run }: RunProps) {
  const page = usePage()
  const { breaking } = useMessages()
  return (
    <div className="run-tools" data-over-stage>
      <FaultsInForce run={run} />
      <button
        type="button"
        className="break-button"
        aria-haspopup="dialog"
        title={breaking.anythingTitle}
        onClick={() => page.open({ kind: 'faults', target: 'anything' })}
      >
        <Icon name="bolt" />
        <span>{breaking.anything}</span>
      </button>
    </div>
  )
}

/** A presentation has no row of tools. It keeps those that cause and end faults, opposite its `children`. */
export function PresenterTools({ run, children }: RunProps & { readonly children: ReactNode }) {
  return (
    <div className="presenter-tools">
      {children && <div data-over-stage>{children}</div>}
      <RunTools run={run} />
    </div>
  )
}

/** Undo, redo and the branches, each once there is something to go back to. */
export function HistoryTools({ run }: RunProps) {
  const hasActed = useRun(run, (state) => state.history.length + state.undone.length > 0)
  const hasBranches = useRun(run, (state) => state.branches.length > 1)
  // The branches are named after their faults.
  const isViewedAs = useIsViewedAs(run)
  return (
    <div className="history-tools" data-over-stage>
      {hasActed && <UndoButtons run={run} />}
      {hasBranches && !isViewedAs && <BranchesButton run={run} />}
    </div>
  )
}

/** Redo appears after an undo. Undo then stays in its place, even if there is nothing more to undo. */
function UndoButtons({ run }: RunProps) {
  const t = useMessages()
  const last = useRun(run, (state) => state.history.at(-1))
  const next = useRun(run, (state) => state.undone.at(-1))
  const { showsTruth } = useCapabilities(run)
  const action = showsTruth && next?.change?.kind === 'act' ? next.change.action : null
  const redone = action && actionLabel(t.faultMessages, action, runTimeBase(run))
  return (
    <>
      <RoundButton
        icon="undo"
        label={undoLabel(last, runTimeBase(run), t, showsTruth)}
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
  { acting, faultMessages, observer }: Messages,
  showsTruth: boolean,
): string {
  if (step === undefined) return acting.nothingToUndo
  if (!showsTruth) return observer.secret.undo
  const { change } = step
  if (change === null) return acting.undoBranch
  const what = actionLabel(faultMessages, change.action, timeBase)
  if (change.kind === 'edit') return acting.undoEdit(what)
  return change.kind === 'act' ? acting.undo(what) : acting.undoRemoval(what)
}

/** Opens the branch tree. The count means nothing to a newcomer, so it is only in the button's name. */
function BranchesButton({ run }: RunProps) {
  const { branches } = useMessages().recording
  const branch = useRun(run, (state) => state.branch)
  const count = useRun(run, (state) => state.branches.length)
  const [open, setOpen] = useState(false)
  return (
    <>
      <button
        type="button"
        className="quiet round branches-button"
        title={branches.heading}
        onClick={() => setOpen(true)}
      >
        <Icon name="branch" />
        <span className="unseen">{branches.open(branch + 1, count)}</span>
      </button>
      <Dialog heading={branches.heading} open={open} close={() => setOpen(false)}>
        <p className="hint branches-lead">{branches.lead}</p>
        <BranchTree run={run} />
      </Dialog>
    </>
  )
}
