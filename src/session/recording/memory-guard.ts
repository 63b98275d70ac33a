/**
 * A tab that runs out of memory loses the user's work, and a worker cannot measure its memory. So a person's move stops
 * on an estimate, and asks. A program's move does not, because it cannot answer, and the estimate may be too high.
 */
import type { RunState } from '../state.ts'
import type { Store } from '../store.ts'

export interface MemoryGuard {
  /** Whether the current move stops before it may exhaust the memory. */
  isOn(): boolean
  /** Begins a move. It is a person's, unless a program is waiting for it. */
  beginMove(): void
  /** Makes a program's call, and counts the moves that it begins as the program's. */
  byProgram<T>(call: () => Promise<T>): Promise<T>
  /**
   * Counts opening the link as a program's move, unless another move has followed. If it had stopped, every call returns
   * the rest of it.
   */
  claimLink(): Promise<void> | null
  /** Lifts the guard until the scenario changes. Returns the rest of the move that it had stopped, if any. */
  continueAnyway(): Promise<void> | null
}

export function createMemoryGuard(
  store: Store<RunState>,
  seek: (tick: number) => Promise<void>,
): MemoryGuard {
  let mover: 'link' | 'person' | 'program' = 'link'
  let programCalls = 0
  let restOfLink: Promise<void> | null = null
  let agreedScenario: RunState['wantedScenario'] | null = null
  store.watch(() => {
    if (store.get().wantedScenario !== agreedScenario) agreedScenario = null
  })

  /** Returns the position that the stopped move was heading for, if it had one. */
  const withdrawQuestion = (): number | null => {
    const { error } = store.get()
    if (error === null || !('isPrecaution' in error)) return null
    store.set({ error: null })
    const { wantedTick } = error.values
    return typeof wantedTick === 'number' ? wantedTick : null
  }

  const guard: MemoryGuard = {
    isOn: () => mover !== 'program' && agreedScenario === null,
    beginMove() {
      if (programCalls === 0) mover = 'person'
    },
    async byProgram(call) {
      mover = 'program'
      withdrawQuestion()
      programCalls++
      try {
        return await call()
      } finally {
        programCalls--
      }
    },
    claimLink() {
      if (mover !== 'link') return restOfLink
      mover = 'program'
      const tick = withdrawQuestion()
      if (tick !== null) restOfLink = guard.byProgram(() => seek(tick))
      return restOfLink
    },
    continueAnyway() {
      agreedScenario = store.get().wantedScenario
      const tick = withdrawQuestion()
      return tick === null ? null : seek(tick)
    },
  }
  return guard
}
