/** The caption below the graph, and the words for wrong verdicts, in English. */

import { firstNamed, MAX_SHORT_LIST } from '../few-names.ts'
import type { Format } from '../format.ts'
import { MAX_LISTED_SIDES, nodeName } from '../node-name.ts'

/** How the nodes that run stand to one that is down or paused. */
export interface Failure {
  readonly node: number
  readonly isFrozen: boolean
  readonly observers: number
  readonly believers: number
  /** Those that no longer believe it alive. */
  readonly noticed: number
  /** Those of them that only suspect it. */
  readonly suspicious: number
}

/** The members that are down or paused. */
export interface Stopped {
  readonly focus: number
  readonly down: readonly number[]
  readonly paused: readonly number[]
}

/** How the nodes that run stand to several that are down or paused. */
export interface Failures extends Stopped {
  /** The belief that is furthest from a verdict. `unlisted` if there is none, or no one count fits the verdicts. */
  readonly belief: 'alive' | 'suspect' | 'dead' | 'removed' | 'unlisted'
  /** How many nodes hold that belief. */
  readonly count: number
  /** Whether each of them holds it about all the members, about at least one, or about this one. */
  readonly about: 'all' | 'some' | number
  /** How many nodes know any of the members. */
  readonly observers: number
  /** Set if only one node runs. */
  readonly survivor: number | null
}

/** `refused` is a clock so far ahead that its timestamps are rejected, and `fast` one that times heartbeats. */
export type ClockEffect = 'ahead' | 'behind' | 'held' | 'refused' | 'fast'

/** The wrong verdicts between a node and its running peers. */
export interface Accusations {
  /** Whether the node holds them. Otherwise they are about it. */
  readonly isAccuser: boolean
  readonly count: number
  readonly peers: number
  readonly areRemoved: boolean
}

/** Why a running member's news came too late. `wasted` means that many calls went to nodes that were down. */
export type LateNews =
  | { readonly kind: 'lost'; readonly share: number }
  | { readonly kind: 'wasted' | 'old-counter' }
  | { readonly kind: 'pause'; readonly node: number }
  | { readonly kind: 'timeout'; readonly rounds: number }

/** What the sides of a healed partition wait for. */
const AWAITED = {
  nothing: 'Nodes soon stop contacting a member that they have declared dead.',
  message: 'The sides are waiting to hear from each other.',
  removal: 'Stale members get no calls. Seed nodes are retried, but only once they have been removed.',
  seed: 'Everyone still knows the seed nodes, so one call to a seed can bring the sides together.',
  restart: 'The seed nodes that could bring the sides together are down.',
}

