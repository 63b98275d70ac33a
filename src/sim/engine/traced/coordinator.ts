/**
 * The coordinator advances the nodes in lock step. It plans a window of ticks so short that no message sent
 * in it can arrive in it, selects the nodes that have work there, and merges their reports into the trace in
 * a fixed order. It counts messages but never carries one. It uses no threads or clocks, so a worker and a
 * plain loop can both drive it.
 */

import type { Fault } from '../../core/actions/fault.ts'
import { scheduleOf } from '../../core/actions/schedule.ts'
import { thawTick } from '../../core/actions/scheduled-events.ts'
import type { Digest } from '../../core/records/digest.ts'
import { CRASHED, DROP, GONE, headWord, LINK_COPY } from '../../core/records/event.ts'
import type { Scenario } from '../../core/scenario.ts'
import { NEVER } from '../../core/time/clock.ts'
import type { MessageStorm } from '../../core/user-code/message-storm.ts'
import { createRoundLoad } from '../message-load.ts'
import {
  isDuplicatePosting,
  isStreamPosting,
  postingDropReason,
  postingReceiver,
  type TickWindow,
  type WindowReport,
} from '../tick-window.ts'
import { createLookahead, type Lookahead } from './lookahead.ts'
import { createRoster, type NodeStatus, type Roster } from './roster.ts'
import { createScheduledEvents } from './scheduled-events.ts'
import { type Chunk, createTraceWriter, type TraceWriter } from './trace-writer.ts'
import { createTraffic, NO_LIFE, type Traffic, type TrafficSnapshot } from './traffic.ts'

export type { WindowReport } from '../tick-window.ts'
export type { Chunk } from './trace-writer.ts'

export interface Coordinator {
  /** The first tick that is not settled yet. */
  readonly now: number
  /** Once set, no more windows are planned, and the nodes are stuck in the middle of a round. */
  readonly storm: MessageStorm | null
  isUp(node: number): boolean
  /** The last tick that has elapsed for a node, whether or not it was active. */
  lastTick(node: number): number
  /** The next window before `limit`; null when all ticks before `limit` are settled. */
  plan(limit: number): TickWindow | null
  /** Marks nodes as crashed at the start of the current window, or of the next if none is running. */
  markCrashed(nodes: readonly number[]): void
  /** Notes that a worker has run out of memory, which is a storm if the round is beyond its limit. */
  markExhausted(): void
  /**
   * Settles a window with the reports of its nodes. A node without a report crashed at the window's start.
   */
  settle(window: TickWindow, reports: readonly WindowReport[]): void
  /** Writes the settled windows to the trace. `settle` does this itself unless `defersWrite` is set. */
  write(): void
  /** Returns the rounds completed since the last call. */
  takeChunks(): Chunk[]
  snapshot(): CoordinatorSnapshot
}

/** The coordinator's state as plain data. */
export interface CoordinatorSnapshot {
  readonly now: number
  readonly digest: Digest
  readonly nodes: readonly NodeStatus[]
  readonly traffic: TrafficSnapshot
  readonly loadBytes?: number
  readonly undeclaredKinds?: readonly string[]
}

export interface CoordinatorOptions {
  readonly scenario: Scenario
  readonly faults: readonly Fault[]
  /** Whether handling a message can itself send one. */
  readonly canReply: boolean
  /** Whether every restart keeps the node's state. */
  readonly persistsState?: boolean
  /** How many message kinds the protocol declares. Set if a script runs, which may send others. */
  readonly declaredKinds?: number
  /** Set if a message storm ends the run. */
  readonly limitBytes?: number
  /**
   * Set if the reports' words stay valid after their window, so that the next window can start before they
   * are written.
   */
  readonly defersWrite?: boolean
  readonly from?: CoordinatorSnapshot
}

