/** Supports choosing a node's gossip partner by hand: lists the possible partners, and describes the chosen calls. */

import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { openingMessage } from '../../session/steps/chosen-exchanges.ts'
import { callsUnderWay } from '../../session/steps/happenings.ts'
import type { Step } from '../../session/steps/steps.ts'
import { followedIn, spreadsRumour } from '../../session/topic/followed.ts'
import { allowsOnlyCalls, type ChosenCall, isCall } from '../../sim/core/actions/chosen-calls.ts'
import { seedsOf } from '../../sim/core/actions/node-schedule.ts'
import { LIVE, STALE, SUSPECT } from '../../sim/core/members/belief.ts'
import { gossipCandidates } from '../../sim/core/network/candidates.ts'
import { neighboursOf, topologyOf } from '../../sim/core/network/topology.ts'
import { roundOf } from '../../sim/core/time/clock.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import { actsOf } from '../../sim/trace/queries/acts.ts'
import { dueAt, type InFlightMessage, isInFlight } from '../../sim/trace/queries/in-flight-message.ts'
import { spreadOf } from '../../sim/trace/queries/infection.ts'
import type { Cluster } from '../cluster.ts'
import { isSpreadingRumour } from '../presenters/rumour.ts'

/** Returns the partners that the node could pick at random if its round began now. */
export function possiblePartners(run: Run, node: number): readonly number[] {
  const { frame, protocol, schedule } = run
  const { scenario } = schedule
  const beliefs = frame.beliefs.subarray(node * frame.nodes, (node + 1) * frame.nodes)
  if (!isRunning(frame, node)) return []
  if (spreadsRumour(protocol) && scenario.params.exchange === 'push' && !isSpreadingRumour(run, node))
    return []
  switch (protocol.partnerPool?.(scenario.params)) {
    case 'neighbours':
      return neighboursOf(topologyOf(scenario), node)
    case 'probed':
      return [...beliefs.keys()].filter(
        (member) => member !== node && (beliefs[member] === LIVE || beliefs[member] === SUSPECT),
      )
    case 'live': {
      const seeds = currentSeeds(run, node)
      const candidates = gossipCandidates(beliefs, { self: node, seeds })
      return candidates.length > 0 ? candidates : seeds
    }
    default:
      return []
  }
}

/** Returns the seeds of a node's current process. If it joined through a member, that is its only seed. */
function currentSeeds({ schedule, frame }: Run, node: number): readonly number[] {
  const join = schedule.scenario.actions.findLast(
    (action) => action.kind === 'join' && action.node === node && action.at < frame.tick,
  )
  return join && join.at >= (frame.sinceTick[node] as number)
    ? [Number(join.through)]
    : seedsOf(schedule, node)
}

/** Returns the calls that have been chosen, and whose round has yet to begin. */
export function pendingCalls(run: Run): readonly ChosenCall[] {
  return callsUnderWay(run, run.frame.tick).filter(({ from }) => run.frame.tick <= from)
}

/**
 * Whether the user is picking a partner, or a chosen call is pending. The last round's arrows are then hidden,
 * because they would be mistaken for the choice.
 */
export function isChoosing(run: Run): boolean {
  return run.player.store.get().caller !== null || pendingCalls(run).length > 0
}

/**
 * Returns the `Cluster` members for choosing a partner. While the user is picking one, it overrides `click`, so that
 * a click in any view picks that node, and a click on the caller cancels.
 */
export function choosingParts(run: Run): Pick<Cluster, 'choices'> & Partial<Pick<Cluster, 'click'>> {
  const { caller } = run.player.store.get()
  const pending = pendingCalls(run).map(({ node, to }) => [node, to] as const)
  if (caller === null) return { choices: { pending, offered: [] } }
  const offered = possiblePartners(run, caller)
  return {
    choices: { pending, offered },
    click(to) {
      if (to !== caller && !offered.includes(to)) return
      run.player.setCaller(null)
      if (to === caller) return
      // Highlight a partner that is not running, so that the next steps show the effects of the unanswered call.
      if (!isRunning(run.frame, to)) run.viewState.dispatch({ type: 'highlight', member: to })
      const only =
        run.player.store.get().onlyMyCalls && allowsOnlyCalls(run.protocol, run.schedule.scenario.params)
      void run.act({ kind: 'call', node: caller, to, only })
    },
  }
}

