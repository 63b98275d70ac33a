/** Words what a node believes about the topic, for the card beside it. */
import type { Subject, Wording } from '../../locales/en/sentences.ts'
import type { Messages } from '../../locales/index.ts'
import { beliefName } from '../../sim/core/members/belief.ts'
import { type Cluster, isDown } from '../cluster.ts'
import type { MemberLists } from '../lists/member-lists.ts'
import { groupsOf, type Stance, stanceOf } from './stance.ts'

interface Lines {
  /** The belief, as in "thinks n3 is alive". */
  readonly claim: Wording
  /** What it rests on, what the node waits for, or why it is wrong. */
  readonly evidence: Wording
}

export interface Sentence extends Lines, Pick<Stance, 'belief' | 'left' | 'isWrong'> {
  /** Whether this is the focus member's own card, which states a fact. */
  readonly isOwn: boolean
}

export function sentenceOf(cluster: Cluster, lists: MemberLists, observer: number, t: Messages): Sentence {
  const { isFocusInTrouble, topicSides, network } = cluster
  const words = t.sentences
  const { kind, member, members, belief, isWrong } = stanceOf(cluster, observer, lists)
  const who = subjectOf(cluster, members, t)
  const row = lists.row(observer, member)
  // A partition does not keep a member's updates from its own side.
  const isOnItsSide = network.sides !== null && network.sides[observer] === network.sides[member]
  const isWaiting = isFocusInTrouble && !(isOnItsSide && cluster.observes(member))
  // A partition is reason enough for a suspicion, so its cause is not looked up.
  const needsReason = isWaiting && (!topicSides || lists.drains)
  const { evidence, misledBy = 'running', phi, citesStamp } = lists.summary(observer, row, needsReason)
  const truth = lists.checkVerdict(observer, member, belief)
  const claim = words.claims[beliefName(belief)](who)
  // A bar that drains under a number that rises would contradict it.
  const plain = { claim, evidence, belief, left: phi ? null : row.left, isWrong, isOwn: observer === member }

  if (plain.isOwn) return { ...plain, ...runningLines(cluster, t, evidence) }
  if (topicSides && !phi?.isDue) {
    const timer = row.leftMs === null ? words.unaware : words.firstTimeout(row.leftMs)
    const waiting = kind === 'alive' ? timer : []
    const hasOwnEvidence = phi !== undefined || kind === 'suspect'
    const why = hasOwnEvidence ? evidence : waiting
    const whole = kind === 'failed' ? words.presumesDead(who) : claim
    const mistake = truth && (who.count > 1 ? mistakeAboutSide(cluster, t) : words.wrong[truth])
    // A small card needs both lines for the belief.
    return {
      ...plain,
      claim: withShort(whole, who.name),
      evidence: withShort(mistake ?? why, words.ofSide[kind]),
    }
  }
  if (kind === 'unknown') return { ...plain, evidence: [] }
  if (phi?.isDue) return { ...plain, claim: words.aboutToGiveUp(subjectOf(cluster, [member], t)) }
  if (kind === 'alive' && isDown(cluster, member)) return { ...plain, claim: words.undetected(who) }
  if (truth === null)
    return kind === 'failed' && citesStamp ? { ...plain, claim: words.presumesDead(who) } : plain
  const reason = words.wrong[truth === 'running' ? misledBy : truth]
  // The reason takes the line that would explain "stale", which newcomers read as "late".
  if (kind === 'failed') return { ...plain, claim: words.presumesDead(who), evidence: reason }
  return { ...plain, claim: words.wronglySuspects(who), evidence: withShort(evidence, words.mistaken) }
}

/** Replaces the text for a small card. */
function withShort(wording: Wording, short: string): Wording {
  return wording.length > 0 ? wording.with(-1, short) : ['', short]
}

/** The card of a running focus member. It counts the verdicts on it or, if there is none, the suspicions. */
export function runningLines(cluster: Cluster, t: Messages, evidence: Wording = []): Lines {
  const words = t.sentences
  const who = subjectOf(cluster, [cluster.focus], t)
  const failed = groupsOf(cluster).get('failed')
  const suspect = groupsOf(cluster).get('suspect')
  if (failed) return { claim: words.runningBut(who), evidence: words.presumedDeadBy(failed.length) }
  if (suspect) return { claim: words.runningBut(who), evidence: words.suspectedBy(suspect.length) }
  return { claim: words.running(who), evidence }
}

/** Names one member or a range of them, and counts any other set. */
function subjectOf({ name }: Cluster, members: readonly number[], t: Messages): Subject {
  const count = members.length
  const [first, last] = [members[0] as number, members.at(-1) as number]
  if (count === 1) return { name: name(first), count }
  const isRange = last - first + 1 === count
  return {
    name: isRange ? `${name(first)}–${name(last)}` : t.sentences.nodes(count),
    count,
  }
}

/** Why a verdict on a whole side is wrong. That one member is back or paused says nothing about the others. */
export function mistakeAboutSide({ network, order, state }: Cluster, { sentences }: Messages): Wording {
  if (network.sides) return sentences.wrong.cutOff
  const isAnyPaused = order.some((node) => state(node) === 'paused')
  return isAnyPaused ? [sentences.mistaken, sentences.mistaken] : sentences.wrong.allRunning
}
