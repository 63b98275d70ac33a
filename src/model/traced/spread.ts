/** Reads from a full trace how far the followed update has spread. */
import type { Run } from '../../session/session.ts'
import { spreadsRumour } from '../../session/topic/followed.ts'
import type { Followed } from '../../session/topic/topic-reducer.ts'
import { countUp } from '../../sim/trace/frame.ts'
import { actsOf } from '../../sim/trace/queries/acts.ts'
import { type Infection, spreadOf, withinRounds } from '../../sim/trace/queries/infection.ts'
import { messagesSentBetween } from '../../sim/trace/queries/sent-messages.ts'
import { messageKey } from '../../sim/trace/reader.ts'
import type { Spread } from '../cluster.ts'
import type { NodePair } from '../presenters/presenter.ts'
import { hasDiedOutAt } from '../simulated/rumour-end.ts'
import { roundsToReachAll, spreadCurve } from '../simulated/spread-curve.ts'
import { isChoosing } from './chosen-calls.ts'

type Infections = readonly (Infection | null)[]

export function tracedSpread(run: Run, { member, stamp, next }: Followed): Spread {
  const { trace, frame } = run
  const { ticksPerRound } = trace
  const { infections, first, whole } = spreadOf(trace, member, stamp, frame.tick)
  const history = inTimeOrder(infections)
  const kinds = new Map(history.map(({ node, kind }) => [node, kind]))
  return {
    origin: member,
    stamp: next && whole ? (first?.stamp ?? null) : stamp,
    isRumour: spreadsRumour(run.protocol),
    // A script need not record who still spreads it.
    hasDiedOut: () => !run.schedule.scenario.code && hasDiedOutAt(run, frame.tick),
    has: (node) => Boolean(infections[node]),
    round(node) {
      const infection = infections[node]
      return first && infection ? withinRounds(first, infection, ticksPerRound) : null
    },
    rounds: first && Math.ceil(frame.tick / ticksPerRound) - Math.floor(first.tick / ticksPerRound),
    infectionEdges: history.flatMap(({ parent, node }) => (parent ? [[parent.node, node] as const] : [])),
    progress() {
      const curve = spreadCurve(trace, { member, stamp }, frame.tick)
      return {
        counts: curve?.counts ?? [],
        took: curve && roundsToReachAll(trace, curve, countUp(frame)),
      }
    },
    isByReply: (node) => run.protocol.messageKinds[kinds.get(node) ?? -1]?.shape === 'answer',
    wastedCalls: () => (isChoosing(run) ? [] : wastedCalls(run, infections)),
  }
}

function inTimeOrder(infections: Infections): Infection[] {
  // Walk up the parents too, to include nodes that passed the update on and have since lost it.
  const all = new Set<Infection>()
  for (const infection of infections)
    for (let one = infection; one && !all.has(one); one = one.parent) all.add(one)
  return [...all].sort((a, b) => a.tick - b.tick || a.node - b.node)
}

/**
 * Returns the drawn round's wasted calls: the caller had the update when it called, and the receiver had it already.
 */
function wastedCalls({ trace, frame, schedule, protocol }: Run, infections: Infections): NodePair[] {
  const round = Math.ceil(frame.tick / trace.ticksPerRound) - 1
  const fromHolders = new Set<number>()
  for (const { from, seq, kind, sentTick } of messagesSentBetween(
    trace,
    round - schedule.flightRounds,
    round,
  )) {
    const infection = infections[from]
    if (infection && infection.tick <= sentTick && protocol.messageKinds[kind]?.shape !== 'answer')
      fromHolders.add(messageKey(trace.nodes, from, seq))
  }
  const informed = new Set<number>()
  const wasted: NodePair[] = []
  for (const { kind, node, from, seq, tick, after } of actsOf(trace, round)) {
    const infection = infections[node]
    if (kind !== 'deliver' || after > frame.tick || !infection) continue
    const hadIt = infection.tick < tick || informed.has(node)
    if (hadIt && fromHolders.has(messageKey(trace.nodes, from, seq))) wasted.push([from, node])
    if (infection.from === from && infection.seq === seq) informed.add(node)
  }
  return wasted
}