/** Returns the pending calls, with sentences that give each call's round. Nodes' rounds need not start together. */
export function readPlan(run: Run, { steps }: Messages) {
  const { tick } = run.frame
  const calls = pendingCalls(run)
  const roundOfCall = ({ from }: ChosenCall): number => roundOf(from, run.schedule.timeBase)
  const sentences = [...new Set(calls.map(roundOfCall))].map((round) =>
    steps.calls.pending(
      calls.filter((call) => roundOfCall(call) === round),
      round,
      tick === round * run.trace.ticksPerRound,
    ),
  )
  if (calls.some(({ action }) => action.only)) sentences.push(steps.calls.nobodyElse)
  // The calls count as just chosen only if no other action, such as a fault, was added after them.
  const latest = run.schedule.scenario.actions.findLast(({ at }) => at <= Math.ceil(tick))
  const justChosen = latest && isCall(latest) ? calls.filter(({ action }) => action.at >= tick) : []
  return { calls, justChosen, sentences }
}

/** Whether a choice has to wait because its node has already called in the round at the cursor. */
export function missesThisRound(run: Run, call: ChosenCall): boolean {
  const { frame, schedule, trace } = run
  if (roundOf(call.from, schedule.timeBase) === roundOf(frame.tick, schedule.timeBase)) return false
  const from = call.from - trace.ticksPerRound
  return openingMessage(run, { ...call, from, until: Math.ceil(frame.tick) }) !== undefined
}

/** Returns the node that told the receiver the followed update before this message could, or null. */
function earlierInformant(run: Run, message: InFlightMessage): number | null {
  const { frame, trace } = run
  const followed = followedIn(run)
  const due = dueAt(message, frame.tick)
  const hasArrived = due < frame.tick && message.loss === null && !isInFlight(message, frame, frame.tick)
  if (followed === null || !hasArrived) return null
  const { infections } = spreadOf(trace, followed.member, followed.stamp, frame.tick)
  const [sender, receiver] = [infections[message.from], infections[message.to]]
  if (!sender || sender.tick > message.sentTick || !receiver || receiver.tick > due) return null
  return receiver.from >= 0 && receiver.from !== message.from ? receiver.from : null
}

/** Whether the caller has marked its running partner stale while the call was still on its way. */
function timedOutMeanwhile({ frame, trace, schedule }: Run, message: InFlightMessage): boolean {
  const { from, to, sentTick, dueTick } = message
  if (!isRunning(frame, to)) return false
  return actsOf(trace, roundOf(sentTick, schedule.timeBase))
    .filter(
      ({ node, tick, after }) => node === from && tick >= sentTick && tick <= dueTick && after <= frame.tick,
    )
    .some(({ changes }) => changes.some((change) => change.member === to && change.to === STALE))
}

/** Describes the outcome of the chosen calls in `step` or, without a step, in the current round. */
export function describeOutcomes(run: Run, { steps: { calls } }: Messages, step?: Step): string[] {
  const { tick } = run.frame
  const outcomes = callsUnderWay(run, tick).flatMap((call) => {
    if (tick <= call.from || (!step && tick > call.until)) return []
    const message = openingMessage(run, call)
    if (!message) return tick <= call.until ? calls.unused(call.node, call.to) : []
    const isShown = step
      ? step.happenings.some(({ from, seq }) => from === message.from && seq === message.seq)
      : message.sentTick < tick
    if (!isShown) return []
    if (message.to !== call.to) return calls.impossible(call.node, call.to, message.to)
    const informant = earlierInformant(run, message)
    if (informant !== null) return calls.beaten(call.node, call.to, informant)
    if (timedOutMeanwhile(run, message)) return calls.timedOut(call.node, call.to)
    return step ? calls.chosen : []
  })
  return [...new Set(outcomes)]
}
