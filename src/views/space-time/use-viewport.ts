/** The part of the history that is in view, and the commands that pan and zoom it. */

import { useEffect } from 'react'
import type { Cluster } from '../../model/cluster.ts'
import type { History, TickRange } from '../../model/history.ts'
import type { ViewStateStore } from '../../session/view-state.ts'
import { clamp } from '../../ui/draw/geometry.ts'
import { useStore } from '../../ui/hooks/use-store.ts'
import type { Surface } from '../canvas/use-surface.ts'
import { useSharedExtent, useViewOptions } from '../compare/linked-views.ts'
import { readLanes } from './diagram.ts'
import { type DiagramLayout, diagramLayout } from './layout.ts'

/** Its methods read the latest range, because the cursor and gestures move it between renders. */
export interface Viewport {
  readonly followsCursor: boolean
  /** Whether all lanes are fitted, however thin. */
  readonly allLanes: boolean
  range(): TickRange
  layout(): DiagramLayout
  followCursor(): void
  showAllLanes(all: boolean): void
  /** Both in pixels. */
  pan(across: number, down: number): void
  /** A factor above 1 zooms in. */
  zoom(factor: number, aroundTick: number): void
}

export function useViewport(
  history: History,
  cluster: Cluster,
  surface: Surface | null,
  viewState: ViewStateStore,
): Viewport {
  const options = useViewOptions()
  const { time, scroll, allLanes } = useStore(options, (all) => all)
  const story = useStore(viewState, (state) => state.story)
  // A new story starts in its own range, wherever the last one was dragged.
  useEffect(() => {
    if (story) options.set({ time: null })
  }, [options, story])
  const size = surface ?? { width: 1, height: 1 }
  const textScale = surface?.palette.textScale ?? 1
  const faults = useSharedExtent('faults', history.story?.faults().length ?? 0)
  const lanes = readLanes(history, cluster, { size, textScale, scroll, allLanes, faults })

  const range = (): TickRange => {
    const chosen = options.get().time
    if (!chosen) return history.following(size.width / textScale)
    // It may have been chosen in a longer recording.
    return withinLimits(history, chosen.fromMs / history.msPerTick(), chosen.spanMs / history.msPerTick())
  }
  const show = (wantedTick: number, wantedSpan: number): void => {
    const { fromTick, spanTicks } = withinLimits(history, wantedTick, wantedSpan)
    options.set({ time: { fromMs: fromTick * history.msPerTick(), spanMs: spanTicks * history.msPerTick() } })
  }
  return {
    followsCursor: time === null && !story?.rangeMs,
    allLanes,
    range,
    layout: () => diagramLayout(lanes, range()),
    followCursor() {
      const { rangeMs, ...rest } = story ?? {}
      if (rangeMs) viewState.set({ story: Object.keys(rest).length > 0 ? rest : null })
      options.set({ time: null })
    },
    showAllLanes: (all) => options.set({ allLanes: all }),
    pan(across, down) {
      const { fromTick, spanTicks } = range()
      if (across !== 0) show(fromTick + (across * spanTicks) / (lanes.right - lanes.left), spanTicks)
      const scrolled = Math.min(options.get().scroll, lanes.maxScroll)
      options.set({ scroll: clamp(scrolled + down, 0, lanes.maxScroll) })
    },
    zoom(factor, aroundTick) {
      const { fromTick, spanTicks } = range()
      const { minSpan, maxSpan } = history.limits()
      const span = clamp(spanTicks / factor, minSpan, maxSpan)
      show(aroundTick - ((aroundTick - fromTick) / spanTicks) * span, span)
    },
  }
}

function withinLimits(history: History, fromTick: number, wantedSpan: number): TickRange {
  const { minSpan, maxSpan, endTick } = history.limits()
  const spanTicks = clamp(wantedSpan, minSpan, maxSpan)
  return { fromTick: clamp(fromTick, 0, Math.max(0, endTick - spanTicks)), spanTicks }
}
