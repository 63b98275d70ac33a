/** The button that opens the tree of a session's branches. */
import { useState } from 'react'
import { useRun } from '../../../model/use-run.ts'
import type { RunProps } from '../../../session/session.ts'
import { Icon } from '../../../ui/icon.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { Dialog } from '../../../ui/overlays/dialog.tsx'
import { BranchTree } from '../../../views/panel/branch-tree.tsx'

/** Opens the branch tree. The count means nothing to a newcomer, so it is only in the button's name. */
export function BranchesButton({ run }: RunProps) {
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
