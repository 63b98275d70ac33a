/**
 * Reads and validates a sweep plan: the measure, the cluster, the axes and the number of trials. The plan is
 * the only input, so it gives the same numbers on any machine with any number of threads.
 */

import { withoutLaterDefaults } from '../../../migrations/result-keys.ts'
import { readStoredScenario } from '../../../migrations/scenarios.ts'
import { type ParameterValue, readInteger } from '../../../sim/core/parameters/parameter.ts'
import type { Declaration } from '../../../sim/core/protocol.ts'
import { digestOfText, RULES_EDITION } from '../../../sim/core/records/digest.ts'
import { abbreviateValue, err, type InputError, ok, type Result } from '../../../sim/core/result.ts'
import { isRecord, type Registry, readEdition, type Scenario } from '../../../sim/core/scenario.ts'
import type { RawScenario } from '../../../sim/core/scenario-variation.ts'
import { scenarioDeclaration } from '../../../sim/core/user-code/custom-protocol.ts'
import { applyAxes, type Base } from './axes.ts'
import type { Measure } from './measure.ts'
import { MEASURES, measuresFor } from './measures.ts'

/**
 * What varies between cells: `nodes`, `protocol`, `preset`, `loss` (in percent), `seed`, a parameter, or
 * `cluster`, whose values name complete scenarios in the plan's `clusters`.
 */
export interface Axis {
  readonly name: string
  readonly values: readonly ParameterValue[]
}

/** One combination of axis values, with its scenario. */
export interface Cell {
  /** The value on the `lines` axis, or null if the plan has none. */
  readonly line: ParameterValue | null
  readonly across: ParameterValue
  readonly scenario: Scenario
}

export interface SweepPlan {
  /** The rules edition whose defaults and presets its cells have. */
  readonly rules: number
  readonly measure: Measure
  readonly across: Axis
  readonly lines: Axis | null
  /** Trials per cell. */
  readonly trials: number
  readonly seed: number
  /** Ordered by `lines`, then by `across`. */
  readonly cells: readonly Cell[]
  /** A digest that identifies the plan. */
  readonly key: string
}

export const PLAN_KEYS = [
  'version',
  'rules',
  'measure',
  'scenario',
  'across',
  'lines',
  'clusters',
  'trials',
  'seed',
] as const
export const DEFAULT_TRIALS = 100
export const DEFAULT_PLAN_SEED = 1
export const MAX_CELLS = 10_000
/** Per cell. */
export const MAX_TRIALS = 1_000_000
/** Over all cells. A sweep holds every result in memory. */
export const MAX_TOTAL_TRIALS = 10_000_000
/** The length as JSON of the actions and scripts of all cells, each of which has its own copy. */
export const MAX_PLAN_SIZE = 5_000_000
export const MAX_SEED = 4294967295

/** Returns the JSON of a plan. It names an edition, its own or else `rules`, so that it keeps its meaning. */
export function planText(plan: object, rules = RULES_EDITION): string {
  return JSON.stringify({ rules, ...plan })
}

/** Returns the digest that identifies a plan. */
export function planKey({
  measure,
  trials,
  seed,
  cells,
}: Pick<SweepPlan, 'measure' | 'trials' | 'seed' | 'cells'>): string {
  return digestOfText(JSON.stringify({ measure: measure.name, trials, seed, cells }, withoutLaterDefaults))
}

/** Validates the scenario of a cell. */
type CellReader = (scenario: RawScenario, cell: Omit<Cell, 'scenario'>) => Result<Scenario>

