/**
 * Throttles React updates. A run changes on every frame, but panels and tables re-render at most a few times
 * a second, and only after a change, so that they do not slow down the animation.
 */
import { useSyncExternalStore } from 'react'
import type { Run } from '../session/session.ts'
import { addPainter, useVisible } from '../ui/painters.ts'

interface Refresh {
  watch(watcher: () => void): () => void
  /** The number of refreshes so far. */
  count(): number
}

const REFRESH_MS = 125
/** Large clusters refresh less often, because their tables are long. */
const SLOW_REFRESH_MS = 300
const MANY_NODES = 32

const refreshes = new WeakMap<Run, Refresh>()

/**
 * Re-renders the component, throttled, when the run changes while it is visible. Returns the refresh count.
 */
export function useRefresh(run: Run): number {
  const refresh = refreshOf(run)
  return useSyncExternalStore(useVisible() ? refresh.watch : watchNothing, refresh.count, refresh.count)
}

function watchNothing(): () => void {
  return () => undefined
}

function refreshOf(run: Run): Refresh {
  const cached = refreshes.get(run)
  if (cached) return cached
  const refresh = createRefresh(run)
  refreshes.set(run, refresh)
  return refresh
}

function createRefresh(run: Run): Refresh {
  const watchers = new Set<() => void>()
  let removePainter: (() => void) | null = null
  let count = 0
  let lastMs = Number.NEGATIVE_INFINITY
  let seen: readonly unknown[] = []

  const poll = (): void => {
    const nowMs = performance.now()
    if (nowMs - lastMs < (run.trace.nodes > MANY_NODES ? SLOW_REFRESH_MS : REFRESH_MS)) return
    const now = dependenciesOf(run)
    if (now.every((part, i) => part === seen[i])) return
    seen = now
    lastMs = nowMs
    count++
    for (const watcher of [...watchers]) watcher()
  }

  return {
    watch(watcher) {
      watchers.add(watcher)
      removePainter ??= addPainter(poll)
      return () => {
        watchers.delete(watcher)
        if (watchers.size > 0) return
        removePainter?.()
        removePainter = null
      }
    },
    count: () => count,
  }
}

/**
 * Everything that a panel can depend on. Includes the round's trace words, because an action in the past
 * rewrites settled rounds.
 */
function dependenciesOf(run: Run): readonly unknown[] {
  const { trace, frame } = run
  const round = Math.floor(Math.max(0, frame.tick - 1) / trace.ticksPerRound)
  return [
    run.store.get(),
    run.player.store.get(),
    run.viewState.get(),
    frame.tick,
    trace.wordsOf(round),
    run.details.version,
    run.controls.store.get(),
  ]
}
