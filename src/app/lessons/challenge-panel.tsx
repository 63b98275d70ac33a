/** The side panel of a challenge: its goal, the student's progress and a hint. */
import { useEffect, useMemo, useRef, useState } from 'react'
import type { Challenge, Miss } from '../../lessons/challenge.ts'
import { CHALLENGES } from '../../lessons/challenges/registry.ts'
import type { ScenarioTrace } from '../../lessons/lesson.ts'
import { fillFigures, keepUnits } from '../../lessons/lesson-text.ts'
import { runTimeBase } from '../../model/simulated/actual-state.ts'
import { usePlayer, useRun, useViewState } from '../../model/use-run.ts'
import { runOthers } from '../../session/other-runs.ts'
import type { Run } from '../../session/session.ts'
import { roundOf } from '../../sim/core/clock.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { useMessages } from '../../ui/messages.ts'
import { shareRequest } from '../playground/share/share-request.ts'
import { navigate } from '../route.ts'
import { bringIntoView } from './in-sight.tsx'
import { LessonHeader, SelectedNodePanel } from './panel-parts.tsx'
import { CHALLENGE_PREFIX, markCompleted } from './progress.ts'
import { restartChallenge, useChallengeRun } from './use-challenge-run.ts'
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
  const hasSelection = useViewState(run, ({ selected }) => selected !== null)
  const { lessons, challengeMessages } = messages
  const { challenges: t } = lessons
  const text = challengeMessages[challenge.name]
  const title = text?.title ?? ''
  const initialActions = useChallengeRun(run, challenge, { title, home: lessons.home })
  const { played, reachedTick, withstands, miss } = useGoal(run, challenge, initialActions)
  const isWon = reachedTick !== null && withstands === true
  useEffect(() => {
    if (isWon) markCompleted(CHALLENGE_PREFIX + challenge.name)
  }, [challenge, isWon])
  const place = useRef<HTMLDivElement>(null)
  // While an attempt goes on, the graph matters more than the comment on it.
  const isOver = isWon || miss?.isFinal === true
  useEffect(() => {
    if (isOver) bringIntoView(place.current?.querySelector('.lesson-go-to, .lesson-why'))
  }, [isOver])
  const statusText = (): string => {
    if (miss) {
      const reason = fillFigures(text?.misses[miss.condition] ?? '', miss.figures, messages)
      return `${miss.isFinal ? t.failed : t.unmet} ${reason}`
    }
    if (reachedTick === null) return challenge.par === 0 ? t.notYetSet : t.notYet(challenge.par)
    if (withstands === null) return t.comparing
    if (!withstands) return text?.tooMuch ?? ''
    const round = Math.ceil(reachedTick / run.trace.ticksPerRound)
    return t.won(round, played.scenario.actions.length - (initialActions ?? 0))
  }
  const unwonClass = miss ? 'lesson-away' : 'note'
  return (
    <section className="lesson" aria-label={title}>
      <LessonHeader title={t.one} leave={t.leave} close={close} />
      <div className="lesson-place" data-node-actions={hasSelection} ref={place}>
        <h2>{title}</h2>
        <p>{text?.goal}</p>
        <p role="status" className={isWon ? 'lesson-happened' : unwonClass}>
          {keepUnits(statusText())}
        </p>
        {miss && <GoToMiss run={run} miss={miss} />}
        {isWon && (
          <p className="lesson-why">
            <strong>{t.why}</strong>
            {text?.why}
          </p>
        )}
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
        <button type="button" onClick={() => void restartChallenge(run, challenge)}>
          {t.again}
        </button>
        <SelectedNodePanel run={run} />
      </div>
    </section>
  )
}

/** Jumps to the moment at which a condition failed, and selects the node that it is about. */
function GoToMiss({ run, miss: { tick, figures } }: { readonly run: Run; readonly miss: Miss }) {
  const { challenges: t } = useMessages().lessons
  if (tick === null) return null
  const jump = (): void => {
    const node = figures.observer ?? figures.node
    if (node) run.viewState.dispatch({ type: 'select', node: node.value })
    void run.player.seek(tick)
  }
  return (
    <button type="button" className="lesson-go-to" onClick={jump}>
      {t.goTo(roundOf(tick, runTimeBase(run)))}
    </button>
  )
}

/** The progress of a challenge in the current run. */
interface ChallengeProgress {
  readonly played: ScenarioTrace
  /** The tick at which the goal was reached; null until the cursor gets there. */
  readonly reachedTick: number | null
  /** Whether the control run avoids the goal: true if there is no control run, null while it is pending. */
  readonly withstands: boolean | null
  /** The condition that the run does not meet. A final one is null until the cursor gets there. */
  readonly miss: Miss | null
}

/**
 * Marks the goal on the timeline, and stops playback there or where the attempt fails for good. The goal is not
 * checked while `initialActions` is null.
 */
function useGoal(run: Run, challenge: Challenge, initialActions: number | null): ChallengeProgress {
  const began = initialActions !== null
  const scenario = useRun(run, (state) => state.scenario)
  const settled = usePlayer(run, (state) => state.settledRounds)
  const cursorTick = usePlayer(run, (state) => state.cursorTick)
  // The trace grows in place, so its length is part of the snapshot: any new round may reach the goal.
  const played = useMemo(() => ({ scenario, trace: run.trace, settled }), [run, scenario, settled])
  const goal = useMemo(() => (began ? challenge.goal(played) : null), [challenge, played, began])
  const goalTick = goal?.tick ?? null
  // Before the first action there is no attempt to comment on, and the panel says how to begin.
  const isAttempt = goal?.miss?.isFinal || challenge.par === 0 || scenario.actions.length !== initialActions
  const miss = (isAttempt && goal?.miss) || null
  const failedTick = miss?.isFinal ? miss.tick : null
  const stopTick = goal?.isReached ? goal.tick : failedTick
  const isAtStop = stopTick !== null && cursorTick >= stopTick
  const reachedTick = goal?.isReached && isAtStop ? stopTick : null
  useEffect(() => run.viewState.set({ goal: goalTick }), [run, goalTick])
  // Release the hold once the cursor is there.
  useEffect(() => run.player.hold(isAtStop ? null : stopTick), [run, stopTick, isAtStop])
  const withstands = useControlRun(run, challenge, scenario, reachedTick)
  return { played, reachedTick, withstands, miss: stopTick === null || isAtStop ? miss : null }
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
