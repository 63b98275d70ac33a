/** The script's first crash, for the editor, the Code view and the notice. */
import { useMemo } from 'react'
import { usePlayer, useRun } from '../../model/use-run.ts'
import { firstScriptCrash, type ScriptCrash } from '../../session/script/script-crash.ts'
import type { RunHandle } from '../../session/session.ts'
import { showView } from '../../session/view-state.ts'
import { CUSTOM_PROTOCOL } from '../../sim/core/user-code/custom-protocol.ts'
import type { Shell } from '../shell.ts'

/** Returns null until the cursor has reached the crash, since the engine computes ahead. */
export function useScriptCrash(run: RunHandle): ScriptCrash | null {
  const crashes = useRun(run, (state) => state.crashes)
  const crash = useMemo(() => firstScriptCrash(crashes), [crashes])
  return usePlayer(run, ({ cursorTick }) => (crash && Math.ceil(cursorTick) >= crash.position ? crash : null))
}

/** Opens the call that crashed: in the editor if that is open or the protocol is the user's own, or else in the Code view. */
export function debugCrash(shell: Shell, run: RunHandle, { node, position }: ScriptCrash): void {
  void run.player.seek(position)
  run.viewState.dispatch({ type: 'select', node })
  run.viewState.set({ step: null })
  if (shell.editor.get().line !== null) return
  if (run.store.get().scenario.protocol === CUSTOM_PROTOCOL) shell.open({ kind: 'editor' })
  else showView(run.viewState, 'code')
}
