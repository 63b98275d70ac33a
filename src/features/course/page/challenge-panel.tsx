/** The side panel of a challenge: its goal, its controls, the student's progress and a hint. */

import { useEffect, useEffectEvent, useRef } from 'react'
import { usePage } from '../../../app/page.ts'
import { createMenuDefaults } from '../../../app/playground/faults/menu-defaults.ts'
import { useShellPreparing } from '../../../app/shell-mode.ts'
import type { ChallengeText } from '../../../locales/types.ts'
import { runTimeBase } from '../../../model/simulated/actual-state.ts'
import { usePlayer, useRun, useViewState } from '../../../model/use-run.ts'
import type { RunHandle } from '../../../session/session.ts'
import { roundOf } from '../../../sim/core/time/clock.ts'
import { PHONE_UPRIGHT } from '../../../ui/layouts.ts'
import { useMessages } from '../../../ui/messages.ts'
import type { Challenge, Explanation, Miss } from '../challenge.ts'
import { CHALLENGES } from '../challenges/registry.ts'
import { fillFigures, keepUnits } from '../lesson-text.ts'
import { CHALLENGE_CARD, CHALLENGE_TEXTS } from '../messages/challenges.ts'
import { ChallengeActions } from './challenge-actions.tsx'
import { restartScenario } from './challenge-restart.ts'
import { BudgetMeter, ChallengeSliders } from './challenge-settings.tsx'
import { memberOf, viewOfMiss } from './challenge-topic.ts'
import { bringIntoView } from './in-sight.tsx'
import { applyEvidence } from './lesson-evidence.ts'
import { NextSteps } from './next-steps.tsx'
import { LessonHeader, type LessonPanelProps, SelectedNodePanel } from './panel-parts.tsx'
import { CHALLENGE_PREFIX, markCompleted } from './progress.ts'
import { restartChallenge, useChallengeRun } from './use-challenge-run.ts'
import { useGoal } from './use-goal.ts'
import './lesson-panel.css'
import './challenge-card.css'

/** Opens the named challenge, or closes the panel if there is none. */
export function ChallengePanel({ run, name }: LessonPanelProps) {
  const page = usePage()
  const challenge = CHALLENGES.find((one) => one.name === name)
  useEffect(() => {
    if (!challenge) page.route.navigate({}, { replace: true })
  }, [page, challenge])
  return challenge ? <OpenChallenge key={name} run={run} challenge={challenge} /> : null
}

interface OpenProps extends Omit<LessonPanelProps, 'name'> {
  readonly challenge: Challenge
}

function OpenChallenge({ run, challenge }: OpenProps) {
  const page = usePage()
  const messages = useMessages()
  const hasSelection = useViewState(run, ({ selected }) => selected !== null)
  const { lessons, language } = messages
  const { challenges: t } = lessons
  const { space } = messages.steps
  const text = CHALLENGE_TEXTS[language][challenge.name]
  const title = messages.challengeTitles[challenge.name]?.title ?? ''
  const isLoaded = useChallengeRun(run, challenge, title, { keepsAttempt: true })
  useShellPreparing(!isLoaded)
  useTopic(run, challenge, isLoaded)
  useMenuDefaults(challenge)
  useGraphInSight(run)
  const { goal, spent, actions, withstands, controlFigures } = useGoal(run, challenge, isLoaded)
  const reachedTick = goal?.isReached ? goal.tick : null
  const isWon = reachedTick !== null && withstands === true
  // Before the first action there is no attempt to comment on.
  const hasPlayed = usePlayer(run, ({ cursorTick }) => cursorTick > (challenge.startTick ?? 0))
  const needsNoAction = challenge.sliders !== undefined || typeof goal?.tick === 'number'
  const isUnderWay = actions > 0 || (hasPlayed && needsNoAction)
  const miss = goal?.miss?.isFinal || isUnderWay ? goal?.miss : undefined
  const isLost = miss?.isFinal === true || (reachedTick !== null && withstands === false)
  const explanation = isWon ? goal?.explanation : undefined
  const onWin = useEffectEvent(() => {
    markCompleted(page, CHALLENGE_PREFIX + challenge.name)
    run.viewState.dispatch({ type: 'select', node: null })
    // An action can leave the cursor within the tick that reaches the goal.
    if (reachedTick !== null && run.player.store.get().cursorTick < reachedTick)
      void run.player.seek(reachedTick)
    if (explanation) void applyEvidence(run, explanation.evidence)
  })
  // A slider can lead from one winning run straight to another, which has its own picture.
  const winningRun = explanation && JSON.stringify(explanation.figures)
  useEffect(() => {
    if (winningRun) onWin()
  }, [winningRun])
  const place = useRef<HTMLDivElement>(null)
  // While an attempt goes on, the graph matters more than the comment on it.
  useEffect(() => {
    // On a phone, the whole explanation would push its picture out of sight.
    const result = matchMedia(PHONE_UPRIGHT).matches ? '.lesson-happened' : '.lesson-why'
    if (isWon || isLost) bringIntoView(place.current?.querySelector(isWon ? result : '.lesson-again'))
  }, [isWon, isLost])
  const statusText = (): string => {
    if (miss) {
      const reason = fillFigures(text?.misses[miss.condition] ?? '', miss.figures, messages)
      return (miss.isFinal ? t.failed : t.unmet) + space + reason
    }
    if (reachedTick === null) return t.unmet
    if (withstands === null) return t.comparing
    if (!withstands) return t.failed + space + text?.tooMuch
    return t.won(roundOf(reachedTick, runTimeBase(run)), actions)
  }
  const unwonClass = isLost ? 'lesson-away' : 'note'
  const restart = (): void => {
    const scenario = restartScenario(challenge, run.store.get().wantedScenario, run.registry)
    void restartChallenge(run, challenge, scenario)
  }
  const again = (
    <button
      type="button"
      // A slider runs the attempt again by itself.
      className={isLost && !challenge.sliders ? 'lesson-again prime' : 'lesson-again'}
      onClick={restart}
    >
      {t.again}
    </button>
  )
  return (
    <section className="lesson challenge" aria-label={title}>
      <LessonHeader title={t.one} leave={t.leave} close={() => page.route.navigate({})} />
      <div className="lesson-place" data-node-actions={hasSelection} ref={place}>
        <h2>{title}</h2>
        <p>{text?.goal}</p>
        {isLoaded && challenge.offers && (
          <ChallengeActions
            run={run}
            lesson={CHALLENGE_PREFIX + challenge.name}
            offers={challenge.offers}
            isUsedUp={challenge.takesOneFault === true && actions > 0}
            isLost={isLost}
            hidden={isWon}
          />
        )}
        {isLoaded && challenge.sliders && (
          <ChallengeSliders run={run} ranges={challenge.sliders} isWon={isWon} isLost={isLost} />
        )}
        {challenge.budget && <BudgetMeter spent={spent ?? 0} limit={challenge.budget.limit} />}
        <p aria-live="polite" aria-atomic="true" className={isWon ? 'lesson-happened' : unwonClass}>
          {keepUnits(statusText())}
        </p>
        {!isWon && (
          <div className="challenge-retry">
            {again}
            {miss && <GoToMiss run={run} miss={miss} />}
          </div>
        )}
        {isWon && controlFigures && <p>{fillFigures(text?.withstood ?? '', controlFigures, messages)}</p>}
        {explanation && text && <WhyItWorks text={text} explanation={explanation} />}
        {isWon ? (
          <>
            <NextSteps after={CHALLENGE_PREFIX + challenge.name} />
            <button type="button" onClick={() => page.open({ kind: 'share', content: 'run' })}>
              {messages.dialogs.share}
            </button>
            {again}
          </>
        ) : (
          <details>
            <summary>{t.hint}</summary>
            <p>{text?.hint}</p>
            <details>
              <summary>{t.solution}</summary>
              <p>{text?.solution}</p>
            </details>
          </details>
        )}
        <SelectedNodePanel run={run} />
      </div>
    </section>
  )
}

