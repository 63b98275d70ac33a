/**
 * Reads the member lists of a simulated run. A full trace has all of them. A large cluster's round sample has
 * only every node's entry for the focus member, and the whole list of the selected node.
 */

import type { Messages } from '../locales/index.ts'
import { nodeName } from '../locales/node-name.ts'
import type { Run } from '../session/session.ts'
import { ABSENT, beliefName, LIVE, UNKNOWN } from '../sim/core/members/belief.ts'
import type { RoundSample } from '../sim/core/records/round-sample.ts'
import type { MemberLists } from './lists/member-lists.ts'
import { readMemberLists } from './lists/rows.ts'
import { presenterFor } from './presenters/registry.ts'
import { isTimestamp } from './presenters/stamps.ts'
import { contactsOf, countByBelief } from './sampled/counts.ts'

/** Returns the member lists at the cursor, from whichever recording the run has. */
export function memberListsOf(run: Run, t: Messages): MemberLists {
  const lists = readMemberLists(run, t)
  if (!run.samples) return lists
  const sample = run.samples.current
  if (!sample) return { ...lists, covers: () => false, wholeList: () => null }
  const { protocol, schedule } = run
  const { tFailMs, ticksPerRound } = schedule.scenario.params
  // Only timestamps get a countdown. Other stamps age from their arrival time, which a sample does not
  // record.
  const failMs = isTimestamp(protocol) && typeof tFailMs === 'number' ? tFailMs : null
  const leftMsOf = (observer: number, member: number): number | null => {
    if (failMs === null || observer === member || beliefIn(sample, observer, member) !== LIVE) return null
    const nowMs = schedule.clockOf(observer).at(sample.round * ticksPerRound)
    return Math.max(0, failMs - (nowMs - stampIn(sample, observer, member)))
  }
  const left = (observer: number, member: number): number | null => {
    const leftMs = leftMsOf(observer, member)
    return leftMs === null || failMs === null ? null : Math.min(1, leftMs / failMs)
  }
  const { sampledCells } = presenterFor(protocol)
  const state = failMs === null ? t.lists.state : t.lists.timeLeft
  return {
    ...lists,
    belief: (observer, member) => beliefIn(sample, observer, member),
    left,
    hasNotes: false,
    ageMs: null,
    stamp: (observer, member) => stampIn(sample, observer, member),
    covers: (member) => member === sample.member,
    wholeList(observer) {
      const { list, close } = sample
      if (list === null || close !== observer) return null
      return {
        members: lists.members,
        ...(lists.members.length > 1 && { summary: describeBeliefCounts(list, t) }),
        contacts: describeContacts(sample, observer, t),
      }
    },
    drains: failMs !== null,
    headings: { value: t.lists.stamps[protocol.stamp], detail: null, state },
    row(observer, member) {
      const stamp = stampIn(sample, observer, member)
      const value = lists.stampText(stamp)
      const belief = beliefIn(sample, observer, member)
      return {
        member,
        belief,
        value,
        detail: '',
        brief: belief === LIVE ? value : lists.stateText(belief),
        state: observer === member ? t.beliefs.self : lists.stateText(belief),
        left: left(observer, member),
        leftMs: leftMsOf(observer, member),
        ...sampledCells?.(stamp, t),
      }
    },
  }
}

function beliefIn(sample: RoundSample, observer: number, member: number): number {
  return (member === sample.member ? sample.beliefs[observer] : sample.list?.[member]) ?? UNKNOWN
}

/**
 * Returns the observer's stamp for a member. The sample must cover the pair: either `member` is the sample's
 * focus member, or `observer` is the node whose whole list it holds.
 */
function stampIn(sample: RoundSample, observer: number, member: number): number {
  const { stamps, has, listStamps } = sample
  return (member === sample.member ? stamps[has[observer] as number] : listStamps?.[member]) ?? ABSENT
}

/** Sums up entries by belief, as in "4,094 alive and 2 stale". */
export function describeBeliefCounts(beliefs: Uint8Array, t: Messages): string {
  const { number, list } = t.format
  return list(
    countByBelief(beliefs).flatMap((count, belief) =>
      count > 0 ? `${number(count)} ${t.beliefs[beliefName(belief)]}` : [],
    ),
  )
}

/**
 * The most contacts to name in a sentence. The rest are only counted, because a seed node can have thousands.
 */
const MAX_CONTACTS = 8

/** Names the nodes that `node` exchanged messages with in this round. */
function describeContacts(
  sample: RoundSample,
  node: number,
  { largeCluster, lists, format }: Messages,
): string {
  const contacts = contactsOf(sample, node)
  const kinds = (['sentTo', 'lostTo', 'receivedFrom'] as const).filter((kind) => contacts[kind].length > 0)
  const sentences = kinds.map((kind) => {
    const names = contacts[kind].slice(0, MAX_CONTACTS).map(nodeName)
    const rest = contacts[kind].length - names.length
    return largeCluster.contacts[kind](format.list(rest > 0 ? [...names, lists.more(rest)] : names))
  })
  return sentences.join(' ')
}
