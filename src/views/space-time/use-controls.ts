/** The space-time diagram's viewport and selected step, and the keys that change them. */
import { type KeyboardEvent, type RefObject, useRef, useState } from 'react'
import type { Run } from '../../session/session.ts'
import { adjacentStep, type StepId, stepNear, stepOf } from '../../sim/trace/queries/lanes.ts'
import { useStore } from '../../ui/use-store.ts'
import { furthestTickShown } from '../events/seen-events.ts'
import { usePrimaryRun, useViewOptionsStore } from '../linked-views.ts'
import {
  convertViewport,
  type DiagramViewport,
  panViewport,
  revealTick,
  type ViewportBounds,
  ZOOM_STEP,
  zoomViewport,
} from './layout.ts'
import type { SpaceTimeOptions, SpaceTimeRenderer } from './renderer.ts'

/** The diagram's view options and the commands that change them. */
export interface DiagramControls {
  readonly options: SpaceTimeOptions
  bounds(): ViewportBounds
  move(pane: DiagramViewport | null): void
  select(step: StepId | null): void
  zoom(by: number): void
  scrollPages(pages: number): void
  showAllLanes(all: boolean): void
  onKeyDown(event: KeyboardEvent): void
}

/** Holds the viewport and the selected step, and handles their keys. */
export function useDiagramControls(run: Run, picture: RefObject<SpaceTimeRenderer | null>): DiagramControls {
  const common = useViewOptionsStore()
  const primary = usePrimaryRun(run)
  const sharedPane = useStore(common, (all) => all.pane)
  const pane = sharedPane && convertViewport(sharedPane, primary, run)
  const allLanes = useStore(common, (all) => all.allLanes)
  const [selectedStep, setSelectedStep] = useState<StepId | null>(null)
  const options = { pane, selectedStep, allLanes }
  const last = useRef<SpaceTimeOptions>(options)
  last.current = options
  const change = ({ selectedStep: step, ...part }: Partial<SpaceTimeOptions>): void => {
    last.current = { ...last.current, ...part, ...(step === undefined ? {} : { selectedStep: step }) }
    common.set(part.pane ? { ...part, pane: convertViewport(part.pane, run, primary) } : part)
    if (step !== undefined) setSelectedStep(step)
  }
  const bounds = (): ViewportBounds => ({
    ticksPerRound: run.trace.ticksPerRound,
    endTick: Math.max(furthestTickShown(run), run.shownTick),
    maxScroll: picture.current?.plane(last.current).maxScroll ?? 0,
  })
  const currentPane = (): DiagramViewport | null => picture.current?.pane(last.current) ?? null

  const choose = (name: StepId | null): void => {
    const step = name && stepOf(run.trace, name)
    if (!step) {
      change({ selectedStep: null })
      return
    }
    change({ selectedStep: name })
    run.viewState.set({ selected: step.node })
    const plane = picture.current?.plane(last.current)
    const pane = currentPane()
    if (!plane || !pane) return
    const shown = revealTick(pane, step.tick, bounds())
    // Scroll the step's lane into view too.
    const y = plane.yOf(step.node)
    const above = Math.min(0, y - plane.laneHeight - plane.top)
    const below = Math.max(0, y + plane.laneHeight - plane.bottom)
    const next = panViewport(shown, 0, above + below, bounds())
    if (next.fromTick !== pane.fromTick || next.scroll !== pane.scroll) change({ pane: next })
  }
  const zoom = (by: number): void => {
    const pane = currentPane()
    if (!pane) return
    const step = last.current.selectedStep && stepOf(run.trace, last.current.selectedStep)
    const middle = pane.fromTick + pane.spanTicks / 2
    const around = step ? step.tick : clampTo(run.shownTick, pane, middle)
    change({ pane: zoomViewport(pane, by, around, bounds()) })
  }
  const scrollPages = (pages: number): void => {
    const pane = currentPane()
    if (pane) change({ pane: panViewport(pane, pages * pane.spanTicks, 0, bounds()) })
  }
  const move = (pane: DiagramViewport | null): void => change({ pane })
  return {
    options,
    bounds,
    move,
    select: choose,
    zoom,
    scrollPages,
    showAllLanes: (allLanes) => change({ allLanes }),
    onKeyDown: (event) =>
      handleStepKey(event, run, { selectedStep: last.current.selectedStep, choose, zoom, move }),
  }
}

function clampTo(tick: number, { fromTick, spanTicks }: DiagramViewport, fallback: number): number {
  return tick >= fromTick && tick <= fromTick + spanTicks ? tick : fallback
}

interface Controls {
  readonly selectedStep: StepId | null
  choose(step: StepId | null): void
  zoom(by: number): void
  move(pane: DiagramViewport | null): void
}

/** Handles the diagram's keys and lets all others bubble. */
function handleStepKey(event: KeyboardEvent, run: Run, controls: Controls): void {
  if (event.ctrlKey || event.metaKey || event.altKey) return
  const { selectedStep, choose, zoom, move } = controls
  const commands: Readonly<Record<string, () => void>> = {
    ArrowLeft: () => moveSelection(run, controls, -1, false),
    ArrowRight: () => moveSelection(run, controls, 1, false),
    ArrowUp: () => moveSelection(run, controls, -1, true),
    ArrowDown: () => moveSelection(run, controls, 1, true),
    Enter: () => seek(run, selectedStep),
    '+': () => zoom(ZOOM_STEP),
    '=': () => zoom(ZOOM_STEP),
    '-': () => zoom(1 / ZOOM_STEP),
    '0': () => move(null),
  }
  const command = Object.hasOwn(commands, event.key) ? commands[event.key] : undefined
  const clears = event.key === 'Escape' && selectedStep !== null
  if (!command && !clears) return
  event.preventDefault()
  event.stopPropagation()
  if (clears) choose(null)
  else command?.()
}

/**
 * Selects the previous or next step on the lane or, with `across`, the step nearest in time on another lane.
 */
function moveSelection(
  run: Run,
  { selectedStep, choose }: Controls,
  direction: -1 | 1,
  across: boolean,
): void {
  const { trace } = run
  const horizon = Math.max(furthestTickShown(run), run.shownTick)
  const step = selectedStep && stepOf(trace, selectedStep)
  if (!selectedStep || !step) {
    choose(stepNear(trace, run.viewState.get().selected ?? 0, run.shownTick, horizon))
    return
  }
  if (!across) {
    const next = adjacentStep(trace, selectedStep, direction)
    if (next && next.step.tick < horizon) choose(next)
    return
  }
  for (let node = step.node + direction; node >= 0 && node < trace.nodes; node += direction) {
    const next = stepNear(trace, node, step.tick, horizon)
    if (next) {
      choose(next)
      return
    }
  }
}

function seek(run: Run, selectedStep: StepId | null): void {
  const step = selectedStep && stepOf(run.trace, selectedStep)
  if (step) void run.player.seek(step.tick + 1)
}
