/** Reads a plan as people write it. */

import {
  changedTimes,
  EARLIER_EDITIONS,
  readQuietly,
  readRules,
  type TimedScenario,
  warnOfChangedTimes,
} from '../../formats/editions.ts'
import {
  alternativesTo,
  attempt,
  check,
  childOf,
  entriesOf,
  type Field,
  fieldNamed,
  fieldsOf,
  itemsOf,
  objectOf,
  recordOf,
  reject,
  rejectRepeats,
  required,
  warn,
} from '../../formats/field.ts'
import { matchName } from '../../formats/names.ts'
import {
  checkScenario,
  cleanScenario,
  findProtocol,
  mergeParameters,
  nameIn,
  type Varied,
} from '../../formats/scenario.ts'
import { cleanNumber, cleanValue, readChoice, readVersion } from '../../formats/values.ts'
import { SHORTENED_PRESETS } from '../../migrations/former-defaults.ts'
import { resetsProtocols } from '../../migrations/protocol-axis.ts'
import { LOSS } from '../../sim/core/actions/steady-loss.ts'
import {
  CLUSTER_PARAMETERS,
  ROUND_MS,
  TICKS_PER_ROUND,
} from '../../sim/core/parameters/cluster-parameters.ts'
import type { Parameter } from '../../sim/core/parameters/parameter.ts'
import type { Declaration } from '../../sim/core/protocol.ts'
import type { Result } from '../../sim/core/result.ts'
import { isRecord, type Registry, type Scenario } from '../../sim/core/scenario.ts'
import type { RawScenario } from '../../sim/core/scenario-variation.ts'
import { customDeclarationOf, readCode } from '../../sim/core/user-code/custom-protocol.ts'
import { declarationNamed } from '../../sim/protocols/registry.ts'
import { MEASURES } from './sweep/measures.ts'
import {
  type Axis,
  type Cell,
  MAX_CELLS,
  PLAN_KEYS,
  planText,
  readPlan,
  type SweepPlan,
  unsuitedWarnings,
} from './sweep/plan.ts'

export const AXIS_KEYS = ['name', 'values'] as const
/** What an axis can vary besides a parameter. */
export const AXIS_NAMES = ['nodes', 'protocol', 'preset', 'cluster', LOSS.name, 'seed']

/** A validated plan, and its JSON in the clean form, which worker threads and results files get. */
export interface WrittenPlan {
  readonly plan: SweepPlan
  readonly text: string
}

/** An axis whose values are not read yet. */
interface WrittenAxis {
  readonly name: string
  readonly items: readonly Field[]
}

/** Reads and validates a plan. Unless it names its edition, `rules` applies: that of its results or its table. */
export function readWrittenPlan(field: Field, registry: Registry, rules?: number): WrittenPlan {
  const named = fieldNamed(field, 'rules')
  const edition = named.value === undefined ? rules : readRules(named)
  const written = readPlanIn(edition, field, registry)
  // A large plan is slow to read twice, and only a preset that has changed gives it a second reading.
  const hasChanged = ({ scenario }: Cell): boolean =>
    declarationNamed(scenario.protocol)?.presets?.some(({ name }) => SHORTENED_PRESETS.includes(name)) ??
    false
  if (edition === undefined && written.plan.cells.some(hasChanged)) warnOfFormerPlan(field, registry)
  for (const { code, values } of unsuitedWarnings(written.plan, registry))
    warn(fieldNamed(field, 'measure'), code, values)
  return written
}

/** A plan exists for its figures, so the latency that its presets had in the former edition counts too. */
function warnOfFormerPlan(field: Field, registry: Registry): void {
  const [former, current] = EARLIER_EDITIONS.map((rules) =>
    readQuietly(field, (quiet) => readPlanIn(rules, quiet, registry)),
  )
  if (!former || !current) return
  const [before, now] = [timedCellsOf(field, former), timedCellsOf(field, current)]
  for (const [index, cell] of now.entries())
    warnOfChangedTimes(changedTimes(cell.field, before[index] as TimedScenario, cell, registry))
}

/** Returns each cell's scenario, with the scenario or cluster of the plan that it was made from. */
function timedCellsOf(field: Field, { plan, text }: WrittenPlan): (TimedScenario & { field: Field })[] {
  const { scenario: base = {}, clusters } = JSON.parse(text)
  return plan.cells.map(({ across, line, scenario }) => {
    const cluster = plan.lines?.name === 'cluster' ? line : plan.across.name === 'cluster' ? across : null
    if (cluster === null) return { field: childOf(field, 'scenario'), clean: base, scenario }
    const name = String(cluster)
    return { field: childOf(childOf(field, 'clusters'), name), clean: clusters[name], scenario }
  })
}

