/** Bugs planted one at a time in the protocol and the engine, each caught by a single invariant. */
import { describe, expect, test } from 'vitest'
import {
  checkFuzzCase,
  type FuzzCase,
  type FuzzCaseRunner,
  generateFuzzCase,
  shrink,
} from '../../src/analysis/fuzz/fuzz-case.ts'
import type { Fault } from '../../src/sim/core/actions/fault.ts'
import { createRng } from '../../src/sim/core/math/rng.ts'
import { ABSENT, LIVE, STALE } from '../../src/sim/core/members/belief.ts'
import { inMemberSet } from '../../src/sim/core/members/member-set.ts'
import type { Env, Message, NodeState, Protocol } from '../../src/sim/core/protocol.ts'
import { EVENT_WORDS, eventKind, JUDGE } from '../../src/sim/core/records/event.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import type { WindowReport } from '../../src/sim/engine/tick-window.ts'
import { DATA_INVARIANTS } from '../../src/sim/invariants/data.ts'
import type { Invariant } from '../../src/sim/invariants/invariant.ts'
import { NEIGHBOUR_INVARIANTS } from '../../src/sim/invariants/neighbours.ts'
import { PARTIAL_VIEW_INVARIANTS } from '../../src/sim/invariants/partial-views.ts'
import { AGREEMENT_INVARIANTS, REAL_SYSTEM_INVARIANTS } from '../../src/sim/invariants/real-systems.ts'
import { INVARIANTS } from '../../src/sim/invariants/registry.ts'
import { type TimestampsState, timestamps } from '../../src/sim/protocols/timestamps.ts'
import { share, slowTest } from '../support/cases.ts'
import { type Bug, playPlanted } from '../support/planted.ts'
import { digestOf } from '../support/play.ts'

const SEED = 1
/** Half of the bugs are specific to this protocol; the others apply to any. */
const REGISTRY = { ...LOCAL_REGISTRY, protocols: [timestamps] }
/** A bug counts as missed if this many schedules do not expose it. */
const MAX_SCHEDULES = 3000
const WITHOUT_BUG = share(100)

/** Leaves out relay, under which a bug in merging multiplies the messages without end. */
function drawCase(number: number): FuzzCase {
  const { scenario, rounds } = generateFuzzCase(SEED, number, REGISTRY)
  const spread = scenario.params.spread === 'relay' ? 'gossip' : scenario.params.spread
  return { scenario: { ...scenario, params: { ...scenario.params, spread } }, rounds }
}

type Timestamps = Protocol<TimestampsState>

/** Plants a bug in the timestamps protocol, leaving the others unchanged. */
const inTimestamps = (spoil: (protocol: Timestamps) => Partial<Timestamps>): Bug => ({
  protocol: (protocol) => (protocol.name === 'timestamps' ? { ...protocol, ...spoil(protocol) } : protocol),
})

/** A fault that the hosts implement incorrectly. */
const misread = (kind: string, change: (fault: Fault) => object): Bug => ({
  faults: (faults) =>
    faults.map((fault) => (fault.kind === kind ? ({ ...fault, ...change(fault) } as Fault) : fault)),
})

/** A fault that the hosts ignore. */
const unheardOf = (kind: string): Bug => ({
  faults: (faults) => faults.filter((fault) => fault.kind !== kind),
})

