/** Runs a failing case again, and logs what every node did with its entries for a few members. */
import { ABSENT, type Members, UNKNOWN } from '../../../sim/core/members/belief.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import { roundOf } from '../../../sim/core/time/clock.ts'
import type { CallId } from '../../../sim/core/user-code/call-id.ts'
import { createNodeRecorder, type NodeRecorder } from '../../../sim/engine/node/node-recorder.ts'
import { LOCAL_REGISTRY } from '../../../sim/engine/registry.ts'
import { createLocalEngine } from '../../../sim/engine/traced/local-engine.ts'
import { type MemberTable, numbersFor, tablesIn } from '../../../sim/script/explain/member-tables.ts'
import { type Act, readActs } from '../../../sim/trace/queries/acts.ts'
import { originalSeq } from '../../../sim/trace/reader.ts'

interface EntryState {
  /** ABSENT if the member list has none. */
  readonly value: number
  readonly belief: number
}

/** A node starts, wakes or reads a message. */
export interface LoggedCall {
  readonly id: CallId
  readonly member: number
  readonly tick: number
  /** The position just after the call. */
  readonly position: number
  /** The sender of the message that it read, or null. */
  readonly from: number | null
  /** The call that sent that message. */
  readonly sending: LoggedCall | null
  /** That message's value for the member: ABSENT if it has none, and null unless its body holds a member list. */
  readonly offered: number | null
  /** The numbers that seem to be the member's in that message, whether or not they come from a member list. */
  readonly carried: readonly number[]
  /** The members that the message seems to name. */
  readonly named: readonly number[]
  readonly before: EntryState
  readonly after: EntryState
  readonly sentTo: readonly number[]
}

export interface EntryLog {
  /** Returns a node's calls since it last started, with its entry for a logged member. */
  callsOf(node: number, member: number): readonly LoggedCall[]
  /** Those of all nodes, in order. */
  readonly acts: readonly Act[]
}

type OpenCall = { -readonly [Key in keyof LoggedCall]: LoggedCall[Key] } & { sentTo: number[] }
type Offer = Pick<LoggedCall, 'from' | 'sending' | 'offered' | 'carried' | 'named'>

const NO_ENTRY: EntryState = { value: ABSENT, belief: UNKNOWN }
const NO_OFFER: Offer = { from: null, sending: null, offered: null, carried: [], named: [] }
const UNPLACED: CallId = { kind: 'wake', node: -1, tick: -1, from: -1, seq: -1 }

/** The scenario must have run up to `lastTick` without an error. */
export function logEntries(scenario: Scenario, members: readonly number[], lastTick: number): EntryLog {
  /** By node, then by call, then in the order of `members`. */
  const logs: OpenCall[][][] = Array.from({ length: scenario.nodes }, () => [])
  /** Read when a message is sent, because its receiver may change the body. */
  const offers = new Map<string, readonly Offer[]>()

  const recordOf = (node: number): NodeRecorder => {
    const recorder = createNodeRecorder(node, scenario.nodes)
    /** The node's values before and after its latest call. */
    let lists: readonly Float64Array[] = []
    let latest: OpenCall[] = []
    const log = (tick: number, { stamps, beliefs }: Members, read: readonly Offer[] = []): void => {
      lists = [...lists.slice(-1), stamps.slice()]
      latest = members.map((member, index) => ({
        id: UNPLACED,
        member,
        tick,
        position: tick,
        ...(read[index] ?? NO_OFFER),
        before: latest[index]?.after ?? NO_ENTRY,
        after: { value: stamps[member] ?? ABSENT, belief: beliefs[member] ?? UNKNOWN },
        sentTo: [],
      }))
      logs[node]?.push(latest)
    }
    return {
      ...recorder,
      began(tick, list) {
        recorder.began(tick, list)
        latest = []
        log(tick, list)
      },
      woke(tick, list) {
        recorder.woke(tick, list)
        log(tick, list)
      },
      read(tick, message, list) {
        recorder.read(tick, message, list)
        const { from, seq } = message
        const offer = offers.get(`${from}/${originalSeq(seq)}`)
        log(tick, list, offer ?? members.map(() => ({ ...NO_OFFER, from })))
      },
      sent(message, isGarbled) {
        recorder.sent(message, isGarbled)
        const tables = tablesIn(message.body, scenario.nodes)
        const named = tables.flatMap((table) => [...table.keys()])
        for (const call of latest) call.sentTo.push(message.to)
        offers.set(
          `${node}/${message.seq}`,
          latest.map((sending) => ({
            from: node,
            sending,
            offered: valueIn(tables, sending.member, lists),
            carried: numbersFor(tables, sending.member),
            named,
          })),
        )
      },
    }
  }

  const engine = createLocalEngine({ scenario, registry: LOCAL_REGISTRY, recordOf, forgetsCrashed: true })
  const endTick = (roundOf(lastTick, scenario.params) + 1) * scenario.params.ticksPerRound
  const acts = engine
    .run(endTick)
    .flatMap(({ words }) => readActs(words))
    .filter(({ tick }) => tick <= lastTick)
  const placed = logs.map((log, node) => placeCalls(log, node, acts))
  return {
    acts,
    callsOf: (node, member) => (placed[node] ?? []).flatMap((calls) => calls[members.indexOf(member)] ?? []),
  }
}

/** The trace has one act for each call, in the same order. Returns the calls since the node last started. */
function placeCalls(log: readonly OpenCall[][], node: number, acts: readonly Act[]): OpenCall[][] {
  let count = 0
  let start = 0
  for (const { kind, node: actor, tick, from, seq, after } of acts) {
    if (actor !== node || (kind !== 'up' && kind !== 'wake' && kind !== 'deliver')) continue
    if (kind === 'up') start = count
    for (const call of log[count++] ?? []) {
      call.id = { kind, node, tick, from, seq }
      call.position = after
    }
  }
  return log.slice(start, count)
}

/**
 * Returns a body's value for a member, or null unless the body holds the sender's member list or a part of it. Its shape
 * alone would not tell, since a list of ids looks the same.
 */
function valueIn(
  tables: readonly MemberTable[],
  member: number,
  sendersLists: readonly Float64Array[],
): number | null {
  const listedValue = (table: MemberTable, id: number): number | undefined =>
    table.get(id)?.find((number) => sendersLists.some((list) => list[id] === number))
  const lists = tables.filter((table) =>
    [...table.keys()].every((id) => listedValue(table, id) !== undefined),
  )
  const value = lists.map((table) => listedValue(table, member)).find((one) => one !== undefined)
  return value ?? (lists.length > 0 && lists.length === tables.length ? ABSENT : null)
}
