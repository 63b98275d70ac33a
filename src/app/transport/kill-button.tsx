import type { Run } from '../../run/run.ts'
import { useMessages } from '../../ui/words.ts'
import { focusMember } from '../../views/lists/focus.ts'
import { useRefresh } from '../../views/use-refresh.ts'
import { killOrRestart } from '../commands.ts'

/** Kills or restarts the focus member, for a presentation, which has no panel. */
export function KillButton({ run }: { readonly run: Run }) {
  useRefresh(run)
  const { transport } = useMessages()
  const node = focusMember(run)
  return (
    <button type="button" className="step" onClick={() => killOrRestart(run, node)}>
      {(run.frame.up[node] === 1 ? transport.kill : transport.restart)(node)}
    </button>
  )
}
