/** A challenge about the order in which a rumour spreads. */
import { frameAt } from '../../../sim/trace/derived.ts'
import { isRunning } from '../../../sim/trace/frame.ts'
import { type Infection, infectionIntervalsOf } from '../../../sim/trace/queries/infection.ts'
import {
  type Attempt,
  type Challenge,
  countFigure,
  type Explanation,
  failed,
  goalReachedAt,
  nodeFigure,
  unmet,
} from '../challenge.ts'
import { durationBetween } from '../trace-queries.ts'
import { holdupOf, messagesBetween } from './causes.ts'
import { delay, isolate, pause } from './offers.ts'
import { rangeAround } from './queries.ts'

/** For how many rounds a node repeats the rumour. */
const PERSISTENCE = 100
const LAST = 7
const RUMOUR = { member: 0, stamp: 1 }

/** Says how the rumour reached n7 in the end. */
function explainLast(attempt: Attempt, { tick, from, sentTick }: Infection): Explanation {
  const lost = messagesBetween(attempt, 0, tick).filter(({ to, fate }) => to === LAST && fate === 'lost')
  const way = holdupOf(attempt, LAST, sentTick, tick) ?? (lost.length > 0 ? 'repeated' : 'first')
  return {
    reasons: ['around', way],
    figures: { sender: nodeFigure(from), wait: durationBetween(attempt, sentTick, tick) },
    evidence: { view: 'space-time', followed: RUMOUR, story: { rangeMs: rangeAround(attempt, 0, tick) } },
  }
}

/** Make n7 the last node to receive the rumour. */
export const last: Challenge = {
  name: 'last',
  // A ring leaves time to act, and a way around n7. With this seed, n7 hears after 21 rounds, four before the last.
  scenario: {
    protocol: 'rumour',
    nodes: 16,
    seed: 999,
    params: { topology: 'ring', feedback: false, k: PERSISTENCE },
  },
  // On a phone, only a selected node has room for its name.
  viewState: { view: 'graph', followed: RUMOUR, selected: LAST },
  roundsPerSecond: 2,
  offers: [pause(LAST, 50), isolate(LAST, 50), delay('to', LAST, 20)],
  goal(attempt) {
    const { trace, faults, now } = attempt
    const { nodes, ticksPerRound } = trace
    const infections = infectionIntervalsOf(trace, RUMOUR.member, RUMOUR.stamp, now)
      .map(({ infection }) => infection)
      .filter(({ tick }) => tick < now)
    const arrival = infections.find(({ node }) => node === LAST)
    const heard = arrival?.tick ?? now
    const earlier = infections.filter(({ tick }) => tick < heard)
    // A node that restarts hears the rumour again.
    const notBefore = nodes - 1 - new Set(earlier.map(({ node }) => node)).size
    const count = countFigure(notBefore)
    if (arrival) {
      // The picture of that moment includes those that heard in the same tick.
      const holders = new Set(infections.filter(({ tick }) => tick <= heard).map(({ node }) => node))
      const lacking = nodes - holders.size
      if (notBefore > 0)
        return failed(lacking > 0 ? 'early' : 'tied', heard + 1, { count: countFigure(lacking) })
      // At the end of the round, the counter agrees with the number of rounds that the rumour took.
      const endTick = (Math.floor(heard / ticksPerRound) + 1) * ticksPerRound
      if (now < endTick) return { ...unmet('heard'), tick: endTick }
      return goalReachedAt(endTick, explainLast(attempt, arrival))
    }
    // Any other fault may keep a message or a sender waiting.
    const areOnlyLost = faults.every(({ fault }) => fault.category === 'omission' || fault.kind === 'kill')
    const silentTick = Math.max(0, ...earlier.map(({ tick }) => tick)) + (PERSISTENCE + 2) * ticksPerRound
    if (areOnlyLost && now >= silentTick) return failed('over', silentTick)
    if (notBefore === 0) return unmet('unheard')
    const frame = frameAt(trace, now)
    const stopped = frame.up.findIndex((_, node) => node !== LAST && !isRunning(frame, node))
    return stopped < 0 ? unmet('waiting', { count }) : unmet('stopped', { node: nodeFigure(stopped) })
  },
}