const BUGS: Readonly<Record<string, { readonly bug: Bug; readonly invariants: readonly string[] }>> = {
  'merging takes the smaller timestamp': {
    invariants: ['forward', 'judged'],
    bug: inTimestamps((protocol) => ({
      onMessage(state, message, env) {
        const before = state.stamps.slice()
        const reply = protocol.onMessage(state, message, env)
        eachEntry(message, env, (member, stamp) => {
          if (before[member] !== ABSENT) state.stamps[member] = Math.min(before[member] as number, stamp)
        })
        return reply
      },
    })),
  },
  'at least as old as T_fail counts as older': {
    invariants: ['aged'],
    bug: inTimestamps((protocol) => ({
      onTick(state, env) {
        const outgoing = protocol.onTick(state, env)
        eachOther(env, (member) => {
          const ageMs = env.clockMs - (state.stamps[member] as number)
          if (ageMs === env.params.tFailMs) state.beliefs[member] = STALE
        })
        return outgoing
      },
    })),
  },
  'a timer goes off a tick late': {
    invariants: ['aged'],
    bug: inTimestamps((protocol) => {
      const late = (env: Env): Env => ({ ...env, tickAfterClock: (ms) => env.tickAfterClock(ms) + 1 })
      return {
        start: (env) => protocol.start(late(env)),
        onTick: (state, env) => protocol.onTick(state, late(env)),
        onMessage: (state, message, env) => protocol.onMessage(state, message, late(env)),
      }
    }),
  },
  'the fanout is ignored': {
    invariants: ['called'],
    bug: inTimestamps((protocol) => ({
      onTick: (state, env) => protocol.onTick(state, env).slice(0, 1),
    })),
  },
  'a stale entry is passed on, and believed': {
    invariants: ['aged', 'judged', 'mortal'],
    bug: inTimestamps((protocol) => ({
      onTick: (state, env) =>
        protocol.onTick(state, env).map((item) => ({ ...item, body: state.stamps.slice() })),
      onMessage(state, message, env) {
        const before = state.stamps.slice()
        const reply = protocol.onMessage(state, message, env)
        eachEntry(message, env, (member, stamp) => {
          if (stamp <= (before[member] as number)) return
          state.stamps[member] = stamp
          state.beliefs[member] = LIVE
        })
        return reply
      },
    })),
  },
  'a node sweeps itself, too': {
    invariants: ['selfish'],
    bug: inTimestamps((protocol) => ({
      onTick(state, env) {
        const ageMs = env.clockMs - (state.stamps[env.self] as number)
        const outgoing = protocol.onTick(state, env)
        if (ageMs > 0) state.beliefs[env.self] = STALE
        return outgoing
      },
    })),
  },
  'a received timestamp is made a millisecond newer': {
    invariants: ['invented'],
    bug: inTimestamps((protocol) => ({
      onMessage(state, message, env) {
        const body = (message.body as Float64Array).map((stamp) => stamp + 1)
        return protocol.onMessage(state, { ...message, body }, env)
      },
    })),
  },
  'a restarted process remembers': {
    invariants: ['invented'],
    bug: { memory: (_stored, before) => before?.memory() ?? null },
  },
  'a message to a dead process is delivered to its successor': {
    invariants: ['accounted'],
    bug: { inherits: true },
  },
  'now and then a message vanishes': {
    invariants: ['accounted'],
    bug: {
      receive(host, message) {
        if (message.seq % 7 !== 6) host.receive(message)
      },
    },
  },
  'a copy uses up a number': {
    invariants: ['accounted', 'numbered'],
    bug: { report: (report) => ({ ...report, posted: withoutCopies(report) }) },
  },
  'a belief change is recorded twice': {
    invariants: ['continuous'],
    bug: { report: (report) => ({ ...report, words: doubled(report.words, JUDGE) }) },
  },
  'a resumed node reads messages before it checks its list': {
    invariants: ['roused'],
    bug: {
      open(host, window, opening) {
        if (!opening.thawed) return host.open(window, opening)
        const waiting = host.snapshot().inbox.filter(({ dueTick }) => dueTick < window.from)
        const state = host.memory() as NodeState
        state.wakeTick = Math.max(state.wakeTick, window.from)
        const edits = waiting.map(({ from, seq }) => ({
          from,
          seq,
          does: 'move' as const,
          dueTick: window.from,
        }))
        return host.open(window, { ...opening, thawed: false, edits: [...(opening.edits ?? []), ...edits] })
      },
    },
  },
  'a slow node uses every tick': { invariants: ['accounted', 'silent'], bug: unheardOf('slow') },
  'a clock that is wrong is read as if it were right': {
    invariants: ['aged', 'mortal'],
    bug: unheardOf('offset'),
  },
  'a partition lets one side through': {
    invariants: ['obeyed'],
    bug: misread('partition', () => ({
      passes: ({ action }: { action: { members: string } }, { from, to }: { from: number; to: number }) =>
        !inMemberSet(action.members, from) || inMemberSet(action.members, to),
    })),
  },
  'a spike takes a tick more than it should': {
    invariants: ['timely'],
    bug: misread('spikes', (fault) => ({
      ticks(...given: never) {
        const ticks =
          fault.category === 'delay' ? fault.ticks(...(given as Parameters<typeof fault.ticks>)) : null
        return ticks === null ? null : ticks + 1000
      },
    })),
  },
}

