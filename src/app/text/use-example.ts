import { useState } from 'react'
import type { TextVerdict } from '../../lab/page/trying-text.ts'
import type { Run } from '../../run/run.ts'
import { useRun } from '../../views/use-run.ts'

export type ExampleLaw = TextVerdict['broken'][number]

/** A run in which one sees how a law falls; it stands in the place of one's own until one goes back. */
export interface Example {
  /** The law that falls in it; null while one's own run is on the page. */
  readonly law: string | null
  show(broken: ExampleLaw): Promise<void>
  leave(): Promise<void>
}

/** The law, and the branch from which one came. */
interface Shown {
  readonly law: string
  readonly home: number
}

/** One's own run is on the page. */
export function useExample(run: Run): Example {
  const [shown, setShown] = useState<Shown | null>(null)
  const branch = useRun(run, (state) => state.branch)
  // Whoever changes something in the example makes a branch of it, and is still away.
  const away = shown !== null && shown.home !== branch ? shown : null
  return {
    law: away?.law ?? null,
    async show({ law, scenario, tick, parting, line }) {
      const home = away?.home ?? branch
      const opened = await run.load(scenario)
      if (!opened.ok) return
      setShown({ law, home })
      const first = line ?? parting?.first ?? parting?.second
      if (first) run.looks.set({ selected: first.node })
      await run.player.seek(line?.position ?? (parting?.tick ?? tick) + 1)
      run.looks.set({ step: line && { position: line.position, step: line.step } })
    },
    async leave() {
      if (away) await run.choose(away.home)
      setShown(null)
    },
  }
}
