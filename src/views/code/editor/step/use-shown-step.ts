/** The selected node's call at the cursor, and the line of it that the editor shows. */
import { useMemo } from 'react'
import { useLiveValue, useRun, useViewState } from '../../../../model/use-run.ts'
import type { RunHandle } from '../../../../session/session.ts'
import { subjectOf } from '../../../../session/subject/subject.ts'
import { tableOf } from '../../../../sim/core/members/holding.ts'
import type { ExplainedCall } from '../../../../sim/script/explain/explain-entry.ts'
import { scriptOf } from '../../../../sim/script/listings/registry.ts'
import type { Call } from '../../../../sim/trace/queries/handler-calls.ts'
import { useMessages } from '../../../../ui/messages.ts'
import { useCall, useCallReplay } from '../../debugger/use-call.ts'
import { type Stepper, useStepper } from '../../debugger/use-stepper.ts'
import { decidingStep, type LineMark, marksOfDecision, marksOfLine } from './line-marks.ts'

export interface ShownStep {
  readonly call: Call
  readonly followed: ExplainedCall
  readonly stepper: Stepper
  readonly focus: number
  /** False if the call lies before the cursor. Only the variables that it left are then shown. */
  readonly isAtCursor: boolean
  readonly marks: readonly LineMark[]
}

const NO_MARKS: readonly LineMark[] = []

/** Returns null unless `text` is the running script, playback is paused and the selected node has run some of it. */
export function useShownStep(run: RunHandle, text: string): ShownStep | null {
  const messages = useMessages()
  const isRunning = useRun(run, ({ scenario }) => scriptOf(scenario) === text)
  const selected = useViewState(run, (viewState) => viewState.selected)
  const chosenPosition = useViewState(run, ({ step }) => step?.position)
  const focus = useLiveValue(run, (live) => subjectOf(live).member)
  const isUp = useLiveValue(run, ({ frame }) => selected !== null && frame.up[selected] === 1)
  const hasMemberList = useLiveValue(run, ({ protocol }) => !tableOf(protocol))
  const calls = useCall(run, { keepsToSelected: true })
  const isOn = isRunning && selected !== null
  const call = isOn && (isUp || calls.call?.kind === 'down') ? calls.call : null
  const replay = useCallReplay(run, isOn ? text : null, call, hasMemberList ? focus : undefined)
  // The previous call stays while the next is replayed, so that the panel keeps its height.
  const shown = call && replay.shown?.call.node === call.node ? replay.shown : null
  const followed = shown?.followed?.steps.length ? shown.followed : null

  const isChosen = chosenPosition === call?.position
  const isAtCursor =
    shown?.call.position === call?.position && (calls.isAtCursor || isChosen || call?.kind === 'down')
  const last = (followed?.steps.length ?? 1) - 1
  const deciding = followed?.explanation ? decidingStep(followed, followed.explanation) : undefined
  const stepper = useStepper(run, replay, calls, isAtCursor && deciding !== null ? deciding : last)
  const { at } = stepper
  const marks = useMemo(() => {
    if (!followed || !isAtCursor) return NO_MARKS
    const source = { text, followed, messages }
    if (followed.explanation && at === deciding) return marksOfDecision(source, followed.explanation, at)
    return deciding === null && at === last && !isChosen ? NO_MARKS : marksOfLine(source, at)
  }, [text, followed, messages, isAtCursor, isChosen, at, deciding, last])
  return shown && followed && { call: shown.call, followed, stepper, focus, isAtCursor, marks }
}
