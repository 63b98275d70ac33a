/** The side panel of a challenge: its goal, the student's progress and a hint. */
import './lesson-panel.css'
import { useEffect } from 'react'
import type { Challenge } from '../../lessons/challenge.ts'
import { CHALLENGES } from '../../lessons/challenges/registry.ts'
import { fillFigures } from '../../lessons/lesson-text.ts'
import type { Run } from '../../run/run.ts'
import { useMessages } from '../../ui/words.ts'
import { runLink } from '../door/door.ts'
import { ShareLink } from '../share/share-link.tsx'
import { SelectedNodePanel } from './chosen-node.tsx'
import { CHALLENGE_PREFIX, markCompleted } from './done.ts'
import { LessonHeader } from './lesson-head.tsx'
import { useChallengeRun } from './use-challenge-run.ts'
import { useGoal } from './use-goal.ts'

interface Props {
  readonly run: Run
  /** The challenge's name. It may come from a link, and so be unknown. */
  readonly name: string
  close(): void
}

/** Opens the named challenge, or closes the panel if there is none. */
export function ChallengePanel({ run, name, close }: Props) {
  const challenge = CHALLENGES.find((one) => one.name === name)
  // biome-ignore lint/correctness/useExhaustiveDependencies: an unknown name closes the panel only once.
  useEffect(() => {
    if (!challenge) close()
  }, [challenge])
  return challenge ? <OpenChallenge run={run} challenge={challenge} close={close} /> : null
}

interface OpenProps {
  readonly run: Run
  readonly challenge: Challenge
  close(): void
}

function OpenChallenge({ run, challenge, close }: OpenProps) {
  const messages = useMessages()
  const { lessons, challengeWords } = messages
  const { challenges: words } = lessons
  const text = challengeWords[challenge.name]
  const title = text?.title ?? ''
  const initialActions = useChallengeRun(run, challenge, { title, home: lessons.home })
  const { played, reachedTick, withstands } = useGoal(run, challenge, initialActions !== null)
  const isWon = reachedTick !== null && withstands === true
  useEffect(() => {
    if (isWon) markCompleted(CHALLENGE_PREFIX + challenge.name)
  }, [challenge, isWon])
  const statusText = (): string => {
    if (reachedTick === null) return challenge.par === 0 ? words.notYetSet : words.notYet(challenge.par)
    if (withstands === null) return words.comparing
    if (!withstands) return text?.tooMuch ?? ''
    const round = Math.ceil(reachedTick / run.trace.ticksPerRound)
    return words.won(round, played.scenario.actions.length - (initialActions ?? 0))
  }
  const link = isWon ? runLink(run) : null
  return (
    <section className="lesson" aria-label={title}>
      <LessonHeader title={words.one} leave={words.leave} close={close} />
      <div className="lesson-place">
        <h2>{title}</h2>
        <p>{text?.goal}</p>
        <p role="status" className={isWon ? 'lesson-happened' : 'note'}>
          {statusText()}
        </p>
        {challenge.figures && text?.soFar && (
          <p>{fillFigures(text.soFar, challenge.figures(played), messages)}</p>
        )}
        {link?.ok && <ShareLink link={link.value} />}
        <details>
          <summary>{words.hint}</summary>
          <p>{text?.hint}</p>
        </details>
        <button type="button" onClick={() => void run.load(challenge.scenario)}>
          {words.again}
        </button>
        <SelectedNodePanel run={run} />
      </div>
    </section>
  )
}
