/**
 * The coordinator's table of in-flight messages: rows of numbers by due tick, without the bodies. A due
 * message waits while its receiver is paused or slow.
 */

/** A message that has not been read yet. */
export interface UnreadMessage {
  readonly from: number
  readonly seq: number
  readonly to: number
  /**
   * The receiver's `life` when the message was sent; −1 if it was down, −2 − reason if a fault drops the
   * message.
   */
  readonly life: number
  /** 1 for a stream, 0 for a datagram. */
  readonly isStream: number
}

/** The table as plain data. */
export interface TrafficSnapshot {
  readonly pending: readonly (readonly [dueTick: number, rows: readonly number[]])[]
  readonly waiting: readonly (readonly [node: number, rows: readonly number[]])[]
}

export interface Traffic {
  post(dueTick: number, row: UnreadMessage): void
  /** The number of messages that are not due yet. */
  count(): number
  dueTicks(): IterableIterator<number>
  /** Visits every message due before a tick. */
  eachBefore(until: number, visit: (row: UnreadMessage, dueTick: number) => void): void
  /** Removes the messages due before a tick. */
  forgetBefore(until: number): void
  has(from: number, seq: number): boolean
  /** Removes and returns a message that is not due yet, or null if there is none. */
  take(from: number, seq: number): { readonly dueTick: number; readonly row: UnreadMessage } | null
  /** Removes and returns a node's in-flight streams, except those that the network drops anyway. */
  takeStreams(from: number): readonly UnreadMessage[]
  wait(row: UnreadMessage, dueTick: number): void
  /** The nodes that have waiting messages. */
  waiters(): readonly number[]
  /** Removes a node's waiting messages for which `isRead` is true. */
  read(node: number, isRead: (dueTick: number) => boolean): void
  /** Removes and returns a node's waiting messages, sorted by sender and sequence number. */
  takeWaiting(node: number): { readonly from: number; readonly seq: number }[]
  snapshot(): TrafficSnapshot
}

/** The `life` of a message whose receiver was down. */
export const NO_LIFE = -1

const WIDTH = 5
const WAITING_WIDTH = 3
const NO_NODES: readonly number[] = []

/** Creates an empty table, or restores a snapshot. */
export function createTraffic(snapshot?: TrafficSnapshot): Traffic {
  const pending = new Map<number, number[]>(snapshot?.pending.map(([due, rows]) => [due, rows.slice()]) ?? [])
  const waiting = new Map<number, number[]>(
    snapshot?.waiting.map(([node, rows]) => [node, rows.slice()]) ?? [],
  )

  // One reused object avoids an allocation per visited row.
  const cursor = { from: 0, seq: 0, to: 0, life: 0, isStream: 0 }

  const find = (from: number, seq: number): { dueTick: number; rows: number[]; at: number } | null => {
    for (const [dueTick, rows] of pending)
      for (let at = 0; at < rows.length; at += WIDTH)
        if (rows[at] === from && rows[at + 1] === seq) return { dueTick, rows, at }
    return null
  }

  const take: Traffic['take'] = (from, seq) => {
    const found = find(from, seq)
    if (found === null) return null
    const { dueTick, rows, at } = found
    const row = readRow(rows, at, { ...cursor })
    rows.splice(at, WIDTH)
    if (rows.length === 0) pending.delete(dueTick)
    return { dueTick, row }
  }

  return {
    post(dueTick, { from, seq, to, life, isStream }) {
      const rows = pending.get(dueTick)
      if (rows) rows.push(from, seq, to, life, isStream)
      else pending.set(dueTick, [from, seq, to, life, isStream])
    },
    count: () => [...pending.values()].reduce((sum, rows) => sum + rows.length / WIDTH, 0),
    dueTicks: () => pending.keys(),
    eachBefore(until, visit) {
      for (const [dueTick, rows] of pending)
        if (dueTick < until)
          for (let at = 0; at < rows.length; at += WIDTH) visit(readRow(rows, at, cursor), dueTick)
    },
    forgetBefore(until) {
      for (const dueTick of pending.keys()) if (dueTick < until) pending.delete(dueTick)
    },
    has: (from, seq) => find(from, seq) !== null,
    take,
    takeStreams(sender) {
      const taken: UnreadMessage[] = []
      for (const rows of pending.values())
        for (let at = 0; at < rows.length; at += WIDTH)
          if (rows[at] === sender && rows[at + 4] === 1 && (rows[at + 3] as number) >= NO_LIFE)
            taken.push(readRow(rows, at, { ...cursor }))
      for (const { from, seq } of taken) take(from, seq)
      return taken.sort((a, b) => a.seq - b.seq)
    },
    wait({ from, seq, to }, dueTick) {
      const rows = waiting.get(to)
      if (rows) rows.push(from, seq, dueTick)
      else waiting.set(to, [from, seq, dueTick])
    },
    waiters: () => (waiting.size === 0 ? NO_NODES : [...waiting.keys()]),
    read(node, isRead) {
      if (waiting.size === 0) return
      const rows = waiting.get(node) ?? []
      const left: number[] = []
      for (let at = 0; at < rows.length; at += WAITING_WIDTH)
        if (!isRead(rows[at + 2] as number)) left.push(...rows.slice(at, at + WAITING_WIDTH))
      if (left.length > 0) waiting.set(node, left)
      else waiting.delete(node)
    },
    takeWaiting(node) {
      const rows = waiting.get(node) ?? []
      waiting.delete(node)
      const taken: { from: number; seq: number }[] = []
      for (let at = 0; at < rows.length; at += WAITING_WIDTH)
        taken.push({ from: rows[at] as number, seq: rows[at + 1] as number })
      return taken.sort((a, b) => a.from - b.from || a.seq - b.seq)
    },
    snapshot: () => structuredClone({ pending: [...pending], waiting: [...waiting] }),
  }
}

function readRow(
  rows: readonly number[],
  at: number,
  into: { -readonly [key in keyof UnreadMessage]: number },
): UnreadMessage {
  into.from = rows[at] as number
  into.seq = rows[at + 1] as number
  into.to = rows[at + 2] as number
  into.life = rows[at + 3] as number
  into.isStream = rows[at + 4] as number
  return into
}
