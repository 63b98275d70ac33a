/** One question of a lesson in all its phases: the guess, the run, the result and the explanation. */

import { useEffect, useRef, useState } from 'react'
import { useLive, useViewState } from '../../../model/use-run.ts'
import { runOthers, withOtherSeeds } from '../../../session/other-runs.ts'
import type { Run, RunHandle, RunProps } from '../../../session/session.ts'
import { readScenario } from '../../../sim/core/scenario.ts'
import { useMedia } from '../../../ui/hooks/use-media.ts'
import { PHONE_UPRIGHT } from '../../../ui/layouts.ts'
import { useMessages } from '../../../ui/messages.ts'
import { WholeWords } from '../../../ui/whole-words.tsx'
import { type Answer, isCompleteAnswer, type Question } from '../lesson.ts'
import { fillFigures, keepUnits, type QuestionText } from '../lesson-text.ts'
import { describeEarlierAnswer, describeFirstGuess } from './answers.ts'
import type { StoredAnswer } from './contents/answered.ts'
import { ChoiceGuess } from './guess/choice-guess.tsx'
import { CurveGuess } from './guess/curve-guess.tsx'
import type { GuessProps } from './guess/guess-props.ts'
import { NodesGuess } from './guess/nodes-guess.tsx'
import { NumberGuess } from './guess/number-guess.tsx'
import { OrderGuess } from './guess/order-guess.tsx'
import { MoreBelow, readFrom } from './in-sight.tsx'
import type { LessonSession } from './lesson-session.ts'
import { type LessonState, phasesOf } from './lesson-state.ts'

interface Props extends RunProps {
  readonly question: Question
  readonly texts: QuestionText
  readonly session: LessonSession
  readonly state: LessonState
  /** What is on record for the question; null if nothing is, or if it is not to be shown. */
  readonly stored: StoredAnswer | null
  /** The student's answer to an earlier version of the question. It may give the result away. */
  readonly earlier: StoredAnswer | null
}

/** The question stays in place while the content below it changes with the phase. */
export function QuestionCard({ run: handle, question, texts, session, state, stored, earlier }: Props) {
  const run = useLive(handle)
  const messages = useMessages()
  const { lessons } = messages
  const { phase, inClass, isAway } = state
  const isPresented = useViewState(handle, ({ present }) => present)
  const guess = state.guesses[state.question] ?? null
  const result = state.outcomes[state.question] ?? null
  const outcome = result?.didHappen ? result : null
  const isOver = phase === 'reveal' || phase === 'why'
  const firstGuess =
    isOver && stored ? describeFirstGuess(question, texts, { ...stored, guess }, messages) : ''
  const showsOthers = isOver && dependsOnChance(question)
  // They would compete with the run that the picture is waiting for.
  const others = useOtherRuns(run, question, showsOthers && !state.isPreparing)
  // A phone has no room for the picture, the scene and the answers at once, so the scene comes first.
  const isPhone = useMedia(PHONE_UPRIGHT)
  const [hasRead, setHasRead] = useState(false)
  if (hasRead && phase !== 'ask') setHasRead(false)
  const isReading = isPhone && phase === 'ask' && !hasRead && !inClass && texts.scene !== ''
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => {
    if (!hasRead) return
    heading.current?.focus({ preventScroll: true })
    readFrom(heading.current, heading.current?.parentElement?.querySelector('h2 ~ :not(.hint)'))
  }, [hasRead])
  const shownAnswer = (): Answer | null => {
    if (phase === 'ask' || isAway) return null
    if (isOver) return outcome?.answer ?? null
    return partialAnswer(run, question, state)
  }
  return (
    <>
      {phase === 'ask' && (
        <p className="lesson-scene" data-alone={isReading}>
          {texts.scene}
        </p>
      )}
      <h2 ref={heading} tabIndex={-1} className={isOver ? 'past' : undefined}>
        <WholeWords>{keepUnits(texts.question)}</WholeWords>
      </h2>
      {isOver && outcome && texts.happened !== '' && (
        <p className="lesson-happened">{keepUnits(fillFigures(texts.happened, outcome.figures, messages))}</p>
      )}
      {isOver && result?.didHappen === false && (
        <p className="lesson-happened">{keepUnits(lessons.didNotHappen(question.lastRound))}</p>
      )}
      {phase === 'ask' && inClass ? <p className="lesson-hands">{lessons.hands}</p> : null}
      {phase === 'ask' && inClass && !isPresented && (
        <p className="note lesson-vote">
          {lessons.voteNotHandedIn}
          <button type="button" onClick={() => session.setInClass(false)}>
            {lessons.answerMyself}
          </button>
        </p>
      )}
      <GuessInput
        run={run}
        form={question.form}
        isEstimate={question.isEstimate}
        mistakes={question.mistakes}
        texts={texts}
        guess={guess}
        truth={shownAnswer()}
        isOver={isOver}
        others={others}
        change={phase === 'ask' ? session.guess : null}
      />
      {showsOthers && <p className="note lesson-others">{lessons.others}</p>}
      {firstGuess !== '' && <p className="note">{firstGuess}</p>}
      {isOver && !isAway && texts.picture && <p className="note lesson-picture">{texts.picture}</p>}
      {phase === 'why' && texts.why !== '' && (
        <div className="lesson-why" tabIndex={-1}>
          <h3>{lessons.because}</h3>
          <p>{texts.why}</p>
          {texts.source !== '' && <p className="note">{lessons.source(texts.source)}</p>}
        </div>
      )}
      {isOver && earlier && (
        <p className="note">
          {describeEarlierAnswer(question, texts, earlier, messages).join(messages.steps.space)}
        </p>
      )}
      <PhaseButtons
        // Remount, so that a click meant for one phase's button cannot hit the next phase's.
        key={phase}
        session={session}
        state={state}
        hasGuess={isCompleteAnswer(question.form, guess)}
        hasWhy={texts.why !== ''}
        plays={phasesOf(question).includes('run')}
        showQuestion={isReading ? () => setHasRead(true) : null}
      />
    </>
  )
}