function WhyItWorks({
  text,
  explanation,
}: {
  readonly text: ChallengeText
  readonly explanation: Explanation
}) {
  const messages = useMessages()
  const card = CHALLENGE_CARD[messages.language]
  const { reasons, prices = [], figures } = explanation
  const paragraph = (keys: readonly string[], sentences: ChallengeText['price']): string =>
    keys.map((key) => fillFigures(sentences?.[key] ?? '', figures, messages)).join(messages.steps.space)
  return (
    <div className="lesson-why">
      <strong>{messages.lessons.challenges.why}</strong>
      <p>{paragraph(reasons, text.why)}</p>
      {prices.length > 0 && (
        <>
          <strong>{card.price}</strong>
          <p>{paragraph(prices, text.price)}</p>
        </>
      )}
    </div>
  )
}

/** Jumps to the moment at which a condition failed, and turns to the nodes that it is about. */
function GoToMiss({ run, miss }: { readonly run: RunHandle; readonly miss: Miss }) {
  const { challenges: t } = useMessages().lessons
  const { tick } = miss
  if (tick === null) return null
  const jump = (): void => {
    run.viewState.load(viewOfMiss(miss))
    void run.player.seek(tick)
    // On a phone the graph may have scrolled out of sight.
    scrollTo(0, 0)
  }
  return (
    <button type="button" onClick={jump}>
      {t.goTo}
    </button>
  )
}

function useMenuDefaults({ menuDefaults }: Challenge): void {
  const page = usePage()
  useEffect(() => {
    const defaults = page.feature(createMenuDefaults)
    defaults.current = menuDefaults
    return () => {
      defaults.current = undefined
    }
  }, [page, menuDefaults])
}

/** On a phone, the student has scrolled down to the controls by the time the run plays. */
function useGraphInSight(run: RunHandle): void {
  const isPlaying = usePlayer(run, ({ playing }) => playing)
  useEffect(() => {
    if (isPlaying) scrollTo(0, 0)
  }, [isPlaying])
}

/** An action, or new settings, would turn the page away from the member or the update that the attempt is about. */
function useTopic(run: RunHandle, challenge: Challenge, isLoaded: boolean): void {
  const scenario = useRun(run, (state) => state.scenario)
  useEffect(() => {
    if (!isLoaded) return
    const { followed } = challenge.viewState
    const focus = memberOf(challenge, scenario)
    if (followed) run.viewState.load({ followed })
    else if (focus !== null) run.viewState.load({ focus, topic: 'member' })
  }, [run, challenge, scenario, isLoaded])
}
