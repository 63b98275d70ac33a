/** The space–time diagram's selected step, and what its keys, clicks and buttons do. */
import { type KeyboardEvent, useState } from 'react'
import type { Cluster } from '../../model/cluster.ts'
import type { History, Steps } from '../../model/history.ts'
import type { LocatedStep, StepId } from '../../sim/trace/queries/lanes.ts'
import { distance, type Point } from '../../ui/draw/geometry.ts'
import type { Viewport } from './use-viewport.ts'

export interface Commands {
  readonly selected: LocatedStep | null
  select(step: LocatedStep | null): void
  /** Moves the cursor to just after the selected step. */
  goToSelected(): void
  zoomIn(): void
  zoomOut(): void
  click(at: Point): void
  onKeyDown(event: KeyboardEvent): void
}

/** The zoom factor of a key press or button click. */
const ZOOM_STEP = 1.5
/** About the precision of a finger. */
const HIT_RADIUS_PX = 18

export function useCommands(history: History, cluster: Cluster, viewport: Viewport): Commands {
  const { steps } = history
  const [chosen, setChosen] = useState<{ readonly id: StepId; readonly branch: string } | null>(null)
  const selected = steps && chosen?.branch === steps.branch() ? steps.find(chosen.id) : null

  const select = (located: LocatedStep | null): void => {
    setChosen(located && steps ? { id: located, branch: steps.branch() } : null)
    if (!located) return
    cluster.select(located.step.node)
    viewport.reveal(located.step.node, located.step.tick)
  }
  const goToSelected = (): void => {
    if (selected) history.seek(selected.step.tick + 1)
  }
  /** Zooms around the selected step, or else the cursor if it is in view. */
  const zoom = (factor: number): void => {
    const { fromTick, spanTicks } = viewport.range()
    const cursor = history.cursor()
    const isInView = cursor >= fromTick && cursor <= fromTick + spanTicks
    viewport.zoom(factor, selected?.step.tick ?? (isInView ? cursor : fromTick + spanTicks / 2))
  }
  const zoomIn = (): void => zoom(ZOOM_STEP)
  const zoomOut = (): void => zoom(1 / ZOOM_STEP)

  /** Without steps to select, a click on a lane moves the cursor, and one on a name selects its member. */
  const click = (at: Point): void => {
    const { left, tickAt, shown, yOf, laneHeight } = viewport.layout()
    const member = [...shown].find((node) => Math.abs(yOf(node) - at.y) <= laneHeight / 2)
    if (steps) select(stepAt(history, viewport, at))
    else if (at.x >= left) history.seek(tickAt(at.x))
    else if (member !== undefined) cluster.select(member === cluster.selected ? null : member)
  }

  const stepKeys = (steps: Steps): Keys => {
    /** The first arrow selects a step at the cursor, and the next ones go on from it. */
    const walk = (next: (from: LocatedStep) => LocatedStep | null) => (): void => {
      const step = selected ? next(selected) : steps.near(cluster.selected ?? 0, history.cursor())
      if (step) select(step)
    }
    return {
      ArrowLeft: walk((from) => steps.adjacent(from, -1)),
      ArrowRight: walk((from) => steps.adjacent(from, 1)),
      ArrowUp: walk((from) => stepAcross(steps, cluster.size, from, -1)),
      ArrowDown: walk((from) => stepAcross(steps, cluster.size, from, 1)),
      Enter: goToSelected,
      ...(selected && { Escape: () => select(null) }),
    }
  }
  const scrollKeys: Keys = {
    ArrowUp: () => viewport.pan(0, -viewport.layout().laneHeight),
    ArrowDown: () => viewport.pan(0, viewport.layout().laneHeight),
    PageUp: () => viewport.pan(0, -viewport.layout().bottom),
    PageDown: () => viewport.pan(0, viewport.layout().bottom),
  }
  const zoomKeys: Keys = { '+': zoomIn, '=': zoomIn, '-': zoomOut, '0': viewport.followCursor }
  const onKeyDown = (event: KeyboardEvent): void => {
    const command = zoomKeys[event.key] ?? (steps ? stepKeys(steps) : scrollKeys)[event.key]
    if (!command || event.ctrlKey || event.metaKey || event.altKey) return
    event.preventDefault()
    event.stopPropagation()
    command()
  }
  return { selected, select, goToSelected, zoomIn, zoomOut, click, onKeyDown }
}

type Keys = Readonly<Record<string, () => void>>

/** Returns the step nearest to a point, among those already shown; null if none is close. */
function stepAt(history: History, viewport: Viewport, at: Point): LocatedStep | null {
  const { xOf, yOf } = viewport.layout()
  const horizon = history.horizon() ?? Infinity
  let nearest: LocatedStep | null = null
  let reach = HIT_RADIUS_PX
  for (const located of history.window(viewport.range()).steps) {
    const { tick, node } = located.step
    const away = distance(at, { x: xOf(tick), y: yOf(node) })
    if (away > reach || tick >= horizon) continue
    reach = away
    nearest = located
  }
  return nearest
}

/** Returns the step nearest in time on the next lane up or down that has one. */
function stepAcross(
  steps: Steps,
  nodes: number,
  { step }: LocatedStep,
  direction: -1 | 1,
): LocatedStep | null {
  for (let node = step.node + direction; node >= 0 && node < nodes; node += direction) {
    const next = steps.near(node, step.tick)
    if (next) return next
  }
  return null
}
