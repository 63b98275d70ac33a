import type { CrowdStore } from './store.ts'

/** Shows one round of a crowd after the other, as fast as a person wants and the crowd can. */
export interface CrowdBeat {
  play(): void
  /** Goes on after a round that took so long, if the crowd still plays. */
  playOn(tookMs: number): void
}

interface CrowdBeatOptions {
  readonly store: CrowdStore
  step(): void
  /** Whether a round is being run: who runs it says when it is there. */
  isUnderWay(): boolean
}

/** A beat that stands still. */
export function createCrowdBeat({ store, step, isUnderWay }: CrowdBeatOptions): CrowdBeat {
  let timer: ReturnType<typeof setTimeout> | undefined
  const beat = (): void => {
    if (!store.state()?.playing || isUnderWay()) return
    step()
    if (!isUnderWay()) playOn(0)
  }
  const playOn = (tookMs: number): void => {
    const state = store.state()
    if (state === null) return
    clearTimeout(timer)
    timer = setTimeout(beat, Math.max(0, 1000 / state.perSecond - tookMs))
  }
  return {
    playOn,
    play() {
      const state = store.state()
      if (state === null || state.playing) return
      store.change({ playing: true })
      beat()
    },
  }
}