describe('a bug is caught by one invariant alone:', () => {
  for (const [name, { invariants }] of Object.entries(BUGS))
    for (const invariant of invariants)
      test(`${name} – ${invariant}`, () => expect(firstCaught(name, invariant)).not.toBe(null))

  test('there is one for every invariant', () => {
    const covered = new Set(Object.values(BUGS).flatMap(({ invariants }) => invariants))
    // The invariants about relay, data, partial views, neighbours and real systems have their own planted bugs.
    const all = INVARIANTS.filter(
      (invariant) =>
        invariant.name !== 'relayed' &&
        ![
          ...DATA_INVARIANTS,
          ...PARTIAL_VIEW_INVARIANTS,
          ...NEIGHBOUR_INVARIANTS,
          ...REAL_SYSTEM_INVARIANTS,
          ...AGREEMENT_INVARIANTS,
        ].includes(invariant),
    )
    expect(covered).toEqual(new Set(all.map(({ name }) => name)))
  })

  slowTest('the failing schedules usually shrink to five faults or fewer', () => {
    const sizes = Object.entries(BUGS).map(
      ([
        name,
        {
          bug,
          invariants: [invariant = ''],
        },
      ]) => {
        const schedule = firstCaught(name, invariant)
        if (schedule === null) throw new Error(`${invariant} catches nothing`)
        return shrink(schedule, REGISTRY, only(invariant), invariant, playWith(bug)).scenario.actions.length
      },
    )
    expect(sizes.toSorted((a, b) => a - b)[Math.floor(sizes.length / 2)]).toBeLessThanOrEqual(5)
  })

  test('without a bug, the same engine violates none', () => {
    for (let number = 0; number < WITHOUT_BUG; number++) {
      const schedule = drawCase(number)
      const { violation } = checkFuzzCase(schedule, REGISTRY, INVARIANTS, (one) =>
        playPlanted(one, REGISTRY, {}),
      )
      expect(violation).toBe(null)
    }
  })
})

describe('an RNG shared between nodes', () => {
  test('is caught by the invariant that thread order does not matter', () => {
    const digests = [false, true].map((backward) => {
      const shared = createRng(1, 0, 0, 'shared')
      const bug = inTimestamps((protocol) => ({
        onTick: (state, env) => protocol.onTick(state, { ...env, rng: () => shared }),
      }))
      return digestsOf({ ...bug, backward })
    })
    expect(digests[0]).not.toEqual(digests[1])
    expect(digestsOf({ backward: true })).toEqual(digestsOf({}))
  })
})

const found = new Map<string, FuzzCase | null>()

/**
 * Returns the first schedule in which a bug violates an invariant, checking only that one, or null if a long
 * search finds none. The result is cached.
 */
function firstCaught(name: string, invariant: string): FuzzCase | null {
  const key = `${name} ${invariant}`
  const known = found.get(key)
  if (known !== undefined) return known
  const schedule = search(BUGS[name]?.bug ?? {}, invariant)
  found.set(key, schedule)
  return schedule
}

function search(bug: Bug, invariant: string): FuzzCase | null {
  for (let number = 0; number < MAX_SCHEDULES; number++) {
    const schedule = drawCase(number)
    if (checkFuzzCase(schedule, REGISTRY, only(invariant), playWith(bug)).violation?.invariant === invariant)
      return schedule
  }
  return null
}

function only(invariant: string): readonly Invariant[] {
  return INVARIANTS.filter(({ name }) => name === invariant)
}

function playWith(bug: Bug): FuzzCaseRunner {
  return (schedule) => playPlanted(schedule, REGISTRY, bug)
}

function digestsOf(bug: Bug): string[] {
  return [0, 1, 2, 3, 4, 5].map((number) => digestOf(playPlanted(drawCase(number), REGISTRY, bug).chunks))
}

function eachOther({ nodes, self }: Env, see: (member: number) => void): void {
  for (let member = 0; member < nodes; member++) if (member !== self) see(member)
}

function eachEntry(message: Message, env: Env, see: (member: number, stamp: number) => void): void {
  const list = message.body as Float64Array
  eachOther(env, (member) => {
    if (list[member] !== ABSENT) see(member, list[member] as number)
  })
}

/** Returns the postings with no message marked as a duplicate. */
function withoutCopies({ posted }: WindowReport): number[] {
  return Array.from(posted, (word, i) => (i % 2 === 0 ? word & 0x7ffffff : word))
}

/** Returns the events with each event of one kind written twice. */
function doubled(words: Uint32Array, kind: number): Uint32Array {
  const all: number[] = []
  for (let at = 0; at < words.length;) {
    const event = words.subarray(at, at + (EVENT_WORDS[eventKind(words[at] as number)] as number))
    all.push(...event, ...(eventKind(event[0] as number) === kind ? event : []))
    at += event.length
  }
  return Uint32Array.from(all)
}
