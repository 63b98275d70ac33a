/** Counts traffic and changes of belief without recording a trace. */
import {
  isDeadOrRemoved,
  isSuspectedOrFailed,
  LIVE,
  type Members,
  UNKNOWN,
} from '../sim/core/members/belief.ts'
import type { NodeRecorder } from '../sim/engine/node/node-recorder.ts'

/** Counts over a whole cluster. */
interface ClusterCounts {
  readonly sent: number
  readonly sentBytes: number
  readonly received: number
  readonly receivedBytes: number
  /** How often an observer changed a member from live to suspected or worse. */
  readonly alarms: number
  /** How often an observer declared a listed member dead or removed it. */
  readonly deaths: number
  /** How often a member became suspected by at least one node: the alarms that an operator sees. */
  readonly suspected: number
  /** How often a member became dead or removed for at least one node. */
  readonly declaredDead: number
}

export interface Counter {
  /** Returns a recorder that counts a node's events instead of tracing them. */
  recordOf(node: number): NodeRecorder
  /** Returns the counts since the last call and resets them. */
  take(): ClusterCounts
}

const ZERO_TALLY: ClusterCounts = {
  sent: 0,
  sentBytes: 0,
  received: 0,
  receivedBytes: 0,
  alarms: 0,
  deaths: 0,
  suspected: 0,
  declaredDead: 0,
}

interface CounterOptions {
  /** Received messages count only if they were sent at or after this tick. */
  readonly since: number
  /** Limits the beliefs that are read to those about one member, which is much faster. */
  readonly member: number | undefined
  onStart(tick: number, node: number): void
  onChange(tick: number, observer: number, member: number, from: number, to: number): void
}

/** Creates a counter for a cluster. */
export function createCounter(nodes: number, { since, member, onStart, onChange }: CounterOptions): Counter {
  const [first, end] = member === undefined ? [0, nodes] : [member, member + 1]
  let tally: { -readonly [Name in keyof ClusterCounts]: number } = { ...ZERO_TALLY }
  /** By member: how many nodes suspect it, and how many have declared it dead or removed it. */
  const suspecters = new Int32Array(nodes)
  const declarers = new Int32Array(nodes)

  const countChange = (subject: number, from: number, to: number): void => {
    if (from === LIVE && isSuspectedOrFailed(to)) tally.alarms++
    if (from !== UNKNOWN && !isDeadOrRemoved(from) && isDeadOrRemoved(to)) tally.deaths++
    if (isSuspectedOrFailed(from) !== isSuspectedOrFailed(to))
      tally.suspected += adjustCount(suspecters, subject, isSuspectedOrFailed(to))
    if (isDeadOrRemoved(from) !== isDeadOrRemoved(to))
      tally.declaredDead += adjustCount(declarers, subject, isDeadOrRemoved(to))
  }

  const recordOf = (node: number): NodeRecorder => {
    const previous = new Uint8Array(end)
    const compare = (tick: number, { beliefs }: Members): void => {
      for (
        let subject = nextChange(previous, beliefs, first);
        subject < end;
        subject = nextChange(previous, beliefs, subject + 1)
      ) {
        const from = previous[subject] as number
        const to = beliefs[subject] as number
        previous[subject] = to
        if (subject === node) continue
        onChange(tick, node, subject, from, to)
        countChange(subject, from, to)
      }
    }
    return {
      began(tick, members) {
        onStart(tick, node)
        compare(tick, members)
      },
      woke: compare,
      read(tick, { bytes, sentTick }, members) {
        compare(tick, members)
        if (sentTick < since) return
        tally.received++
        tally.receivedBytes += bytes
      },
      sent({ bytes }) {
        tally.sent++
        tally.sentBytes += bytes
      },
      left() {
        // A leave changes no count.
      },
      take: () => NO_WORDS,
      restart(members) {
        // The beliefs held when counting starts are not changes.
        compare(since, members)
        tally = { ...ZERO_TALLY }
      },
    }
  }
  return {
    recordOf,
    take() {
      const taken = tally
      tally = { ...ZERO_TALLY }
      return taken
    },
  }
}

/** Returns the next index at which the beliefs differ, or the end of `previous`. It runs after every step of a node. */
function nextChange(previous: Uint8Array, beliefs: Members['beliefs'], start: number): number {
  let at = start
  while (at < previous.length && previous[at] === beliefs[at]) at++
  return at
}

/** Increments or decrements a member's count. Returns 1 if it rose from zero, otherwise 0. */
function adjustCount(holding: Int32Array, subject: number, holds: boolean): number {
  const before = holding[subject] as number
  holding[subject] = before + (holds ? 1 : -1)
  return holds && before === 0 ? 1 : 0
}

const NO_WORDS = new Uint32Array(0)
