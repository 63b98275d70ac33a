/** Builds the sweep that compares a system's current settings with a few alternatives, and reads it back. */

import { LOSS, steadyLoss } from '../../../sim/core/actions/steady-loss.ts'
import type { Params } from '../../../sim/core/parameters/parameter.ts'
import { type Declaration, findProtocol } from '../../../sim/core/protocol.ts'
import type { Registry, Scenario } from '../../../sim/core/scenario.ts'
import type { RawScenario } from '../../../sim/core/scenario-variation.ts'
import { PAUSE_ROUND } from '../sweep/measures.ts'
import type { SweepPlan } from '../sweep/plan.ts'
import {
  changedSettings,
  defaultSettings,
  presetParams,
  type Setting,
  type Settings,
  SYSTEMS,
  type System,
  settingsIn,
} from './systems.ts'

/** The operator's cluster. */
export interface Conditions {
  readonly nodes: number
  /** In percent. */
  readonly loss: number
  /** One way. */
  readonly latencyMs: number
  /** Latency between two halves of the cluster; 0 for a single region. */
  readonly regionMs: number
  /** The longest process pause; 0 for none. */
  readonly pauseMs: number
  /** How often each node pauses for that long. */
  readonly pausesPerDay: number
  /** Runs per setting. */
  readonly trials: number
}

export interface TimeoutQuestion extends Conditions {
  readonly system: System
  /** The current settings. Those left out have the system's defaults. */
  readonly settings: Settings
}

/** Small enough to be answered in seconds. */
export const DEFAULT_QUESTION: TimeoutQuestion = {
  system: SYSTEMS[0],
  settings: {},
  nodes: 16,
  loss: 2,
  latencyMs: 1,
  regionMs: 0,
  pauseMs: 10_000,
  pausesPerDay: 1,
  trials: 20,
}

/** The ranges of the page's fields and the command's options. */
export const CONDITION_RANGES = {
  nodes: { unit: 'count', minimum: 3, maximum: 1024 },
  loss: { unit: 'percent', decimals: LOSS.decimals, minimum: 0, maximum: 90 },
  latencyMs: { unit: 'ms', minimum: 0, maximum: 10_000 },
  regionMs: { unit: 'ms', minimum: 0, maximum: 10_000 },
  pauseMs: { unit: 'ms', minimum: 0, maximum: 120_000 },
  pausesPerDay: { unit: 'count', fractional: true, minimum: 0, maximum: 10_000 },
  trials: { unit: 'count', minimum: 1, maximum: 1000 },
} as const

/** Builds the plan's JSON. Cells run in order, so the current settings and the likeliest change come first. */
export function timeoutPlanOf(question: TimeoutQuestion, registry: Registry): object {
  const { system, latencyMs, regionMs, pauseMs, pausesPerDay, trials } = question
  const defaults = defaultSettings(system, registry)
  const current = { ...defaults, ...question.settings }
  const nameOf = (settings: Settings): string => {
    const changes = changedSettings(system, current, settings).map(
      ({ param }) => `${param} ${settings[param]}`,
    )
    // Scenarios hold ticks, so this name is what records the values as they were entered.
    const entered = `latency ${latencyMs} ms, regions ${regionMs} ms, pause ${pauseMs} ms, ${pausesPerDay} a day`
    return `${system.name}, ${changes.join(', ') || `current (${entered})`}`
  }
  const preset = presetParams(system, registry)
  const clusters = Object.fromEntries(
    [current, ...candidatesOf(question, current, defaults)].map((settings) => [
      nameOf(settings),
      clusterOf(question, { ...preset, ...settings }, registry),
    ]),
  )
  const across = { name: 'cluster', values: Object.keys(clusters) }
  return { version: 1, measure: 'weighing', across, clusters, trials, seed: 1 }
}

/** Timeouts are recommended in steps of this size. */
const STEP_MS = 500

const stepOf = ({ unit }: Setting): number => (unit === 'ms' ? STEP_MS : 1)

/** Rounds a timeout up to a whole step, within the setting's range. */
function roundUp(value: number, timeout: Setting): number {
  const step = stepOf(timeout)
  return Math.min(timeout.maximum, Math.max(timeout.minimum, step, Math.ceil(value / step) * step))
}

