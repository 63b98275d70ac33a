/** What an operator knows of the cluster, and the plan that weighs the timeouts of some systems in it. */
import { PAUSE_ROUND } from '../../../lab/sweep/measures/weighing.ts'
import { SYSTEMS, type System } from './systems.ts'

export interface TimeoutQuestion {
  readonly nodes: number
  /** Of a hundred messages. */
  readonly loss: number
  /** One way. */
  readonly latencyMs: number
  /** Between two halves of the cluster; 0 when all are in one place. */
  readonly regionMs: number
  /** How long a process may stand still; 0 for never. */
  readonly pauseMs: number
  /** By name. */
  readonly systems: readonly string[]
  readonly trials: number
}

/** One system with one value of its setting: a cluster of the plan. */
export interface Setting {
  readonly system: System
  readonly value: number
}

/** Periods are cut finely, or a LAN would be as slow as the world. */
const TICKS_PER_ROUND = 100

/** The plan as anybody can have it. */
export function planOf(question: TimeoutQuestion): object {
  const settings = SYSTEMS.filter(({ name }) => question.systems.includes(name)).flatMap((system) =>
    system.values.map((value) => ({ system, value })),
  )
  const clusters = Object.fromEntries(
    settings.map((setting) => [nameOf(setting), clusterOf(setting, question)]),
  )
  const across = { name: 'cluster', values: Object.keys(clusters) }
  return { version: 1, measure: 'weighing', across, clusters, trials: question.trials, seed: 1 }
}

/** The setting that a cluster of such a plan stands for; null when somebody else has written it. */
export function settingOf(name: unknown): Setting | null {
  for (const system of SYSTEMS)
    for (const value of system.values) if (nameOf({ system, value }) === name) return { system, value }
  return null
}

function nameOf({ system, value }: Setting): string {
  return `${system.name}, ${system.knob} ${value}`
}

function clusterOf({ system, value }: Setting, question: TimeoutQuestion): object {
  const { nodes, loss, latencyMs, regionMs, pauseMs } = question
  const tickMs = Number(system.params.roundMs) / TICKS_PER_ROUND
  const ticks = (ms: number): number => Math.max(1, Math.round(ms / tickMs))
  const latency = { latencyMinTicks: ticks(latencyMs), latencyMaxTicks: ticks(latencyMs) }
  const half = Math.floor(nodes / 2)
  const sides = [`0-${half - 1}`, `${half}-${nodes - 1}`]
  const apart = { at: 0, kind: 'latency', minTicks: ticks(regionMs), maxTicks: ticks(regionMs), forTicks: 0 }
  const pause = { at: PAUSE_ROUND * TICKS_PER_ROUND, kind: 'freeze', node: 0, forTicks: ticks(pauseMs) }
  return {
    protocol: system.protocol,
    nodes,
    params: { ...system.params, ...latency, ticksPerRound: TICKS_PER_ROUND, [system.knob]: value },
    actions: [
      ...(loss > 0 ? [{ at: 0, kind: 'loss', percent: loss }] : []),
      ...(regionMs > 0
        ? [
            { ...apart, from: sides[0], to: sides[1] },
            { ...apart, from: sides[1], to: sides[0] },
          ]
        : []),
      ...(pauseMs > 0 ? [pause] : []),
    ],
  }
}
