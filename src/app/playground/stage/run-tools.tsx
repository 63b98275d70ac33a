/** The buttons that change the run. They appear at the free end of their row, so that no other control moves. */

import type { ReactNode } from 'react'
import { useRun } from '../../../model/use-run.ts'
import type { RunProps } from '../../../session/session.ts'
import { Icon } from '../../../ui/icon.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { usePage } from '../../page.ts'
import { FaultsInForce } from '../faults/faults-in-force.tsx'
import { BranchesButton } from '../transport/branches-button.tsx'
import { UndoButtons } from '../transport/undo-button.tsx'
import './run-tools.css'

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
  return (
    <div className="history-tools" data-over-stage>
      {hasActed && <UndoButtons run={run} />}
      {hasBranches && <BranchesButton run={run} />}
    </div>
  )
}
