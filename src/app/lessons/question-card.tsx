import { type Answer, isWhole, type Question } from '../../lessons/lesson.ts'
import { type QuestionWords, say } from '../../lessons/lesson-text.ts'
import type { Run } from '../../run/run.ts'
import { useLaterWords } from '../../ui/words.ts'
import { useRefresh } from '../../views/use-refresh.ts'
import { AnyGuess } from './guess/any-guess.tsx'
import { Tally } from './guess/tally.tsx'
import type { SessionState } from './session/stage.ts'
import type { Session } from './session.ts'
import { OTHER_RUNS, useOtherRuns } from './use-other-runs.ts'

interface Props {
  readonly run: Run
  readonly question: Question
  readonly texts: QuestionWords
  readonly session: Session
  readonly state: SessionState
}

/** One question through its beats. What is asked stays where it is; below it the guess becomes what happened, and why. */
export function QuestionCard({ run, question, texts, session, state }: Props) {
  useRefresh(run)
  const words = useLaterWords()
  const { lessons } = words
  const { beat, inClass, isAway } = state
  const guess = state.guesses[state.question] ?? null
  const said = state.outcomes[state.question] ?? null
  const outcome = said?.didHappen ? said : null
  const isOver = beat === 'reveal' || beat === 'why'
  const showsOthers = isOver && question.claim.ofHundred > 0
  const others = useOtherRuns(run, question, showsOthers)
  return (
    <>
      {beat === 'ask' && <p className="lesson-scene">{texts.scene}</p>}
      <h2 className={isOver ? 'past' : undefined}>{texts.question}</h2>
      {isOver && outcome && texts.happened !== '' && (
        <p className="lesson-happened">{say(texts.happened, outcome.figures, words)}</p>
      )}
      {isOver && said?.didHappen === false && (
        <p className="lesson-happened">{lessons.didNotHappen(question.lastRound)}</p>
      )}
      {beat === 'why' && texts.why !== '' && (
        <div className="lesson-why">
          <h3>{lessons.because}</h3>
          <p>{texts.why}</p>
          {texts.source !== '' && <p className="note">{lessons.source(texts.source)}</p>}
        </div>
      )}
      {beat === 'ask' && inClass ? <p className="lesson-hands">{lessons.hands}</p> : null}
      <AnyGuess
        run={run}
        form={question.form}
        texts={texts}
        guess={guess}
        truth={
          beat === 'ask' || isAway ? null : isOver ? (outcome?.answer ?? null) : soFar(run, question, beat)
        }
        isOver={isOver}
        others={others}
        showsOthers={showsOthers}
        change={beat === 'ask' ? session.guess : null}
      />
      {showsOthers && (
        <p className="note">
          <Tally longest={lessons.others(OTHER_RUNS)}>
            {others.length > 0 && lessons.others(others.length)}
          </Tally>
        </p>
      )}
      <Ways
        // A press that was meant for the button of one beat must not reach that of the next.
        key={beat}
        session={session}
        state={state}
        hasGuess={isWhole(question.form, guess)}
        hasWhy={texts.why !== ''}
      />
    </>
  )
}

/** What has happened up to what is drawn, where that can be said of a part of the run. */
function soFar(run: Run, question: Question, beat: SessionState['beat']): Answer | null {
  if (!question.grows || beat === 'stopped') return null
  return question.answer({ scenario: run.store.get().scenario, trace: run.trace }, Math.floor(run.frame.tick))
}

interface WaysProps {
  readonly session: Session
  readonly state: SessionState
  readonly hasGuess: boolean
  /** A teacher may leave it to the class to find out why. */
  readonly hasWhy: boolean
}

/** The way on from each beat; there is always one, and it is always in the same place. */
function Ways({ session, state: { beat, inClass }, hasGuess, hasWhy }: WaysProps) {
  const { lessons } = useLaterWords()
  if (beat === 'run')
    return (
      <div className="lesson-foot">
        <p role="status">{lessons.running}</p>
        <button type="button" className="quiet" onClick={session.next}>
          {lessons.skipRun}
        </button>
      </div>
    )
  const goOn = (): void => {
    session.next()
    if (beat === 'reveal' && !hasWhy) session.next()
  }
  const names = {
    ask: inClass && !hasGuess ? lessons.runClass : lessons.run,
    stopped: lessons.showAnswer,
    reveal: hasWhy ? lessons.askWhy : lessons.next,
    why: lessons.next,
  }
  return (
    <div className="lesson-foot" data-beat={beat}>
      {beat === 'stopped' && <p>{lessons.stopped}</p>}
      <button
        type="button"
        className="prime"
        disabled={beat === 'ask' && !hasGuess && !inClass}
        onClick={goOn}
      >
        {names[beat]}
      </button>
      {beat === 'ask' && !hasGuess && !inClass && (
        <button type="button" className="quiet" onClick={session.next}>
          {lessons.skip}
        </button>
      )}
    </div>
  )
}
