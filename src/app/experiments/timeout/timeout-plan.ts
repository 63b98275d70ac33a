/** Builds the plan that compares the timeouts of real systems in an operator's cluster. */
import { PAUSE_ROUND } from '../../../experiments/sweep/measures.ts'
import { SYSTEMS, type System } from './systems.ts'

export interface TimeoutQuestion {
  readonly nodes: number
  /** In percent. */
  readonly loss: number
  /** One way. */
  readonly latencyMs: number
  /** Latency between two halves of the cluster; 0 for a single region. */
  readonly regionMs: number
  /** The longest process pause; 0 for none. */
  readonly pauseMs: number
  /** System names. */
  readonly systems: readonly string[]
  readonly trials: number
}

/** Small enough to be answered in seconds. */
export const DEFAULT_TIMEOUT_QUESTION: TimeoutQuestion = {
  nodes: 16,
  loss: 2,
  latencyMs: 1,
  regionMs: 0,
  pauseMs: 5000,
  trials: 20,
  systems: ['Consul LAN'],
}

/** One system with one value of its parameter: a cell of the plan. */
export interface TimeoutSetting {
  readonly system: System
  readonly value: number
}

/** Ticks must be short enough to tell a LAN's latency from a WAN's. */
const TICKS_PER_ROUND = 100

/** Builds the plan's JSON. */
export function timeoutPlanOf(question: TimeoutQuestion): object {
  const settings = SYSTEMS.filter(({ name }) => question.systems.includes(name)).flatMap((system) =>
    system.values.map((value) => ({ system, value })),
  )
  const clusters = Object.fromEntries(
    settings.map((setting) => [nameOf(setting), clusterOf(setting, question)]),
  )
  const across = { name: 'cluster', values: Object.keys(clusters) }
  return { version: 1, measure: 'weighing', across, clusters, trials: question.trials, seed: 1 }
}

/** Returns the setting that a cell's name stands for; null if the plan was not built here. */
export function timeoutSettingOf(name: unknown): TimeoutSetting | null {
  for (const system of SYSTEMS)
    for (const value of system.values) if (nameOf({ system, value }) === name) return { system, value }
  return null
}

function nameOf({ system, value }: TimeoutSetting): string {
  return `${system.name}, ${system.knob} ${value}`
}

function clusterOf({ system, value }: TimeoutSetting, question: TimeoutQuestion): object {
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
