/** The commands that carry a run out of the page and back: as a link, as what a file holds, and as an export. */

import { RULES } from '../../core/digest.ts'
import { declarationIn } from '../../core/own-protocol.ts'
import { planOf } from '../../core/plan.ts'
import { bad, good, type Result } from '../../core/problem.ts'
import type { Export } from '../exports/export.ts'
import type { RunParts } from '../parts.ts'
import type { Saved } from './file.ts'
import { MAXIMUM_CHARACTERS, type Shared, writeFragment } from './link.ts'
import { sameDigest } from './same-digest.ts'

export interface ShareCommands {
  /**
   * The fragment that opens this run at its cursor, unless `said` says otherwise; refused when it would be longer than
   * what is read back.
   */
  fragment(said?: Partial<Shared>): Result<string>
  /** What a file holds of the run, with all its branches. */
  saved(): Saved
  /**
   * Opens what was read of a file; its branches are put beside those that are there, or, with `instead`, in the place of a
   * run to which nothing was done.
   */
  openSaved(saved: Saved, instead?: boolean): Promise<Result<Saved>>
  /** The trace up to the cursor as an export writes it, in parts. */
  export(to: Export): Promise<string[]>
}

/** The commands on links, files and exports, and how a link is followed once its scenario is on the page. */
export function createShareCommands(parts: RunParts): ShareCommands & {
  openShared(shared: Shared): Promise<void>
} {
  const { registry, store, looks, recorder, screen, inTurn, refuse } = parts
  const { cursor } = recorder
  const share = (): Shared => {
    const { cursorTick: tick, roundsPerSecond: speed } = cursor.store.get()
    return {
      scenario: store.get().scenario,
      tick,
      speed,
      // The goal belongs to the challenge, which does not travel.
      looks: { ...looks.get(), goal: null },
      digest: cursor.digest(),
      rules: RULES,
    }
  }
  /** Goes where a run was shared, and says so when it is not the same there. */
  const goTo = async (shared: Shared): Promise<void> => {
    if (shared.speed !== undefined) cursor.store.set({ roundsPerSecond: shared.speed })
    await cursor.moveTo(shared.tick, cursor.wanted())
    refuse(sameDigest(share(), shared))
  }
  return {
    openShared(shared) {
      looks.open(shared.looks)
      return inTurn(() => goTo(shared))
    },
    fragment(said) {
      const fragment = writeFragment({ ...share(), ...said }, registry)
      return fragment.length > MAXIMUM_CHARACTERS ? bad('too-long-for-link') : good(fragment)
    },
    saved: () => ({ ...share(), branches: screen.savedBranches(), branch: store.get().branch }),
    openSaved(saved, instead) {
      cursor.breakOff()
      cursor.store.set({ playing: false })
      return inTurn(async () => {
        const opened = refuse(screen.openBranches(saved.branches, saved.branch, instead))
        if (!opened.ok) return opened
        await goTo({ ...saved, scenario: opened.value.scenario })
        looks.open(saved.looks)
        return good(saved)
      })
    },
    export: (to) =>
      inTurn(async () => {
        const { writeExport } = await import('../later-commands.ts')
        const { scenario } = store.get()
        const protocol = declarationIn(scenario, registry)
        const { faults } = registry
        const scribe = to.open({ scenario, protocol, faults, plan: planOf(scenario, faults) })
        return writeExport(cursor.recording, scribe, cursor.store.get().cursorTick)
      }),
  }
}
