/** The debugger's state: the call at the cursor, and the line of it that is marked. */
import { useMemo } from 'react'
import { useLiveValue, useRun, useViewState } from '../../../../model/use-run.ts'
import type { RunHandle } from '../../../../session/session.ts'
import { topicOf } from '../../../../session/topic/topic.ts'
import { tableOf } from '../../../../sim/core/members/holding.ts'
import type { EntryExplanation, ExplainedCall } from '../../../../sim/script/explain/explain-entry.ts'
import { scriptOf } from '../../../../sim/script/listings/registry.ts'
import type { Call } from '../../../../sim/trace/queries/handler-calls.ts'
import { useMessages } from '../../../../ui/messages.ts'
import { findDecidingLine } from './deciding-line.ts'
import { decidingStep, isAllOnLine, type LineMark, marksOfDecision, marksOfLine } from './line-marks.ts'
import { useCall, useCallReplay } from './use-call.ts'
import { type Stepper, useStepper } from './use-stepper.ts'

export interface ShownStep {
  readonly call: Call
  readonly followed: ExplainedCall
  /** The index of the marked step. If there is none, the variables are those that the call left. */
  readonly at: number | null
  readonly focus: number
  /** What the call did to the focus member's entry, if that is the question and no other line has been chosen. */
  readonly decision: EntryExplanation | null
  /** False if the call lies before the cursor. */
  readonly isAtCursor: boolean
  readonly marks: readonly LineMark[]
}

export interface Debugger {
  /** Null during playback, and if there is no call to show. */
  readonly step: ShownStep | null
  readonly stepper: Stepper
  /** Why the step at the cursor ran no code, if it did not. */
  readonly idleReason: 'notRead' | 'noLinesRan' | null
  /** Replaying a distant call takes a moment. */
  readonly isLoading: boolean
  /** The sender, if there is one, and the node of the step at the cursor. */
  readonly nodes: readonly number[]
}

const NO_MARKS: readonly LineMark[] = []

/**
 * Returns null unless `text` is the running script. With `marksLastCall`, a cursor between steps marks the first line
 * of the last call.
 */
export function useDebugger(run: RunHandle, text: string, { marksLastCall = false } = {}): Debugger | null {
  const messages = useMessages()
  const isRunning = useRun(run, ({ scenario }) => scriptOf(scenario) === text)
  const selected = useViewState(run, (viewState) => viewState.selected)
  const chosen = useViewState(run, ({ step }) => step)
  const focus = useLiveValue(run, (live) => topicOf(live).member)
  const hasMemberList = useLiveValue(run, ({ protocol }) => !tableOf(protocol))
  const calls = useCall(run, marksLastCall)
  const replay = useCallReplay(run, isRunning ? text : null, calls.call, hasMemberList ? focus : undefined)
  // The previous call stays while the next is replayed, so that the panel keeps its height.
  const shown = calls.call && replay.shown
  const followed = shown?.followed?.steps.length ? shown.followed : null
  const isLoading = calls.call !== null && shown?.call.position !== calls.call.position
  const isAtCursor = calls.isAtCursor && !isLoading

  // Selecting a node also highlights it. Only another member makes the call a question about one entry.
  const isAboutEntry = !calls.isDefault && shown?.call.node === selected && focus !== selected
  const explanation = (isAboutEntry && followed?.explanation) || null
  const opening = useMemo(() => {
    if (!shown || !followed) return null
    const { diagnostic, steps } = followed
    // An error may be reported above the last line that ran, as an endless loop is.
    if (diagnostic) return steps.findLastIndex(({ line }) => line === diagnostic.line)
    if (calls.isDefault) return 0
    return explanation ? decidingStep(explanation) : findDecidingLine(followed, shown.call, focus)
  }, [shown, followed, explanation, focus, calls.isDefault])
  const wanted = calls.isChosen && chosen ? chosen.step : opening
  // A step beyond the call's last line marks nothing.
  const at = isAtCursor && wanted !== null && followed?.steps[wanted] ? wanted : null
  // A story chooses the line that it blames, and the editor must name no other.
  const fitsChoice =
    explanation &&
    followed &&
    wanted === opening &&
    wanted !== null &&
    isAllOnLine(followed, explanation, wanted)
  const decision = !calls.isChosen || fitsChoice ? explanation : null
  const marks = useMemo(() => {
    if (!followed || at === null) return NO_MARKS
    const source = { text, followed, messages }
    return decision ? marksOfDecision(source, decision, at) : marksOfLine(source, at)
  }, [text, followed, messages, decision, at])
  const stepper = useStepper(run, replay, calls, at)
  if (!isRunning) return null

  let idleReason: Debugger['idleReason'] = null
  if (isAtCursor && !followed) idleReason = 'noLinesRan'
  if (calls.step && !calls.isAtCursor) idleReason = 'notRead'
  const shownCall = calls.isAtCursor ? shown?.call : calls.step?.happenings.at(-1)
  return {
    step: shown && followed && { call: shown.call, followed, at, focus, decision, isAtCursor, marks },
    stepper,
    idleReason,
    isLoading,
    nodes: shownCall ? [shownCall.from, shownCall.node].filter((node) => node >= 0) : [],
  }
}
