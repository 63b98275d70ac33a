/**
 * The body of an open lesson: the progress bar, the current question or the closing exercise, and navigation.
 */
import { type ReactNode, type RefObject, useEffect, useMemo, useRef } from 'react'
import { lessonStepOf } from '../../../app/keyboard/key-listener.ts'
import { useShellPreparing, useShellStep } from '../../../app/shell-mode.ts'
import { useIsViewedAs, useRun, useViewState } from '../../../model/use-run.ts'
import { useStored } from '../../../model/use-stored.ts'
import type { RunProps } from '../../../session/session.ts'
import { CopyButton } from '../../../ui/controls/copy-button.tsx'
import { offerFocus } from '../../../ui/focus.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { useMessages } from '../../../ui/messages.ts'
import { WholeWords } from '../../../ui/whole-words.tsx'
import { DetectorProperties } from '../../../views/panel/detector-properties.tsx'
import { MergeTable } from '../../../views/panel/merge-table.tsx'
import type { Lesson, Question } from '../lesson.ts'
import { keepUnits, type LessonText, type QuestionText } from '../lesson-text.ts'
import { describeEarlierPractice, describeFirstPractice } from './answers.ts'
import {
  type AnswerSheet,
  hasPractised,
  recordPractice,
  recordSubmission,
  storedWork,
} from './contents/answered.ts'
import { readFrom } from './in-sight.tsx'
import type { LessonSession } from './lesson-session.ts'
import { isPlaylist, type LessonState, parseScenario, phasesOf } from './lesson-state.ts'
import { SelectedList, SelectedNodePanel } from './panel-parts.tsx'
import { PracticeCard } from './practice-card.tsx'
import { PracticeSummary } from './practice-feedback.tsx'
import { useRequestedPrint } from './print-question.ts'
import { completedLessons } from './progress.ts'
import { QuestionCard } from './question-card.tsx'

interface Props extends RunProps {
  readonly lesson: Lesson
  readonly texts: LessonText
  readonly session: LessonSession
  readonly sheet: AnswerSheet
  finish(hasAnswered: boolean): void
  /** What the summary shows under its heading, once the lesson is finished. */
  readonly ending: ReactNode
}

