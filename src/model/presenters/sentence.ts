/** Words what a node believes about the focus member, for the card beside it. */
import type { Wording } from '../../locales/en/sentences.ts'
import type { Messages } from '../../locales/index.ts'
import { beliefName, LIVE, SUSPECT, UNKNOWN } from '../../sim/core/members/belief.ts'
import { type Cluster, isDown } from '../cluster.ts'
import type { MemberListRow, MemberLists } from '../lists/member-lists.ts'

export interface Sentence {
  readonly row: MemberListRow
  /** The belief, as in "thinks n3 is alive". */
  readonly claim: Wording
  /** What it rests on, what the node waits for, or why it is wrong. */
  readonly evidence: Wording
  readonly isWrong: boolean
  /** Whether this is the focus member's own card, which states a fact. */
  readonly isOwn: boolean
}

/** `lists` may differ from the cluster's, because a step shows them as they were when its message was sent. */
export function sentenceOf(cluster: Cluster, lists: MemberLists, observer: number, t: Messages): Sentence {
  const { focus, isFocusInTrouble, network } = cluster
  const words = t.sentences
  const name = cluster.name(focus)
  const row = lists.row(observer, focus)
  // A partition does not keep a member's updates from its own side.
  const isOnItsSide = network.sides !== null && network.sides[observer] === network.sides[focus]
  const isWaiting = isFocusInTrouble && !(isOnItsSide && cluster.observes(focus))
  const { evidence, misledBy = 'running' } = lists.summary(observer, row, isWaiting)
  const truth = lists.checkVerdict(observer, focus, row.belief)
  const claim = words.claims[beliefName(row.belief)](name)
  const plain = { row, claim, evidence, isWrong: truth !== null, isOwn: observer === focus }

  if (plain.isOwn) return { ...plain, claim: words.running(name) }
  if (row.belief === UNKNOWN) return { ...plain, evidence: [] }
  if (row.belief === LIVE && isDown(cluster, focus))
    return { ...plain, claim: [words.undetected(name), ...claim] }
  if (truth === null) return plain
  if (row.belief === SUSPECT)
    return {
      ...plain,
      claim: words.wronglySuspects(name),
      evidence: [...evidence.slice(0, 1), words.mistaken],
    }
  // The reason takes the line that would explain "stale", which newcomers read as "late".
  const reason = words.wrong[truth === 'running' ? misledBy : truth]
  return { ...plain, claim: words.presumesDead(name), evidence: reason }
}
