/** The playback controls' Kill button, for a presentation without the node's actions beside it. */

import { useChanges } from '../../../model/use-run.ts'
import type { RunProps } from '../../../session/session.ts'
import { actedNode } from '../../../session/subject.ts'
import { useOpeningMessages } from '../../../ui/messages.ts'
import { ignoreSecondClick } from '../../../ui/slips.ts'
import { killOrRestart } from '../commands.ts'

/** Kills or restarts the selected node, or else the focus member. */
export function KillButton({ run }: RunProps) {
  useChanges(run)
  const { transport } = useOpeningMessages()
  const node = actedNode(run)
  return (
    <button
      type="button"
      className="step kill-button"
      onClickCapture={ignoreSecondClick}
      onClick={() => killOrRestart(run, node)}
    >
      {(run.isOpening || run.frame.up[node] === 1 ? transport.kill : transport.restart)(node)}
    </button>
  )
}
