/** What a closing exercise says back: how an answer is marked, and the model answer. */
import { useEffect, useState } from 'react'
import { runOthers } from '../../../session/other-runs.ts'
import type { RunHandle, RunProps } from '../../../session/session.ts'
import { useMessages } from '../../../ui/messages.ts'
import type { Practice } from '../lesson.ts'
import { isAccepted, type Mark, markAnswer } from '../practice.ts'
import { describePractice } from './answers.ts'
import type { PracticeResult } from './contents/answered.ts'
import type { AnsweredVersion } from './contents/practice-versions.ts'
import { parseScenario } from './lesson-state.ts'

/**
 * Returns null for an answer that is not checked, and until the run is known. That run is computed separately, because
 * the student may have changed the one on the page, or not have played it yet.
 */
export function useMark(run: RunHandle, practice: Practice, result: PracticeResult): Mark | null {
  const { check } = practice
  const [actual, setActual] = useState<number | boolean | null>(null)
  const [isLost, setLost] = useState(false)
  const hasAnswer = typeof result === 'string' && result !== ''
  useEffect(() => {
    if (!check || !hasAnswer || actual !== null) return
    return runOthers(
      [parseScenario(practice, run)],
      run.registry,
      check.lastRound,
      (played) => setActual(check.answer(played, check.lastRound * played.trace.ticksPerRound)),
      () => setLost(true),
    )
  }, [run, practice, check, hasAnswer, actual])
  if (actual === null) return isLost ? 'unchecked' : null
  return check && hasAnswer ? markAnswer(check, result, actual) : null
}

interface MarkProps {
  readonly mark: Mark | null
  /** Follows a wrong answer. */
  readonly hint: string | undefined
}

export function MarkLine({ mark, hint = '' }: MarkProps) {
  const { lessons, steps } = useMessages()
  const { marks, tooHigh, tooLow, practice } = lessons
  const withHint = (text: string): string => `✗ ${text}${steps.space}${hint}`
  if (mark === null) return <p className="note">{practice.checking}</p>
  if (mark === 'unchecked') return <p className="note">{practice.unchecked}</p>
  const texts: Record<typeof mark, string> = {
    right: `✓ ${marks.right}`,
    close: `✓ ${marks.close}`,
    wrong: withHint(marks.wrong),
    'too-high': withHint(tooHigh),
    'too-low': withHint(tooLow),
    unreadable: practice.needsNumber,
    unplayed: practice.needsRun,
  }
  return <p className={isAccepted(mark) ? 'lesson-happened' : 'lesson-reply'}>{texts[mark]}</p>
}

export function ModelAnswer({ text }: { readonly text: string | undefined }) {
  const { lessons } = useMessages()
  if (!text) return null
  return (
    <div className="lesson-model">
      <h3>{lessons.practice.modelAnswer}</h3>
      <p>{text}</p>
    </div>
  )
}

export function VersionNote({ version }: { readonly version: AnsweredVersion }) {
  const { course } = useMessages()
  return version === 'current' ? null : <p className="note">{course.answeredVersion[version]}</p>
}

interface SummaryProps extends RunProps {
  readonly practice: Practice
  readonly modelAnswer: string | undefined
  readonly result: PracticeResult
  readonly version: AnsweredVersion
}

/** The exercise in a finished lesson's summary. A student who gave up on a wrong answer gets the right one here. */
export function PracticeSummary({ run, practice, modelAnswer, result, version }: SummaryProps) {
  const messages = useMessages()
  const mark = useMark(run, practice, result)
  const hasGivenUp = mark !== null && !isAccepted(mark)
  return (
    <>
      <p className="lesson-result">{describePractice(result, true, messages)}</p>
      <VersionNote version={version} />
      {hasGivenUp && version === 'current' && mark !== 'unreadable' && (
        <p className="lesson-reply">{messages.lessons.marks.wrong}</p>
      )}
      {hasGivenUp && <ModelAnswer text={modelAnswer} />}
    </>
  )
}
