/** The keyboard commands of the space-time diagram: select a step, zoom, and seek to the selected step. */
import type { KeyboardEvent } from 'react'
import type { Run } from '../../run/run.ts'
import { adjacentStep, stepNear, stepOf } from '../../trace/questions/lane-walk.ts'
import type { StepId } from '../../trace/questions/lanes.ts'
import { furthestTickShown } from '../news/seen-news.ts'
import { ZOOM_STEP } from './pane.ts'
import type { DiagramViewport } from './plane.ts'

interface Controls {
  readonly chosen: StepId | null
  choose(step: StepId | null): void
  zoom(by: number): void
  move(pane: DiagramViewport | null): void
}

/** Handles the diagram's keys and lets all others bubble. */
export function handleStepKey(event: KeyboardEvent, run: Run, controls: Controls): void {
  if (event.ctrlKey || event.metaKey || event.altKey) return
  const { chosen, choose, zoom, move } = controls
  const commands: Readonly<Record<string, () => void>> = {
    ArrowLeft: () => moveSelection(run, controls, -1, false),
    ArrowRight: () => moveSelection(run, controls, 1, false),
    ArrowUp: () => moveSelection(run, controls, -1, true),
    ArrowDown: () => moveSelection(run, controls, 1, true),
    Enter: () => seek(run, chosen),
    '+': () => zoom(ZOOM_STEP),
    '=': () => zoom(ZOOM_STEP),
    '-': () => zoom(1 / ZOOM_STEP),
    '0': () => move(null),
  }
  const command = Object.hasOwn(commands, event.key) ? commands[event.key] : undefined
  const clears = event.key === 'Escape' && chosen !== null
  if (!command && !clears) return
  event.preventDefault()
  event.stopPropagation()
  if (clears) choose(null)
  else command?.()
}

/**
 * Selects the previous or next step on the lane or, with `across`, the step nearest in time on another lane.
 */
function moveSelection(run: Run, { chosen, choose }: Controls, direction: -1 | 1, across: boolean): void {
  const { trace } = run
  const horizon = Math.max(furthestTickShown(run), run.shownTick)
  const step = chosen && stepOf(trace, chosen)
  if (!chosen || !step) {
    choose(stepNear(trace, run.viewState.get().selected ?? 0, run.shownTick, horizon))
    return
  }
  if (!across) {
    const next = adjacentStep(trace, chosen, direction)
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

function seek(run: Run, chosen: StepId | null): void {
  const step = chosen && stepOf(run.trace, chosen)
  if (step) void run.player.seek(step.tick + 1)
}
