/** A lesson's closing exercise ("Your turn"). The run shows that its task is done, or else the student gives an answer. */
import './guess/guess.css'
import { useEffect, useId, useMemo, useRef, useState } from 'react'
import { usePage } from '../../../app/page.ts'
import { useLive, usePlayer, useViewState } from '../../../model/use-run.ts'
import type { RunProps } from '../../../session/session.ts'
import { sameScenario } from '../../../sim/core/same-scenario.ts'
import { useMessages } from '../../../ui/messages.ts'
import type { Practice } from '../lesson.ts'
import type { LessonText } from '../lesson-text.ts'
import { countsFor, isAccepted, isYesOrNo, overshoots } from '../practice.ts'
import { hasPractised, type PracticeResult } from './contents/answered.ts'
import type { AnsweredVersion } from './contents/practice-versions.ts'
import { readFrom } from './in-sight.tsx'
import { parseScenario } from './lesson-state.ts'
import { MarkLine, ModelAnswer, useMark, VersionNote } from './practice-feedback.tsx'

interface Props extends RunProps {
  readonly practice: Practice
  readonly texts: LessonText
  /** Whether the page still shows the run of the step before. */
  readonly isPreparing: boolean
  readonly result: PracticeResult
  readonly version: AnsweredVersion
  record(result: PracticeResult): void
  /** Notes that the answer has been marked, or has led to the model answer. */
  recordSubmission(): void
  finish(): void
}

export function PracticeCard(props: Props) {
  const page = usePage()
  const { practice, texts, isPreparing, result, record } = props
  const run = useLive(props.run)
  const { lessons } = useMessages()
  const isPresented = useViewState(run, (viewState) => viewState.present)
  const played = { scenario: run.store.get().scenario, trace: run.trace }
  const counts = useMemo(
    () => countsFor(practice, played.scenario, run.registry),
    [practice, played.scenario, run],
  )
  const showsEffect =
    result !== true && !isPreparing && counts && practice.isDone?.(played, Math.floor(run.frame.tick))
  const isOvershot = showsEffect && overshoots(practice, played.scenario)
  const isJustDone = showsEffect && !isOvershot && !isPresented
  useEffect(() => {
    if (isPreparing) return
    page.layout.set({ taskSlider: practice.slider })
    return () => page.layout.set({ taskSlider: undefined })
  }, [page, practice, isPreparing])
  useEffect(() => {
    if (isJustDone) record(true)
  }, [isJustDone, record])
  const Task = practice.isDone ? RunTask : AnswerTask
  return (
    <>
      {/* These come first, because a phone shows only the top of the card. */}
      {!counts && !isPreparing && result !== true && (
        <p className="lesson-away">{lessons.practice.onlySlider}</p>
      )}
      {isOvershot && (
        <p role="alert" className="lesson-away">
          {lessons.practice.overshot}
        </p>
      )}
      <p className="lesson-task">{texts.practice || lessons.tryAnything}</p>
      {isPresented || texts.practice === '' ? <OpenTask {...props} /> : <Task {...props} />}
    </>
  )
}

/** Takes no answer: a class answers aloud, and a custom lesson sets no task. */
function OpenTask({ texts: { modelAnswer }, finish }: Props) {
  const { lessons } = useMessages()
  const [isShown, setShown] = useState(false)
  return (
    <>
      {isShown && <ModelAnswer text={modelAnswer} />}
      <div className="lesson-foot">
        <button type="button" className="prime" onClick={finish}>
          {lessons.finish}
        </button>
        {modelAnswer && (
          <button type="button" className="quiet" aria-expanded={isShown} onClick={() => setShown(!isShown)}>
            {lessons.practice.modelAnswer}
          </button>
        )}
      </div>
    </>
  )
}

/** A task that the student does in the run. */
function RunTask(props: Props) {
  const { lessons } = useMessages()
  const isDone = props.result === true
  return (
    <>
      <div aria-live="polite" aria-atomic="true" className={isDone ? 'lesson-happened' : 'note'}>
        {isDone ? `✓ ${lessons.practice.done}` : lessons.practice.notYet}
      </div>
      {isDone && <ModelAnswer text={props.texts.modelAnswer} />}
      <div className="lesson-foot">
        <button type="button" className="prime" disabled={!isDone} onClick={props.finish}>
          {lessons.finish}
        </button>
        {!isDone && <SkipButton {...props} />}
      </div>
    </>
  )
}

