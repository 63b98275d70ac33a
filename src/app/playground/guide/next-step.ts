/** Works out from the run's state which step the first-visit guide suggests. */

import { capabilitiesOf } from '../../../model/capabilities.ts'
import { isSteppingMessages } from '../../../model/lists/merge.ts'
import { latestDetection, type TradeOff } from '../../../model/trade-off.ts'
import { defaultScenario } from '../../../session/default-scenario.ts'
import { OPENING } from '../../../session/opening.ts'
import type { Run } from '../../../session/session.ts'
import { topicOf } from '../../../session/topic/topic.ts'
import { sameScenario } from '../../../sim/core/same-scenario.ts'
import { isRunning } from '../../../sim/trace/frame.ts'
import { detectionCountsOf, isConverged } from '../../../sim/trace/queries/detection.ts'
import { spreadOf } from '../../../sim/trace/queries/infection.ts'
import { falsePositivesAt, type Verdict } from '../../../sim/trace/queries/verdicts.ts'
import { falsePositiveShown } from './false-positive.ts'
import { FRESH_GUIDE, type GuideState, MANY_NODES } from './guide-state.ts'

/** From the first message to a failure that every node has detected. */
type DetectionStep = 'start' | 'merge' | 'join' | 'choose' | 'kill' | 'rewound' | 'wait' | 'due' | 'noticed'
/** In a larger cluster: from the spread of one timestamp to a timeout that is too short for it. */
type AccuracyStep = 'pick' | 'follow' | 'spread' | 'shorten'
/** From one false positive to the price of avoiding it. */
type TradeOffStep = 'mistaken' | 'accused' | 'recovered' | 'lengthen' | 'price'
export type GuideStep = DetectionStep | AccuracyStep | TradeOffStep

interface Suggestion {
  readonly step: GuideStep
  /** The node that the step is about. */
  readonly node: number
  /** The false positive that is in the spotlight. */
  readonly verdict?: Verdict
}

/** The nodes that `guide.css` puts a ring on. */
export const NODE_TO_KILL = 4
const NODE_TO_FOLLOW = 0

/** What the guide has shown so far, which the run does not tell. */
type Progress = Pick<GuideState, 'tooShortMs' | 'countedTick' | 'hasConcluded'>

/** Returns the current step; null while the user is off the guided path. */
export function guideStepOf(run: Run, progress: Partial<Progress> = {}): Suggestion | null {
  const { tooShortMs, countedTick, hasConcluded } = { ...FRESH_GUIDE, ...progress }
  if (!capabilitiesOf(run).hasTrace) return null
  const { scenario, branches } = run.store.get()
  const { nodes, params, actions } = scenario
  if (nodes >= MANY_NODES) return null
  if (actions.length > 1 || actions.some(({ kind }) => kind !== 'kill')) return null
  // The prompts are true of the opening's settings only, but with any timeout.
  const opening = defaultScenario(run.registry, nodes)
  const isEnlarged = nodes > OPENING.nodes && branches.some((branch) => branch.scenario.nodes < nodes)
  const { tFailMs = 0, tCleanupMs = 0 } = opening.params
  const settings = {
    ...scenario,
    seed: opening.seed,
    params: { ...params, tFailMs, tCleanupMs },
    actions: [],
  }
  if (!sameScenario(settings, opening)) return null
  if (!isEnlarged) return detectionStepOf(run)
  // In the larger cluster, only the last step is about a kill.
  if (actions.length > 0 && !hasConcluded) return null
  // The larger cluster begins with the timeout that the user left in the smaller one.
  const enlarged = branches[branches.findLastIndex((branch) => branch.scenario.nodes < nodes) + 1]
  const hasFirstTimeout = params.tFailMs === (enlarged?.scenario ?? opening).params.tFailMs
  const spreading = hasFirstTimeout && tooShortMs === null && countedTick === 0 ? accuracyStepOf(run) : null
  return spreading && spreading.step !== 'shorten' ? spreading : tradeOffStepOf(run, tooShortMs)
}

/**
 * Returns the step to show in place of `found` when the run has gone back, which must not advance the guide. `shown`
 * was on screen, and `resting` is the last step that was not about a single message.
 */
