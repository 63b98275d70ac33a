/** The commands for links, files and exports. */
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
   * Returns the fragment that opens this run at its cursor, with optional overrides. Fails if it is too long
   * to be read back.
   */
  fragment(overrides?: Partial<Shared>): Result<string>
  /** Returns the contents for a file, with all branches. */
  saved(): Saved
  /**
   * Opens a parsed file and adds its branches. With `instead`, they replace a run that has no undo history.
   */
  openSaved(saved: Saved, instead?: boolean): Promise<Result<Saved>>
  /** Exports the trace up to the cursor, in parts. */
  export(to: Export): Promise<string[]>
}

/** Creates the commands, and `openShared`, which applies a link once its scenario is loaded. */
export function createShareCommands(parts: RunParts): ShareCommands & {
  openShared(shared: Shared): Promise<void>
} {
  const { registry, store, looks, recorder, switcher, enqueue, reportError } = parts
  const { cursor } = recorder
  const share = (): Shared => {
    const { cursorTick: tick, roundsPerSecond: speed } = cursor.store.get()
    return {
      scenario: store.get().scenario,
      tick,
      speed,
      // The goal belongs to the challenge, which is not shared.
      looks: { ...looks.get(), goal: null },
      digest: cursor.digest(),
      rules: RULES,
    }
  }
  /** Seeks to the shared position and reports a digest mismatch. */
  const goTo = async (shared: Shared): Promise<void> => {
    if (shared.speed !== undefined) cursor.store.set({ roundsPerSecond: shared.speed })
    await cursor.moveTo(shared.tick, cursor.wanted())
    reportError(sameDigest(share(), shared))
  }
  return {
    openShared(shared) {
      looks.open(shared.looks)
      return enqueue(() => goTo(shared))
    },
    fragment(overrides) {
      const fragment = writeFragment({ ...share(), ...overrides }, registry)
      return fragment.length > MAXIMUM_CHARACTERS ? bad('too-long-for-link') : good(fragment)
    },
    saved: () => ({ ...share(), branches: switcher.savedBranches(), branch: store.get().branch }),
    openSaved(saved, instead) {
      cursor.cancelSeek()
      cursor.store.set({ playing: false })
      return enqueue(async () => {
        const opened = reportError(switcher.openBranches(saved.branches, saved.branch, instead))
        if (!opened.ok) return opened
        await goTo({ ...saved, scenario: opened.value.scenario })
        looks.open(saved.looks)
        return good(saved)
      })
    },
    export: (to) =>
      enqueue(async () => {
        const { writeExport } = await import('../later-commands.ts')
        const { scenario } = store.get()
        const protocol = declarationIn(scenario, registry)
        const { faults } = registry
        const writer = to.open({ scenario, protocol, faults, plan: planOf(scenario, faults) })
        return writeExport(cursor.recording, writer, cursor.store.get().cursorTick)
      }),
  }
}
