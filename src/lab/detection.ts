/** Lets one member of a cluster die, many times, and watches how the others find out. */

import { isDoubt, isGivenUp, LIVE, UNKNOWN } from '../core/belief.ts'
import { type Dice, openDice } from '../core/dice.ts'
import { findProtocol } from '../core/protocol.ts'
import type { Scenario } from '../core/scenario.ts'
import type { Checkpoint } from '../fleet/checkpoint.ts'
import type { LeanFleet } from '../fleet/lean/lean.ts'
import { createLocalFleet } from '../fleet/local.ts'
import { LOCAL_REGISTRY } from '../fleet/registry.ts'
import { countUnbelieved, openCluster } from './cluster.ts'

/** When the others found out, in periods since the kill; null is what did not happen in the time that was allowed. */
export interface Detection {
  /** The first doubted it. */
  readonly firstSuspicion: number | null
  /** How many periods began after the kill and before the first doubt; the one in which it died, if none did. */
  readonly firstDetection: number | null
  /** All doubted it that had believed it live. */
  readonly allSuspicion: number | null
  /** The first held it dead, or had removed it. */
  readonly firstDead: number | null
  /** All did. */
  readonly allDead: number | null
  /** All found out as far as the protocol lets them: where it knows no death, they doubted it. */
  readonly isOver: boolean
}

/** A cluster in which not everyone knows everyone after so many rounds is taken as it is. */
const WARM_UP_ROUNDS = 400
/** So many rounds more let the last news of the warm-up die away. */
const CALM_ROUNDS = 60
/** Two trials kill as many rounds apart as chance says, up to the number of nodes and no more than this. */
const MOST_ROUNDS_APART = 64
/** A trial goes on with dice of its own, and so long it takes the nodes to leave the phases that they had. */
const SETTLING_ROUNDS = 2

/** A cluster between two rounds in which, if that can be, everyone knows everyone and there is no other news. */
export function warmUp(scenario: Scenario): Checkpoint {
  const ticksPerRound = scenario.params.ticksPerRound
  const fleet = createLocalFleet({ scenario, registry: LOCAL_REGISTRY, records: false })
  let round = 0
  do fleet.run(++round * ticksPerRound)
  while (countUnbelieved(fleet) > 0 && round < WARM_UP_ROUNDS)
  fleet.run((round + CALM_ROUNDS) * ticksPerRound)
  return fleet.checkpoint()
}

/** Many trials from one warm cluster, by their numbers from `first` on; none needs another one. */
export function detectMany(
  scenario: Scenario,
  warm: Checkpoint,
  trials: number,
  rounds: number,
  first = 0,
): Detection[] {
  return Array.from({ length: trials }, (_, i) =>
    detectOnce(scenario, warm, openDice(scenario.seed, first + i, 0, 'trial'), rounds),
  )
}

/** One trial: some member is killed at some moment, and the others have so many rounds to find out. */
function detectOnce(scenario: Scenario, from: Checkpoint, dice: Dice, rounds: number): Detection {
  const { nodes, params } = scenario
  const { ticksPerRound } = params
  const victim = dice.below(nodes)
  // The trials begin alike, and go on with dice of their own until chance has parted them.
  const calm = SETTLING_ROUNDS + dice.below(Math.min(nodes, MOST_ROUNDS_APART))
  const killTick = from.conductor.now + calm * ticksPerRound + dice.below(ticksPerRound)
  const actions = [...scenario.actions, { at: killTick, kind: 'kill', node: victim }]
  const fleet = openCluster({ scenario: { ...scenario, seed: dice.next(), actions }, from })
  return detectionOf(watchDeath(fleet, scenario, killTick, victim, rounds), killTick, scenario)
}

/** The same in periods since the kill. */
export function detectionOf(ticks: DeathTicks, killTick: number, scenario: Scenario): Detection {
  const { firstDoubt, allDoubt, firstDead, allDead } = ticks
  const { ticksPerRound } = scenario.params
  const periods = (tick: number | null): number | null =>
    tick === null ? null : (tick - killTick) / ticksPerRound
  const begun = (tick: number): number =>
    Math.ceil(tick / ticksPerRound) - Math.ceil(killTick / ticksPerRound)
  return {
    firstSuspicion: periods(firstDoubt),
    firstDetection: firstDoubt === null ? null : Math.max(1, begun(firstDoubt)),
    allSuspicion: periods(allDoubt),
    firstDead: periods(firstDead),
    allDead: periods(allDead),
    isOver: (knowsDeath(scenario) ? allDead : allDoubt) !== null,
  }
}

/** When the others found out that a member was killed, as ticks; null is what did not happen in the time that was allowed. */
export interface DeathTicks {
  readonly firstDoubt: number | null
  readonly allDoubt: number | null
  readonly firstDead: number | null
  readonly allDead: number | null
}

/** Runs a fleet up to the tick at which a member is killed, and on until all that believed it live have found out. */
export function watchDeath(
  fleet: LeanFleet,
  scenario: Scenario,
  killTick: number,
  victim: number,
  rounds: number,
): DeathTicks {
  fleet.run(killTick)
  const believers = believersOf(fleet, victim)
  const end = knowsDeath(scenario) ? 'allDead' : 'allDoubt'
  const ticks: { -readonly [Name in keyof DeathTicks]: DeathTicks[Name] } = {
    firstDoubt: null,
    allDoubt: null,
    firstDead: null,
    allDead: null,
  }
  // Where nobody believed it live, nobody can find out.
  if (believers.length === 0) return ticks
  const lastTick = killTick + rounds * scenario.params.ticksPerRound
  for (let tick = killTick; ticks[end] === null && tick < lastTick; tick++) {
    fleet.run(tick + 1)
    const held = believers.map((node) => fleet.hosts[node]?.members().beliefs[victim] ?? UNKNOWN)
    if (held.some(isDoubt)) ticks.firstDoubt ??= tick
    if (held.every(isDoubt)) ticks.allDoubt ??= tick
    if (held.some(isGivenUp)) ticks.firstDead ??= tick
    if (held.every(isGivenUp)) ticks.allDead ??= tick
  }
  return ticks
}

/** Whether the protocol holds anybody dead of its own accord, or only doubts him. */
export function knowsDeath(scenario: Scenario): boolean {
  const { beliefs, keepsDead = false } = findProtocol(scenario, LOCAL_REGISTRY)
  return beliefs.some(isGivenUp) && !keepsDead
}

/** Who can find out that a member has died: all others that believe it live. */
export function believersOf(fleet: LeanFleet, victim: number): number[] {
  return fleet.hosts.flatMap((host, node) =>
    node !== victim && host?.glance(victim).belief === LIVE ? [node] : [],
  )
}
