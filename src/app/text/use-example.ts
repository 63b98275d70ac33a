import { useState } from 'react'
import type { ScriptCheckResult } from '../../lab/page/trying-text.ts'
import type { Run } from '../../run/run.ts'
import { useRun } from '../../views/use-run.ts'

export type ViolatedInvariant = ScriptCheckResult['broken'][number]

/** A run that violates an invariant. It replaces the user's own run until they go back. */
export interface CounterexampleState {
  /** The violated invariant; null while the user's own run is shown. */
  readonly law: string | null
  show(broken: ViolatedInvariant): Promise<void>
  leave(): Promise<void>
}

/** The invariant, and the branch to return to. */
interface Shown {
  readonly law: string
  readonly home: number
}

/** Switches between the user's own run and a counterexample. */
export function useCounterexample(run: Run): CounterexampleState {
  const [shown, setShown] = useState<Shown | null>(null)
  const branch = useRun(run, (state) => state.branch)
  // Editing a counterexample creates a branch, which is still not the user's own run.
  const away = shown !== null && shown.home !== branch ? shown : null
  return {
    law: away?.law ?? null,
    async show({ law, scenario, tick, parting, line }) {
      const home = away?.home ?? branch
      const opened = await run.load(scenario)
      if (!opened.ok) return
      setShown({ law, home })
      const first = line ?? parting?.first ?? parting?.second
      if (first) run.viewState.set({ selected: first.node })
      await run.player.seek(line?.position ?? (parting?.tick ?? tick) + 1)
      run.viewState.set({ step: line && { position: line.position, step: line.step } })
    },
    async leave() {
      if (away) await run.switchBranch(away.home)
      setShown(null)
    },
  }
}
