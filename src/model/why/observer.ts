/** Chooses the node whose belief about the focus member is explained. The graph and the age chart highlight it. */
import { greatest, least, range, sort } from 'd3'
import type { Run } from '../../session/session.ts'
import { failedMember, isAboutFailure, isTroubled, topicOf } from '../../session/topic/topic.ts'
import type { Explained, ViewStateStore } from '../../session/view-state.ts'
import { isFailed, isSuspectedOrFailed, LIVE, SUSPECT, UNKNOWN } from '../../sim/core/members/belief.ts'
import { perObject } from '../../sim/core/per-object.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import { accusationOnset, entriesAt, findChange } from '../../sim/trace/queries/entry-history.ts'
import { stepAtCursor } from '../simulated/current-step.ts'
import { topicSidesOf } from '../traced/topic-sides.ts'
import { causesOf, watches } from './path.ts'

interface Shown {
  readonly member: number
  readonly observer: number
  readonly tick: number
  readonly scenario: Scenario
  /** The tick at which the member's outage began; null while the member is running. */
  readonly outage: number | null
}

/** The node that was last explained. It is keyed by the view state, because changing the timeout replaces the trace. */
const lastShownOf = perObject((_: ViewStateStore): { shown?: Shown } => ({}))

/**
 * Returns the nodes whose belief can be explained: the other running nodes. A paused node does not update its belief.
 */
export function observersOf({ frame }: Run, member: number): number[] {
  return range(frame.nodes).filter((node) => node !== member && isRunning(frame, node))
}

/** Returns the node to explain, and remembers it. Null unless the topic is a failure or an accusation of one member. */
export function explainedObserverOf(run: Run): number | null {
  const { frame, viewState, schedule } = run
  if (run.samples || !detectsFailures(run.protocol)) return null
  const { kind, member } = topicOf(run)
  const memory = lastShownOf(viewState)
  if (kind === 'update' || !needsExplaining(run, member, memory.shown) || topicSidesOf(run)) return null

  const { explained } = viewState.get()
  const stopTick = frame.up[member] ? frame.frozenTick[member] : frame.sinceTick[member]
  const outage = isRunning(frame, member) ? null : (stopTick ?? null)
  const kept = memory.shown && staysShown(run, memory.shown, member, outage) ? memory.shown.observer : null
  const observer = pickObserver(run, member, explained, kept)
  if (observer === undefined) return null
  memory.shown = { member, observer, outage, tick: frame.tick, scenario: schedule.scenario }
  return observer
}

/** `kept` is the node that the page has explained so far, if it should stay. */
function pickObserver(
  run: Run,
  member: number,
  explained: Explained | null,
  kept: number | null,
): number | undefined {
  const observers = observersOf(run, member)
  const { pair } = run.viewState.get()
  const stored = explained?.subject === member ? explained : null
  const isAtCursor = stored?.tick === run.frame.tick
  const isObserver = (node: number | null | undefined): node is number => observers.includes(node ?? -1)
  const chosen = stored && !stored.auto ? stored.observer : null
  const byPriority = [
    isAtCursor ? chosen : null,
    pair?.subject === member ? pair.observer : null,
    isAtCursor ? stored.observer : chosen,
    kept,
  ].filter(isObserver)
  if (isObserver(chosen)) return byPriority[0]
  // A step may change many nodes' beliefs at once. The node that is being explained then stays, if it is among them.
  const inStep = observersInStep(run, member).filter(isObserver)
  return (
    byPriority.find((node) => inStep.includes(node)) ??
    inStep.at(-1) ??
    byPriority[0] ??
    defaultObserver(run, member, observers)
  )
}

/** Returns the nodes that change their belief about the member in the step at the cursor. */
function observersInStep(run: Run, member: number): number[] {
  const { happenings = [] } = stepAtCursor(run) ?? {}
  return happenings.flatMap(({ node, changes }) => (changes.some((one) => one.member === member) ? node : []))
}

/** Explains this node's belief, for as long as the member is the focus. */
export function chooseObserver({ viewState, frame }: Run, observer: number, member: number): void {
  viewState.set({ explained: { observer, subject: member, tick: frame.tick } })
}

/**
 * Stores the explained node in the view state if a link to this moment would otherwise explain another. That happens
 * because the page keeps to one node while the run plays, and a link opens without that history.
 */
