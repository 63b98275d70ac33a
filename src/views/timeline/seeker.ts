import type { Run } from '../../run/run.ts'

/** Serialises seeks during a drag: runs one at a time, and keeps only the latest pending one. */
export interface Seeker {
  /** Whether a seek is in progress. */
  isBusy(): boolean
  seek(tick: number): void
}

export function createSeeker(run: Run): Seeker {
  let pending: number | null = null
  let busy = false
  const drain = async (): Promise<void> => {
    busy = true
    try {
      while (pending !== null) {
        const tick = pending
        pending = null
        await run.player.seek(tick)
      }
    } finally {
      busy = false
    }
  }
  return {
    isBusy: () => busy,
    seek(tick) {
      pending = tick
      if (!busy) void drain()
    },
  }
}
