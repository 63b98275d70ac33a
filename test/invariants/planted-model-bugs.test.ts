/**
 * Planted bugs that make the simulation gentler or harsher than the real systems, and the invariants that
 * catch them.
 */
import { describe, expect, test } from 'vitest'
import { checkFuzzCase } from '../../src/analysis/fuzz/fuzz-case.ts'
import type { Fault } from '../../src/sim/core/actions/fault.ts'
import { ABSENT, DEAD, LIVE, REMOVED, SUSPECT } from '../../src/sim/core/members/belief.ts'
import type { Env, NodeState, Protocol } from '../../src/sim/core/protocol.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { NEIGHBOUR_INVARIANTS } from '../../src/sim/invariants/neighbours.ts'
import { AGREEMENT_INVARIANTS, REAL_SYSTEM_INVARIANTS } from '../../src/sim/invariants/real-systems.ts'
import { INVARIANTS } from '../../src/sim/invariants/registry.ts'
import { byStream, messageTo, PUSH_PULL } from '../../src/sim/protocols/swim/messages.ts'
import { NOT_LISTED, type PlainState } from '../../src/sim/protocols/swim/state.ts'
import { slowTest } from '../support/cases.ts'
import { type Bug, playPlanted } from '../support/planted.ts'
import { scenarioOf } from '../support/play.ts'

interface Planted {
  readonly invariant: string
  /** A scenario that exposes the bug within 60 rounds. */
  readonly scenario: object
  readonly bug: Bug
}

const swim = (params: object, actions: readonly object[]) => ({
  protocol: 'swim',
  nodes: 4,
  actions,
  params: { dialect: 'memberlist', pushPullMs: 1000, gossipToDeadMs: 2000, ...params },
})
const isStopped = (kind: string) => [{ at: 200, kind, from: 1, to: 0 }]

/** Hosts that apply a cut to datagrams only. */
const streamsPass = (kind: string): Bug => ({
  faults: (faults) =>
    faults.map((fault) =>
      fault.kind === kind && fault.category === 'omission'
        ? ({
            ...fault,
            passes: (...given: Parameters<typeof fault.passes>) =>
              given[1].transport === 'stream' || fault.passes(...given),
          } as Fault)
        : fault,
    ),
})

/** Wraps a protocol so that it sees a modified world. */
const inWorld = (change: (env: Env) => Partial<Env>): Bug => ({
  protocol(protocol) {
    const other = (env: Env): Env => ({ ...env, ...change(env) })
    return {
      ...protocol,
      start: (env) => protocol.start(other(env)),
      onTick: (state, env) => protocol.onTick(state, other(env)),
      onMessage: (state, message, env) => protocol.onMessage(state, message, other(env)),
    }
  },
})

const withoutResume = ({ resume: _, ...protocol }: Protocol<NodeState>): Protocol<NodeState> => protocol

