import { ABSENT, type Members, UNKNOWN } from '../../core/belief.ts'
import { DETAIL_BIT, JUDGE, LEARN, NODE_BIT, NOTE } from '../../core/event.ts'

/**
 * Diffs a node's member list after each step. This yields the learn, judge and note events, so protocols do
 * not have to report them.
 */
export interface MemberDiff {
  /** The maximum number of words that one comparison writes. */
  mostWords(members: Members): number
  /** Writes the events starting at `at` and returns the end offset. */
  compare(members: Members, words: Uint32Array, at: number): number
}

const LEARN_AND_JUDGE_WORDS = 4
const NOTE_WORDS = 2
const TWO_32 = 4294967296

/** Starts from an empty member list. */
export function createMemberDiff(nodes: number): MemberDiff {
  const stamps = new Float64Array(nodes).fill(ABSENT)
  const beliefs = new Uint8Array(nodes).fill(UNKNOWN)
  const notes: Int32Array[] = []

  return {
    mostWords: (members) => nodes * (LEARN_AND_JUDGE_WORDS + NOTE_WORDS * (members.notes?.length ?? 0)),

    compare(members, words, start) {
      let at = compareLists(stamps, beliefs, members, words, start)
      for (let note = 0; members.notes && note < members.notes.length; note++) {
        const known = notes[note] ?? new Int32Array(nodes)
        notes[note] = known
        at = compareNotes(note, known, members.notes[note] as Int32Array, words, at)
      }
      return at
    },
  }
}

/**
 * This loop runs after every step of every node, and each worker has to compile and optimise it separately,
 * so it makes no function call per event. Stores into `words` truncate to 32 bits.
 */
function compareLists(
  stamps: Float64Array,
  beliefs: Uint8Array,
  members: Members,
  words: Uint32Array,
  start: number,
): number {
  const { stamps: stampsNow, beliefs: beliefsNow } = members
  let at = start
  for (let subject = 0, nodes = stamps.length; subject < nodes; subject++) {
    const stamp = stampsNow[subject] as number
    if (stamp !== stamps[subject]) {
      stamps[subject] = stamp
      if (stamp !== ABSENT) {
        words[at++] = LEARN | (subject << NODE_BIT)
        words[at++] = stamp
        words[at++] = Math.floor(stamp / TWO_32)
      }
    }
    const belief = beliefsNow[subject] as number
    const before = beliefs[subject] as number
    if (belief !== before) {
      words[at++] = JUDGE | (subject << NODE_BIT) | ((before | (belief << 4)) << DETAIL_BIT)
      beliefs[subject] = belief
    }
  }
  return at
}

function compareNotes(
  note: number,
  known: Int32Array,
  values: Int32Array,
  words: Uint32Array,
  start: number,
): number {
  let at = start
  for (let subject = 0; subject < known.length; subject++) {
    const value = values[subject] as number
    if (value === known[subject]) continue
    known[subject] = value
    words[at++] = NOTE | (subject << NODE_BIT) | (note << DETAIL_BIT)
    words[at++] = value
  }
  return at
}
