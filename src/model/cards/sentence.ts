/** Words a node's entry for the focus member, for the card beside it. */
import type { Wording } from '../../locales/en/sentences.ts'
import type { Messages } from '../../locales/index.ts'
import type { Cluster } from '../cluster.ts'
import type { MemberLists } from '../lists/member-lists.ts'
import { claimKindOf } from './claims.ts'
import { isFocusAccused, type Stance, stanceOf } from './stance.ts'

export interface Sentence extends Pick<Stance, 'belief' | 'left'> {
  /** The belief, as in "thinks n3 is alive". */
  readonly claim: Wording
  /** What it rests on, or what the node waits for. */
  readonly evidence: Wording
  /** Whether this is the focus member's own card, which states a fact. */
  readonly isOwn: boolean
  /** Whether it is that card, and others suspect the member or presume it dead. */
  readonly isAccused: boolean
}

/** A shrunk card is a full one that is drawn below its own size. */
export type CardSize = 'full' | 'shrunk' | 'short'

/** Returns the text for a card of that size. */
export function textFor(wording: Wording, size: CardSize): string {
  const [full = '', ...shorter] = wording
  const [short = full, shrunk = full] = shorter.toReversed()
  return { full, shrunk, short }[size]
}

export function sentenceOf(cluster: Cluster, lists: MemberLists, observer: number, t: Messages): Sentence {
  const { focus } = cluster
  // A card is about the focus member, even in a partition.
  const aboutFocus = { ...cluster, topicSides: undefined }
  const stance = stanceOf(aboutFocus, observer, lists)
  const row = lists.row(observer, focus)
  const { evidence, rises } = lists.summary(observer, row, cluster.isFocusInTrouble)
  const isOwn = observer === focus
  const name = cluster.name(focus)
  return {
    claim: isOwn ? t.sentences.running(name) : t.sentences.claims[claimKindOf(aboutFocus, stance)](name),
    evidence: stance.kind === 'unknown' ? [] : evidence,
    belief: stance.belief,
    // A bar that drains under a number that rises would contradict it.
    left: rises ? null : row.left,
    isOwn,
    isAccused: isOwn && isFocusAccused(cluster),
  }
}
