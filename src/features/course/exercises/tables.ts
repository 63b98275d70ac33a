/**
 * Exercises about a table of heartbeat counters: merging a list into it, and timing an entry out. The numbers
 * are read from a real run, and the answers come from the functions that the protocol itself calls.
 */

import type { Rng } from '../../../sim/core/math/rng.ts'
import { ABSENT, LIVE } from '../../../sim/core/members/belief.ts'
import type { Env } from '../../../sim/core/protocol.ts'
import { freshCounters, mergeCounter, sweepCounters } from '../../../sim/protocols/parts/counters.ts'
import { frameAt } from '../../../sim/trace/derived.ts'
import { arrivalsOf, messagesSentBetween, sendingStep } from '../../../sim/trace/queries/sent-messages.ts'
import type { Trace } from '../../../sim/trace/trace.ts'
import type { ExerciseText } from '../messages/en/problems.ts'
import { type Blank, between, type Drawn, type Exercise, numberBlank, oneOf } from './exercise.ts'

/** A member's counter, and the receiver's clock when it last grew. All times are in seconds. */
interface Entry {
  readonly counter: number
  readonly time: number
}

/** A list that arrives at a node. `names`, `table` and `list` are by member; null means not listed. */
export interface Delivery {
  readonly names: readonly string[]
  readonly receiver: number
  readonly sender: number
  readonly now: number
  readonly table: readonly (Entry | null)[]
  readonly list: readonly (number | null)[]
}

export interface Expiry extends Delivery {
  /** The member of which no more is heard. */
  readonly member: number
  readonly tFail: number
  /** T_cleanup as courses count it: a further wait after T_fail. */
  readonly furtherWait: number
}

/** Returns the receiver's counters after the merge, and its environment. */
function receive({ names, receiver, now, table, list }: Delivery) {
  // The counters' functions read nothing else of a node's environment.
  const env = { nodes: names.length, self: receiver, monotonicMs: now * 1000 } as Env
  const counters = freshCounters(env, ABSENT)
  for (const [member, entry] of table.entries()) {
    if (entry === null) continue
    counters.stamps[member] = entry.counter
    counters.heardMs[member] = entry.time * 1000
  }
  const timeouts = { tFailMs: Number.POSITIVE_INFINITY, maxFutureMs: 0 }
  for (const [member, counter] of list.entries())
    mergeCounter(counters, member, counter ?? ABSENT, timeouts, env)
  return { counters, env }
}

function mergedTable(delivery: Delivery): readonly (Entry | null)[] {
  const { stamps, heardMs } = receive(delivery).counters
  return Array.from(stamps, (counter, member) =>
    counter === ABSENT ? null : { counter, time: (heardMs[member] as number) / 1000 },
  )
}

/** Returns the clock readings after which the entry is stale and deleted. */
function expiryTimes(given: Expiry): { readonly stale: number; readonly deleted: number } {
  const { member, tFail, furtherWait } = given
  const { counters, env } = receive(given)
  counters.stamps.forEach((_, other) => {
    if (other !== member) counters.stamps[other] = ABSENT
  })
  const timeouts = { tFailMs: tFail * 1000, tCleanupMs: (tFail + furtherWait) * 1000, maxFutureMs: 0 }
  const deadlineAt = (monotonicMs: number): number => {
    sweepCounters(counters, timeouts, { ...env, monotonicMs })
    return counters.deadlineMs
  }
  const staleMs = deadlineAt(counters.heardMs[member] as number)
  const deletedMs = deadlineAt(staleMs + 1)
  // Without a further wait, the sweep that finds the entry stale deletes it, and no deadline is left.
  return { stale: staleMs / 1000, deleted: (Number.isFinite(deletedMs) ? deletedMs : staleMs) / 1000 }
}

type RowCase = 'own' | 'new' | 'newer' | 'equal' | 'older' | 'unsent'

/** Names a row's case. It selects the feedback; the answer comes from `mergedTable`. */
function caseOf({ receiver, table, list }: Delivery, member: number): RowCase {
  const [held, sent] = [table[member] ?? null, list[member] ?? null]
  if (member === receiver) return 'own'
  if (sent === null) return 'unsent'
  if (held === null) return 'new'
  return sent > held.counter ? 'newer' : sent === held.counter ? 'equal' : 'older'
}