function candidatesOf(question: TimeoutQuestion, current: Settings, defaults: Settings): readonly Settings[] {
  const { system, pauseMs, nodes } = question
  const timeout = system.settings.find(({ param }) => param === system.timeoutParam)
  const timeouts: Settings[] = []
  if (timeout) {
    const { param, maximum } = timeout
    const step = stepOf(timeout)
    const now = current[param] ?? 0
    const needed = system.outlast?.(pauseMs, current, nodes) ?? 0
    const longer = needed > now ? [needed, (now + needed) / 2, 1.5 * needed] : [1.5 * now, 2 * now]
    const shorter = needed > now ? [] : [Math.floor((0.75 * now) / step) * step]
    for (const value of [...longer, ...shorter]) timeouts.push({ [param]: roundUp(value, timeout) })
    // A suspicion is counted in probe intervals, so longer ones make up for what the multiplier cannot.
    if (param === 'suspicionMult' && needed > maximum) {
      const roundMs = Math.ceil((Number(current.roundMs) * needed) / maximum / STEP_MS) * STEP_MS
      timeouts.push({ roundMs, [param]: Math.ceil((Number(current.roundMs) * needed) / roundMs) })
    }
  }
  const base = probeFillsInterval(current)
    ? { ...current, probeTimeoutMs: Math.floor(Number(current.roundMs) / 2) }
    : current
  const partialResets = timeout ? partialResetsOf(question, timeout, base, defaults) : []
  return [
    {},
    ...timeouts,
    ...(system.variants?.(base) ?? []),
    ...partialResets,
    ...resetsOf(system, defaults),
  ]
    .map((change) => ({ ...base, ...change }))
    .filter((settings) => isAllowed(system, settings))
}

const DISSEMINATION_PARAMS = ['retransmitMult', 'gossipIntervalMs', 'gossipNodes']

/** Detection and dissemination return to their defaults separately, so that a gain from one leaves the other alone. */
function resetsOf(system: System, defaults: Settings): readonly Settings[] {
  const measured = system.settings.filter(({ isUnmeasured }) => !isUnmeasured)
  const detection = measured.filter(({ param }) => !DISSEMINATION_PARAMS.includes(param))
  const dissemination = measured.filter(({ param }) => DISSEMINATION_PARAMS.includes(param))
  return [detection, dissemination].map((settings) => settingsIn({ ...system, settings }, defaults))
}

/**
 * Resets the detection settings other than the timeout, one at a time and all together. The timeout stays, or rises
 * to outlast the pause: at its default it might flap, and so hide what the reset gains.
 */
function partialResetsOf(
  { system, pauseMs, nodes }: TimeoutQuestion,
  timeout: Setting,
  current: Settings,
  defaults: Settings,
): readonly Settings[] {
  const moved = changedSettings(system, defaults, current).filter(
    (one) => one !== timeout && !one.isUnmeasured && !DISSEMINATION_PARAMS.includes(one.param),
  )
  const groups = moved.map((one) => [one])
  if (moved.length > 1) groups.push(moved)
  return groups.map((settings) => {
    const reset = settingsIn({ ...system, settings }, defaults)
    const needed = system.outlast?.(pauseMs, { ...current, ...reset }, nodes) ?? 0
    if (needed <= Number(current[timeout.param])) return reset
    return { ...reset, [timeout.param]: roundUp(needed, timeout) }
  })
}

function isAllowed(system: System, settings: Settings): boolean {
  const inRange = system.settings.every(({ param, minimum, maximum }) => {
    const value = settings[param] ?? minimum
    return value >= minimum && value <= maximum
  })
  return inRange && !probeFillsInterval(settings)
}

/** Whether the probe timeout leaves none of the interval for indirect probes and the TCP fallback. */
export function probeFillsInterval({ probeTimeoutMs, roundMs = 0 }: Settings): boolean {
  return probeTimeoutMs !== undefined && probeTimeoutMs >= roundMs
}

/** Whether the probe timeout is longer than the probe interval, which the model cannot run. */
export function probeOutlastsInterval({ probeTimeoutMs = 0, roundMs = 0 }: Settings): boolean {
  return probeTimeoutMs > roundMs
}

const MIN_TICKS_PER_ROUND = 100
const MAX_TICKS_PER_ROUND = 1000

/** Picks the longest tick of which all the times are multiples, or else the shortest tick possible. */
function ticksPerRoundFor(roundMs: number, times: readonly number[]): number {
  for (let ms = Math.floor(roundMs / MIN_TICKS_PER_ROUND); ms * MAX_TICKS_PER_ROUND >= roundMs; ms--)
    if ([roundMs, ...times].every((time) => time % ms === 0)) return roundMs / ms
  return Math.min(MAX_TICKS_PER_ROUND, roundMs)
}

