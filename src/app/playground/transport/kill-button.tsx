/** The playback controls' Kill button, for a presentation without the node's actions beside it. */

import { useLive } from '../../../model/use-run.ts'
import type { RunProps } from '../../../session/session.ts'
import { targetNode } from '../../../session/subject/subject.ts'
import { ignoreSecondClick } from '../../../ui/controls/slips.ts'
import { useMessages } from '../../../ui/messages.ts'
import { killOrRestart } from '../commands.ts'
import { faultContextOf } from '../faults/fault-choices.ts'

/** Kills or restarts the selected node, or else the focus member. */
export function KillButton({ run: handle }: RunProps) {
  const run = useLive(handle)
  const { transport } = useMessages()
  const node = targetNode(run)
  return (
    <button
      type="button"
      className="step kill-button"
      onClickCapture={ignoreSecondClick}
      onClick={() => killOrRestart(run, node)}
    >
      {(faultContextOf(run).truths[node] === 'down' ? transport.restart : transport.kill)(node)}
    </button>
  )
}
