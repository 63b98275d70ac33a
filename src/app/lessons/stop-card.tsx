/** A playlist's stop that takes no answer: a caption, or a question that the class answers aloud. */
import type { Question } from '../../lessons/lesson.ts'
import { keepUnits, type QuestionText } from '../../lessons/lesson-text.ts'
import { useMessages } from '../../ui/messages.ts'
import type { LessonSession } from './lesson-session.ts'
import { type LessonState, phasesOf } from './lesson-state.ts'

interface Props {
  readonly question: Question
  readonly texts: QuestionText
  readonly session: LessonSession
  readonly state: LessonState
}

export function StopCard({ question, texts, session, state }: Props) {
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
        {heading !== '' && <h2>{keepUnits(heading)}</h2>}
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
