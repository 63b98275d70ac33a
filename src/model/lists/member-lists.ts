/** Member lists as rows of text and bars. The graph and the panel share them. */
import type { Wording } from '../../locales/en/sentences.ts'
import type { MessageEntry } from '../../sim/core/records/round-details.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import type { InFlightMessage } from '../../sim/trace/queries/in-flight-message.ts'
import type { VerdictCheck } from '../verdicts.ts'

/** What one node holds for one member. */
export interface MemberListRow {
  readonly member: number
  /** An index into BELIEFS. */
  readonly belief: number
  /** The timestamp, heartbeat counter or incarnation; a dash if the member is not listed. */
  readonly value: string
  /** The protocol's second column: local time, φ or suspicion timer. Empty if there is nothing to show. */
  readonly detail: string
  /** The belief, in the protocol's own word. */
  readonly state: string
  /** The fraction of the timeout that remains, from 1 to 0; null if no timer is running. */
  readonly left: number | null
  /**
   * The time until the timeout, in ms. Null if no timer is running or the limit is not a duration, as with φ.
   */
  readonly leftMs: number | null
  /** The row as a single word or number, for places that have no room for the columns. */
  readonly brief: string
}

/** An entry in words, for where it is shown on its own, without column headings. */
export interface EntrySummary {
  /** Its number, marked so that it is not taken for a duration, as in "t=2.75". Empty if it has none that matters. */
  readonly number: string
  /** What the observer waits for, as in "1.2 s left", or else what its belief rests on. May be empty. */
  readonly evidence: Wording
  /** Why the observer holds its belief, if that is known. It holds whether or not that is right. */
  readonly reason?: string | undefined
  /** When a suspicion began, if that is known. Its `informant` is null if the observer's own probe failed. */
  readonly onset?: { readonly tick: number; readonly informant: number | null }
  /** Set if the evidence is a number that rises towards a threshold, as φ does. */
  readonly rises?: true
  /** The ways to word its running timer, longest first, as in "1.2 s left". Empty if none is running. */
  readonly timer: Wording
}

export interface Headings {
  readonly value: string
  readonly detail: string | null
  /** The heading of the state column; empty if the entries have no state to show. */
  readonly state: string
}

export interface MemberLists {
  readonly frame: Frame
  readonly headings: Headings
  /** The members that can have a row. A partial view has only some of them, which `wholeList` returns. */
  readonly members: readonly number[]
  /**
   * The maximum size of a partial view, which has rows only for the members it holds. Null for a full member
   * list.
   */
  readonly capacity: number | null
  /** The heading of a node's list. */
  title(node: number): string
  /** Whether an entry of a message is newer than what its receiver holds. */
  isNew(receiver: number, entry: MessageEntry): boolean
  /** Whether every live entry counts down to a timeout, and so is drawn with a bar that empties. */
  readonly drains: boolean
  /**
   * Whether the rows include the protocol's notes (values besides stamp and belief). Round samples omit them.
   */
  readonly hasNotes: boolean
  row(observer: number, member: number): MemberListRow
  /** `belief` and `left` return the same values as `row`, but are faster because they format no text. */
  belief(observer: number, member: number): number
  left(observer: number, member: number): number | null
  readonly checkVerdict: VerdictCheck
  /** The stamp that a row shows, or ABSENT. */
  stamp(observer: number, member: number): number
  /** A function that gives a stamp's age in ms. The field is null if ages are meaningless or not recorded. */
  readonly ageMs: StampAge | null
  /** Describes a row in a few words, to be shown next to a message's entry for the same member. */
  inWords(observer: number, member: number): string
  /** The cause of a suspicion is looked up only for a member that `isInTrouble`. */
  summary(observer: number, row: MemberListRow, isInTrouble: boolean): EntrySummary
  /** Whether a summary can say who passed a suspicion on. */
  readonly namesInformants?: boolean
  /** An extra remark about an entry, such as SWIM's count of confirmations. Usually empty. */
  remark(observer: number, member: number): string
  /** A sentence that explains when an entry times out; null if the protocol has no single rule for that. */
  readonly rule: string | null
  /** Says how the protocol comes to presume a member dead. It stands below the caption during a failure. */
  readonly explanation?: string | undefined
  /** Whether every node's entry for this member is recorded at the cursor. */
  covers(member: number): boolean
  /**
   * Returns the members in a node's list. Null if it is not available, as while a large cluster's is being
   * computed.
   */
  wholeList(observer: number): WholeList | null
  /** `stampText` and `stateText` format a message's stamp and belief in the same way as the rows do. */
  stampText(stamp: number): string
  stateText(belief: number): string
  /** Defined if the nodes hold a table of data. The rows are then the table's rows and not members. */
  readonly table?: TableParts
}

