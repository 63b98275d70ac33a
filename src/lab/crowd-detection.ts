/**
 * How thousands find out that members have died. One run holds many trials: in each of its rounds a few members die, so few of
 * so many that the others hardly probe less. Whoever asks looks at the crowd once a period, when its probes have ended.
 */
import { isDoubt, isGivenUp } from '../core/belief.ts'
import { openDice } from '../core/dice.ts'
import type { Scenario } from '../core/scenario.ts'
import { createCrowdFleet } from '../fleet/crowd/crowd-fleet.ts'
import type { LeanFleet } from '../fleet/lean/lean.ts'
import { LOCAL_REGISTRY } from '../fleet/registry.ts'
import { believersOf, type DeathTicks, type Detection, detectionOf, knowsDeath } from './detection.ts'
import type { OnProgress } from './progress.ts'
import type { Quiet } from './quiet.ts'
import { rounded } from './statistics.ts'

export interface CrowdReport {
  readonly found: readonly Detection[]
  readonly quiet: Pick<Quiet, 'messages' | 'bytes'>
}

/** A crowd in which not everyone holds everyone live after so many rounds is taken as it is. */
const WARM_UP_ROUNDS = 400
/** Of so many members one dies in a round, and of so many one in a run. */
const MEMBERS_A_DEATH = 1000
const MEMBERS_A_TRIAL = 32

interface Death {
  readonly tick: number
  readonly victim: number
  /** Who believed it live when one looked last before; none until then. */
  believers: readonly number[]
  readonly found: { -readonly [Name in keyof DeathTicks]: DeathTicks[Name] }
}

/** Counts for some rounds what a crowd costs in which nobody dies, and then measures over many trials. */
export function detectInCrowd(
  scenario: Scenario,
  { trials, rounds, quietRounds }: { trials: number; rounds: number; quietRounds: number },
  onProgress?: OnProgress,
): CrowdReport {
  const most = Math.max(1, Math.floor(scenario.nodes / MEMBERS_A_TRIAL))
  const crowd = openCrowd(scenario)
  const quiet = crowd.watchQuiet(quietRounds)
  const found = crowd.kill(Math.min(trials, most), rounds)
  for (let block = 1; found.length < trials; block++) {
    onProgress?.(found.length, trials)
    const seed = openDice(scenario.seed, block, 0, 'block').next()
    found.push(...openCrowd({ ...scenario, seed }).kill(Math.min(trials - found.length, most), rounds))
  }
  return { found, quiet }
}

/** A crowd that has come together. */
function openCrowd(scenario: Scenario) {
  const { nodes, seed } = scenario
  const { ticksPerRound } = scenario.params
  const counted = { sent: 0, received: 0, sentBytes: 0, receivedBytes: 0 }
  const fleet = createCrowdFleet(scenario, LOCAL_REGISTRY, ({ bytes }, isLost) => {
    counted.sent++
    counted.sentBytes += bytes
    if (isLost) return
    counted.received++
    counted.receivedBytes += bytes
  })
  let round = 0
  const next = (): void => fleet.run(++round * ticksPerRound + 1)
  do next()
  while (liveIn(fleet).some((live) => live < nodes) && round < WARM_UP_ROUNDS)

  return {
    watchQuiet(rounds: number): CrowdReport['quiet'] {
      Object.assign(counted, { sent: 0, received: 0, sentBytes: 0, receivedBytes: 0 })
      for (let i = 0; i < rounds; i++) next()
      const periods = nodes * rounds
      return {
        messages: { sent: rounded(counted.sent / periods), received: rounded(counted.received / periods) },
        bytes: {
          sent: rounded(counted.sentBytes / periods),
          received: rounded(counted.receivedBytes / periods),
        },
      }
    },
    kill(trials: number, rounds: number): Detection[] {
      const deaths = deathsFrom((round + 1) * ticksPerRound, trials, scenario)
      const kills = deaths.map(({ tick, victim }) => ({ at: tick, kind: 'kill', node: victim }))
      fleet.follow({ ...scenario, actions: [...scenario.actions, ...kills] })
      const isOver = ({ found, tick }: Death): boolean =>
        (knowsDeath(scenario) ? found.allDead : found.allDoubt) !== null ||
        (round - rounds) * ticksPerRound > tick
      for (let open = deaths; open.length > 0; open = open.filter((death) => !isOver(death))) {
        for (const death of open)
          if (Math.ceil(death.tick / ticksPerRound) === round + 1)
            death.believers = believersOf(fleet, death.victim)
        next()
        for (const death of open)
          if (death.tick < round * ticksPerRound) look(fleet, death, round * ticksPerRound)
      }
      return deaths.map(({ tick, found }) => detectionOf(found, tick, scenario))
    },
  }

  /** Members that die at random moments, each of them once, one after another. */
  function deathsFrom(firstTick: number, trials: number, { params }: Scenario): Death[] {
    const dice = openDice(seed, 0, firstTick, 'trial')
    const window = Math.ceil((trials * MEMBERS_A_DEATH) / nodes) * params.ticksPerRound
    const apart = Math.floor(nodes / trials)
    return Array.from({ length: trials }, (_, trial) => ({
      tick: firstTick + dice.below(window),
      victim: trial * apart + dice.below(apart),
      believers: [],
      found: { firstDoubt: null, allDoubt: null, firstDead: null, allDead: null },
    })).sort((a, b) => a.tick - b.tick)
  }
}

/** By node that runs: how many it holds live. */
function liveIn({ hosts }: LeanFleet): number[] {
  return hosts.map((host) => host?.glance(0).live ?? 0)
}

/** Notes who has found out that a member has died. */
function look({ hosts }: LeanFleet, { victim, believers, found }: Death, tick: number): void {
  const held = believers.flatMap((node) => hosts[node]?.glance(victim).belief ?? [])
  // Where nobody believed it live, nobody can find out.
  if (held.length === 0) return
  if (held.some(isDoubt)) found.firstDoubt ??= tick
  if (held.every(isDoubt)) found.allDoubt ??= tick
  if (held.some(isGivenUp)) found.firstDead ??= tick
  if (held.every(isGivenUp)) found.allDead ??= tick
}