function readPlanIn(rules: number | undefined, field: Field, registry: Registry): WrittenPlan {
  const entries = entriesOf(field, PLAN_KEYS)
  const entry = (key: (typeof PLAN_KEYS)[number]): Field => entries.get(key) ?? childOf(field, key)
  readVersion(entry('version'))
  const measures = MEASURES.map(({ name }) => name)
  const measure = readChoice(entry('measure'), measures)
  const base = entries.get('scenario') ?? childOf(field, 'scenario', {})
  const clusters = entries.has('clusters') ? recordOf(entry('clusters')) : {}
  const clusterNames = Object.keys(clusters)
  if (clusterNames.length > MAX_CELLS)
    reject(entry('clusters'), 'wrong-length', { value: clusterNames.length, minimum: 0, maximum: MAX_CELLS })
  const custom = [base.value, ...Object.values(clusters)].flatMap(customProtocolOf)
  const parameters = mergeParameters([...registry.protocols, ...custom])
  const across = readAxis(entry('across'), parameters)
  const lines = (entry('lines').value ?? null) === null ? null : readAxis(entry('lines'), parameters)
  const varies = (...names: readonly string[]): boolean =>
    [across, lines].some((axis) => axis && names.includes(axis.name))
  const protocol = varies('protocol', 'preset')
  const varied: Varied = { protocol, timeBase: protocol || varies(ROUND_MS.name, TICKS_PER_ROUND.name) }

  const cleanAxis = ({ name, items }: WrittenAxis): Axis => {
    const values = items.map((item) => cleanAxisValue({ ...item, name }, parameters, clusterNames, registry))
    rejectRepeats(items, values)
    return { name, values }
  }
  const axes = { across: cleanAxis(across), lines: lines && cleanAxis(lines) }
  const used = new Set(
    [axes.across, axes.lines].flatMap((axis) => (axis?.name === 'cluster' ? axis.values.map(String) : [])),
  )
  const clusterField = (name: string): Field => childOf(entry('clusters'), name, clusters[name])
  const cleanCluster = (name: string): [string, unknown] => {
    if (used.has(name)) return [name, cleanScenario(clusterField(name), registry, varied, rules)]
    warn(clusterField(name), 'ignored-value')
    return [name, clusters[name]]
  }
  const clean = objectOf(entries, (part, key) => {
    if (key === 'trials' || key === 'seed') return cleanNumber(part)
    if (key === 'clusters') return Object.fromEntries(clusterNames.map(cleanCluster))
    if (key === 'scenario') return used.size > 0 ? part.value : cleanScenario(part, registry, varied, rules)
    return { version: 1, rules, measure, ...axes }[key]
  })
  if (used.size > 0 && Object.keys(recordOf(base)).length > 0) warn(base, 'ignored-value')
  if (lines && isOverridden(lines.name, across.name, rules)) warn(entry('lines'), 'ignored-value')

  /** Validates a cell's scenario, and blames the value of an axis if the error is about it. */
  const readCell = (scenario: RawScenario, cell: Omit<Cell, 'scenario'>): Result<Scenario> => {
    const given = [
      { axis: across, values: axes.across.values, value: cell.across },
      { axis: lines, values: axes.lines?.values, value: cell.line },
    ]
    const cluster = given.find(({ axis }) => axis?.name === 'cluster')
    const read = attempt(() =>
      checkScenario(cluster ? clusterField(String(cluster.value)) : base, scenario, registry),
    )
    if (read.ok) return read
    const name = nameIn(read.error)
    const blamed = given.find(
      ({ axis }) => axis?.name === name || (axis?.name === LOSS.name && name === 'percent'),
    )
    const item = blamed?.axis?.items[blamed.values?.indexOf(blamed.value ?? '') ?? 0]
    if (!item) return read
    // The scenario calls a loss `percent`, but the plan's author knows it by the axis's name.
    const renamed = blamed?.axis?.name === LOSS.name && { name: LOSS.name }
    return reject(item, read.error.code, { ...read.error.values, ...renamed })
  }
  return {
    plan: check(field, readPlan({ rules, ...clean }, registry, readCell)),
    text: planText(clean, rules),
  }
}

function readAxis(field: Field, parameters: readonly Parameter[]): WrittenAxis {
  const { name, values } = fieldsOf(field, AXIS_KEYS, { isOpen: true })
  const names = [...AXIS_NAMES, ...parameters.map((parameter) => parameter.name)]
  if (typeof required(name).value !== 'string') reject(name, 'not-a-text')
  const details = { name: String(name.value).slice(0, 40), ...alternativesTo(name.value, names) }
  return {
    name: matchName(name.value, names) ?? reject(name, 'unknown-parameter', details),
    items: itemsOf(values, 1, MAX_CELLS),
  }
}

/** The item's `name` is that of its axis. */
function cleanAxisValue(
  item: Field,
  parameters: readonly Parameter[],
  clusters: readonly string[],
  { protocols }: Registry,
): Axis['values'][number] {
  const { name, value } = item
  if (name === 'protocol') return findProtocol(item, protocols).name
  if (name === 'cluster')
    return typeof value === 'number' && clusters.includes(`${value}`) ? value : readChoice(item, clusters)
  if (name === 'preset')
    return readChoice(item, [
      ...new Set(protocols.flatMap(({ presets = [] }) => presets.map((preset) => preset.name))),
    ])
  const parameter = [LOSS, ...parameters].find((one) => one.name === name)
  const clean = parameter ? cleanValue(item, parameter) : cleanNumber(item)
  if (typeof clean === 'number' || typeof clean === 'string' || typeof clean === 'boolean') return clean
  return reject(item, parameter?.kind === 'switch' ? 'not-a-switch' : 'not-a-number')
}

/** Whether the `across` axis, which is applied last, undoes the `lines` axis. */
function isOverridden(lines: string, across: string, rules: number | undefined): boolean {
  const survives = [...AXIS_NAMES, ...CLUSTER_PARAMETERS.map(({ name }) => name)].includes(lines)
  return lines === across || (across === 'protocol' && resetsProtocols(rules) && !survives)
}

/** The protocol that a scenario declares, whose settings an axis can vary. */
function customProtocolOf(scenario: unknown): readonly Declaration[] {
  const code = isRecord(scenario) && scenario.code !== undefined ? readCode(scenario.code) : null
  return code?.ok && code.value.declares ? [customDeclarationOf(code.value.declares)] : []
}