export function LessonCard({ run, lesson, texts, session, sheet, finish, ending }: Props) {
  const messages = useMessages()
  const { lessons, playlist } = messages
  const state = useStore(session)
  const { question, phase, isAway, isFinished } = state
  const asked = lesson.questions[question]
  const text = texts.questions[question]
  const step = asked?.form.kind === 'none' ? 'stop' : 'question'
  // Another value of a setting leaves the answer to compare with. About another protocol it says nothing.
  const protocol = useRun(run, ({ scenario }) => scenario.protocol)
  const askedProtocol = useMemo(() => asked && parseScenario(asked, run).protocol, [asked, run])
  const isOtherProtocol = isAway && protocol !== askedProtocol
  const isPractice = !asked || (asked.offersSliders && phase === 'why')
  // A caption has no answer to keep back.
  useShellStep(isPractice ? 'practice' : step, asked && text?.question ? phase : undefined)
  useShellPreparing(state.isPreparing)
  useRequestedPrint(!state.isPreparing)
  const container = useRef<HTMLDivElement>(null)
  useEffect(() => listenToClicker(session), [session])
  const isPresented = useViewState(run, (viewState) => viewState.present)
  const isViewedAs = useIsViewedAs(run)
  useEffect(() => {
    if (isPresented) session.setInClass(true)
  }, [session, isPresented])
  const steps = lesson.questions.length
  const [progress, lastStep] = isPlaylist(lesson)
    ? [playlist.progress, playlist.end]
    : [lessons.progress, lessons.yourTurn]
  // The indicators would hint at the answer.
  const showsProperties = lesson.showsDetectorProperties && !(asked && phase === 'ask')
  // A lesson's closing exercise is a step, but the end of a playlist is not a stop.
  const segments = isPlaylist(lesson) ? lesson.questions : [...lesson.questions, lesson.practice]
  // Read from storage, so that a written answer follows other tabs.
  const work = useStored(() => storedWork(sheet))
  const { practice: practiceResult, practiceVersion: version } = work
  const earlierTask = describeEarlierPractice(texts, work.earlierPractice, messages)
  const firstPractice = describeFirstPractice(work, messages)
  const offersPractice = isFinished && lesson.practice.isOptional && practiceResult === ''
  const hasSelection = useViewState(run, ({ selected }) => selected !== null)
  const showsNode = hasSelection && !asked && !isFinished
  // One pair's chart counts false positives itself.
  const hasOwnCount = useViewState(
    run,
    ({ view, story }) => view === 'space-time' && story?.observer !== undefined,
  )
  const answers = work.answers.filter((_, i) => lesson.questions[i]?.form.kind !== 'none')
  // A custom lesson is not listed among the completed ones under its own name.
  const wasFinished = useStored(completedLessons).has(sheet.name) || !answers.includes(null)
  const offersAnswers = answers.length > 0 && !isPresented && (!asked || wasFinished)
  return (
    <div
      className={`lesson-place ${asked ? 'asking' : 'your-turn'}`}
      data-node-actions={showsNode}
      data-has-own-count={hasOwnCount}
      data-led
      ref={container}
      tabIndex={-1}
    >
      <ol className="lesson-steps" aria-label={question < steps ? progress(question + 1, steps) : lastStep}>
        {segments.map((_, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the steps of a lesson never change.
          <li key={i} className={stepClass(i, question)} />
        ))}
      </ol>
      {/* Where the lesson offers the sliders, another run is what it asks for. */}
      {isAway && (!isPractice || (asked && isOtherProtocol)) && (
        <div className="lesson-away" role="status">
          <p>{lessons.away}</p>
          <button type="button" onClick={session.returnToLesson}>
            {lessons.comeBack}
          </button>
        </div>
      )}
      {asked && text && !isOtherProtocol && step === 'stop' && (
        <StopCard question={asked} texts={text} session={session} state={state} />
      )}
      {asked && text && !isOtherProtocol && step === 'question' && (
        <QuestionCard
          key={question}
          run={run}
          question={asked}
          texts={text}
          session={session}
          state={state}
          stored={state.inClass ? null : (work.answers[question] ?? null)}
          earlier={work.earlier[question] ?? null}
        />
      )}
      {isFinished && (
        <>
          <h2 className="lesson-done">{`✓ ${lessons.finished}`}</h2>
          {texts.practice !== '' && !isPresented && !offersPractice && (
            <PracticeSummary
              run={run}
              practice={lesson.practice}
              modelAnswer={texts.modelAnswer}
              version={version}
              result={practiceResult}
            />
          )}
          {ending}
        </>
      )}
      {!asked && !isFinished && (
        <>
          <h2>{lastStep}</h2>
          <PracticeCard
            run={run}
            practice={lesson.practice}
            texts={texts}
            isPreparing={state.isPreparing}
            result={practiceResult}
            version={version}
            record={(result) => recordPractice(sheet, result)}
            recordSubmission={() => recordSubmission(sheet)}
            finish={() => finish(!isPresented && hasPractised(practiceResult))}
          />
        </>
      )}
      {!asked && !isPresented && firstPractice !== '' && (
        <p className="note lesson-earlier">{firstPractice}</p>
      )}
      {!asked && !isPresented && earlierTask.length > 0 && (
        <p className="note lesson-earlier">{earlierTask.join(messages.steps.space)}</p>
      )}
      {!isPresented && !isViewedAs && <MergeTable run={run} />}
      {showsNode && <SelectedNodePanel run={run} />}
      {showsProperties && !isViewedAs && <DetectorProperties run={run} />}
      {asked && <SelectedList run={run} />}
      {/* A link may open the answer before it is known. */}
      <PhaseFocus
        key={`${question} ${phase} ${phase === 'reveal' && !state.outcomes[question]} ${isFinished}`}
        card={container}
      />
      <div className="lesson-ends">
        {(question > 0 || (phase !== 'ask' && phasesOf(asked)[0] !== 'reveal')) && (
          <button type="button" className="quiet" onClick={session.back}>
            {offersPractice ? lessons.practice.oneMore : `‹ ${lessons.back}`}
          </button>
        )}
        {offersAnswers && (
          <CopyButton
            key={`${isFinished} ${practiceResult}`}
            label={lessons.copyAnswers}
            className="quiet"
            toText={sheet.toText}
          />
        )}
      </div>
    </div>
  )
}

