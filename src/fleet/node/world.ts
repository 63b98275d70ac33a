import { openDice } from '../../core/dice.ts'
import type { Guise } from '../../core/fault.ts'
import type { NodePlan } from '../../core/node-plan.ts'
import type { Env } from '../../core/protocol.ts'
import type { Scenario } from '../../core/scenario.ts'

/** The world of one node at a time, and how its host moves it. */
export interface World {
  readonly env: Env
  /** What is in store for the node; another scenario replaces it. */
  plan: NodePlan
  /** Brings the world to a tick; the next round of the node begins no earlier than `earliestRoundTick`. */
  setTick(tick: number, earliestRoundTick: number): void
  setSeeds(seeds: readonly number[]): void
  /** Becomes the world of another node, whose clocks and messages fare as this one's do. */
  moveTo(node: number): void
  /** Lets the process say of itself what is another's. */
  pose(guise: Guise): void
}

/** The world of a node at tick 0. */
export function createWorld(scenario: Scenario, node: number, plan: NodePlan): World {
  const { params, nodes, seed } = scenario
  const ticksPerRound = params.ticksPerRound
  let phase = phaseOf(scenario, node)
  const env = {
    self: node,
    place: node,
    postedAt: node,
    nodes,
    seeds: [] as readonly number[],
    absent: plan.absent,
    params,
    tick: 0,
    clockMs: 0,
    monotonicMs: 0,
    nextRoundTick: phase,
    tickAfterClock: (ms: number) => world.plan.clock.tickAfter(ms, env.tick),
    tickAfterMonotonic: (ms: number) => world.plan.monotonic.tickAfter(ms, env.tick),
    generation: () => world.plan.clock.latest(env.tick),
    dice: (purpose: string) => openDice(seed, env.place, env.tick, purpose),
  }
  const world: World = {
    env,
    plan,
    setTick(tick, earliestRoundTick) {
      env.tick = tick
      const { clock, monotonic } = world.plan
      env.clockMs = clock.at(tick)
      env.monotonicMs = monotonic.at(tick)
      const waitTicks = (phase + ticksPerRound - (earliestRoundTick % ticksPerRound)) % ticksPerRound
      env.nextRoundTick = earliestRoundTick + waitTicks
    },
    setSeeds(seeds) {
      env.seeds = seeds
    },
    moveTo(next) {
      env.self = env.place = env.postedAt = next
      phase = phaseOf(scenario, next)
    },
    pose({ name = env.place, address = env.place }) {
      env.self = name
      env.postedAt = address
    },
  }
  return world
}

/** At which tick of a round the node begins its own. */
export function phaseOf({ params, seed }: Scenario, node: number): number {
  return params.stagger ? openDice(seed, node, 0, 'phase').below(params.ticksPerRound) : 0
}
