/** The debugger's stepping commands and their keys. */
import { type KeyboardEvent, useMemo, useRef, useState } from 'react'
import { useCluster } from '../../../model/read.ts'
import { usePlayer, useRun, useViewState } from '../../../model/use-run.ts'
import type { RunHandle } from '../../../session/session.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import type { CallStep } from '../../../sim/trace/queries/handler-calls.ts'
import { findDecidingLine } from './deciding-line.ts'
import { findChangingStep } from './step-effects.ts'
import type { CallNavigation, CallReplayState } from './use-call.ts'

export interface Stepper {
  /** The index of the current step. */
  readonly at: number
  goTo(step: number): void
  /** Steps one line forward or back, crossing into the adjacent call at either end. */
  line(direction: -1 | 1): void
  /**
   * Steps to the next state change or send. Stops at the end of the call before crossing into the adjacent
   * one.
   */
  change(direction: -1 | 1): void
  /** Runs to the next execution of a line, in this call or a later one. */
  run(line: number): void
  /** The line that the last search from this position failed to reach. */
  readonly missed: number | null
  onKeyDown(event: KeyboardEvent): void
}

/** The position from which a search for a line started. */
interface SearchStart {
  readonly scenario: Scenario
  /** Null during playback, when it changes constantly. */
  readonly cursorTick: number | null
  readonly step: CallStep | null
}

function isSame(one: SearchStart, other: SearchStart): boolean {
  return one.scenario === other.scenario && one.cursorTick === other.cursorTick && one.step === other.step
}

/** Tracks the current step and moves it within and across calls. A call opens at `firstStep`, if that is given. */
export function useStepper(
  run: RunHandle,
  { shown, find }: CallReplayState,
  calls: CallNavigation,
  firstStep?: number,
): Stepper {
  const here: SearchStart = {
    scenario: useRun(run, ({ scenario }) => scenario),
    cursorTick: usePlayer(run, ({ playing, cursorTick }) => (playing ? null : cursorTick)),
    step: useViewState(run, ({ step }) => step),
  }
  const now = useRef(here)
  now.current = here
  const [missed, setMissed] = useState<{ readonly line: number; readonly from: SearchStart } | null>(null)
  /** The call that was entered by stepping line by line, which must skip no line. */
  const [entered, setEntered] = useState<{ readonly position: number; readonly atEnd: boolean } | null>(null)
  const followed = calls.call === null ? null : (shown?.followed ?? null)
  const steps = followed?.steps ?? []
  const last = Math.max(0, steps.length - 1)
  const position = shown?.call.position
  const focus = useCluster(run)?.focus ?? 0
  const deciding = useMemo(
    () => (shown?.followed ? findDecidingLine(shown.followed, shown.call, focus) : 0),
    [shown, focus],
  )
  let entry = firstStep ?? (calls.step ? deciding : 0)
  if (followed?.diagnostic) entry = last
  if (entered && entered.position === position) entry = entered.atEnd ? last : 0
  const at = here.step?.position === position ? Math.min(here.step?.step ?? 0, last) : entry
  const setAt = (step: number): void => {
    if (position !== undefined) run.viewState.set({ step: { position, step } })
  }

  const leave = async (direction: -1 | 1): Promise<void> => {
    const call = await calls.go(direction)
    setEntered(call && { position: call.position, atEnd: direction < 0 })
  }
  const goTo = (step: number | null, direction: -1 | 1): void => {
    if (step === null || step < 0 || step > last || followed === null) void leave(direction)
    else setAt(step)
  }
  const line = (direction: -1 | 1): void => goTo(at + direction, direction)
  const change = (direction: -1 | 1): void => {
    const end = direction > 0 ? last : 0
    goTo((followed && findChangingStep(followed, at, direction)) ?? (at === end ? null : end), direction)
  }
  const runLine = async (number: number): Promise<void> => {
    const next = steps.findIndex((step, i) => i > at && step.line === number)
    if (next >= 0) return setAt(next)
    setMissed(null)
    // Pause, so that playback does not move the cursor during the search.
    if (calls.isPlaying) run.player.pause()
    const { cursorTick } = run.player.store.get()
    const from = { ...here, cursorTick }
    // No call is shown during playback, so search from the cursor.
    const found = await find(calls.call ?? { tick: Math.ceil(cursorTick) - 1 }, number)
    // The user may have moved on during a slow search.
    if (!isSame(from, now.current)) return
    if (!found) return setMissed({ line: number, from })
    const step = found.steps.findIndex((one) => one.line === number)
    await calls.goTo(found.call, step)
  }
  const commands: Readonly<Record<string, () => void>> = {
    ArrowDown: () => line(1),
    ArrowUp: () => line(-1),
    'Shift ArrowDown': () => change(1),
    'Shift ArrowUp': () => change(-1),
    ArrowRight: () => void calls.go(1),
    ArrowLeft: () => void calls.go(-1),
    Home: () => setAt(0),
    End: () => setAt(last),
  }
  return {
    at,
    goTo: setAt,
    line,
    change,
    run: (number) => void runLine(number),
    missed: missed && isSame(missed.from, here) ? missed.line : null,
    onKeyDown(event) {
      if (event.ctrlKey || event.metaKey || event.altKey) return
      const key = event.shiftKey ? `Shift ${event.key}` : event.key
      const command = Object.hasOwn(commands, key) ? commands[key] : undefined
      if (!command) return
      event.preventDefault()
      event.stopPropagation()
      command()
    },
  }
}