/** Returns the partial answer at the displayed frame, or null if the question has none. */
function partialAnswer(run: Run, question: Question, { phase, isPaused }: LessonState): Answer | null {
  if (!question.showsPartialAnswer || phase === 'stopped') return null
  // A step ends within its tick.
  const tick = isPaused ? Math.ceil(run.frame.tick) : Math.floor(run.frame.tick)
  return question.answer({ scenario: run.store.get().scenario, trace: run.trace }, tick)
}

interface PhaseButtonsProps {
  readonly session: LessonSession
  readonly state: LessonState
  readonly hasGuess: boolean
  /** A custom lesson may omit the explanation. */
  readonly hasWhy: boolean
  readonly plays: boolean
  /** Null unless the scene is shown alone. */
  readonly showQuestion: (() => void) | null
}

/** The buttons that lead to the next phase. They are always in the same position. */
function PhaseButtons({
  session,
  state: { phase, inClass, isPaused },
  hasGuess,
  hasWhy,
  plays,
  showQuestion,
}: PhaseButtonsProps) {
  const { lessons } = useMessages()
  // Continue stays between two pauses, so that it keeps the focus.
  const [hasPaused, setHasPaused] = useState(false)
  if (isPaused && !hasPaused) setHasPaused(true)
  if (phase === 'run')
    return (
      <div className="lesson-foot">
        <p role="status" className={hasPaused ? 'unseen' : undefined}>
          {isPaused ? lessons.paused : lessons.running}
        </p>
        {hasPaused && (
          <button
            type="button"
            className="prime"
            aria-disabled={!isPaused}
            onClick={() => isPaused && session.next()}
          >
            {lessons.next}
          </button>
        )}
        <button type="button" className="quiet" onClick={session.skip}>
          {lessons.skipRun}
        </button>
      </div>
    )
  const needsGuess = phase === 'ask' && !hasGuess && !inClass
  const runLabel = inClass && !hasGuess ? lessons.runClass : lessons.run
  const labels = {
    ask: plays ? runLabel : lessons.showAnswer,
    stopped: lessons.showAnswer,
    reveal: hasWhy ? lessons.askWhy : lessons.next,
    why: lessons.next,
  }
  return (
    <div className="lesson-foot">
      {phase === 'stopped' && <p>{lessons.stopped}</p>}
      <button
        type="button"
        className="prime"
        disabled={needsGuess && !showQuestion}
        onClick={showQuestion ?? session.next}
      >
        {showQuestion ? lessons.next : labels[phase]}
      </button>
      {needsGuess && (
        <button type="button" className="quiet" onClick={session.next}>
          {lessons.skip}
        </button>
      )}
      {phase === 'ask' && <MoreBelow />}
    </div>
  )
}

/** The number of runs with other seeds. */
const OTHER_RUNS = 100

/** Returns whether other seeds give other numbers or curves, which are drawn beside this run's. */
function dependsOnChance({ claim, form, isEstimate }: Question): boolean {
  // A custom lesson claims nothing about other seeds.
  return claim.minPercent > 0 && (form.kind === 'curve' || isEstimate === true)
}

/** Runs the question with other seeds while `isEnabled`, and returns their answers as they arrive. */
function useOtherRuns(run: Run, question: Question, isEnabled: boolean): readonly Answer[] {
  const [answers, setAnswers] = useState<readonly Answer[]>([])
  useEffect(() => {
    setAnswers([])
    if (!isEnabled) return
    // Parse the question's own scenario, because the page may still be loading it.
    const scenario = readScenario(question.scenario, run.registry)
    if (!scenario.ok) return
    const others = withOtherSeeds(scenario.value, OTHER_RUNS)
    return runOthers(others, run.registry, question.lastRound, (played) => {
      const tick = question.end(played)
      const answer = tick === null ? [] : question.answer(played, tick)
      // With another seed, the question may have no answer.
      if (isCompleteAnswer(question.form, answer)) setAnswers((previous) => [...previous, answer])
    })
  }, [run, question, isEnabled])
  return answers
}

/** Renders the guess input for the question's form. */
function GuessInput({ form, run, ...rest }: GuessProps & { readonly run: RunHandle }) {
  switch (form.kind) {
    case 'none':
      return null
    case 'curve':
      return <CurveGuess form={form} {...rest} />
    case 'number':
      return <NumberGuess form={form} {...rest} />
    case 'choice':
      return <ChoiceGuess form={form} {...rest} />
    case 'nodes':
      return <NodesGuess form={form} run={run} {...rest} />
    case 'order':
      return <OrderGuess form={form} {...rest} />
  }
}
