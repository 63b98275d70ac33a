import { isDoubt, isGivenUp, LIVE, type Members, UNKNOWN } from '../core/belief.ts'
import type { NodeRecord } from '../fleet/node/node-record.ts'

/** What was counted over a whole cluster. */
export interface Tally {
  readonly sent: number
  readonly sentBytes: number
  readonly received: number
  readonly receivedBytes: number
  /** How often a node gave up one that it had believed live. */
  readonly alarms: number
  /** How often a node held one dead, or removed it, that it had listed. */
  readonly deaths: number
  /** How often a member came to be doubted, by one or by many: the alarms that an operator sees. */
  readonly doubted: number
  /** How often a member came to be held dead, or removed, by one or by many. */
  readonly buried: number
}

export interface Counter {
  /** Counts what a node does, instead of recording it. */
  recordOf(node: number): NodeRecord
  /** What was counted since this was last asked. */
  take(): Tally
}

const NOTHING: Tally = {
  sent: 0,
  sentBytes: 0,
  received: 0,
  receivedBytes: 0,
  alarms: 0,
  deaths: 0,
  doubted: 0,
  buried: 0,
}

/** Counts over a cluster of so many nodes; of the messages that arrive, only those count that were sent from `since` on. */
export function createCounter(nodes: number, since: number): Counter {
  let tally: { -readonly [Name in keyof Tally]: number } = { ...NOTHING }
  /** By member: how many doubt it, and how many have given it up. */
  const doubting = new Int32Array(nodes)
  const burying = new Int32Array(nodes)

  const recordOf = (node: number): NodeRecord => {
    const held = new Uint8Array(nodes)
    const compare = ({ beliefs }: Members): void => {
      for (let subject = 0; subject < nodes; subject++) {
        const from = held[subject] as number
        const to = beliefs[subject] as number
        if (from === to || subject === node) continue
        held[subject] = to
        if (from === LIVE && isDoubt(to)) tally.alarms++
        if (from !== UNKNOWN && !isGivenUp(from) && isGivenUp(to)) tally.deaths++
        if (isDoubt(from) !== isDoubt(to)) tally.doubted += turned(doubting, subject, isDoubt(to))
        if (isGivenUp(from) !== isGivenUp(to)) tally.buried += turned(burying, subject, isGivenUp(to))
      }
    }
    return {
      began: (_tick, members) => compare(members),
      woke: (_tick, members) => compare(members),
      read(_tick, { bytes, sentTick }, members) {
        compare(members)
        if (sentTick < since) return
        tally.received++
        tally.receivedBytes += bytes
      },
      sent({ bytes }) {
        tally.sent++
        tally.sentBytes += bytes
      },
      left: nothing,
      take: () => NO_WORDS,
      restart(members) {
        // What it believes when the counting begins is not news.
        compare(members)
        tally = { ...NOTHING }
      },
    }
  }
  return {
    recordOf,
    take() {
      const taken = tally
      tally = { ...NOTHING }
      return taken
    },
  }
}

/** Counts one more or one less who holds something of a member, and answers with 1 when it is the first. */
function turned(holding: Int32Array, subject: number, holds: boolean): number {
  const before = holding[subject] as number
  holding[subject] = before + (holds ? 1 : -1)
  return holds && before === 0 ? 1 : 0
}

const NO_WORDS = new Uint32Array(0)

function nothing(): void {
  // Who leaves takes nothing along that would count.
}
