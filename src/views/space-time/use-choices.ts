import { type KeyboardEvent, type RefObject, useRef, useState } from 'react'
import type { Run } from '../../run/run.ts'
import { stepOf } from '../../trace/questions/lane-walk.ts'
import type { StepName } from '../../trace/questions/lanes.ts'
import { useStore } from '../../ui/use-store.ts'
import { useChoiceStore, useLead } from '../common.ts'
import { horizonOf } from '../news/seen-news.ts'
import { inTicksOf, type PaneBounds, panned, screen, zoomed } from './pane.ts'
import type { Choices, SpaceTimePicture } from './picture.ts'
import type { Pane } from './plane.ts'
import { hearStepKey } from './step-keys.ts'

/** The diagram's view options and the commands that change them. */
export interface StepChoices {
  readonly options: Choices
  bounds(): PaneBounds
  move(pane: Pane | null): void
  select(step: StepName | null): void
  zoom(by: number): void
  scrollPages(pages: number): void
  showAllLanes(all: boolean): void
  onKeyDown(event: KeyboardEvent): void
}

/** Holds the viewport and the selected step, and handles their keys. */
export function useChoices(run: Run, picture: RefObject<SpaceTimePicture | null>): StepChoices {
  const common = useChoiceStore()
  const primary = useLead(run)
  const sharedPane = useStore(common, (all) => all.pane)
  const pane = sharedPane && inTicksOf(sharedPane, primary, run)
  const allLanes = useStore(common, (all) => all.allLanes)
  const [chosen, setChosen] = useState<StepName | null>(null)
  const options = { pane, chosen, allLanes }
  const last = useRef<Choices>(options)
  last.current = options
  const change = ({ chosen: step, ...part }: Partial<Choices>): void => {
    last.current = { ...last.current, ...part, ...(step === undefined ? {} : { chosen: step }) }
    common.set(part.pane ? { ...part, pane: inTicksOf(part.pane, run, primary) } : part)
    if (step !== undefined) setChosen(step)
  }
  const bounds = (): PaneBounds => ({
    ticksPerRound: run.trace.ticksPerRound,
    endTick: Math.max(horizonOf(run), run.shownTick),
    maxScroll: picture.current?.plane(last.current).maxScroll ?? 0,
  })
  const currentPane = (): Pane | null => picture.current?.pane(last.current) ?? null

  const choose = (name: StepName | null): void => {
    const step = name && stepOf(run.trace, name)
    if (!step) {
      change({ chosen: null })
      return
    }
    change({ chosen: name })
    run.looks.set({ selected: step.node })
    const plane = picture.current?.plane(last.current)
    const pane = currentPane()
    if (!plane || !pane) return
    const shown = screen(pane, step.tick, bounds())
    // Scroll the step's lane into view too.
    const y = plane.yOf(step.node)
    const above = Math.min(0, y - plane.laneHeight - plane.top)
    const below = Math.max(0, y + plane.laneHeight - plane.bottom)
    const next = panned(shown, 0, above + below, bounds())
    if (next.fromTick !== pane.fromTick || next.scroll !== pane.scroll) change({ pane: next })
  }
  const zoom = (by: number): void => {
    const pane = currentPane()
    if (!pane) return
    const step = last.current.chosen && stepOf(run.trace, last.current.chosen)
    const middle = pane.fromTick + pane.spanTicks / 2
    const around = step ? step.tick : clampTo(run.shownTick, pane, middle)
    change({ pane: zoomed(pane, by, around, bounds()) })
  }
  const scrollPages = (pages: number): void => {
    const pane = currentPane()
    if (pane) change({ pane: panned(pane, pages * pane.spanTicks, 0, bounds()) })
  }
  const move = (pane: Pane | null): void => change({ pane })
  return {
    options,
    bounds,
    move,
    select: choose,
    zoom,
    scrollPages,
    showAllLanes: (allLanes) => change({ allLanes }),
    onKeyDown: (event) => hearStepKey(event, run, { chosen: last.current.chosen, choose, zoom, move }),
  }
}

function clampTo(tick: number, { fromTick, spanTicks }: Pane, fallback: number): number {
  return tick >= fromTick && tick <= fromTick + spanTicks ? tick : fallback
}
