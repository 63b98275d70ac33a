import type { CrowdStore } from './store.ts'

/** Shows round after round at the selected speed, or as fast as they can be computed. */
export interface CrowdPlayback {
  play(): void
  /** Schedules the next round, given how long the last one took. */
  playOn(tookMs: number): void
}

interface CrowdPlaybackOptions {
  readonly store: CrowdStore
  step(): void
  /** Whether a round is being computed. If so, the runner continues playback when it is done. */
  isUnderWay(): boolean
}

export function createCrowdPlayback({ store, step, isUnderWay }: CrowdPlaybackOptions): CrowdPlayback {
  let timer: ReturnType<typeof setTimeout> | undefined
  const advance = (): void => {
    if (!store.state()?.playing || isUnderWay()) return
    step()
    if (!isUnderWay()) playOn(0)
  }
  const playOn = (tookMs: number): void => {
    const state = store.state()
    if (state === null) return
    clearTimeout(timer)
    timer = setTimeout(advance, Math.max(0, 1000 / state.perSecond - tookMs))
  }
  return {
    playOn,
    play() {
      const state = store.state()
      if (state === null || state.playing) return
      store.change({ playing: true })
      advance()
    },
  }
}