interface StopProps {
  readonly question: Question
  readonly texts: QuestionText
  readonly session: LessonSession
  readonly state: LessonState
}

/** A playlist's stop that takes no answer: a caption, or a question that the class answers aloud. */
function StopCard({ question, texts, session, state }: StopProps) {
  const { lessons } = useMessages()
  const { phase } = state
  const phases = phasesOf(question)
  const heading = texts.question || texts.scene
  const label = (): string => {
    if (phase === 'run') return lessons.skipRun
    if (phase === 'ask' && phases.includes('run')) return lessons.run
    return phase !== 'why' && phases.includes('why') ? lessons.askWhy : lessons.next
  }
  return (
    <>
      <div className="lesson-stop" aria-live="polite">
        {texts.question !== '' && texts.scene !== '' && <p className="lesson-scene">{texts.scene}</p>}
        {heading !== '' && (
          <h2>
            <WholeWords>{keepUnits(heading)}</WholeWords>
          </h2>
        )}
        {state.outcomes[state.question]?.didHappen === false && phase !== 'ask' && (
          <p>{lessons.didNotHappen(question.lastRound)}</p>
        )}
        {phase === 'why' && <p className="lesson-why">{texts.why}</p>}
        {phase === 'why' && texts.source !== '' && <p className="note">{lessons.source(texts.source)}</p>}
      </div>
      <div className="lesson-foot">
        <button type="button" className="prime" onClick={session.next}>
          {label()}
        </button>
      </div>
    </>
  )
}

/**
 * Steps through the lesson with a presenter's remote (PageDown and PageUp, or the arrows). Returns a function that stops
 * listening.
 */
function listenToClicker(session: LessonSession): () => void {
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = lessonStepOf(event)
    if (step === 0 || event.target instanceof HTMLTextAreaElement) return
    // In the closing exercise, the remote steps the run instead.
    if (step > 0 && session.isOver()) return
    // Otherwise the panel would scroll.
    event.preventDefault()
    event.stopPropagation()
    const { inClass, phase, question, guesses } = session.get()
    if (step > 0) session.setInClass(true)
    // A student may have meant to scroll. Before their prediction is run as a vote, the card says that it would be.
    if (step > 0 && !inClass && phase === 'ask' && guesses[question]) return
    if (step > 0) session.next()
    else session.back()
  }
  window.addEventListener('keydown', onKeyDown, { capture: true })
  return () => window.removeEventListener('keydown', onKeyDown, { capture: true })
}

function stepClass(step: number, current: number): string | undefined {
  if (step === current) return 'now'
  return step < current ? 'past' : undefined
}

/** Mounts with each phase and moves the focus to the card, for screen reader and keyboard users. */
function PhaseFocus({ card }: { readonly card: RefObject<HTMLElement | null> }) {
  useEffect(() => {
    // A screen reader has read the card already, and may not read it again for the explanation.
    const target = card.current?.querySelector<HTMLElement>('.lesson-why[tabindex]') ?? card.current
    offerFocus(target)
    const find = (selectors: string) => card.current?.querySelector(selectors)
    const ending = find('.next-steps .prime, .next-steps .lesson-why, .lesson-stop .lesson-why')
    if (ending) return readFrom(ending, ending)
    card.current?.closest('.panel')?.scrollTo({ top: 0 })
    // On a phone the question is below the graph, and the student needs to see the graph now.
    window.scrollTo({ top: 0 })
    // With the explanation, the choices say what happened, and a phone needs the room.
    const choices = find('.past ~ .choice-guess:has(> .true):has(~ .lesson-why)')
    readFrom(
      choices ?? find('.lesson-happened, ol.order-guess, p:has(+ .lesson-answer)'),
      choices ?? find('.lesson-reply, .past ~ .number-guess'),
    )
  }, [card])
  return null
}
