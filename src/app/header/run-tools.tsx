import './run-tools.css'
import type { Run } from '../../run/run.ts'
import { later } from '../../ui/later.tsx'
import { useRun } from '../../views/use-run.ts'
import { BreakButton } from '../break/break-button.tsx'

const UndoButton = later(async () => (await import('../transport/undo-button.tsx')).UndoButton)
const BranchesButton = later(async () => (await import('../transport/branches-button.tsx')).BranchesButton)

interface Props {
  readonly run: Run
}

interface ToolsProps extends Props {
  /** Whether the way to the other branches is among them. */
  readonly branches: boolean
  openBreaking(): void
}

/** What is done to the run: break something, take it back, and go over to another branch. */
export function RunTools({ run, branches, openBreaking }: ToolsProps) {
  // While nothing was done, nobody needs to take it back.
  const acted = useRun(run, (state) => state.history.length > 0)
  return (
    <div className="run-tools">
      <BreakButton open={openBreaking} />
      {acted && <UndoButton run={run} />}
      {branches && <OtherBranches run={run} />}
    </div>
  )
}

/** The way to the other branches. While there is only one, nobody needs to know of branches. */
export function OtherBranches({ run }: Props) {
  const branched = useRun(run, (state) => state.branches.length > 1)
  return branched ? <BranchesButton run={run} /> : null
}
