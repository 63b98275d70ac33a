/** Counts traffic and changes of belief without recording a trace. */
import { isDeadOrRemoved, isSuspectedOrFailed, type Members, UNKNOWN } from '../sim/core/members/belief.ts'
import type { NodeRecorder } from '../sim/engine/node/node-recorder.ts'

/** Counts over a whole cluster. The beliefs that a checkpoint holds count as if they had just been formed. */
interface ClusterCounts {
  readonly sent: number
  readonly sentBytes: number
  readonly received: number
  readonly receivedBytes: number
  /** How often an observer began to suspect a member, or worse. */
  readonly alarms: number
  /** How often an observer declared a member dead or removed it. */
  readonly deaths: number
  /** How often a member became suspected by at least one node: the alarms that an operator sees. */
  readonly suspected: number
  /** How often a member became dead or removed for at least one node. */
  readonly declaredDead: number
}

export interface Counter {
  /** Returns a recorder that counts a node's events instead of tracing them. */
  recordOf(node: number): NodeRecorder
  /** Notes that a process has ended. It no longer accuses anyone, and to accuse it is no mistake. */
  stop(node: number): void
  /** Returns the counts since the last call and resets them. */
  take(): ClusterCounts
}

const ZERO_TALLY = {
  sent: 0,
  sentBytes: 0,
  received: 0,
  receivedBytes: 0,
  alarms: 0,
  deaths: 0,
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
  let tally = { ...ZERO_TALLY }
  /** The beliefs of each process that has not ended. */
  const lists = new Map<number, Uint8Array>()
  const stopped = new Set<number>()
  const suspicions = createAccusationCounter(nodes, stopped)
  const declarations = createAccusationCounter(nodes, stopped)

  const countChange = (subject: number, from: number, to: number): void => {
    if (isSuspectedOrFailed(from) !== isSuspectedOrFailed(to)) {
      if (isSuspectedOrFailed(to)) tally.alarms++
      suspicions.change(subject, isSuspectedOrFailed(to))
    }
    if (isDeadOrRemoved(from) !== isDeadOrRemoved(to)) {
      if (isDeadOrRemoved(to)) tally.deaths++
      declarations.change(subject, isDeadOrRemoved(to))
    }
  }

  const recordOf = (node: number): NodeRecorder => {
    const previous = new Uint8Array(end)
    lists.set(node, previous)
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
        stopped.delete(node)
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
      restart: (members) => compare(since, members),
    }
  }
  return {
    recordOf,
    stop(node) {
      stopped.add(node)
      for (const [subject, belief] of lists.get(node)?.entries() ?? [])
        if (subject !== node) countChange(subject, belief, UNKNOWN)
      lists.delete(node)
    },
    take() {
      const taken = { ...tally, suspected: suspicions.take(), declaredDead: declarations.take() }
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

/**
 * Counts how often a running member goes from having no accuser to having one. A member that is accused at any time in a
 * period counts at least once in it. Otherwise, a cluster whose accusations never end would look healthy.
 */
function createAccusationCounter(nodes: number, stopped: ReadonlySet<number>) {
  const accusers = new Int32Array(nodes)
  /** The members that were accused when the period began, and have not been accused anew. */
  let carriedOver = new Set<number>()
  let begun = 0
  return {
    change(member: number, accuses: boolean): void {
      const before = accusers[member] as number
      accusers[member] = before + (accuses ? 1 : -1)
      if (before > 0 || stopped.has(member)) return
      begun++
      carriedOver.delete(member)
    },
    /** Returns the period's count, and starts the next period. */
    take(): number {
      const count = begun + carriedOver.size
      begun = 0
      carriedOver = new Set(
        [...accusers.keys()].filter((member) => accusers[member] !== 0 && !stopped.has(member)),
      )
      return count
    },
  }
}

const NO_WORDS = new Uint32Array(0)