/** Creates a coordinator at the start of a scenario, or from a snapshot. */
export function createCoordinator({
  scenario,
  faults,
  canReply,
  persistsState,
  declaredKinds,
  limitBytes,
  defersWrite,
  from,
}: CoordinatorOptions): Coordinator {
  const schedule = scheduleOf(scenario, faults)
  const { ticksPerRound } = schedule.timeBase
  const writer = createTraceWriter(ticksPerRound, from, declaredKinds)
  const traffic = createTraffic(from?.traffic)
  const roster = createRoster(scenario.nodes, writer, traffic, from?.nodes)
  const { nodes, orders, pauses } = roster
  const lookahead = createLookahead(schedule, canReply, roster, traffic)
  const accounting = createMessageAccounting(roster, traffic, writer, lookahead)
  let now = from?.now ?? 0
  const breaks = createScheduledEvents(schedule, roster, traffic, writer, now, persistsState)
  if (from) pauses.renew((node) => thawTick(schedule, node, from.now))
  let started = now > 0
  let lost: readonly number[] = []
  /** Whether a process may have ended in the last window with streams still in flight. */
  let hasEnded = true
  let load = limitBytes ? createRoundLoad(limitBytes, now, traffic.count(), from?.loadBytes ?? 0) : null
  let storm: MessageStorm | null = null

  const begin = (): void => {
    started = true
    for (let node = 0; node < nodes.length; node++)
      if (!schedule.absent.has(node)) roster.startProcess(node, 0)
  }
  const dropStreams = (): void => {
    hasEnded = false
    nodes.forEach(({ up }, node) => {
      if (!up) roster.dropStreams(node, now)
    })
  }

  return {
    get now() {
      return now
    },
    get storm() {
      return storm
    },
    isUp: (node) => nodes[node]?.up === true,
    lastTick: (node) => (pauses.isFrozen(node) ? (nodes[node] as NodeStatus).frozenFrom : now) - 1,

    plan(limit) {
      if (now >= limit || storm) return null
      if (!started) begin()
      if (hasEnded) dropStreams()
      const commanded = breaks.applyDue(now)
      // Leaving and operator commands come first in their tick, in a window of length zero.
      if (commanded !== null) return { from: now, until: now, ...orders.takeProcesses(), opens: [commanded] }
      const { active, sends } = lookahead.horizon(now)
      // A script error crashes its node at the window's start, which must not depend on the engine or on
      // `limit`. The load, too, is counted by round.
      const roundEnd = scenario.code || load ? (Math.floor(now / ticksPerRound) + 1) * ticksPerRound : NEVER
      const until = Math.min(limit, breaks.nextTick(), roundEnd, sends + schedule.latency.min)
      const opens = active < until || orders.hasPending() ? lookahead.busyNodes(until, now) : []
      return { from: now, until, ...orders.takeProcesses(), opens, load: load?.current(traffic.count()) }
    },

    markCrashed(nodes) {
      lost = [...lost, ...nodes]
    },

    markExhausted: () => load?.markExhausted(),

    settle(window, reports) {
      storm = load?.add(reports) ?? null
      if (storm) return
      const { from: start, until, opens } = window
      // Lost nodes come first, in the order in which their crashes were added to the scenario.
      const unreported = new Set([
        ...lost.filter((node) => nodes[node]?.up),
        ...opens.map(({ node }) => node),
      ])
      lost = []
      for (const report of reports) {
        accounting.record(report)
        unreported.delete(report.node)
      }
      for (const node of unreported) roster.bringDown(node, CRASHED, start)
      for (const { node, leaves } of opens) if (leaves && !unreported.has(node)) roster.markDown(node, start)
      hasEnded ||= unreported.size > 0 || opens.some(({ leaves }) => leaves)
      if (until > start) orders.clear()
      accounting.closeWindow(window)
      now = until
      if (load && until > start && now % ticksPerRound === 0) load = load.nextRound(now, traffic.count())
      writer.enqueue(reports, now)
      if (!defersWrite) writer.write()
    },

    write: writer.write,
    takeChunks: () => writer.takeChunks(),

    snapshot() {
      if (now % ticksPerRound !== 0) throw new Error('a checkpoint can be taken only between two rounds')
      return structuredClone({
        now,
        digest: writer.digest,
        nodes,
        traffic: traffic.snapshot(),
        loadBytes: load?.startBytes,
        undeclaredKinds: writer.undeclaredKinds,
      })
    },
  }
}

// Counts the messages that were sent, delivered and dropped in each window.

interface MessageAccounting {
  /** Records a node's sent messages and its next wake tick. */
  record(report: WindowReport): void
  /** Resolves the messages that were due in a window: read, dropped or still waiting. */
  closeWindow(window: TickWindow): void
}

/** `life` values from here downwards mark a message that the network drops. */
const LOST_LIFE = NO_LIFE - 1

/** A dropped message. */
interface Lost {
  readonly from: number
  readonly seq: number
  readonly to: number
  readonly dueTick: number
  readonly reason: number
}

function createMessageAccounting(
  roster: Roster,
  traffic: Traffic,
  writer: TraceWriter,
  { firstActive }: Pick<Lookahead, 'firstActive'>,
): MessageAccounting {
  const { nodes } = roster
  return {
    record({ node, posted, wakeTick, sendTick, quitTick }) {
      const sender = nodes[node] as NodeStatus
      for (let i = 0; i < posted.length; i += 2) {
        const posting = posted[i] as number
        const to = postingReceiver(posting)
        const seq = isDuplicatePosting(posting) ? sender.nextSeq - 1 + LINK_COPY : sender.nextSeq++
        const receiver = nodes[to] as NodeStatus
        const lost = postingDropReason(posting)
        const life = lost >= 0 ? LOST_LIFE - lost : receiver.up ? receiver.life : NO_LIFE
        const row = { from: node, seq, to, life, isStream: isStreamPosting(posting) ? 1 : 0 }
        traffic.post(posted[i + 1] as number, row)
      }
      Object.assign(sender, { wakeTick, sendTick, quitTick })
    },

    closeWindow({ from: now, until, opens }) {
      // A resumed node reads its whole backlog at once, even if it is slow and its next active tick is later.
      const thawed = new Set(opens.flatMap((open) => (open.thawed ? [open.node] : [])))
      const isRead = (node: number, dueTick: number): boolean =>
        firstActive(node, dueTick, now) < until || (dueTick <= now && thawed.has(node))
      for (const { node } of opens) traffic.read(node, (dueTick) => isRead(node, dueTick))
      const unread: Lost[] = []
      traffic.eachBefore(until, (row, dueTick) => {
        const { from, seq, to, life } = row
        if (life <= LOST_LIFE) unread.push({ from, seq, to, dueTick, reason: LOST_LIFE - life })
        else if (!roster.isAlive(to, life)) unread.push({ from, seq, to, dueTick, reason: GONE })
        else if (!isRead(to, dueTick)) traffic.wait(row, dueTick)
      })
      traffic.forgetBefore(until)
      for (const { from, seq, to, dueTick, reason } of unread.sort(bySender))
        writer.note(dueTick, headWord(DROP, to, reason), from, seq)
    },
  }
}

function bySender(a: Lost, b: Lost): number {
  return a.from - b.from || a.seq - b.seq
}
