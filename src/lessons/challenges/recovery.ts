/** Challenges about what happens after a partition heals or a dead member is removed. */
import type { ActiveFault } from '../../sim/core/actions/active-fault.ts'
import type { Fault } from '../../sim/core/actions/fault.ts'
import { isFailed, LIVE, REMOVED } from '../../sim/core/members/belief.ts'
import { inMemberSet } from '../../sim/core/members/member-set.ts'
import { NEVER } from '../../sim/core/time/clock.ts'
import { frameAt } from '../../sim/trace/derived.ts'
import {
  type Attempt,
  type Challenge,
  countFigure,
  failed,
  type Goal,
  goalReachedAt,
  nodeFigure,
  unmet,
} from '../challenge.ts'
import { NO_LIFEGUARD } from './false-positives.ts'
import {
  changesBetween,
  type Entry,
  entriesAt,
  pairFigures,
  rangeAround,
  roundEnds,
  ticksIn,
} from './queries.ts'

const OBSERVE_MS = 60_000

/** The partition may have a duration, or be healed by hand. */
const ONE_PARTITION = {
  viewState: { view: 'graph' },
  startTick: 100,
  takesOneFault: true,
  allows: ({ kind }: Fault): boolean => kind === 'partition',
}

/** Returns what the two sides of a partition believe about each other. */
function entriesAcross(attempt: Attempt, { action }: ActiveFault, tick: number): Entry[] {
  const sideOf = (node: number): boolean => inMemberSet(String(action.members), node)
  return entriesAt(attempt, tick).filter(({ observer, member }) => sideOf(observer) !== sideOf(member))
}

/** Says how far the two sides have got while they are split. */
function whileSplit(attempt: Attempt, partition: ActiveFault, isReady: (belief: number) => boolean): Goal {
  if (partition.until !== NEVER) return unmet('split')
  const entries = entriesAcross(attempt, partition, attempt.now)
  return unmet(entries.every(({ belief }) => isReady(belief)) ? 'heal' : 'endless')
}

const isRemoved = (belief: number): boolean => belief === REMOVED

/** Cause a partition after which the two halves are still separate a minute after it has healed. */
export const parted: Challenge = {
  ...ONE_PARTITION,
  name: 'parted',
  scenario: { protocol: 'swim', nodes: 12, seed: 7, params: { dialect: 'memberlist', acquainted: true } },
  roundsPerSecond: 8,
  goal(attempt) {
    const [partition] = attempt.faults
    if (partition?.action.kind !== 'partition') return null
    if (attempt.now < partition.until) return whileSplit(attempt, partition, isRemoved)
    const deadline = partition.until + ticksIn(attempt, OBSERVE_MS)
    for (const tick of roundEnds(attempt, partition.until)) {
      const link = entriesAcross(attempt, partition, tick).find(({ belief }) => belief === LIVE)
      if (link) return failed('merged', tick, pairFigures(link))
      if (tick >= deadline) return goalReachedAt(tick, { view: 'matrix' })
    }
    return { ...unmet('waiting'), tick: deadline }
  },
}

/** Heal a partition after each half has declared the other dead, but early enough that they still merge. */
export const reunion: Challenge = {
  ...ONE_PARTITION,
  name: 'reunion',
  // Plain memberlist reaches dead members only with leftover gossip, so its halves merge by luck. Serf tries them again.
  scenario: {
    protocol: 'swim',
    nodes: 12,
    seed: 7,
    params: {
      dialect: 'serf',
      acquainted: true,
      reconnectMs: 2000,
      reconnectTimeoutMs: 30_000,
      ...NO_LIFEGUARD,
    },
  },
  roundsPerSecond: 2,
  goal(attempt) {
    const [partition] = attempt.faults
    if (partition?.action.kind !== 'partition') return null
    const healedTick = partition.until
    const isHealed = attempt.now >= healedTick
    const atHealing = isHealed ? entriesAcross(attempt, partition, healedTick) : []
    const undecided = atHealing.find(({ belief }) => !isFailed(belief))
    if (undecided) return failed('early', healedTick, pairFigures(undecided))
    for (const tick of roundEnds(attempt, partition.from)) {
      if (entriesAcross(attempt, partition, tick).every(({ belief }) => isRemoved(belief)))
        return failed('removed', tick)
      if (tick <= healedTick) continue
      const missing = entriesAt(attempt, tick).find(({ belief }) => belief !== LIVE)
      if (!missing)
        return goalReachedAt(tick, {
          view: 'space-time',
          focus: atHealing[0]?.member,
          story: {
            rangeMs: rangeAround(attempt, partition.from, tick),
            omit: ['probes', 'losses', 'values', 'brackets'],
          },
        })
      if (tick >= healedTick + ticksIn(attempt, OBSERVE_MS)) return failed('late', tick, pairFigures(missing))
    }
    return isHealed ? unmet('waiting') : whileSplit(attempt, partition, isFailed)
  },
}

/** Create a zombie in spite of tombstones, by holding back an old list until its receiver has removed the dead member. */
export const undead: Challenge = {
  name: 'undead',
  scenario: {
    protocol: 'heartbeats',
    nodes: 10,
    seed: 7,
    params: {
      roundMs: 1000,
      ticksPerRound: 4,
      latencyMinTicks: 1,
      latencyMaxTicks: 2,
      tFailMs: 12_000,
      tCleanupMs: 24_000,
      withhold: true,
    },
  },
  viewState: { view: 'graph' },
  startTick: 40,
  roundsPerSecond: 4,
  goal(attempt) {
    const { trace, now } = attempt
    for (const { tick, member, from, belief } of changesBetween(attempt, 0, now)) {
      if (from !== REMOVED || belief !== LIVE) continue
      const { up, sinceTick } = frameAt(trace, tick + 1)
      if (up[member] === 1) continue
      const rangeMs = rangeAround(attempt, sinceTick[member] as number, tick)
      return goalReachedAt(tick + 1, {
        view: 'space-time',
        focus: member,
        story: { rangeMs, omit: ['losses', 'values'] },
      })
    }
    const up = [...frameAt(trace, now).up]
    if (!up.includes(0)) return unmet('alive')
    if (up.filter(Boolean).length < 2) return failed('deserted')
    const holding = entriesAt(attempt, now).filter(
      ({ member, belief }) => up[member] === 0 && belief !== REMOVED,
    )
    const node = holding[0]?.member
    if (node === undefined) return unmet('gone')
    const count = holding.filter(({ member }) => member === node).length
    return unmet('waiting', { node: nodeFigure(node), count: countFigure(count) })
  },
}