export const enNarration = ({ exactSeconds, list, number, percent, plural, seconds }: Format) => {
  const count = (amount: number, one: string, other: string): string =>
    `${number(amount)} ${plural(amount, one, other)}`
  const entries = (amount: number): string => (amount === 0 ? 'no entry' : count(amount, 'entry', 'entries'))
  const are = (amount: number): string => (amount > 1 ? 'are' : 'is')
  const parts = (sizes: readonly number[]): string =>
    sizes.length > MAX_LISTED_SIDES
      ? ` into ${number(sizes.length)} parts`
      : `: ${sizes.map(number).join(' + ')} nodes`
  const named = (nodes: readonly number[], unit: string): string =>
    nodes.length > 2 ? `${number(nodes.length)} ${unit}` : list(nodes.map(nodeName))
  /** Counts a group of nodes, unless all of them are among the `names`. */
  const group = (nodes: readonly number[], names: readonly number[]): string => {
    const own = nodes.filter((node) => names.includes(node)).map(nodeName)
    if (own.length === nodes.length) return list(own)
    return `${count(nodes.length, 'node', 'nodes')}${own.length > 0 ? ` (${own.join(', ')}, …)` : ''}`
  }
  const stopped = ({ focus, down, paused }: Stopped, pause = 'paused', about = focus): string => {
    const names = firstNamed([focus, about, ...paused.slice(0, 1), ...down, ...paused])
    const clause = (nodes: readonly number[], state: string): string[] =>
      nodes.length > 0 ? [`${group(nodes, names)} ${are(nodes.length)} ${state}`] : []
    return [...clause(down, 'down'), ...clause(paused, pause)].join(' and ')
  }
  const skew = (aheadMs: number): string =>
    `${exactSeconds(Math.round(Math.abs(aheadMs) / 10) * 10)} ${aheadMs > 0 ? 'ahead' : 'behind'}`
  /** Ends a sentence about a false positive. */
  const because = (cause: LateNews | null): string => {
    if (cause === null) return '.'
    if (cause.kind === 'pause') return `, because ${nodeName(cause.node)} was paused.`
    if (cause.kind === 'timeout')
      return `: news took longer than the timeout of ${count(Math.round(cause.rounds * 10) / 10, 'round', 'rounds')}.`
    if (cause.kind === 'lost') return `, after ${percent(cause.share)} of messages were lost.`
    return cause.kind === 'wasted'
      ? ': calls to dead nodes slow gossip.'
      : ': its heartbeat counter restarted below its old value.'
  }
  return {
    /** Verdicts that the member's actual state contradicts. */
    verdicts: {
      /** The label of a wrong belief, such as "wrongly stale". */
      label: (state: string): string => `wrongly ${state}`,
      /** What the member really is. */
      truths: { running: 'up', paused: 'paused', cutOff: 'cut off' },
      inWords: (truth: string): string => `wrong: it is ${truth}`,
      wrongly: (belief: string): string => `${belief}, wrongly`,
      legend: 'accuses a member that is not down',
    },
    narration: {
      phases: { pick: 'Choosing:', send: 'Sending:', merge: 'Merging:', reply: 'Replying:' },
      starting: (nodes: number): string => `Starting ${count(nodes, 'node', 'nodes')} …`,
      opening: 'A list tells its node who is alive. When a bar runs out, the node presumes that member dead.',
      start: 'No message has been sent yet.',
      picking: (nodes: number): string => `${count(nodes, 'node picks', 'nodes pick')} whom to contact.`,
      sending: (messages: number): string => `${count(messages, 'message is', 'messages are')} in flight.`,
      replying: (replies: number): string => `${count(replies, 'reply is', 'replies are')} on the way back.`,
      merging: (messages: number, updated: number): string =>
        `${count(messages, 'message arrives', 'messages arrive')}, and ${entries(updated)} ${are(updated)} updated.`,
      /** `lowest` and `highest` are the values that the other nodes hold. */
      held: (node: number, stamp: string, lowest: string, highest: string): string =>
        `${nodeName(node)} is at ${stamp}. The others hold ${lowest === highest ? lowest : `${lowest} to ${highest}`}.`,
      outdone: (node: number, stamp: string, holders: number, others: number): string =>
        `${number(holders)} of ${count(others, 'other node', 'other nodes')} ${plural(holders, 'holds', 'hold')} a higher value than ${nodeName(node)}’s own ${stamp}.`,
      noneArrives: 'Every message is lost.',
      /** Counts the `entries` for other members. */
      allLost(alive: number, suspected: number, entries: number): string {
        const lost = 'Every message is lost'
        if (entries === 0) return `${lost}, and the nodes do not know of each other.`
        if (alive + suspected === 0) return `${lost}, so each node wrongly presumes the others dead.`
        if (alive === 0) return `${lost}, so each node suspects the others, or presumes them dead.`
        return `${lost}, but ${number(alive)} of ${number(entries)} entries still ${plural(alive, 'says', 'say')} “alive”.`
      },
      delayed: (min: string, max: string, isTooLong: boolean): string =>
        `Messages take ${min === max ? min : `${min} to ${max}`}${isTooLong ? ', longer than the timeout' : ''}.`,
      someDelayed: 'Some messages are delayed.',
      partitioned: (sides: readonly number[]): string => `The network is split${parts(sides)}.`,
      /** Counts the `entries` for members of another side. */
      across(sides: readonly number[], alive: number, suspected: number, entries: number): string {
        const split = `The network is split ${sides.map(number).join(' + ')}`
        const [other, it] = sides.length > 2 ? ['the others', 'them'] : ['the other', 'it']
        if (entries === 0) return `${split}, and the sides do not know of each other.`
        if (alive + suspected === 0) return `${split}, and each side wrongly presumes ${other} dead.`
        if (suspected === entries) return `${split}, and each side suspects ${other}.`
        if (alive === 0) return `${split}, and each side suspects ${other}, or presumes ${it} dead.`
        if (alive === entries) return `${split}, but each side still lists ${other} as alive.`
        return `${split}, and ${number(alive)} of ${number(entries)} entries across it still ${plural(alive, 'says', 'say')} “alive”.`
      },
      needsMajority: 'Only a majority can declare a FAIL.',
      apart: (groups: readonly number[], awaited: keyof typeof AWAITED | null): string =>
        `The network works, but the cluster is split${parts(groups)}.${awaited ? ` ${AWAITED[awaited]}` : ''}`,
      whole: 'The network is no longer split.',
      healing: (alive: number, entries: number): string =>
        `The network works again. Between the sides, ${number(alive)} of ${number(entries)} entries ${plural(alive, 'says', 'say')} “alive”.`,
      sentInAll: (counts: readonly (readonly [kind: string, count: number])[]): string =>
        `All nodes together: ${counts.map(([kind, count]) => `${number(count)} × ${kind}`).join(', ')}, and nothing else.`,
      calledSeed: (node: number, seed: number): string =>
        `It began when ${nodeName(node)} called the seed node ${nodeName(seed)}.`,
      reunited: (ms: number): string =>
        `The sides are one cluster again, ${seconds(ms)} after the network healed.`,
      back: (node: number, behind: number, others: number): string =>
        `${nodeName(node)} is back, but ${number(behind)} of ${count(others, 'node', 'nodes')} ${plural(behind, 'does', 'do')} not know that.`,
      /** In Redis Cluster, hearing from a member does not clear its FAIL at once. */
      backButHeld: (node: number, behind: number, others: number): string =>
        `${nodeName(node)} is back, but ${number(behind)} of ${count(others, 'node', 'nodes')} still ${plural(behind, 'marks', 'mark')} it FAIL. Redis keeps that mark for at least twice the timeout.`,
      /** Names a node, and says so if its outage is no failure. */
      alone: (node: number): string => `${nodeName(node)} is the only running node.`,
      uncounted: (paused: readonly number[]): string =>
        `${named(paused, 'nodes')} ${are(paused.length)} paused, and not counted.`,
      noGoodbye: 'This protocol sends no goodbye.',
      removed: (node: number, removed: number, others: number): string =>
        `${nodeName(node)} is down, and ${number(removed)} of ${count(others, 'node', 'nodes')} ${plural(removed, 'has', 'have')} removed its entry.${removed < others ? ' The rest presume it dead.' : ''}`,
      resumed: (node: number, expired: number): string =>
        `When ${nodeName(node)} resumed, it found ${entries(expired)} of its own list too old, and presumed ${plural(expired, 'that member', 'those members')} dead.`,
      takenBack: (members: number): string => `It has since taken ${number(members)} back.`,
      unheardRefutation: (suspicious: number): string =>
        `It has refuted that, but the news has not reached ${plural(suspicious, 'that node', 'them')}.`,
      resumedBriefly: (node: number, expired: number): string =>
        `On resuming, ${nodeName(node)} briefly presumed ${count(expired, 'member', 'members')} dead, as its own list had aged.`,
      /** `isAlso` says that the focus member is presumed dead too. */
      othersAccused(members: readonly number[], isAlso: boolean, cause: LateNews | null = null): string {
        const who = named(members, isAlso ? 'other nodes' : 'running nodes')
        return `${who} ${are(members.length)} wrongly presumed dead${isAlso ? ' too' : ''}${because(cause)}`
      },
      accusedWithOthers: (node: number, others: number, cause: LateNews): string =>
        `${nodeName(node)} and ${count(others, 'other node', 'other nodes')} are wrongly presumed dead${because(cause)}`,
      notJoined: (node: number): string => `${nodeName(node)} has not joined yet.`,
      left: (node: number, believers: number, others: number): string =>
        others === 0
          ? `${nodeName(node)} has left.`
          : `${nodeName(node)} has left, and is listed as alive by ${number(believers)} of ${count(others, 'node', 'nodes')}.`,
      alsoLeft: (nodes: readonly number[]): string =>
        `${named(nodes, 'other nodes')} ${plural(nodes.length, 'has', 'have')} left too.`,
      listed: (node: number, believers: number, others: number): string =>
        `${nodeName(node)} is listed as alive by ${number(believers)} of ${count(others, 'other node', 'other nodes')}.`,
      falsePositive(node: number, sure: number, suspicious: number, cause: LateNews | null = null): string {
        const clauses = [
          sure > 0 && `${count(sure, 'node wrongly presumes', 'nodes wrongly presume')} it dead`,
          suspicious > 0 && `${count(suspicious, 'node suspects', 'nodes suspect')} it`,
        ]
        return `${nodeName(node)} is running, but ${clauses.filter(Boolean).join(' and ')}${because(cause)}`
      },
      failures(failures: Failures): string {
        const { belief, count: holders, about, observers, paused, survivor } = failures
        const hasVerdict = belief === 'dead' || belief === 'removed'
        const isWrong = hasVerdict && paused.some((node) => about === 'all' || about === node)
        const member = typeof about === 'number' ? about : undefined
        const what = stopped(failures, isWrong ? 'only paused' : 'paused', member)
        const whom = member === undefined ? (about === 'all' ? 'them' : 'at least one') : nodeName(member)
        // Tables and Matrix also show a paused node's list.
        const unit = paused.length > 0 ? 'running node' : 'node'
        const only = survivor === null ? null : nodeName(survivor)
        const share = only ?? `${number(holders)} of ${count(observers, unit, `${unit}s`)}`
        if (belief === 'unlisted')
          return `${what}, and no running node lists ${member === undefined ? 'them' : whom} as alive.`
        if (belief === 'alive')
          return `${what}, but ${only ?? count(holders, unit, `${unit}s`)} still ${plural(holders, 'lists', 'list')} ${whom} as alive.`
        if (belief === 'suspect')
          return `${what}, and ${share} ${plural(holders, 'suspects', 'suspect')} ${whom}.`
        const verdict =
          belief === 'removed'
            ? `${plural(holders, 'has', 'have')} removed ${whom}`
            : `${plural(holders, 'presumes', 'presume')} ${whom} dead`
        return `${what}, ${isWrong ? 'but' : 'and'} ${share} ${verdict}.`
      },
      undetectable(focus: number, down: readonly number[]): string {
        const it = down.length > 1 ? 'them' : 'it'
        return `${stopped({ focus, down, paused: [] })}, but no node has heard of ${it}, so none will detect that. Restart ${it}, play a few rounds, and kill ${it} again.`
      },
      /** A sentence about several members leaves less room. */
      atOnce: (areSeveral: boolean): string =>
        areSeveral
          ? 'All at once: same timestamps, equal clocks.'
          : 'All at once: they compare the same timestamp with equal clocks.',
      /** After a sentence about another member, there is no room for the seed nodes' names. */
      stranded(node: number, seeds: readonly number[], knowsOnlySeeds: boolean, isBrief: boolean): string {
        const names = isBrief || seeds.length > MAX_SHORT_LIST ? '' : ` ${list(seeds.map(nodeName))}`
        const own = `its seed ${plural(seeds.length, 'node', 'nodes')}${names}`
        const areDown = seeds.length > 1 ? 'are all down' : 'is down'
        return knowsOnlySeeds
          ? `${nodeName(node)} knows only ${own}, which ${areDown}.`
          : `${nodeName(node)} has nobody left, and ${own} ${areDown}.`
      },
      cannotFind: 'So it cannot find the nodes that are running.',
      wrongClock(node: number, aheadMs: number, effect: ClockEffect): string {
        const clock = `${nodeName(node)}’s clock`
        if (effect === 'fast') return `${clock} runs fast, so its timeouts end early.`
        const result = {
          ahead: 'the others’ timestamps look older to it',
          behind: 'its timestamps look older to the others',
          held: 'it has no newer timestamp to send',
          refused: 'the others reject its timestamps',
        }
        return `${clock} is ${skew(aheadMs)}, so ${result[effect]}.`
      },
      accusations({ isAccuser, count: wrong, peers, areRemoved }: Accusations): string {
        const share = `${number(wrong)} of ${count(peers, 'running peer', 'running peers')}`
        if (isAccuser) return areRemoved ? `It has removed ${share}.` : `It wrongly presumes ${share} dead.`
        return areRemoved
          ? `${share} ${plural(wrong, 'has', 'have')} wrongly removed it.`
          : `${share} wrongly ${plural(wrong, 'presumes', 'presume')} it dead.`
      },
      alsoClock: (node: number, aheadMs: number): string =>
        `Also, ${nodeName(node)}’s clock is ${skew(aheadMs)}.`,
      unusedClock: (node: number, aheadMs: number): string =>
        `${nodeName(node)}’s clock is ${skew(aheadMs)}, but these timeouts do not use the time of day.`,
      observerClock: (node: number, aheadMs: number): string =>
        `${nodeName(node)}’s clock is ${skew(aheadMs)}, so its timeouts end ${aheadMs > 0 ? 'early' : 'late'}.`,
      formerClock: (node: number, aheadMs: number, hasExpired: boolean): string =>
        `${nodeName(node)}’s clock was ${skew(aheadMs)}, so its timestamp ${hasExpired ? 'expired' : 'expires'} ${aheadMs > 0 ? 'late' : 'early'}.`,
      failed: ({ node, isFrozen, observers, believers, noticed, suspicious }: Failure): string => {
        const what = `${nodeName(node)} is ${isFrozen ? 'paused' : 'down'}`
        if (observers === 0) return `${what}, and no running node has an entry for it.`
        const sure = noticed - suspicious
        if (isFrozen && sure > 0)
          return `${number(sure)} of ${count(observers, 'node', 'nodes')} ${plural(sure, 'presumes', 'presume')} ${nodeName(node)} dead, although it is only paused.`
        const of = (some: number): string => `${number(some)} of ${count(observers, 'node', 'nodes')}`
        if (believers === 0 && suspicious > 0) {
          const rest = sure > 0 ? `, while ${count(sure, 'presumes', 'presume')} it dead` : ''
          return `${what}, and ${of(suspicious)} ${plural(suspicious, 'suspects', 'suspect')} it${rest}.`
        }
        if (believers === 0) return `${what}, and ${of(sure)} ${plural(sure, 'presumes', 'presume')} it dead.`
        if (suspicious > 0)
          return `${what}, and ${count(suspicious, 'node suspects', 'nodes suspect')} it, but ${count(believers, 'still lists', 'still list')} it as alive.`
        return `${what}, but ${count(believers, 'node still lists', 'nodes still list')} it as alive.`
      },
    },
  }
}
