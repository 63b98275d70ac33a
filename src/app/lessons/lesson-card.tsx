import { useEffect, useRef, useState } from 'react'
import type { Lesson } from '../../lessons/lesson.ts'
import type { LessonWords } from '../../lessons/lesson-text.ts'
import type { Run } from '../../run/run.ts'
import { useStore } from '../../ui/use-store.ts'
import { useLaterWords } from '../../ui/words.ts'
import { useLooks } from '../../views/use-run.ts'
import { answersInWords } from './answers.ts'
import { ChosenNode } from './chosen-node.tsx'
import { QuestionCard } from './question-card.tsx'
import type { Session } from './session.ts'

interface Props {
  readonly run: Run
  readonly lesson: Lesson
  readonly texts: LessonWords
  readonly session: Session
  finish(): void
}

/** Where the student is in the lesson, and the way on and back. */
export function LessonCard({ run, lesson, texts, session, finish }: Props) {
  const words = useLaterWords()
  const { lessons } = words
  const state = useStore(session, (now) => now)
  const { question, beat, isAway } = state
  const asked = lesson.questions[question]
  const said = texts.questions[question]
  const place = useRef<HTMLDivElement>(null)
  // Whoever listens or uses the keys is taken along from beat to beat.
  // biome-ignore lint/correctness/useExhaustiveDependencies: each beat takes the focus once.
  useEffect(() => {
    place.current?.focus({ preventScroll: true })
    const why = place.current?.querySelector('.lesson-why')
    if (why) why.scrollIntoView({ block: 'nearest' })
    else {
      place.current?.closest('.panel')?.scrollTo({ top: 0 })
      // On a phone the question stands below the picture, and now the picture is looked at.
      window.scrollTo({ top: 0 })
    }
  }, [question, beat])
  useEffect(() => listenToClicker(session), [session])
  const isPresented = useLooks(run, (looks) => looks.present)
  useEffect(() => {
    if (isPresented) session.lead(true)
  }, [session, isPresented])
  const steps = lesson.questions.length
  return (
    <div className={asked ? 'lesson-place asking' : 'lesson-place'} data-led ref={place} tabIndex={-1}>
      <ol
        className="lesson-steps"
        aria-label={question < steps ? lessons.progress(question + 1, steps) : lessons.yourTurn}
      >
        {[...lesson.questions, lesson.turn].map((_, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the steps of a lesson never change.
          <li key={i} className={i < question ? 'past' : i === question ? 'now' : undefined} />
        ))}
      </ol>
      {isAway && (
        <div className="lesson-away" role="status">
          <p>{lessons.away}</p>
          <button type="button" onClick={session.comeBack}>
            {lessons.comeBack}
          </button>
        </div>
      )}
      {asked && said ? (
        <QuestionCard
          key={question}
          run={run}
          question={asked}
          texts={said}
          session={session}
          state={state}
        />
      ) : (
        <>
          <h2>{lessons.yourTurn}</h2>
          <p>{texts.turn || lessons.tryAnything}</p>
          <div className="lesson-foot">
            <button type="button" className="prime" onClick={finish}>
              {lessons.finish}
            </button>
            <CopyButton text={answersInWords(lesson, texts, state, words)} />
          </div>
          <ChosenNode run={run} />
        </>
      )}
      <div className="lesson-ends">
        {(question > 0 || beat !== 'ask') && (
          <button type="button" className="quiet" onClick={session.back}>
            {`‹ ${lessons.back}`}
          </button>
        )}
        {asked && (
          <button type="button" className="quiet" title={lessons.printTitle} onClick={() => window.print()}>
            {lessons.print}
          </button>
        )}
      </div>
    </div>
  )
}

/** Puts what the student answered where it can be handed in from. */
function CopyButton({ text }: { readonly text: string }) {
  const { lessons } = useLaterWords()
  const [copied, setCopied] = useState(false)
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(text)
      setCopied(true)
    } catch {
      // Where the browser does not let the page copy, the answers still stand in the lesson.
      setCopied(false)
    }
  }
  return (
    <button type="button" className="quiet" onClick={() => void copy()}>
      <span role="status">{copied ? lessons.copied : lessons.copyAnswers}</span>
    </button>
  )
}

/** The two keys of a presenter's remote lead a class through the beats. */
function listenToClicker(session: Session): () => void {
  const hear = (event: KeyboardEvent): void => {
    if (event.key !== 'PageDown' && event.key !== 'PageUp') return
    // At the end one tries it oneself, and the clicker leads the run.
    if (event.key === 'PageDown' && session.isOver()) return
    // Otherwise the panel would scroll.
    event.preventDefault()
    event.stopPropagation()
    session.lead(true)
    if (event.key === 'PageDown') session.next()
    else session.back()
  }
  window.addEventListener('keydown', hear, { capture: true })
  return () => window.removeEventListener('keydown', hear, { capture: true })
}
