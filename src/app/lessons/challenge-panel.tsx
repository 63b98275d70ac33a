/** The side panel of a challenge: its goal, the student's progress and a hint. */
import { useEffect, useMemo, useState } from 'react'
import type { Challenge } from '../../lessons/challenge.ts'
import { CHALLENGES } from '../../lessons/challenges/registry.ts'
import type { ScenarioTrace } from '../../lessons/lesson.ts'
import { fillFigures } from '../../lessons/lesson-text.ts'
import { runOthers } from '../../session/other-runs.ts'
import type { Run } from '../../session/session.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { useMessages } from '../../ui/messages.ts'
import { usePlayer, useRun } from '../../views/use-run.ts'
import { shareRequest } from '../playground/share/share-request.ts'
import { navigate } from '../route.ts'
import { LessonHeader, SelectedNodePanel } from './panel-parts.tsx'
import { CHALLENGE_PREFIX, markCompleted } from './progress.ts'
import { useChallengeRun } from './use-challenge-run.ts'
import './lesson-panel.css'

interface Props {
  readonly run: Run
  /** The challenge's name. It may come from a link, and so be unknown. */
  readonly name: string
  close(): void
}

/** Opens the named challenge, or closes the panel if there is none. */
export function ChallengePanel({ run, name, close }: Props) {
  const challenge = CHALLENGES.find((one) => one.name === name)
  useEffect(() => {
    if (!challenge) navigate({}, { replace: true })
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
  const { lessons, challengeMessages } = messages
  const { challenges: t } = lessons
  const text = challengeMessages[challenge.name]
  const title = text?.title ?? ''
  const initialActions = useChallengeRun(run, challenge, { title, home: lessons.home })
  const { played, reachedTick, withstands } = useGoal(run, challenge, initialActions !== null)
  const isWon = reachedTick !== null && withstands === true
  useEffect(() => {
    if (isWon) markCompleted(CHALLENGE_PREFIX + challenge.name)
  }, [challenge, isWon])
  const statusText = (): string => {
    if (reachedTick === null) return challenge.par === 0 ? t.notYetSet : t.notYet(challenge.par)
    if (withstands === null) return t.comparing
    if (!withstands) return text?.tooMuch ?? ''
    const round = Math.ceil(reachedTick / run.trace.ticksPerRound)
    return t.won(round, played.scenario.actions.length - (initialActions ?? 0))
  }
  return (
    <section className="lesson" aria-label={title}>
      <LessonHeader title={t.one} leave={t.leave} close={close} />
      <div className="lesson-place">
        <h2>{title}</h2>
        <p>{text?.goal}</p>
        <p role="status" className={isWon ? 'lesson-happened' : 'note'}>
          {statusText()}
        </p>
        {challenge.figures && text?.soFar && (
          <p>{fillFigures(text.soFar, challenge.figures(played), messages)}</p>
        )}
        {isWon && (
          <button type="button" className="prime" onClick={() => shareRequest.set({ subject: 'run' })}>
            {messages.dialogs.share}
          </button>
        )}
        <details>
          <summary>{t.hint}</summary>
          <p>{text?.hint}</p>
        </details>
        <button type="button" onClick={() => void run.load(challenge.scenario)}>
          {t.again}
        </button>
        <SelectedNodePanel run={run} />
      </div>
    </section>
  )
}

/** The progress of a challenge in the current run. */
export interface ChallengeProgress {
  readonly played: ScenarioTrace
  /** The tick at which the goal was reached; null until the cursor gets there. */
  readonly reachedTick: number | null
  /** Whether the control run avoids the goal: true if there is no control run, null while it is pending. */
  readonly withstands: boolean | null
}

/** Marks the goal on the timeline and stops playback there. The goal is not checked until `began` is true. */
function useGoal(run: Run, challenge: Challenge, began: boolean): ChallengeProgress {
  const scenario = useRun(run, (state) => state.scenario)
  const settled = usePlayer(run, (state) => state.settledRounds)
  const cursorTick = usePlayer(run, (state) => state.cursorTick)
  // biome-ignore lint/correctness/useExhaustiveDependencies: any newly settled round may reach the goal.
  const played = useMemo(() => ({ scenario, trace: run.trace }), [run, scenario, settled])
  const goal = useMemo(() => (began ? challenge.goal(played) : null), [challenge, played, began])
  const goalTick = goal?.tick ?? null
  const stopTick = goal?.isReached ? goal.tick : null
  const isAtGoal = stopTick !== null && cursorTick >= stopTick
  const reachedTick = isAtGoal ? stopTick : null
  useEffect(() => run.viewState.set({ goal: goalTick }), [run, goalTick])
  // Release the hold once the cursor is at the goal.
  useEffect(() => run.player.hold(isAtGoal ? null : stopTick), [run, stopTick, isAtGoal])
  return { played, reachedTick, withstands: useControlRun(run, challenge, scenario, reachedTick) }
}

/** A browser may terminate a worker, but hardly this many times in a row. */
const MAX_ATTEMPTS = 4

/**
 * Replays the student's actions up to `tick` with the challenge's control parameters. Returns whether that
 * run avoids the goal, or null while it is pending. Returns true if the challenge has no control run.
 */
function useControlRun(run: Run, challenge: Challenge, scenario: Scenario, tick: number | null) {
  const { controlParams } = challenge
  const [withstands, setWithstands] = useState<boolean | null>(null)
  useEffect(() => {
    setWithstands(null)
    if (!controlParams || tick === null) return
    const control = { ...scenario, params: { ...scenario.params, ...controlParams } }
    const rounds = Math.ceil(tick / scenario.params.ticksPerRound)
    const onResult = (played: ScenarioTrace): void =>
      setWithstands(challenge.goal(played)?.isReached !== true)
    let cancel = (): void => undefined
    const attempt = (remaining: number): void => {
      if (remaining > 0)
        cancel = runOthers([control], run.registry, rounds, onResult, () => attempt(remaining - 1))
    }
    attempt(MAX_ATTEMPTS)
    return () => cancel()
  }, [run, challenge, controlParams, scenario, tick])
  return controlParams ? withstands : true
}