export function storeExplainedObserver(run: Run): void {
  const observer = explainedObserverOf(run)
  if (observer === null) return
  const { viewState, frame } = run
  const { member } = topicOf(run)
  const { explained } = viewState.get()
  if (observer !== pickObserver(run, member, explained, null))
    viewState.set({ explained: { observer, subject: member, tick: frame.tick, auto: true } })
}

/**
 * Whether to show an explanation for the member. It stays after a recovery, so that the panel's layout does not jump
 * during playback or while the user drags the timeout slider.
 */
function needsExplaining(run: Run, member: number, shown: Shown | undefined): boolean {
  const { frame, schedule, viewState } = run
  if (isTroubled(run, member)) return true
  const isOtherTimeout = shown?.tick === frame.tick && isSameCluster(shown.scenario, schedule.scenario)
  if (isOtherTimeout && shown.member === member) return true
  return isAboutFailure(run) && member === (failedMember(frame, schedule) ?? viewState.get().accused)
}

/** Whether two scenarios have the same protocol, size and number of actions. Their settings may differ. */
export function isSameCluster(a: Scenario, b: Scenario): boolean {
  return a.protocol === b.protocol && a.nodes === b.nodes && a.actions.length === b.actions.length
}

/**
 * Whether to keep explaining the same node. It is kept for a whole outage. If the member is running, the node is
 * replaced once it has dropped its accusation while another node still holds one.
 */
function staysShown(run: Run, shown: Shown, member: number, outage: number | null): boolean {
  const { frame, schedule } = run
  const { protocol, nodes } = schedule.scenario
  const hasSameNodes = shown.scenario.protocol === protocol && shown.scenario.nodes === nodes
  if (!hasSameNodes || shown.member !== member || shown.outage !== outage) return false
  // At an unchanged tick, keep the node, so that the user sees how another timeout affects it.
  if (outage !== null || shown.tick === frame.tick) return true
  const accuses = (node: number): boolean =>
    isSuspectedOrFailed(frame.beliefs[node * nodes + member] as number)
  return accuses(shown.observer) || !observersOf(run, member).some(accuses)
}

/** Following every node's path would take too long in a large cluster. */
const MAX_COMPARED = 24
/** The preferred length of a path. It is enough to show how gossip travels, and a longer one only takes more room. */
const PREFERRED_HOPS = 3

/** Picks, among the nodes whose belief is most wrong, the one whose path is closest to `PREFERRED_HOPS`. */
function defaultObserver(run: Run, member: number, observers: readonly number[]): number | undefined {
  const { trace, frame } = run
  const wrongness = (node: number): number => {
    const belief = frame.beliefs[node * frame.nodes + member] as number
    if (belief === UNKNOWN) return -1
    if (frame.up[member] !== 1) return isFailed(belief) ? 0 : 1
    return isFailed(belief) ? 2 : Number(belief === SUSPECT)
  }
  const worst = Math.max(...observers.map(wrongness))
  let candidates = observers.filter((node) => wrongness(node) === worst)
  const entries = entriesAt(trace, member, frame.tick)
  if (worst === 0) {
    // Nobody is wrong now, so prefer the nodes that accused the member last. They show the latest false positive, or
    // the end of the detection time.
    const lastAccusationTick = (node: number): number =>
      findChange(entries[node], ({ belief }, previous) => belief !== LIVE && !isFailed(previous.belief))
        ?.tick ?? 0
    const latest = Math.max(...candidates.map(lastAccusationTick))
    candidates = candidates.filter((node) => lastAccusationTick(node) === latest)
  }
  // The graph's bubble names the node whose probe failed first, so prefer a path that begins with that probe.
  const firstAccuser = least(observers, (node) => accusationOnset(entries[node])?.position)
  const score = (node: number): number => {
    const causes = causesOf(run, node, member)
    const isOtherProbe = causes.some((cause) => cause.kind === 'pinged' && cause.node !== firstAccuser)
    const hops = causes.flatMap((cause) => cause.hops).filter(({ content }) => content !== 'helper')
    return -Math.abs(hops.length - PREFERRED_HOPS) - (isOtherProbe ? 2 : 0)
  }
  // In a ring, only the watchers have a path before the verdict.
  const watchersFirst = sort(candidates, (node) => !watches(run, node, member))
  return greatest(watchersFirst.slice(0, MAX_COMPARED), score)
}
