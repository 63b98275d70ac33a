/** Builds the `Env` that a protocol sees (identity, clocks and RNG) and lets the host advance it. */

import { type ChosenCall, hasOnlyChosenCalls } from '../../core/actions/chosen-calls.ts'
import type { ClaimedIdentity } from '../../core/actions/fault.ts'
import type { NodeSchedule } from '../../core/actions/node-schedule.ts'
import { createRng } from '../../core/math/rng.ts'
import { topologyOf } from '../../core/network/topology.ts'
import type { Env } from '../../core/protocol.ts'
import type { Scenario } from '../../core/scenario.ts'
import { roundPhaseOf } from '../../core/time/round-phase.ts'

/** The environment of one node at a time. */
export interface NodeEnvironment {
  readonly env: Env
  /** The node's schedule. Replaced when the scenario changes. */
  schedule: NodeSchedule
  /** Advances to a tick. The node's next round begins no earlier than `earliestRoundTick`. */
  setTick(tick: number, earliestRoundTick: number): void
  setSeeds(seeds: readonly number[]): void
  /** Switches to another node with the same clocks and network. */
  moveTo(node: number): void
  /** Makes the process use another node's name or address. */
  setIdentity(identity: ClaimedIdentity): void
}

/** Creates a node's environment at tick 0. */
export function createNodeEnvironment(
  scenario: Scenario,
  node: number,
  schedule: NodeSchedule,
): NodeEnvironment {
  const { params, nodes, seed } = scenario
  const ticksPerRound = params.ticksPerRound
  let phase = roundPhaseOf(scenario, node)
  const isCurrent = ({ from, until }: ChosenCall): boolean => from <= env.tick && env.tick < until
  const env = {
    self: node,
    nodeIndex: node,
    advertisedNode: node,
    nodes,
    seeds: [] as readonly number[],
    topology: topologyOf(scenario),
    absent: schedule.absent,
    scripted: scenario.code?.members,
    params,
    tick: 0,
    clockMs: 0,
    monotonicMs: 0,
    nextRoundTick: phase,
    tickAfterClock: (ms: number) => world.schedule.clock.tickAfter(ms, env.tick),
    tickAfterMonotonic: (ms: number) => world.schedule.monotonic.tickAfter(ms, env.tick),
    generation: () => world.schedule.clock.latest(env.tick),
    chosenPartner: () => world.schedule.calls.find(isCurrent)?.to,
    hasOnlyChosenCalls: (): boolean => hasOnlyChosenCalls(world.schedule.onlyCalls, env.tick),
    rng: (purpose: string) => createRng(seed, env.nodeIndex, env.tick, purpose),
  }
  const world: NodeEnvironment = {
    env,
    schedule,
    setTick(tick, earliestRoundTick) {
      env.tick = tick
      const { clock, monotonic } = world.schedule
      env.clockMs = clock.at(tick)
      env.monotonicMs = monotonic.at(tick)
      const waitTicks = (phase + ticksPerRound - (earliestRoundTick % ticksPerRound)) % ticksPerRound
      env.nextRoundTick = earliestRoundTick + waitTicks
    },
    setSeeds(seeds) {
      env.seeds = seeds
    },
    moveTo(next) {
      env.self = env.nodeIndex = env.advertisedNode = next
      phase = roundPhaseOf(scenario, next)
    },
    setIdentity({ name = env.nodeIndex, address = env.nodeIndex }) {
      env.self = name
      env.advertisedNode = address
    },
  }
  return world
}
