/** A challenge about the order in which a rumour spreads. */
import { frameAt } from '../../sim/trace/derived.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import { infectionIntervalsOf } from '../../sim/trace/queries/infection.ts'
import { type Challenge, countFigure, failed, goalReachedAt, nodeFigure, unmet } from '../challenge.ts'
import { rangeAround } from './queries.ts'

/** For how many rounds a node repeats the rumour. */
const PERSISTENCE = 100
const LAST = 7
const RUMOUR = { member: 0, stamp: 1 }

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
  goal(attempt) {
    const { trace, faults, now } = attempt
    const { nodes, ticksPerRound } = trace
    const infections = infectionIntervalsOf(trace, RUMOUR.member, RUMOUR.stamp, now)
      .map(({ infection }) => infection)
      .filter(({ tick }) => tick < now)
    const heard = infections.find(({ node }) => node === LAST)?.tick
    const earlier = infections.filter(({ tick }) => tick < (heard ?? now))
    // A node that restarts hears the rumour again.
    const notBefore = nodes - 1 - new Set(earlier.map(({ node }) => node)).size
    const count = countFigure(notBefore)
    if (heard !== undefined) {
      // The picture of that moment includes those that heard in the same tick.
      const holders = new Set(infections.filter(({ tick }) => tick <= heard).map(({ node }) => node))
      const lacking = nodes - holders.size
      if (notBefore > 0)
        return failed(lacking > 0 ? 'early' : 'tied', heard + 1, { count: countFigure(lacking) })
      // At the end of the round, the counter agrees with the number of rounds that the rumour took.
      const endTick = (Math.floor(heard / ticksPerRound) + 1) * ticksPerRound
      if (now < endTick) return { ...unmet('heard'), tick: endTick }
      const story = { rangeMs: rangeAround(attempt, 0, heard) }
      return goalReachedAt(endTick, { view: 'space-time', followed: RUMOUR, story })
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