/** Returns the age in ms of the observer's stamp for the member, or null if it has none. */
export type StampAge = (observer: number, member: number) => number | null

interface WholeList {
  /** The members that have a row, in display order. */
  readonly members: readonly number[]
  /**
   * For a large cluster, whose lists are too long to read: `summary` counts the entries by belief, and
   * `contacts` names the nodes that this node exchanged messages with in this round.
   */
  readonly summary?: string
  readonly contacts?: string
}

export interface MessageRow {
  readonly member: number
  /** The row's label. Defaults to the member's name. */
  readonly name?: string
  /** The stamp, the state, or both. */
  readonly text: string
  /** Whether the entry is newer than the receiver's own entry for that member. */
  readonly isNew: boolean
  /**
   * Set if the receiver adds the value to its own, as in push-sum, instead of keeping the newer of the two.
   */
  readonly isAdded?: true
  /** Set if a lower value is the newer one, as with ages. */
  readonly isLowerNewer?: true
  /** Set if the row carries no value, and instead requests the receiver's entry. */
  readonly isRequest?: true
  /** Set if the row names the state that the receiver already believes. Struck out, it would read as denied. */
  readonly isAgreed?: true
}

/** Looks a row up and returns its previous contents if it has changed; otherwise null. */
export type RowChanges = (observer: number, member: number) => MemberListRow | null

/** Everything needed to show one message being merged: the message, and its sender's and receiver's lists. */
export interface Merge {
  readonly flight: InFlightMessage
  /** The name of the message's kind. */
  readonly kind: string
  /** The heading of the card that shows its contents. */
  readonly shortKind: string
  readonly isLost: boolean
  /** The lists when the message was sent; null if that round is no longer in memory. */
  readonly sent: MemberLists | null
  /** Says when the message was sent, if its sender's list has changed since. Otherwise it is empty. */
  readonly sentNote: string
  /**
   * The rows of the sender's table that changed by sending, as when push-sum halves its sum and weight. There are
   * none once the table has changed again.
   */
  readonly sentChanges: RowChanges
  /** The entries that the message carries; null while they are being fetched. */
  readonly rows: readonly MessageRow[] | null
  /** Whether a user's script sent the message. If so, it may carry data that `rows` does not show. */
  readonly isScripted: boolean
  /** The lists just before the step (`before`) and just after it (`merged`). */
  readonly before: MemberLists
  readonly merged: MemberLists
  /** The rows that the step changed. */
  readonly changes: RowChanges
  /** The members whose rows changed in the receiver's list as a result of the message. */
  readonly changed: readonly number[]
  /** A protocol-specific caption, which replaces the default one if the message was delivered. */
  readonly caption?: string
}

interface TableRow {
  readonly value: string
  /** The text of the second column; empty if the table has none. */
  readonly detail: string
  /** The value and the detail as one phrase, for screen readers and for places with enough room. */
  readonly inWords: string
}

/**
 * The display text of a node table: the data that a node holds, in place of a member list, in some protocols.
 */
export interface TableText {
  readonly rowNames: readonly string[]
  /** The widths in pixels of the name, value and detail columns on the graph. */
  readonly widths: readonly [number, number, number]
  headings(node: number): readonly [value: string, detail: string]
  row(node: number, row: number): TableRow
  /** A compact form of a node's table: two lines, each a list of texts to be spaced evenly. */
  lines(node: number): readonly (readonly string[])[]
  /** A symbol used in the table, such as the tombstone's dagger, and its explanation for the legend. */
  readonly symbol?: { readonly sign: string; readonly text: string }
  /** The cluster's state in a sentence or two. */
  status(): string
}

/**
 * The extra methods that `MemberLists` has for a node table. `presenters/tables/lists.ts` implements them.
 */
export interface TableParts extends TableText {
  messageRows(receiver: number, entries: readonly MessageEntry[]): MessageRow[]
  describeNode(node: number): string
}

/** The placeholder shown as the value of a member that is not in the list. */
export const NOT_LISTED = '–'

let ids: readonly number[] = []

/** Returns the nodes' ids. The array is shared, because a large cluster's lists are read on every frame. */
export function idsUpTo(nodes: number): readonly number[] {
  if (ids.length !== nodes) ids = [...Array(nodes).keys()]
  return ids
}
