/** The stops of a playlist: how a moment of a run becomes one, and how a stop that is half edited is completed. */

import { withCurrentComparison } from '../../../../migrations/comparisons.ts'
import { pageSettings } from '../../../../session/page-parts.ts'
import { writeSpeed } from '../../../../session/player/player-state.ts'
import { divergence } from '../../../../session/recording/divergence.ts'
import type { Run, RunHandle } from '../../../../session/session.ts'
import { steppingOf } from '../../../../session/share/link.ts'
import { explicitMember } from '../../../../session/topic/topic-reducer.ts'
import { COMPARE, compactViewState } from '../../../../session/view-state.ts'
import { sameScenario } from '../../../../sim/core/same-scenario.ts'
import { withoutDefaults } from '../../../../sim/core/scenario.ts'
import { type AnswerFormJson, DISPLAY_KEYS, type QuestionJson } from '../../lesson-file.ts'
import { parseScenario } from '../lesson-state.ts'
import { snapshotOf } from './snapshot.ts'

/** A stop in the editor. Its texts and answers may be empty. */
export interface Stop extends QuestionJson {
  readonly id: number
}

/** What a stop records of the page. */
export type Moment = Pick<QuestionJson, 'scenario' | 'asked' | 'answered' | 'view' | 'display'>

/** A class would wait too long for a moment that is further away, so its stop jumps there instead. */
const MAX_SECONDS_TO_PLAY = 30

/** Returns the last position of a stop that is known without running it. */
export function endOf({ asked, answered }: Moment): number {
  return typeof answered === 'number' ? answered : asked
}

/** Records the run at its cursor. If it continues the `previous` stop's run, the new stop plays on from there. */
export function captureMoment(run: Run, previous: Moment | undefined, snapshot = snapshotOf(run)): Moment {
  const { scenario, viewState, topic } = snapshot
  const { cursorTick, roundsPerSecond } = snapshot.player
  const stepping = steppingOf(snapshot.player)
  // A comparison that is kept but not shown would start a second cluster for nothing.
  const twin = viewState.view === COMPARE ? viewState.twin : null
  // The stop's text may name the accused member, so the page must not pick another.
  const isAboutAccused = explicitMember(viewState) === null && topic.member === viewState.accused
  const shown = compactViewState({ ...viewState, twin, ...(isAboutAccused && { focus: viewState.accused }) })
  const start = previous ? Math.ceil(endOf(previous)) : cursorTick
  const fork = previous ? divergence(parseScenario(previous, run), scenario, run.registry.faults) : null
  const rounds = (cursorTick - start) / scenario.params.ticksPerRound
  // Less than a round is not worth a press of the clicker.
  const continues =
    rounds >= 1 && (fork === null || fork >= start) && rounds / roundsPerSecond <= MAX_SECONDS_TO_PLAY
  return {
    scenario: withoutDefaults(scenario, run.registry),
    // Playback cannot stop at a merge, which lies between two ticks.
    ...(continues && Number.isInteger(cursorTick)
      ? { asked: start, answered: cursorTick }
      : { asked: cursorTick }),
    view: viewState.view,
    display: {
      speed: writeSpeed(roundsPerSecond) ?? roundsPerSecond,
      ...(stepping && { stepping }),
      ...Object.fromEntries(DISPLAY_KEYS.filter((key) => key in shown).map((key) => [key, shown[key]])),
    },
  }
}

/** Goes to a stop's moment, to look at it or to work on from there. The run that was showing stays as a branch. */
export async function showMoment(run: RunHandle, stop: Moment): Promise<void> {
  const scenario = parseScenario(stop, run)
  const { branches, branch } = run.saved()
  const same = branches.filter((one) => sameScenario(one.scenario, scenario))
  const found = same.find(({ id }) => id === branch) ?? same[0]
  if (found) await run.switchBranch(found.id)
  else if (!(await run.load(scenario)).ok) return
  const { speed: _, stepping, ...display } = stop.display ?? {}
  const now = run.viewState.get()
  // A stop does not inherit presentation mode.
  const { present: _present, ...page } = pageSettings(now)
  const shown = withCurrentComparison({ ...display, view: stop.view ?? 'graph' }, scenario)
  run.viewState.open({ ...shown, ...page, clicker: now.clicker })
  await run.player.seek(endOf(stop))
  run.resumeStepping(endOf(stop), stepping)
}

/** Returns the change that gives a stop other ticks. With another end, it no longer ends on its step. */
export function withRange(stop: Moment, asked: number, end: number): Partial<QuestionJson> {
  if (typeof stop.answered === 'object') return { asked }
  const { stepping, ...display } = stop.display ?? {}
  return {
    asked,
    answered: end > asked ? end : undefined,
    ...(stepping && end !== endOf(stop) && { display }),
  }
}

/** Returns the stop as a file holds it, without empty texts and without answers that are not ready. */
export function completeStop(stop: QuestionJson & Partial<Stop>): QuestionJson {
  const { id: _, scene, question, why, form, ...rest } = stop
  const texts = Object.entries({ scene, question, why }).map(([key, text]) => [key, text?.trim()])
  const complete = question?.trim() && form && completeForm(form)
  return {
    ...rest,
    ...Object.fromEntries(texts.filter(([, text]) => text)),
    ...(complete && { form: complete }),
  }
}

/** Whether a stop asks for an answer that students could not give, or that could not be marked. */
export function isUnfinished({ question, form }: QuestionJson): boolean {
  return Boolean(question?.trim()) && form !== undefined && completeForm(form) === null
}

/**
 * Drops the empty choices. Returns null unless two or more different ones are left, one of them the right one. A number
 * form needs its right number.
 */
export function completeForm(form: AnswerFormJson): AnswerFormJson | null {
  if (form.kind === 'number' && Number.isNaN(form.right)) return null
  if (form.kind !== 'choice') return form
  const answers = form.answers.map((answer) => answer.trim()).filter(Boolean)
  const right = answers.indexOf(form.answers[form.right]?.trim() ?? '')
  return answers.length >= 2 && right >= 0 && new Set(answers).size === answers.length
    ? { ...form, answers, right }
    : null
}
