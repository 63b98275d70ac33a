/** Starts the race that answers a comparison's question. */

import { formedTickOf } from '../../session/commands/new-cluster.ts'
import { comparisonOf, comparisonScenario, msPerTick } from '../../session/comparison/comparison.ts'
import type { RaceSetup } from '../../session/comparison/race-commands.ts'
import type { Run } from '../../session/session.ts'
import { followedIn, spreadsRumour } from '../../session/topic/followed.ts'
import type { ViewState } from '../../session/view-state.ts'
import type { Action, Scenario } from '../../sim/core/scenario.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import { countAware, countGivenUp, detectionCountsOf } from '../../sim/trace/queries/detection.ts'
import { spreadOf } from '../../sim/trace/queries/infection.ts'
import { latestCrashAt } from '../../sim/trace/queries/outages.ts'
import { nextUpdateOf } from '../simulated/followed.ts'
import { comparisonManagerOf } from './comparison-manager.ts'
import { TRAFFIC_ROUNDS } from './costs.ts'
import { crashedNodeOf, type Subject } from './progress.ts'
import { priceOf, questionOf } from './question.ts'
import type { Both } from './race.ts'
import { currentComparison } from './start-comparison.ts'
import type { Proposal } from './suggestions.ts'

/** The tick at which a race begins, and the fault to inject or the node to follow, if it needs one. */
interface Start extends Pick<RaceSetup, 'tick' | 'fault'> {
  /** The node whose crash becomes the topic, or whose next update is to be followed. */
  readonly crashed?: number
  readonly toFollow?: number
}

/** A new crash or update comes no earlier than this round, even in a cluster that needs no joins. */
const MIN_ROUNDS = 4

/** Undoes what the previous race added, and starts a new one. `proposal` must be based on `ownClusterOf`. */
export async function askQuestion(run: Run, proposal: Proposal): Promise<void> {
  await run.takeBackRace()
  await startRace(run, proposal)
}

/**
 * Sets up the proposed comparison, and plays both runs from the crash or update to be timed. If the run has none,
 * this kills or follows a node in the same undo step. If the question needs no race, it only opens the comparison.
 * `shownGoal` overrides the question's goal, to replay the race on screen.
 */
export async function startRace(
  run: Run,
  { difference, rerun }: Proposal,
  shownGoal?: Subject['goal'],
): Promise<void> {
  const manager = comparisonManagerOf(run)
  const { chooserRequests } = manager
  // The comparison can be on screen before it is confirmed, so the user may have asked for another question by then.
  const showComparison = (): void => {
    if (manager.chooserRequests === chooserRequests) manager.showComparison()
  }
  const now = currentComparison(run)
  const { changes, without, also } = difference
  const comparison = comparisonOf({ changes, without, also }, now)
  const scenario = rerun ?? run.store.get().wantedScenario
  const other = comparisonScenario(scenario, difference, run.registry)
  const start = other.ok && startOf(run, [scenario, other.value], { difference, rerun }, shownGoal)
  if (!start || !mayStart(run.viewState.get(), start.fault !== null))
    return run.compare(comparison).then(showComparison)

  const { tick, fault, crashed, toFollow } = start
  const isReplay =
    !rerun && !fault && toFollow === undefined && JSON.stringify(now) === JSON.stringify(comparison)
  const setUp = async (): Promise<{ readonly ok: boolean }> => {
    const done = isReplay ? null : await run.setUpRace({ comparison, rerun, fault, tick })
    // The user may have undone it meanwhile.
    if (done && (!done.ok || run.viewState.get().twin !== comparison)) return { ok: false }
    const { viewState } = run
    viewState.dispatch({ type: 'select', node: null })
    if (crashed !== undefined)
      viewState.dispatch({ type: 'act', target: { kind: 'member', member: crashed } })
    if (toFollow !== undefined)
      viewState.dispatch({ type: 'follow', update: nextUpdateOf(run, run.frameAtCursor(), toFollow) })
    showComparison()
    return { ok: true }
  }
  if (isReplay) void run.player.seek(tick)
  await run.player.playAfter(setUp())
}

/** Whether a race may start. It may not if a link hides the controls needed to pause it or to undo its fault. */
export function mayStart({ hide }: ViewState, addsFault: boolean): boolean {
  return !hide.includes('playback') && !(addsFault && hide.includes('break'))
}