function rowBlanks(given: Delivery, member: number, after: Entry, { merge: t }: ExerciseText): Blank[] {
  const name = given.names[member] as string
  const [held, sent] = [given.table[member], given.list[member] ?? Number.NaN]
  const rowCase = caseOf(given, member)
  const rule = t.rules[rowCase]
  const counter = held?.counter ?? Number.NaN
  return [
    numberBlank(t.counterOf(name), after.counter, {
      rule,
      mistakes: [
        [counter, t.keptCounter],
        [sent, t.overwrote],
        [after.counter + 1, t.incremented],
      ],
    }),
    numberBlank(t.timeOf(name), after.time, {
      unit: 'seconds',
      rule,
      mistakes: [
        [held?.time ?? Number.NaN, t.keptTime],
        [given.now, rowCase === 'equal' ? t.refreshedEqual : rowCase === 'older' ? t.refreshedOlder : rule],
      ],
    }),
  ]
}

/** A tick lasts a second, so that every time in the tables is a whole number. */
const pace = (seconds: number) => ({
  roundMs: seconds * 1000,
  ticksPerRound: seconds,
  stagger: true,
  latencyMinTicks: 1,
  latencyMaxTicks: 3,
})

const MERGE_CASES: readonly RowCase[] = ['new', 'newer', 'equal', 'older']

export const merge: Exercise<Delivery> = {
  draw: (rng, simulate) =>
    drawUntilFound(rng, async (seed) => {
      // A late joiner is new to the others, and has a counter unlike theirs.
      const joinRound = between(rng, 8, 20)
      const scenario = {
        protocol: 'heartbeats',
        nodes: 6,
        seed,
        params: { ...pace(10), tFailMs: 120_000 },
        actions: [{ at: joinRound * 10, kind: 'join', node: 5, through: rng.below(5) }],
      }
      const { trace } = await simulate(scenario, joinRound + 8)
      const given = deliveriesIn(trace, joinRound).find((delivery) =>
        MERGE_CASES.every((wanted) => delivery.names.some((_, at) => caseOf(delivery, at) === wanted)),
      )
      if (!given) return null
      const viewState = { view: 'graph', focus: given.sender }
      return {
        given,
        demo: { scenario, viewState, roundsPerSecond: 1, askedTick: given.now, until: 'message' },
      }
    }),
  toProblem(given, text) {
    const { names, now, table, list } = given
    const t = text.merge
    const [receiver, sender] = [names[given.receiver] as string, names[given.sender] as string]
    const rows = mergedTable(given).flatMap((after, member) => (after ? [{ after, member }] : []))
    const cell = (value: number | null | undefined): string => String(value ?? '–')
    return {
      statement: t.statement(receiver, sender, now),
      blanks: rows.flatMap(({ after, member }) => rowBlanks(given, member, after, text)),
      table: {
        caption: t.caption(receiver, sender, now),
        groups: [
          { heading: t.has(receiver), columns: [t.counter, t.time] },
          { heading: t.sends(sender), columns: [t.counter] },
          { heading: t.afterwards(receiver), columns: [t.counter, t.time] },
        ],
        rows: rows.map(({ member }) => [
          names[member] as string,
          ...[table[member]?.counter, table[member]?.time, list[member]].map(cell),
        ]),
      },
      why: t.why(receiver, now),
      watch: t.watch(receiver, sender),
    }
  },
}

