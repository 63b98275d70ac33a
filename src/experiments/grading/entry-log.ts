/** Runs a failing case again, and logs what one node did with its entry for one member. */
import { ABSENT, type Members, UNKNOWN } from '../../sim/core/members/belief.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { roundOf } from '../../sim/core/time/clock.ts'
import { createNodeRecorder, type NodeRecorder } from '../../sim/engine/node/node-recorder.ts'
import { LOCAL_REGISTRY } from '../../sim/engine/registry.ts'
import { createLocalEngine } from '../../sim/engine/traced/local-engine.ts'
import { type Act, readActs } from '../../sim/trace/queries/acts.ts'
import { originalSeq } from '../../sim/trace/reader.ts'

interface EntryState {
  /** ABSENT if the member list has none. */
  readonly value: number
  readonly belief: number
}

/** The node starts, wakes or reads a message. */
export interface LoggedCall {
  readonly tick: number
  /** The position just after the call. */
  readonly position: number
  /** The sender of the message that it read, or null. */
  readonly from: number | null
  /** That message's value for the member: ABSENT if it has none, and null unless its body is a member list. */
  readonly offered: number | null
  readonly before: EntryState
  readonly after: EntryState
  readonly sentTo: readonly number[]
}

export interface EntryLog {
  /** Since the node last started. */
  readonly calls: readonly LoggedCall[]
  /** Those of all nodes, in order. */
  readonly acts: readonly Act[]
}

interface Subject {
  readonly node: number
  readonly member: number
  /** The last tick to log. */
  readonly tick: number
}

type UnplacedCall = Omit<LoggedCall, 'position'> & { readonly sentTo: number[] }

const NO_ENTRY: EntryState = { value: ABSENT, belief: UNKNOWN }

/** The scenario must have run this far without an error. */
export function logEntry(scenario: Scenario, { node, member, tick: lastTick }: Subject): EntryLog {
  const calls: UnplacedCall[] = []
  /** Read when a message is sent, because its receiver may change the body. */
  const offers = new Map<string, number | null>()

  const recordOf = (owner: number): NodeRecorder => {
    const recorder = createNodeRecorder(owner, scenario.nodes)
    /** The owner's values before and after its latest call. */
    let lists: readonly Float64Array[] = []
    let entry = NO_ENTRY
    const log = (tick: number, members: Members, from: number | null, offered: number | null): void => {
      lists = [...lists.slice(-1), members.stamps.slice()]
      if (owner !== node) return
      const after = { value: members.stamps[member] ?? ABSENT, belief: members.beliefs[member] ?? UNKNOWN }
      calls.push({ tick, from, offered, before: entry, after, sentTo: [] })
      entry = after
    }
    return {
      ...recorder,
      began(tick, members) {
        recorder.began(tick, members)
        entry = NO_ENTRY
        log(tick, members, null, null)
      },
      woke(tick, members) {
        recorder.woke(tick, members)
        log(tick, members, null, null)
      },
      read(tick, message, members) {
        recorder.read(tick, message, members)
        log(tick, members, message.from, offers.get(`${message.from}/${originalSeq(message.seq)}`) ?? null)
      },
      sent(message, isGarbled) {
        recorder.sent(message, isGarbled)
        const { to, seq, body } = message
        if (owner === node) calls.at(-1)?.sentTo.push(to)
        if (to === node) offers.set(`${owner}/${seq}`, valueIn(body, member, lists))
      },
    }
  }

  const engine = createLocalEngine({ scenario, registry: LOCAL_REGISTRY, recordOf, forgetsCrashed: true })
  const endTick = (roundOf(lastTick, scenario.params) + 1) * scenario.params.ticksPerRound
  const acts = engine
    .run(endTick)
    .flatMap(({ words }) => readActs(words))
    .filter(({ tick }) => tick <= lastTick)
  // The trace has one act for each call, in the same order.
  const own = acts.filter((act) => act.node === node && ['up', 'wake', 'deliver'].includes(act.kind))
  const placed = own.map((act, index) => ({ ...(calls[index] as UnplacedCall), position: act.after }))
  return { calls: placed.slice(own.findLastIndex(({ kind }) => kind === 'up')), acts }
}

/**
 * Returns a body's value for a member, or null unless the body is the sender's member list or a part of it. Its shape
 * alone would not tell, since a list of ids looks the same.
 */
function valueIn(body: unknown, member: number, sendersLists: readonly Float64Array[]): number | null {
  if (typeof body !== 'object' || body === null || body instanceof Set) return null
  const entries: [unknown, unknown][] = body instanceof Map ? [...body] : Object.entries(body)
  let found = ABSENT
  for (const [key, value] of entries) {
    if (value === undefined || value === null || value === ABSENT) continue
    if (typeof value !== 'number' || !sendersLists.some((list) => list[Number(key)] === value)) return null
    if (Number(key) === member) found = value
  }
  return found
}
