/** Challenges about what happens after a partition heals or a dead member is removed. */
import type { ActiveFault } from '../../../sim/core/actions/active-fault.ts'
import type { Fault } from '../../../sim/core/actions/fault.ts'
import { DEAD, isFailed, LIVE, REMOVED } from '../../../sim/core/members/belief.ts'
import { inMemberSet } from '../../../sim/core/members/member-set.ts'
import { frameAt } from '../../../sim/trace/derived.ts'
import { originalSeq } from '../../../sim/trace/reader.ts'
import {
  type Attempt,
  type Challenge,
  countFigure,
  type Explanation,
  failed,
  type Goal,
  goalReachedAt,
  nodeFigure,
  unmet,
} from '../challenge.ts'
import { durationBetween } from '../trace-queries.ts'
import { holdupOf, lastHeard, messagesBetween, type SentMessage } from './causes.ts'
import { NO_LIFEGUARD } from './false-positives.ts'
import { delay, kill, pause, split } from './offers.ts'
import {
  type Change,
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
  offers: [split('0-5', 60)],
  allows: ({ kind }: Fault): boolean => kind === 'partition',
}

function isAcross({ action }: ActiveFault, one: number, other: number): boolean {
  return inMemberSet(String(action.members), one) !== inMemberSet(String(action.members), other)
}

/** Returns what the two sides of a partition believe about each other. */
function entriesAcross(attempt: Attempt, partition: ActiveFault, tick: number): Entry[] {
  return entriesAt(attempt, tick).filter(({ observer, member }) => isAcross(partition, observer, member))
}

/** Returns the messages that one side sent after the healing, and the other read before `tick`. */
function messagesAcross(attempt: Attempt, partition: ActiveFault, tick: number): SentMessage[] {
  return messagesBetween(attempt, partition.until, tick).filter(
    ({ from, to, fate }) => fate === 'read' && isAcross(partition, from, to),
  )
}

/** Says how far the two sides have got while they are split. */
function whileSplit(attempt: Attempt, partition: ActiveFault, isReady: (belief: number) => boolean): Goal {
  const entries = entriesAcross(attempt, partition, attempt.now)
  return unmet(entries.every(({ belief }) => isReady(belief)) ? 'ready' : 'split')
}

const isRemoved = (belief: number): boolean => belief === REMOVED

/** Says how far the sides had given each other up at the healing, and what crossed afterwards. */
function explainParted(attempt: Attempt, partition: ActiveFault, tick: number): Explanation {
  const beliefs = entriesAcross(attempt, partition, partition.until).map(({ belief }) => belief)
  const hasCrossed = messagesAcross(attempt, partition, tick).length > 0
  return {
    reasons: [beliefs.every(isRemoved) ? 'removed' : 'dead', ...(hasCrossed ? [] : ['silent'])],
    figures: {},
    evidence: { view: 'matrix' },
  }
}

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
      if (tick >= deadline) return goalReachedAt(tick, explainParted(attempt, partition, tick))
    }
    return { ...unmet('waiting'), tick: deadline }
  },
}

/** Says which kind of message was the first to cross, and follows the first member that came back from the dead. */
function explainReunion(attempt: Attempt, partition: ActiveFault, tick: number): Explanation {
  const [first] = messagesAcross(attempt, partition, tick)
  const revival = [...changesBetween(attempt, partition.until, tick)].find(
    ({ observer, member, from, belief }) =>
      from === DEAD && belief === LIVE && isAcross(partition, observer, member),
  )
  return {
    // Only an attempt to reconnect opens a stream to a dead member.
    reasons: [first?.isStream ? 'reconnected' : 'gossiped', ...(revival ? ['refuted'] : [])],
    figures: revival ? { node: nodeFigure(revival.member) } : {},
    evidence: {
      view: 'space-time',
      focus: revival?.member,
      story: {
        rangeMs: rangeAround(attempt, (first?.tick ?? partition.until) - attempt.trace.ticksPerRound, tick),
        omit: ['probes', 'losses', 'values', 'brackets'],
      },
    },
  }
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
      if (!missing) return goalReachedAt(tick, explainReunion(attempt, partition, tick))
      if (tick >= healedTick + ticksIn(attempt, OBSERVE_MS)) return failed('late', tick, pairFigures(missing))
    }
    return isHealed ? unmet('waiting') : whileSplit(attempt, partition, isFailed)
  },
}

/** Says where the list that revived the member had been. */
function explainUndead(attempt: Attempt, revival: Change, downTick: number): Explanation {
  const { tick, observer, member } = revival
  const { from, seq } = lastHeard(attempt, observer, member, tick + 1)
  const list = messagesBetween(attempt, 0, tick + 1).find(
    (one) => one.from === from && one.seq === originalSeq(seq),
  )
  const sentTick = list?.tick ?? tick
  const rangeMs = rangeAround(attempt, Math.min(downTick, sentTick), tick)
  return {
    reasons: [holdupOf(attempt, observer, sentTick, tick) ?? (from === member ? 'own' : 'kept'), 'forgotten'],
    figures: {
      ...pairFigures(revival),
      sender: nodeFigure(from),
      wait: durationBetween(attempt, sentTick, tick),
    },
    evidence: { view: 'space-time', focus: member, story: { rangeMs, omit: ['losses', 'values'] } },
  }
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
  offers: [kill(5), pause(1, 20), delay('to', 1, 20)],
  goal(attempt) {
    const { trace, now } = attempt
    for (const change of changesBetween(attempt, 0, now)) {
      const { tick, member, from, belief } = change
      if (from !== REMOVED || belief !== LIVE) continue
      const { up, sinceTick } = frameAt(trace, tick + 1)
      if (up[member] === 1) continue
      return goalReachedAt(tick + 1, explainUndead(attempt, change, sinceTick[member] as number))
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