/** A question. The model answer follows a right answer, or any answer that cannot be checked. */
function AnswerTask(props: Props) {
  const { run, practice, texts, isPreparing, result, record, recordSubmission, finish } = props
  const { lessons } = useMessages()
  const answer = typeof result === 'string' ? result : ''
  // Earlier releases took text for a yes or no. A choice would overwrite it, so it remains a free answer.
  const [isText, setIsText] = useState(false)
  if (!isText && practice.check?.kind === 'yes-no' && hasPractised(answer) && !isYesOrNo(answer))
    setIsText(true)
  const check = isText ? undefined : practice.check
  const [submitted, setSubmitted] = useState<string | null>(null)
  const round = usePlayer(run, ({ cursorTick }) =>
    Math.floor(cursorTick / run.store.get().scenario.params.ticksPerRound),
  )
  const [hasPlayed, setHasPlayed] = useState(false)
  if (!hasPlayed && !isPreparing && check && round >= check.firstRound) setHasPlayed(true)
  const marked = useMark(run, practice, result)
  const mark = hasPlayed ? marked : 'unplayed'
  const isChecked = check !== undefined && submitted === answer
  const isDone = check ? isChecked && isAccepted(mark) : submitted !== null
  const hasAnswer = hasPractised(answer)
  const original = useMemo(() => parseScenario(practice, run), [practice, run])
  const feedback = useRef<HTMLDivElement>(null)
  const foot = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (isDone || (isChecked && mark)) readFrom(feedback.current, foot.current)
  }, [isDone, isChecked, mark])
  const hasReply = isDone || (isChecked && mark !== null && mark !== 'unplayed' && mark !== 'unreadable')
  useEffect(() => {
    if (hasReply && hasAnswer) recordSubmission()
  }, [hasReply, hasAnswer, recordSubmission])
  const submit = (): void => {
    if (hasAnswer) setSubmitted(answer)
  }
  const submitLabel = check ? lessons.practice.check : lessons.showAnswer
  return (
    <>
      {check?.kind === 'yes-no' ? (
        <YesOrNo answer={answer} change={record} />
      ) : (
        <label className="lesson-answer">
          {lessons.practice.answer}
          <textarea
            rows={check ? 1 : 2}
            inputMode={check && 'decimal'}
            value={answer}
            onChange={(event) => record(event.target.value)}
            onKeyDown={(event) => {
              if (!check || event.key !== 'Enter' || event.nativeEvent.isComposing) return
              event.preventDefault()
              submit()
            }}
          />
        </label>
      )}
      <VersionNote version={props.version} />
      <div role="status" className="lesson-feedback" ref={feedback}>
        {isChecked && <MarkLine mark={mark} hint={texts.practiceHint} />}
        {isChecked && !sameScenario(run.store.get().scenario, original) && (
          <p className="note">{lessons.practice.otherRun}</p>
        )}
        {isDone && <ModelAnswer text={texts.modelAnswer} />}
      </div>
      <div className="lesson-foot" ref={foot}>
        <button
          type="button"
          className="prime"
          disabled={!hasAnswer && !isDone}
          onClick={isDone ? finish : submit}
        >
          {isDone ? lessons.finish : submitLabel}
        </button>
        {!isDone && <SkipButton {...props} />}
      </div>
    </>
  )
}

function YesOrNo({ answer, change }: { readonly answer: string; change(answer: string): void }) {
  const t = useMessages().lessons.practice
  const name = useId()
  return (
    <fieldset className="choice-guess yes-or-no" aria-label={t.answer}>
      {(['yes', 'no'] as const).map((choice) => (
        <label key={choice} className="choice-answer">
          <input type="radio" name={name} checked={answer === choice} onChange={() => change(choice)} />
          <span>{t.choices[choice]}</span>
        </label>
      ))}
    </fieldset>
  )
}

function SkipButton({ practice, result, record, recordSubmission, finish }: Props) {
  const { lessons } = useMessages()
  const skip = (): void => {
    // What the student has written is kept.
    if (!hasPractised(result)) record(false)
    // The summary marks it.
    else if (practice.check) recordSubmission()
    finish()
  }
  return (
    <button type="button" className="quiet" onClick={skip}>
      {lessons.practice.skip}
    </button>
  )
}