export function stepAfterRewind(found: GuideStep, shown?: GuideStep, resting?: GuideStep): GuideStep {
  if (found === 'price' && shown === 'lengthen') return shown
  if (found === 'merge' && shown === 'start') return shown
  return (found === 'join' || found === 'choose') && resting === 'start' ? resting : found
}

/** Whether a longer timeout has just raised the count of false positives, as the panel shows beside the earlier count. */
export function hasCountRisen(before: TradeOff | null, now: TradeOff | null): boolean {
  if (!before?.falsePositives || !now?.falsePositives || before.atMs !== now.atMs) return false
  const isLonger = Number(now.scenario.params.tFailMs) > Number(before.scenario.params.tFailMs)
  return isLonger && now.falsePositives.givenUp > before.falsePositives.givenUp
}

/** The start of the round in which a failure is first detected; null until that round has been computed. */
export function timeoutTickOf({ events, trace }: Run): number | null {
  const event = events.find(({ kind }) => kind === 'first-noticed')
  return event ? event.tick - (event.tick % trace.ticksPerRound) : null
}

/** Returns the killed node and a position by which all will have detected it; null if there is nothing to wait for. */
export function pendingDetectionOf(run: Run): { readonly node: number; readonly tick: number } | null {
  const { actions, params } = run.store.get().scenario
  const [kill] = actions
  if (!kill || latestDetection(run)?.last) return null
  const timeoutRound = Math.ceil(kill.at / params.ticksPerRound + Number(params.tFailMs) / params.roundMs)
  const tick = (timeoutRound + 1) * params.ticksPerRound
  return run.frame.tick < tick ? { node: Number(kill.node), tick } : null
}

function detectionStepOf(run: Run): Suggestion {
  const { frame } = run
  const { cursorTick, playing } = run.player.store.get()
  const { nodes, actions } = run.store.get().scenario
  const { selected } = run.viewState.get()
  const [kill] = actions
  if (kill) {
    const { truth, believers, detected, node } = detectionCountsOf(frame, Number(kill.node))
    // A new kill is in the scenario a moment before it is in the picture.
    const isArriving = playing ? Math.ceil(cursorTick) >= kill.at : run.wantedTick > kill.at
    if (truth !== 'down') return { step: isArriving ? 'wait' : 'rewound', node }
    if (believers === 0 && detected > 0) return { step: 'noticed', node }
    const isDue = !playing && cursorTick >= (timeoutTickOf(run) ?? Number.POSITIVE_INFINITY)
    return { step: isDue ? 'due' : 'wait', node }
  }
  const node = selected ?? Math.min(NODE_TO_KILL, nodes - 1)
  const isAtStart = cursorTick === 0 || (cursorTick === OPENING.tick && selected === null)
  if (isAtStart && !playing) return { step: 'start', node }
  // Under a short timeout, nodes that have joined still disagree.
  const isJoining = !isConverged(frame) && !falsePositivesAt(run.trace, frame.tick)?.givenUp
  if (isSteppingMessages(run) && (selected === null || isJoining)) return { step: 'merge', node }
  if (isJoining) return { step: 'join', node }
  return { step: selected === null ? 'choose' : 'kill', node }
}

function accuracyStepOf(run: Run): Suggestion {
  const { frame, trace } = run
  const { selected, followed } = run.viewState.get()
  const running = [...frame.up.keys()].filter((node) => isRunning(frame, node))
  if (followed && isRunning(frame, followed.member)) {
    const { infections } = spreadOf(trace, followed.member, followed.stamp, frame.tick)
    return { step: running.every((node) => infections[node]) ? 'shorten' : 'spread', node: followed.member }
  }
  if (selected !== null && isRunning(frame, selected)) return { step: 'follow', node: selected }
  return { step: 'pick', node: running[0] ?? NODE_TO_FOLLOW }
}

function tradeOffStepOf(run: Run, tooShortMs: number | null): Suggestion {
  const node = topicOf(run).member
  const isLengthened = tooShortMs !== null && Number(run.schedule.scenario.params.tFailMs) > tooShortMs
  const hasAny = Boolean(falsePositivesAt(run.trace, run.frame.tick)?.givenUp)
  if (isLengthened) return { step: hasAny ? 'lengthen' : 'price', node }
  const shown = falsePositiveShown(run)
  if (shown) return { step: shown.hasEnded ? 'recovered' : 'accused', node, verdict: shown.verdict }
  return { step: hasAny ? 'mistaken' : 'shorten', node }
}