/** Decides where the race begins and what it times; null if there is nothing to race for. */
function startOf(
  run: Run,
  [scenario, other]: Both<Scenario>,
  { difference, rerun }: Proposal,
  shownGoal: Subject['goal'] | undefined,
): Start | null {
  const question = questionOf(scenario, other, difference, run.registry)
  const goal = shownGoal ?? question.goal
  if (goal === null) return null
  const countsTraffic = priceOf(question, goal) !== 'falsePositives'
  // A rerun without faults has no history worth keeping, so its race starts regardless of the cursor.
  const startsOver = rerun !== null && scenario.actions.length === 0
  const earliestMs = startsOver ? 0 : run.wantedTick * msPerTick(run.store.get().wantedScenario)
  const at = freshStartTick(run, [scenario, other], earliestMs, countsTraffic ? TRAFFIC_ROUNDS : 0)
  if (goal === 'spread') return startOfUpdate(run, other, at)
  const earlier = crashToReplay(run, scenario, other, shownGoal !== undefined)
  if (earlier) return { tick: earlier.at + 1, fault: null, crashed: Number(earlier.node) }
  const running = runningInBoth(run, other)
  // Skip the first quarter of the nodes. The first may be a seed or a monitor, and a node at the side of the circle has
  // room for a label.
  const preferred = running.slice(Math.ceil(running.length / 4))
  // Killing a node that is already presumed dead may leave the race without a winner.
  const frame = run.frameAtCursor()
  const isNotPresumedDead = (one: number): boolean => countGivenUp(detectionCountsOf(frame, one)) === 0
  const node = preferred.find(isNotPresumedDead) ?? preferred[0]
  if (node === undefined) return null
  return { tick: at + 1, fault: { at, kind: 'kill', node }, crashed: node }
}

/** Starts at the rumour or the followed update. If there is neither, picks a node to follow from `freshTick`. */
function startOfUpdate(run: Run, other: Scenario, freshTick: number): Start | null {
  if (spreadsRumour(run.protocol)) return { tick: 0, fault: null }
  const { trace } = run
  const frame = run.frameAtCursor()
  const followed = followedIn(run)
  // After a rewind, the update begins ahead of the cursor.
  const lastTick = trace.heldTo(Math.floor(frame.tick / trace.ticksPerRound)) * trace.ticksPerRound
  const first =
    followed &&
    followed.member < other.nodes &&
    spreadOf(trace, followed.member, followed.stamp, lastTick).first
  if (first) return { tick: first.tick - (first.tick % trace.ticksPerRound), fault: null }
  const running = runningInBoth(run, other)
  const toFollow = running.find((node) => node === followed?.member) ?? running[0]
  return toFollow === undefined ? null : { tick: freshTick, fault: null, toFollow }
}

/**
 * Returns a crash that both runs have: the topic's crash, or else the latest, or else the next scheduled one. Unless
 * `isShown`, it skips a crash if the trace shows that nobody knew the node, or that it restarted before all detected
 * it.
 */
function crashToReplay(run: Run, scenario: Scenario, other: Scenario, isShown: boolean): Action | undefined {
  const { trace } = run
  const { tick } = run.frameAtCursor()
  const isCrash = ({ kind }: Action): boolean => kind === 'kill' || kind === 'crash'
  const toDrawnTick = (tick: number): number =>
    Math.round((tick * msPerTick(scenario)) / msPerTick(run.store.get().scenario))
  const isWorthRacing = ({ at, node }: Action): boolean => {
    const restart = scenario.actions.find((one) => one.kind === 'restart' && one.node === node && one.at > at)
    const position = toDrawnTick(restart?.at ?? at + 1)
    const round = Math.floor(position / trace.ticksPerRound)
    const isKnown = round < trace.rounds && !trace.missing({ from: round, to: round + 1 })
    const crash = isKnown && latestCrashAt(trace, position, Number(node))
    if (!crash) return true
    return restart ? crash.detectedTick !== null : countAware(crash.notice) > 0
  }
  const crashes = scenario.actions
    .filter(
      (action) => isCrash(action) && other.actions.some((one) => isCrash(one) && one.node === action.node),
    )
    .filter((action) => isShown || isWorthRacing(action))
  const past = crashes.filter(({ at }) => toDrawnTick(at) < tick)
  return past.findLast(({ node }) => node === crashedNodeOf(run, tick)) ?? past.at(-1) ?? crashes[0]
}

function runningInBoth(run: Run, other: Scenario): number[] {
  const frame = run.frameAtCursor()
  return [...frame.up.keys()].filter((node) => node < other.nodes && isRunning(frame, node))
}

/**
 * Returns the tick for a new crash or update. That is the first round boundary from `earliestMs` on at which each
 * cluster has formed and then run for `steadyRounds` of its own rounds.
 */
function freshStartTick(
  run: Run,
  scenarios: Both<Scenario>,
  earliestMs: number,
  steadyRounds: number,
): number {
  const { roundMs, ticksPerRound } = scenarios[0].params
  const readyMs = scenarios.map(
    (one) => formedTickOf(one, run.registry) * msPerTick(one) + steadyRounds * one.params.roundMs,
  )
  return Math.max(MIN_ROUNDS, Math.ceil(Math.max(earliestMs, ...readyMs) / roundMs)) * ticksPerRound
}
