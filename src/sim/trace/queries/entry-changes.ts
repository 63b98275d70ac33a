/** Lists how every node's entry for one member changed over a range of rounds. */
import { ABSENT, REMOVED, UNKNOWN } from '../../core/members/belief.ts'
import { createFrameReader, createRoundIndex, perKey } from '../derived.ts'
import { type StepKind, stepListener } from '../position.ts'
import { readEvents } from '../reader.ts'
import type { RoundSpan, Trace } from '../trace.ts'

/** What a node holds for the member, from one of its acts onwards. */
export interface EntryChange {
  readonly node: number
  readonly tick: number
  /** The position just after the act. */
  readonly position: number
  /** The kind of the act. Both are null for the entry that the node held at the start of the range. */
  readonly cause: StepKind | null
  readonly previous: EntryChange | null
  /** The message that the node read, if the act is a delivery. */
  readonly message: { readonly from: number; readonly seq: number } | null
  readonly stamp: number
  readonly belief: number
  /** When the node took the stamp. */
  readonly heardTick: number
}

/** Returns each node's first entry, and then all changes in order. Starts after any round that is not in memory. */
export function entryChangesOf(trace: Trace, member: number, span: RoundSpan): EntryChange[] {
  const to = Math.min(span.to, trace.rounds)
  const from = Math.max(0, span.from, trace.heldFrom(to))
  if (from > to || trace.missing({ from, to }) !== null) return []
  const { nodes, tick, stamps, beliefs, learnedTicks } = firstFrame(trace, from * trace.ticksPerRound)
  const held = Array.from(
    { length: nodes },
    (_, node): EntryChange => ({
      node,
      tick,
      position: tick,
      cause: null,
      previous: null,
      message: null,
      stamp: stamps[node * nodes + member] as number,
      belief: beliefs[node * nodes + member] as number,
      heardTick: learnedTicks[node * nodes + member] as number,
    }),
  )
  const changes = [...held]
  for (const edit of edits(trace, member)
    .between(from, to - 1)
    .flat()) {
    const { node, tick, position, cause, message } = edit
    const previous = held[node] as EntryChange
    const { stamp = previous.stamp, belief = previous.belief } = edit
    const heardTick = stamp === previous.stamp ? previous.heardTick : tick
    held[node] = { node, tick, position, cause, previous, message, stamp, belief, heardTick }
    changes.push(held[node])
  }
  return changes
}

export function changesBelief({ belief, previous }: EntryChange): boolean {
  return previous !== null && belief !== previous.belief
}

const firstFrame = createFrameReader()
const MAX_MEMBERS = 2
const edits = perKey(MAX_MEMBERS, (trace, member: number) =>
  createRoundIndex(trace, (words) => readEdits(words, member)),
)

interface Edit extends Pick<EntryChange, 'node' | 'tick' | 'position' | 'cause' | 'message'> {
  readonly stamp?: number
  readonly belief?: number
}

function readEdits(words: Uint32Array, member: number): Edit[] {
  const all: Edit[] = []
  /** The current tick's edits, by the number of their act. */
  const open = new Map<number, Omit<Edit, 'position'>>()
  let acts = 0
  let cause: StepKind | null = null
  let message: Edit['message'] = null
  const edit = (tick: number, node: number, values: Partial<Edit>): void => {
    open.set(acts, { ...open.get(acts), node, tick, cause, message, ...values })
  }
  const closeTick = (): true => {
    for (const [act, one] of open) all.push({ ...one, position: one.tick + act / acts })
    open.clear()
    acts = 0
    return true
  }
  readEvents(words, {
    ...stepListener((kind, tick, node) => {
      acts++
      cause = kind
      message = null
      if (kind === 'down') edit(tick, node, { stamp: ABSENT, belief: UNKNOWN })
    }),
    deliver(_tick, from, seq) {
      acts++
      cause = 'deliver'
      message = { from, seq }
    },
    about: member,
    tick: closeTick,
    learn: (tick, node, _member, stamp) => edit(tick, node, { stamp }),
    judge: (tick, node, _member, _from, belief) =>
      edit(tick, node, belief === REMOVED ? { belief, stamp: ABSENT } : { belief }),
  })
  closeTick()
  return all
}
