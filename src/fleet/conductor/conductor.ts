/**
 * The conductor keeps lock step. It plans a window of ticks that no message can still reach from inside it, names the
 * nodes that have something to do there, and, when all have reported, merges what they did into the trace in its one
 * fixed order. It counts messages and never carries one. It knows no thread and no clock: a worker and a plain loop drive
 * it alike.
 */
import { NEVER } from '../../core/clock.ts'
import type { Digest } from '../../core/digest.ts'
import { CRASHED } from '../../core/event.ts'
import type { Fault } from '../../core/fault.ts'
import { thawTick } from '../../core/incident.ts'
import { planOf } from '../../core/plan.ts'
import type { Scenario } from '../../core/scenario.ts'
import type { Account, TickWindow } from '../tick-window.ts'
import { createBooking } from './booking.ts'
import { createBreaks } from './breaks.ts'
import { type Chunk, createLedger } from './ledger.ts'
import { createLookahead } from './lookahead.ts'
import type { NodeAccount } from './node-account.ts'
import { createRoster } from './roster.ts'
import { createTraffic, type TrafficSnapshot } from './traffic.ts'

export type { Account, TickWindow } from '../tick-window.ts'
export type { Chunk } from './ledger.ts'

export interface Conductor {
  /** The first tick that is not settled yet. */
  readonly now: number
  isUp(node: number): boolean
  /** The last tick that a node has had, whether it did anything in it or not. */
  lastTick(node: number): number
  /** The next window before `limit`; null when all ticks before `limit` are settled. */
  plan(limit: number): TickWindow | null
  /** These have ended by themselves: at the start of the window that is run now, or is run next. */
  lose(nodes: readonly number[]): void
  /** Takes the accounts of all opened nodes. A node that gave none has crashed at the window's start, like one that was lost. */
  settle(window: TickWindow, accounts: readonly Account[]): void
  /** Merges what was settled into the trace. Unless the conductor `writesLater`, `settle` has done so already. */
  write(): void
  /** The rounds that were settled since the last call. */
  takeChunks(): Chunk[]
  snapshot(): ConductorSnapshot
}

/** Plain data: the conductor at one moment. */
export interface ConductorSnapshot {
  readonly now: number
  readonly digest: Digest
  readonly nodes: readonly NodeAccount[]
  readonly traffic: TrafficSnapshot
}

export interface ConductorOptions {
  readonly scenario: Scenario
  readonly faults: readonly Fault[]
  /** Whether handling a message can itself send one. */
  readonly answers: boolean
  /** Whether the words of accounts hold after their window, so that the next need not wait until they are in the trace. */
  readonly writesLater?: boolean
  readonly from?: ConductorSnapshot
}

/** A conductor at the start of a scenario, or where a snapshot was taken. */
export function createConductor({
  scenario,
  faults,
  answers,
  writesLater,
  from,
}: ConductorOptions): Conductor {
  const plan = planOf(scenario, faults)
  const { ticksPerRound } = plan.pace
  const ledger = createLedger(ticksPerRound, from)
  const traffic = createTraffic(from?.traffic)
  const roster = createRoster(scenario.nodes, ledger, traffic, from?.nodes)
  const { nodes, orders, pauses } = roster
  const lookahead = createLookahead(plan, answers, roster, traffic)
  const booking = createBooking(roster, traffic, ledger, lookahead)
  let now = from?.now ?? 0
  const breaks = createBreaks(plan, roster, traffic, ledger, now)
  if (from) pauses.renew((node) => thawTick(plan, node, from.now))
  let began = now > 0
  let lost: readonly number[] = []
  /** Whether a process may have ended in the last window, whose streams are still under way. */
  let hasEnded = true

  const begin = (): void => {
    began = true
    for (let node = 0; node < nodes.length; node++) if (!plan.absent.has(node)) roster.revive(node, 0)
  }
  const hangUp = (): void => {
    hasEnded = false
    nodes.forEach(({ up }, node) => {
      if (!up) roster.hangUp(node, now)
    })
  }

  return {
    get now() {
      return now
    },
    isUp: (node) => nodes[node]?.up === true,
    lastTick: (node) => (pauses.isFrozen(node) ? (nodes[node] as NodeAccount).frozenFrom : now) - 1,

    plan(limit) {
      if (now >= limit) return null
      if (!began) begin()
      if (hasEnded) hangUp()
      const speaker = breaks.seeTo(now)
      // Who leaves, or does what an operator says, does so before all else at this tick: in a window of no length.
      if (speaker !== null) return { from: now, until: now, ...orders.takeProcesses(), opens: [speaker] }
      const { active, sends } = lookahead.horizon(now)
      // A node that a text ends has ended at its window's start, which must be the same whoever runs it, and how far.
      const roundEnd = scenario.code ? (Math.floor(now / ticksPerRound) + 1) * ticksPerRound : NEVER
      const until = Math.min(limit, breaks.nextTick(), roundEnd, sends + plan.latency.least)
      const opens = active < until || orders.isSummoning() ? lookahead.busyNodes(until, now) : []
      return { from: now, until, ...orders.takeProcesses(), opens }
    },

    lose(nodes) {
      lost = [...lost, ...nodes]
    },

    settle(window, accounts) {
      const { from: start, until, opens } = window
      // Those that were lost come first, in the order in which the scenario now names them.
      const silent = new Set([...lost.filter((node) => nodes[node]?.up), ...opens.map(({ node }) => node)])
      lost = []
      for (const account of accounts) {
        booking.book(account)
        silent.delete(account.node)
      }
      for (const node of silent) roster.bringDown(node, CRASHED, start)
      for (const { node, leaves } of opens) if (leaves && !silent.has(node)) roster.seeOff(node, start)
      hasEnded ||= silent.size > 0 || opens.some(({ leaves }) => leaves)
      if (until > start) orders.calm()
      booking.closeWindow(window)
      now = until
      ledger.enter(accounts, now)
      if (!writesLater) ledger.write()
    },

    write: ledger.write,
    takeChunks: () => ledger.takeChunks(),

    snapshot() {
      if (now % ticksPerRound !== 0) throw new Error('a checkpoint is taken between two rounds')
      return structuredClone({ now, digest: ledger.digest, nodes, traffic: traffic.snapshot() })
    },
  }
}
