/** Words what a node believes about the topic, for the card beside it. */
import type { Subject, Wording } from '../../locales/en/sentences.ts'
import type { Messages } from '../../locales/index.ts'
import { REMOVED } from '../../sim/core/members/belief.ts'
import { type Cluster, isDown } from '../cluster.ts'
import type { EntrySummary, MemberLists } from '../lists/member-lists.ts'
import type { WrongVerdict } from '../verdicts.ts'
import { groupsOf, isFocusAccused, type Stance, stanceOf } from './stance.ts'

interface Lines {
  /** The belief, as in "thinks n3 is alive". */
  readonly claim: Wording
  /** What it rests on, what the node waits for, or why it is wrong. */
  readonly evidence: Wording
}

export interface Sentence extends Lines, Pick<Stance, 'belief' | 'left' | 'isWrong'> {
  /** Whether this is the focus member's own card, which states a fact. */
  readonly isOwn: boolean
  /** Whether it is that card, and others suspect the member or presume it dead. */
  readonly isAccused: boolean
}

/** What the lines of one node's card are made from. */
interface Case extends Stance {
  readonly cluster: Cluster
  readonly who: Subject
  readonly summary: EntrySummary
  readonly leftMs: number | null
  /** The member's actual state, if the belief is wrong. */
  readonly truth: WrongVerdict | null
  readonly t: Messages
}

export function sentenceOf(cluster: Cluster, lists: MemberLists, observer: number, t: Messages): Sentence {
  const stance = stanceOf(cluster, observer, lists)
  const { member, members, belief, isWrong } = stance
  const row = lists.row(observer, member)
  const summary = lists.summary(observer, row, needsReason(cluster, lists, stance))
  const lines = linesOf({
    ...stance,
    cluster,
    who: subjectOf(cluster, members, t),
    summary,
    leftMs: row.leftMs,
    truth: lists.checkVerdict(observer, member, belief),
    t,
  })
  // A bar that drains under a number that rises would contradict it.
  const left = summary.phi ? null : row.left
  const isOwn = observer === member
  return { ...lines, belief, left, isWrong, isOwn, isAccused: isOwn && isFocusAccused(cluster) }
}

/** Whether the card says what the node waits for or why it suspects, and not just which stamp it holds. */
function needsReason(cluster: Cluster, lists: MemberLists, { node, member }: Stance): boolean {
  const { sides } = cluster.network
  // A partition does not keep a member's updates from its own side.
  const isInTouch = sides !== null && sides[node] === sides[member] && cluster.observes(member)
  // A partition is reason enough for a suspicion, so its cause is not looked up.
  const isExplained = cluster.topicSides !== undefined && !lists.drains
  return cluster.isFocusInTrouble && !isInTouch && !isExplained
}

function linesOf(card: Case): Lines {
  const { cluster, node, member, kind, summary, truth, t } = card
  if (node === member) return runningLines(cluster, t, summary.evidence)
  if (summary.phi?.isDue && kind !== 'unknown') return aboutToGiveUp(card)
  if (cluster.topicSides) return aboutOtherSide(card)
  return truth === null ? plainBelief(card) : wrongBelief(card, truth)
}

function aboutToGiveUp({ cluster, member, summary, t }: Case): Lines {
  return { claim: t.sentences.aboutToGiveUp(subjectOf(cluster, [member], t)), evidence: summary.evidence }
}

function aboutOtherSide({ cluster, kind, who, summary, leftMs, truth, t }: Case): Lines {
  const words = t.sentences
  let evidence: Wording = []
  if (truth) evidence = who.count > 1 ? mistakeAboutSide(cluster, t) : words.wrong[truth]
  else if (summary.phi || kind === 'suspect') evidence = summary.evidence
  else if (kind === 'alive') evidence = leftMs === null ? words.unaware : words.firstTimeout(leftMs)
  // A small card needs both lines for the belief.
  return {
    claim: withShort(words.claims[kind](who), who.name),
    evidence: withShort(evidence, words.ofSide[kind]),
  }
}

function plainBelief({ cluster, kind, member, belief, who, summary: { evidence }, t }: Case): Lines {
  const words = t.sentences
  if (kind === 'unknown') return { claim: words.claims.unknown(who), evidence: [] }
  if (kind === 'alive' && isDown(cluster, member)) return { claim: words.undetected(who), evidence }
  if (belief === REMOVED && cluster.state(member) === 'left') return { claim: words.removed(who), evidence }
  return { claim: words.claims[kind](who), evidence }
}

function wrongBelief({ kind, who, summary, t }: Case, truth: WrongVerdict): Lines {
  const words = t.sentences
  const { evidence, onset, misledBy = 'running' } = summary
  if (kind === 'failed')
    return { claim: words.claims.failed(who), evidence: words.wrong[truth === 'running' ? misledBy : truth] }
  // The node that began a suspicion says so on a small card too.
  const hasBegunIt = onset?.informant === null
  return {
    claim: words.wronglySuspects(who),
    evidence: hasBegunIt ? evidence : withShort(evidence, words.mistaken),
  }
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
