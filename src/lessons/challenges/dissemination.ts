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
  scenario: { protocol: 'rumour', nodes: 12, seed: 4, params: { feedback: false, k: PERSISTENCE } },
  viewState: { view: 'graph', followed: RUMOUR },
  roundsPerSecond: 1,
  par: 1,
  goal(attempt) {
    const { trace, faults, now } = attempt
    const infections = infectionIntervalsOf(trace, RUMOUR.member, RUMOUR.stamp, now).filter(
      ({ infection }) => infection.tick < now,
    )
    const heard = infections.find(({ infection }) => infection.node === LAST)?.infection.tick
    const others = infections
      .filter(({ infection }) => infection.node !== LAST)
      .map(({ infection }) => infection.tick)
    const notBefore = trace.nodes - 1 - others.filter((tick) => heard === undefined || tick < heard).length
    const count = countFigure(notBefore)
    if (heard !== undefined)
      return notBefore > 0
        ? failed('early', heard + 1, { count })
        : goalReachedAt(heard + 1, {
            view: 'space-time',
            followed: RUMOUR,
            story: { rangeMs: rangeAround(attempt, 0, heard) },
          })
    // Any other fault may keep a message or a sender waiting.
    const areOnlyLost = faults.every(({ fault }) => fault.category === 'omission')
    const silentTick = Math.max(0, ...others) + (PERSISTENCE + 2) * trace.ticksPerRound
    if (areOnlyLost && now >= silentTick) return failed('over', silentTick)
    if (notBefore === 0) return unmet('unheard')
    const frame = frameAt(trace, now)
    const stopped = frame.up.findIndex((_, node) => node !== LAST && !isRunning(frame, node))
    return stopped < 0 ? unmet('waiting', { count }) : unmet('stopped', { node: nodeFigure(stopped) })
  },
}
