import './run-tools.css'
import type { Run } from '../../run/run.ts'
import { lazy } from '../../ui/later.tsx'
import { useRun } from '../../views/use-run.ts'
import { FaultButton } from '../break/break-button.tsx'

const UndoButton = lazy(async () => (await import('../transport/undo-button.tsx')).UndoButton)
const BranchesButton = lazy(async () => (await import('../transport/branches-button.tsx')).BranchesButton)

interface Props {
  readonly run: Run
}

interface ToolsProps extends Props {
  /** Whether to include the branches button. */
  readonly branches: boolean
  openBreaking(): void
}

/** The buttons that change the run: inject a fault, undo, and switch branch. */
export function RunTools({ run, branches, openBreaking }: ToolsProps) {
  // Undo appears after the first change.
  const acted = useRun(run, (state) => state.history.length > 0)
  return (
    <div className="run-tools">
      <FaultButton open={openBreaking} />
      {acted && <UndoButton run={run} />}
      {branches && <OtherBranches run={run} />}
    </div>
  )
}

/** The branches button, hidden while there is only one branch. */
export function OtherBranches({ run }: Props) {
  const branched = useRun(run, (state) => state.branches.length > 1)
  return branched ? <BranchesButton run={run} /> : null
}