const PLANTED: Readonly<Record<string, Planted>> = {
  'a stream goes through a one-way cut': {
    invariant: 'obeyed',
    scenario: swim({}, isStopped('one-way')),
    bug: streamsPass('one-way'),
  },
  'a stream goes through a cut': {
    invariant: 'obeyed',
    scenario: swim({}, isStopped('cut')),
    bug: streamsPass('cut'),
  },
  'a stream outlives its sender': {
    invariant: 'accounted',
    scenario: swim(
      { latencyMinTicks: 8, latencyMaxTicks: 8 },
      [1, 2, 3].map((node) => ({ at: 300 + node, kind: 'kill', node })),
    ),
    bug: {
      open: (host, window, { edits = [], ...opening }) =>
        host.open(window, { ...opening, edits: edits.filter(({ does }) => does !== 'drop') }),
    },
  },
  'a member list travels by datagrams': {
    invariant: 'carried',
    scenario: swim({}, []),
    bug: {
      protocol: (protocol) => ({
        ...protocol,
        onTick: (state, env) =>
          protocol.onTick(state, env).map((item) => ({ ...item, transport: 'datagram' as const })),
      }),
    },
  },
  'a lonely member calls its seeds again': {
    invariant: 'aloof',
    scenario: swim({}, [{ at: 200, kind: 'partition', members: '2' }]),
    bug: {
      protocol: (protocol: Protocol<PlainState>) => ({
        ...protocol,
        onTick(state, env) {
          const outgoing = protocol.onTick(state, env)
          const seed = env.seeds.find((member) => state.beliefs[member] === REMOVED)
          if (seed === undefined || state.order.length > 1) return outgoing
          return [...outgoing, byStream(messageTo(state, seed, PUSH_PULL, {}, [], env.params as never))]
        },
      }),
    },
  },
  'a detector goes by the wall clock': {
    invariant: 'patient',
    scenario: {
      protocol: 'heartbeats',
      nodes: 4,
      actions: [{ at: 205, kind: 'offset', node: 1, aheadMs: 60_000 }],
    },
    bug: inWorld((env) => ({ monotonicMs: env.clockMs, tickAfterMonotonic: env.tickAfterClock })),
  },
  'downtime before a restart counts as silence': {
    invariant: 'patient',
    scenario: {
      protocol: 'all-to-all',
      nodes: 4,
      actions: [
        { at: 200, kind: 'kill', node: 1 },
        { at: 400, kind: 'restart', node: 1, memory: true },
      ],
    },
    bug: { protocol: withoutResume },
  },
  'a node gossips past its neighbours': {
    invariant: 'linked',
    scenario: { nodes: 5, params: { topology: 'line' } },
    bug: inWorld((env) => ({ params: { ...env.params, topology: 'full' } })),
  },
  'a ring repairs itself although it should not': {
    invariant: 'watched',
    scenario: {
      protocol: 'ring',
      nodes: 5,
      params: { repair: false },
      actions: [{ at: 200, kind: 'kill', node: 1 }],
    },
    bug: inWorld((env) => ({ params: { ...env.params, repair: true } })),
  },
  'a generation goes back with the clock': {
    invariant: 'ascending',
    scenario: {
      protocol: 'ring',
      nodes: 4,
      actions: [
        { at: 200, kind: 'offset', node: 1, aheadMs: -60_000 },
        { at: 300, kind: 'restart', node: 1 },
      ],
    },
    bug: inWorld((env) => ({ generation: () => env.clockMs })),
  },
  'a removed member is readmitted at once': {
    invariant: 'quarantined',
    scenario: {
      protocol: 'phi',
      nodes: 4,
      params: { form: 'cassandra', threshold: 1 },
      actions: [
        { at: 100, kind: 'kill', node: 1 },
        { at: 400, kind: 'remove', node: 1, by: 0 },
        { at: 410, kind: 'restart', node: 1 },
      ],
    },
    bug: inWorld((env) => ({ params: { ...env.params, quarantineMs: 0 } as typeof env.params })),
  },
  'any gossiped member is marked alive': {
    invariant: 'echoed',
    scenario: { protocol: 'phi', nodes: 4, params: { form: 'cassandra' } },
    bug: {
      protocol: (protocol) => ({
        ...protocol,
        onMessage(state, message, env) {
          const outgoing = protocol.onMessage(state, message, env)
          state.stamps.forEach((stamp: number, member: number) => {
            if (stamp !== ABSENT) state.beliefs[member] = LIVE
          })
          return outgoing
        },
      }),
    },
  },
  'a stream goes through a partition': {
    invariant: 'obeyed',
    scenario: swim({}, [{ at: 200, kind: 'partition', members: '0,1' }]),
    bug: streamsPass('partition'),
  },
  'a node is given up after half of T_fail': {
    invariant: 'patient',
    scenario: { protocol: 'heartbeats', nodes: 4, actions: [{ at: 200, kind: 'kill', node: 1 }] },
    bug: inWorld(({ params }) => ({ params: { ...params, tFailMs: 2500 } as typeof params })),
  },
  'all to all goes by the wall clock': {
    invariant: 'patient',
    scenario: {
      protocol: 'all-to-all',
      nodes: 5,
      // All heartbeats of the round have arrived, and the next check follows.
      actions: [{ at: 209, kind: 'offset', node: 2, aheadMs: 60_000 }],
    },
    bug: inWorld((env) => ({ monotonicMs: env.clockMs, tickAfterMonotonic: env.tickAfterClock })),
  },
  'a generation of Cassandra goes back with the clock': {
    invariant: 'ascending',
    scenario: {
      protocol: 'phi',
      nodes: 4,
      params: { form: 'cassandra' },
      actions: [
        { at: 200, kind: 'offset', node: 1, aheadMs: -60_000 },
        { at: 300, kind: 'restart', node: 1 },
      ],
    },
    bug: inWorld((env) => ({ generation: () => env.clockMs })),
  },
  'a restart with memory forgets its own count': {
    invariant: 'ascending',
    scenario: {
      protocol: 'central',
      nodes: 4,
      actions: [{ at: 300, kind: 'restart', node: 1, memory: true }],
    },
    bug: {
      protocol: (protocol) => ({
        ...protocol,
        resume(memory, env) {
          const state = protocol.resume?.(memory, env) ?? memory
          state.stamps[env.self] = 1
          return state
        },
      }),
    },
  },
  'Serf contacts a member that has left': {
    invariant: 'aloof',
    scenario: swim({ dialect: 'serf' }, [{ at: 200, kind: 'leave', node: 2 }]),
    bug: {
      protocol: (protocol: Protocol<PlainState>) => ({
        ...protocol,
        onTick(state, env) {
          const outgoing = protocol.onTick(state, env)
          const left = state.beliefs.indexOf(REMOVED)
          if (left < 0) return outgoing
          return [...outgoing, byStream(messageTo(state, left, PUSH_PULL, {}, [], env.params as never))]
        },
      }),
    },
  },
  'a ping readmits a deleted member at the incarnation of its confirm': {
    invariant: 'readmitted',
    scenario: swim({ dialect: 'paper', pushPullMs: 0 }, [
      { at: 200, kind: 'kill', node: 1 },
      { at: 600, kind: 'restart', node: 1 },
    ]),
    bug: {
      protocol: (protocol: Protocol<PlainState>) => ({
        ...protocol,
        onMessage(state, message, env) {
          if (state.beliefs[message.from] === DEAD) state.statuses[message.from] = NOT_LISTED
          return protocol.onMessage(state, message, env)
        },
      }),
    },
  },
  'an incarnation goes back': {
    invariant: 'forward',
    scenario: swim({}, [{ at: 200, kind: 'freeze', node: 1, forTicks: 60 }]),
    bug: {
      protocol: (protocol: Protocol<PlainState>) => ({
        ...protocol,
        onTick(state, env) {
          if (env.tick > 600 && (state.stamps[1] as number) > 1) state.stamps[1] = 1
          return protocol.onTick(state, env)
        },
      }),
    },
  },
  'a master turns its own PFAIL into FAIL': {
    invariant: 'voted',
    scenario: {
      protocol: 'redis',
      nodes: 4,
      params: { nodeTimeoutMs: 1000 },
      actions: [{ at: 200, kind: 'cut', from: 0, to: 1 }],
    },
    bug: {
      protocol: (protocol) => ({
        ...protocol,
        onTick(state, env) {
          const outgoing = protocol.onTick(state, env)
          state.beliefs.forEach((belief: number, member: number) => {
            if (belief === SUSPECT) state.beliefs[member] = DEAD
          })
          return outgoing
        },
      }),
    },
  },
  'a namesake is one more member': {
    invariant: 'unique',
    scenario: { ...swim({}, [{ at: 200, kind: 'conflict', node: 4, other: 1 }]), nodes: 5 },
    bug: inWorld((env) => ({ self: env.nodeIndex })),
  },
  'a process with two names is listed under both': {
    invariant: 'unique',
    scenario: { ...swim({}, [{ at: 200, kind: 'conflict', node: 4, other: 1 }]), nodes: 5 },
    bug: {
      protocol: (protocol: Protocol<PlainState>) => ({
        ...protocol,
        members(state, env) {
          const members = protocol.members(state, env)
          const beliefs = members.beliefs.slice()
          if (env.tick > 300) beliefs[4] = LIVE
          return { ...members, beliefs }
        },
      }),
    },
  },
}

describe('a deviation from the real systems is caught:', () => {
  slowTest.each(Object.entries(PLANTED))('%s', (_name, { invariant, scenario, bug }) => {
    const schedule = { scenario: scenarioOf(scenario), rounds: 60 }
    const selected = INVARIANTS.filter(({ name }) => name === invariant)
    const violationOf = (planted: Bug) =>
      checkFuzzCase(schedule, LOCAL_REGISTRY, selected, (one) => playPlanted(one, LOCAL_REGISTRY, planted))
        .violation
    expect(violationOf({})).toBe(null)
    expect(violationOf(bug)?.invariant).toBe(invariant)
  })

  test('there is one for each of their invariants', () => {
    const caught = new Set(Object.values(PLANTED).map(({ invariant }) => invariant))
    expect(
      [...NEIGHBOUR_INVARIANTS, ...REAL_SYSTEM_INVARIANTS, ...AGREEMENT_INVARIANTS].filter(
        ({ name }) => !caught.has(name),
      ),
    ).toEqual([])
  })
})