function clusterOf(question: TimeoutQuestion, all: Params, registry: Registry): RawScenario {
  const { system, nodes, loss, latencyMs, regionMs, pauseMs } = question
  const roundMs = Number(all.roundMs)
  const ticksPerRound = ticksPerRoundFor(roundMs, [Math.max(1, latencyMs), regionMs, pauseMs])
  const ticks = (ms: number): number => Math.max(1, Math.round((ms * ticksPerRound) / roundMs))
  const half = Math.floor(nodes / 2)
  const [west, east] = [`0-${half - 1}`, `${half}-${nodes - 1}`]
  const apart = { at: 0, kind: 'latency', minTicks: ticks(regionMs), maxTicks: ticks(regionMs), forTicks: 0 }
  const pause = { at: PAUSE_ROUND * ticksPerRound, kind: 'freeze', node: 0, forTicks: ticks(pauseMs) }
  const { presets, parameters } = findProtocol(system, registry)
  return {
    protocol: system.protocol,
    nodes,
    params: {
      ...presets?.find(({ name }) => name === system.preset)?.params,
      // Some defaults of the model follow the period, unlike the real ones, so every setting is given.
      ...settingsIn(system, all),
      // Hundreds of joins at once would still be gossiped when the measurement begins.
      ...(parameters.some(({ name }) => name === 'acquainted') && { acquainted: true }),
      ticksPerRound,
      latencyMinTicks: ticks(latencyMs),
      latencyMaxTicks: ticks(latencyMs),
    },
    actions: [
      ...(loss > 0 ? [{ at: 0, kind: 'loss', percent: loss }] : []),
      ...(regionMs > 0
        ? [
            { ...apart, from: west, to: east },
            { ...apart, from: east, to: west },
          ]
        : []),
      ...(pauseMs > 0 ? [pause] : []),
    ],
  }
}

/** A cell of the plan: one system with one choice of settings. */
export interface Candidate {
  readonly protocol: Declaration
  readonly cell: number
  readonly system: System
  readonly settings: Settings
  readonly scenario: Scenario
}

const ENTERED = /, current \(latency (\d+) ms, regions (\d+) ms, pause (\d+) ms, (\d[\d.e-]*) a day\)$/

/**
 * Returns the cells that are named after a system, with the current settings first. Plans of the former
 * advisor name no current settings, so their first system's default timeout stands in.
 */
export function candidatesIn({ cells }: SweepPlan, registry: Registry): readonly Candidate[] {
  const all = cells.flatMap(({ across, scenario }, cell) => {
    const system = SYSTEMS.find(({ name }) => String(across).startsWith(`${name}, `))
    if (system?.protocol !== scenario.protocol) return []
    return [
      {
        cell,
        system,
        settings: settingsIn(system, scenario.params),
        scenario,
        protocol: findProtocol(scenario, registry),
      },
    ]
  })
  const [first] = all
  if (first === undefined || ENTERED.test(String(cells[first.cell]?.across))) return all
  const param = first.system.timeoutParam ?? ''
  const standard = defaultSettings(first.system, registry)[param]
  const current = all.find(({ system, settings }) => system === first.system && settings[param] === standard)
  return current ? [current, ...all.filter((one) => one !== current)] : all
}

/** The times that a scenario simulates, which are whole ticks. */
export function simulatedTimes({ params, actions }: Scenario) {
  const inMs = (ticks: unknown): number => (Number(ticks) * params.roundMs) / params.ticksPerRound
  const longest = (kind: string, field: string): number =>
    Math.max(0, ...actions.filter((one) => one.kind === kind).map((one) => inMs(one[field])))
  return {
    latencyMs: inMs(params.latencyMinTicks),
    regionMs: longest('latency', 'minTicks'),
    pauseMs: longest('freeze', 'forTicks'),
  }
}

/** Recovers the question from a plan; null if the advisor did not build it. */
export function timeoutQuestionOf(plan: SweepPlan, registry: Registry): TimeoutQuestion | null {
  const [current] = candidatesIn(plan, registry)
  if (current === undefined) return null
  const { cell, system, settings, scenario } = current
  const simulated = simulatedTimes(scenario)
  const entered = ENTERED.exec(String(plan.cells[cell]?.across))?.slice(1).map(Number) ?? []
  const [latencyMs = simulated.latencyMs, regionMs = simulated.regionMs, pauseMs = simulated.pauseMs] =
    entered
  const changed = changedSettings(system, defaultSettings(system, registry), settings)
  return {
    system,
    settings: Object.fromEntries(changed.map(({ param }) => [param, Number(settings[param])])),
    nodes: scenario.nodes,
    loss: steadyLoss(scenario),
    latencyMs,
    regionMs,
    pauseMs,
    pausesPerDay: Number.isFinite(entered[3]) ? Number(entered[3]) : 1,
    trials: plan.trials,
  }
}
