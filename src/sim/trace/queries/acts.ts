/** Reads a round as a list of acts: what each node did, what that changed, and between which positions. */
import { createRoundIndex, perTrace } from '../derived.ts'
import { type StepKind, stepListener } from '../position.ts'
import { readEvents } from '../reader.ts'
import type { Trace } from '../trace.ts'

/** One action of one node, or the loss of one message. */
export interface Act {
  readonly kind: Exclude<StepKind, 'pause'> | 'freeze' | 'resume'
  /** The node that acts, or the receiver of a lost message. */
  readonly node: number
  readonly tick: number
  /** The positions just before and just after the act. */
  readonly before: number
  readonly after: number
  /** The sender and sequence number of the message that is delivered or lost; otherwise −1. */
  readonly from: number
  readonly seq: number
  /** The changes in the node's beliefs about other members. */
  readonly changes: readonly BeliefChange[]
  /** The members for which the node took a new stamp. */
  readonly learned: readonly number[]
  /** The sequence numbers of the messages that it sent. */
  readonly sent: readonly number[]
}

export interface BeliefChange {
  readonly member: number
  /** Indexes into BELIEFS. */
  readonly from: number
  readonly to: number
}

/** Only the rounds just before the cursor are queried. */
const MAX_ROUNDS = 16

const index = perTrace((trace) => createRoundIndex(trace, readActs, MAX_ROUNDS))

/** Returns a round's acts in trace order. A round that is not in memory has none. */
export function actsOf(trace: Trace, round: number): readonly Act[] {
  return index(trace).of(round)
}

function newAct(kind: Act['kind'], tick: number, node: number, from = -1, seq = -1) {
  const [changes, learned, sent]: [BeliefChange[], number[], number[]] = [[], [], []]
  return { kind, node, tick, before: tick, after: tick, from, seq, changes, learned, sent }
}

export function readActs(words: Uint32Array): Act[] {
  const acts: ReturnType<typeof newAct>[] = []
  let firstOfTick = 0
  // A tick's acts divide it evenly, so their positions are known only at its end.
  const closeTick = (): void => {
    const ofTick = acts.slice(firstOfTick)
    for (const [order, act] of ofTick.entries()) {
      act.before = act.tick + order / ofTick.length
      act.after = act.tick + (order + 1) / ofTick.length
    }
    firstOfTick = acts.length
  }
  readEvents(words, {
    ...stepListener((kind, tick, node) => acts.push(newAct(kind === 'pause' ? 'freeze' : kind, tick, node))),
    resumed: (tick, node) => acts.push(newAct('resume', tick, node)),
    deliver: (tick, from, seq, to) => acts.push(newAct('deliver', tick, to, from, seq)),
    drop: (tick, from, seq, to) => acts.push(newAct('drop', tick, to, from, seq)),
    send: (_tick, _from, seq) => acts.at(-1)?.sent.push(seq),
    learn: (_tick, _observer, member) => acts.at(-1)?.learned.push(member),
    judge(_tick, observer, member, from, to) {
      if (member !== observer) acts.at(-1)?.changes.push({ member, from, to })
    },
    tick() {
      closeTick()
      return true
    },
  })
  closeTick()
  return acts
}