export const expiry: Exercise<Expiry> = {
  draw(rng, simulate) {
    const tFail = 5 * between(rng, 5, 9)
    const furtherWait = oneOf(rng, [tFail, tFail, tFail - 10, tFail + 5, 0])
    const [member, killRound] = [rng.below(5), between(rng, 12, 40)]
    return drawUntilFound(rng, async (seed) => {
      const scenario = {
        protocol: 'heartbeats',
        nodes: 5,
        seed,
        params: { ...pace(5), fanout: 2, tFailMs: tFail * 1000, tCleanupMs: (tFail + furtherWait) * 1000 },
        actions: [{ at: killRound * 5, kind: 'kill', node: member }],
      }
      const { trace } = await simulate(scenario, killRound + 5)
      const lastCounter = frameAt(trace, killRound * 5).stamps[member * trace.nodes + member]
      // The last counter comes a second time, which must not restart the timeout.
      const found = deliveriesIn(trace, killRound + 1).find(
        (delivery) => caseOf(delivery, member) === 'equal' && delivery.list[member] === lastCounter,
      )
      if (!found) return null
      const given = { ...found, member, tFail, furtherWait }
      const viewState = { view: 'graph', focus: member }
      const until = expiryTimes(given).deleted + 2
      return { given, demo: { scenario, viewState, roundsPerSecond: 1, askedTick: given.now, until } }
    })
  },
  toProblem(given, { expiry: t }) {
    const { names, member, now, tFail, furtherWait } = given
    const [receiver, name] = [names[given.receiver] as string, names[member] as string]
    const held = given.table[member] ?? null
    const { stale, deleted } = expiryTimes(given)
    const heard = stale - tFail
    const formerly = held?.time ?? Number.NaN
    const mistakesAfter = (wait: number): (readonly [number, string])[] => [
      [now + wait, t.fromArrival],
      [formerly + wait, t.fromOldTime],
      [wait, t.duration],
    ]
    return {
      statement: t.statement({
        receiver,
        name,
        held,
        now,
        sent: given.list[member] ?? null,
        tFail,
        furtherWait,
      }),
      blanks: [
        numberBlank(t.stale(name), stale, {
          unit: 'seconds',
          rule: t.staleRule,
          mistakes: [...mistakesAfter(tFail), [deleted, t.bothWaits]],
        }),
        numberBlank(t.deleted(name), deleted, {
          unit: 'seconds',
          rule: t.deletedRule,
          mistakes: [
            [heard + furtherWait, t.fromHeartbeat],
            [stale, t.atOnce],
            ...mistakesAfter(tFail + furtherWait),
          ],
        }),
      ],
      why: t.why({ heard, tFail, furtherWait, stale, deleted }),
      watch: t.watch(receiver, name),
    }
  },
}

/** Most runs contain a suitable delivery, so this many never fail in a row. */
const MAX_RUNS = 60

async function drawUntilFound<Given>(
  rng: Rng,
  attempt: (seed: number) => Promise<Drawn<Given> | null>,
): Promise<Drawn<Given>> {
  for (let runs = 0; runs < MAX_RUNS; runs++) {
    const drawn = await attempt(rng.below(1_000_000))
    if (drawn) return drawn
  }
  throw new Error('no run has a suitable delivery')
}

/** Returns the deliveries that the graph can show alone: the first of their tick, to a node that is at rest. */
function deliveriesIn(trace: Trace, fromRound: number): readonly Delivery[] {
  const members = Array.from({ length: trace.nodes }, (_, member) => member)
  const names = members.map((member) => `n${member}`)
  const tableOf = (node: number, position: number): (Entry | null)[] => {
    const { stamps, beliefs, learnedTicks } = frameAt(trace, position)
    return members.map((member) => {
      const pair = node * trace.nodes + member
      return beliefs[pair] === LIVE
        ? { counter: stamps[pair] as number, time: learnedTicks[pair] as number }
        : null
    })
  }
  const deliveries: Delivery[] = []
  for (let round = fromRound; round < trace.rounds; round++) {
    const flights = messagesSentBetween(trace, round - 1, round)
    let lastTick = -1
    for (const { from, seq, to, isLost, before } of arrivalsOf(trace, round)) {
      const now = Math.floor(before)
      const isFirst = now > lastTick
      lastTick = now
      const flight = flights.find((one) => one.from === from && one.seq === seq)
      const sentAt = isFirst && !isLost && flight ? (sendingStep(trace, flight)?.after ?? null) : null
      if (sentAt === null) continue
      const list = tableOf(from, sentAt).map((entry) => entry?.counter ?? null)
      const table = tableOf(to, before)
      // An entry of this very second would hide whether the student refreshed it.
      if (table.every((entry) => entry?.time !== now))
        deliveries.push({ names, receiver: to, sender: from, now, table, list })
    }
  }
  return deliveries
}