/** Validates an untrusted plan in the clean form, and builds all its cells against the registry. */
export function readPlan(
  raw: unknown,
  registry: Registry,
  readCell: CellReader = (scenario) => readStoredScenario(scenario, registry),
): Result<SweepPlan> {
  if (!isRecord(raw)) return err('missing', { name: 'a plan' })
  const unknown = Object.keys(raw).find((key) => key !== '$schema' && !PLAN_KEYS.some((one) => one === key))
  if (unknown !== undefined) return err('unknown-key', { name: unknown })
  const { version = 1, scenario = {}, lines: rawLines = null, clusters = {} } = raw
  if (version !== 1) return err('unknown-version', { value: abbreviateValue(version) })
  const rules = readEdition(raw.rules ?? RULES_EDITION)
  if (!rules.ok) return rules
  const measure = MEASURES.find(({ name }) => name === raw.measure)
  if (measure === undefined)
    return err('not-a-choice', {
      name: 'measure',
      choices: MEASURES.map(({ name }) => name).join(', '),
    })
  const trials = readInteger('trials', raw.trials ?? DEFAULT_TRIALS, 1, MAX_TRIALS)
  if (!trials.ok) return trials
  const seed = readInteger('seed', raw.seed ?? DEFAULT_PLAN_SEED, 0, MAX_SEED)
  if (!seed.ok) return seed
  const across = readAxis('across', raw.across)
  if (!across.ok) return across
  const lines = rawLines === null ? ok(null) : readAxis('lines', rawLines)
  if (!lines.ok) return lines
  if (!isRecord(scenario) || !isRecord(clusters)) return err('not-a-scenario')
  const count = across.value.values.length * (lines.value?.values.length ?? 1)
  if (count > MAX_CELLS)
    return err('out-of-range', { name: 'cells', value: count, minimum: 1, maximum: MAX_CELLS })
  if (count * trials.value > MAX_TOTAL_TRIALS)
    return err('too-many-trials', { cells: count, trials: trials.value, maximum: MAX_TOTAL_TRIALS })
  const cells = cellsOf(
    { rules: rules.value, scenario, clusters },
    across.value,
    lines.value,
    registry,
    readCell,
  )
  if (!cells.ok) return cells
  const protocols = cells.value.map((cell) => scenarioDeclaration(cell.scenario, registry))
  const refused = protocols.find((protocol) => !measure.accepts(protocol))
  if (refused) return { ok: false, error: unsuitedError(measure, refused) }
  const identity = { measure, trials: trials.value, seed: seed.value, cells: cells.value }
  return ok({
    ...identity,
    rules: rules.value,
    across: across.value,
    lines: lines.value,
    key: planKey(identity),
  })
}

/** Returns a warning for each protocol that a plan runs although its measure does not apply. */
export function unsuitedWarnings({ measure, cells }: SweepPlan, registry: Registry): readonly InputError[] {
  const protocols = cells.map(({ scenario }) => scenarioDeclaration(scenario, registry))
  const unsuited = protocols.filter((protocol) => !measure.appliesTo(protocol))
  return [...new Map(unsuited.map((one) => [one.name, unsuitedError(measure, one)])).values()]
}

function unsuitedError({ name }: Measure, protocol: Declaration): InputError {
  const choices = measuresFor(protocol).map((measure) => measure.name)
  return { code: 'needs-members', values: { name, protocol: protocol.name, choices: choices.join(', ') } }
}

function readAxis(name: string, raw: unknown): Result<Axis> {
  if (!isRecord(raw) || typeof raw.name !== 'string' || !Array.isArray(raw.values))
    return err('missing', { name })
  const values = raw.values.filter((value) => ['number', 'string', 'boolean'].includes(typeof value))
  const isWhole = values.length === raw.values.length && values.length > 0 && values.length <= MAX_CELLS
  if (!isWhole || new Set(values).size < values.length)
    return err('missing', { name: `different values in ${name}` })
  return ok({ name: raw.name, values })
}

function cellsOf(
  base: Base,
  across: Axis,
  lines: Axis | null,
  registry: Registry,
  readCell: CellReader,
): Result<readonly Cell[]> {
  const written: (Omit<Cell, 'scenario'> & { readonly raw: RawScenario })[] = []
  let size = 0
  for (const line of lines?.values ?? [null])
    for (const value of across.values) {
      const given = [
        ...(lines && line !== null ? [{ name: lines.name, value: line }] : []),
        { name: across.name, value },
      ]
      const raw = applyAxes(base, given, registry)
      if (!raw.ok) return raw
      size += sizeOf(raw.value)
      if (size > MAX_PLAN_SIZE) return err('plan-too-large', { maximum: MAX_PLAN_SIZE })
      written.push({ line, across: value, raw: raw.value })
    }
  const cells: Cell[] = []
  for (const { raw, ...cell } of written) {
    const scenario = readCell(raw, cell)
    if (!scenario.ok) return scenario
    cells.push({ ...cell, scenario: scenario.value })
  }
  return ok(cells)
}

/** The length of a scenario's actions and script as JSON. Its other parts are small. */
function sizeOf({ actions, code }: RawScenario): number {
  try {
    return JSON.stringify([actions, code]).length
  } catch {
    // It is nested too deeply for the stack.
    return Number.POSITIVE_INFINITY
  }
}
