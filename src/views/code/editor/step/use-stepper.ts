/** The debugger's stepping commands. */
import { useLayoutEffect, useRef, useState } from 'react'
import { usePlayer, useRun, useViewState } from '../../../../model/use-run.ts'
import type { RunHandle } from '../../../../session/session.ts'
import type { Scenario } from '../../../../sim/core/scenario.ts'
import { MAX_STEPS } from '../../../../sim/script/line-recorder.ts'
import type { CallStep } from '../../../../sim/trace/queries/handler-calls.ts'
import type { CallNavigation, CallReplayState } from './use-call.ts'

export interface Stepper {
  /** Steps one line forward or back, crossing into the node's adjacent call at either end. */
  line(direction: -1 | 1): void
  /** Goes to the first line of the node's next or previous call. */
  call(direction: -1 | 1): void
  /** Runs to the next execution of a line, in this call or a later one. */
  run(line: number): void
  /** The line that the last search from this position failed to reach. */
  readonly missed: number | null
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

/** Moves within and across calls, from the index of the marked step. That is null if no line is marked. */
export function useStepper(
  run: RunHandle,
  { shown, find }: CallReplayState,
  calls: CallNavigation,
  at: number | null,
): Stepper {
  const here: SearchStart = {
    scenario: useRun(run, ({ scenario }) => scenario),
    cursorTick: usePlayer(run, ({ playing, cursorTick }) => (playing ? null : cursorTick)),
    step: useViewState(run, ({ step }) => step),
  }
  const now = useRef(here)
  now.current = here
  const [missed, setMissed] = useState<{ readonly line: number; readonly from: SearchStart } | null>(null)
  const isShown = calls.isAtCursor && shown?.call.position === calls.call?.position
  const steps = (isShown && shown?.followed?.steps) || []
  const setAt = (step: number): void => {
    if (shown) run.viewState.set({ step: { position: shown.call.position, step } })
  }

  // A call's length is not known until it has been replayed, so stepping back first opens it beyond its end.
  const isEnteredBackwards = useRef(false)
  useLayoutEffect(() => {
    if (!isEnteredBackwards.current || here.step?.step !== MAX_STEPS) return
    if (shown?.call.position !== here.step.position) return
    isEnteredBackwards.current = false
    setAt(Math.max(0, steps.length - 1))
  })
  const line = (direction: -1 | 1): void => {
    // A held key would otherwise skip the call that is being replayed.
    if (calls.isAtCursor && !isShown) return
    const next = (at ?? -1) + direction
    isEnteredBackwards.current = next < 0
    if (steps[next]) setAt(next)
    else void calls.go(direction, next < 0 ? MAX_STEPS : 0)
  }
  const runLine = async (number: number): Promise<void> => {
    const next = steps.findIndex((step, i) => i > (at ?? -1) && step.line === number)
    if (next >= 0) return setAt(next)
    setMissed(null)
    // Pause, so that playback does not move the cursor during the search.
    if (here.cursorTick === null) run.player.pause()
    const { cursorTick } = run.player.store.get()
    const from = { ...here, cursorTick }
    const isEarlier = calls.isDefault && calls.call?.position !== cursorTick
    const after = calls.isAtCursor && !isEarlier ? calls.call : null
    const found = await find(after ?? { tick: Math.ceil(cursorTick) - 1 }, number)
    // The user may have moved on during a slow search.
    if (!isSame(from, now.current)) return
    if (!found) return setMissed({ line: number, from })
    const step = found.steps.findIndex((one) => one.line === number)
    await calls.goTo(found.call, step)
  }
  return {
    line,
    call: (direction) => void calls.go(direction, 0),
    run: (number) => void runLine(number),
    missed: missed && isSame(missed.from, here) ? missed.line : null,
  }
}
