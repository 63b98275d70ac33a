/**
 * Reads a scenario as people write it. The `clean…` functions convert its spellings to the clean form, and
 * `checkScenario` has the simulator validate that and finds the place of the error.
 */

import { formerPresetValues } from '../migrations/former-defaults.ts'
import { readStoredScenario } from '../migrations/scenarios.ts'
import { isCall } from '../sim/core/actions/chosen-calls.ts'
import type { Fault } from '../sim/core/actions/fault.ts'
import { parametersOf, ROUND_MS, TICKS_PER_ROUND } from '../sim/core/parameters/cluster-parameters.ts'
import { type Parameter, type Params, readParams, readValue } from '../sim/core/parameters/parameter.ts'
import type { Declaration } from '../sim/core/protocol.ts'
import { abbreviateValue, type InputError } from '../sim/core/result.ts'
import {
  isRecord,
  MAXIMUM_ACTIONS,
  type Registry,
  readAction,
  SCENARIO_KEYS,
  type Scenario,
} from '../sim/core/scenario.ts'
import { type NamedPreset, presetsOf, type RawScenario } from '../sim/core/scenario-variation.ts'
import {
  CUSTOM_PROTOCOL,
  customDeclarationOf,
  MAX_KINDS,
  MAX_SCRIPT_LENGTH,
  MAX_SETTINGS,
  readCode,
  STAMPS,
} from '../sim/core/user-code/custom-protocol.ts'
import {
  type ChangedTime,
  changedTimes,
  EARLIER_EDITIONS,
  readQuietly,
  readRules,
  type TimedScenario,
  warnOfChangedTimes,
} from './editions.ts'
import {
  alternativesTo,
  check,
  childOf,
  entriesOf,
  type Field,
  fieldNamed,
  itemsOf,
  objectOf,
  recordOf,
  reject,
  required,
  warn,
} from './field.ts'
import { matchName } from './names.ts'
import {
  cleanMembers,
  cleanNumber,
  cleanSwitch,
  cleanValue,
  readChoice,
  readVersion,
  type TimeBaseOf,
} from './values.ts'

/** `preset` is only a spelling: the clean form has its protocol and parameters instead. */
export const WRITTEN_SCENARIO_KEYS = [...SCENARIO_KEYS, 'preset'] as const
export const CODE_KEYS = ['text', 'members', 'declares', 'legacy'] as const
export const DECLARATION_KEYS = ['stamp', 'settings', 'messages'] as const
export const SETTING_KEYS = ['name', 'default', 'minimum', 'maximum'] as const

/** What a plan's axes change in a scenario. */
export interface Varied {
  readonly protocol?: boolean
  readonly timeBase?: boolean
}

/** Reads and validates a scenario. Unless it names its edition, `rules` applies: that of the file that holds it. */
export function readWrittenScenario(field: Field, registry: Registry, rules?: number): TimedScenario {
  const clean = cleanScenario(field, registry, {}, rules)
  return { clean, scenario: checkScenario(field, clean, registry, rules) }
}

/**
 * Returns a scenario as the former edition read it, and the times that have changed since. Returns null if there is
 * no second reading.
 */
export function readFormerScenario(
  field: Field,
  registry: Registry,
): { scenario: Scenario; changes: ChangedTime[] } | null {
  if (fieldNamed(field, 'preset').value === undefined) return null
  const [former, current] = EARLIER_EDITIONS.map((rules) =>
    readQuietly(field, (quiet) => readWrittenScenario(quiet, registry, rules)),
  )
  if (!former || !current) return null
  return { scenario: former.scenario, changes: changedTimes(field, former, current, registry) }
}

/** For a scenario in a file that names no edition, warns of each number that meant another time in the former one. */
export function warnOfFormerScenario(field: Field, registry: Registry): void {
  const changes = readFormerScenario(field, registry)?.changes ?? []
  warnOfChangedTimes(changes.filter(({ isPresetValue }) => !isPresetValue))
}

/**
 * Returns the scenario in its clean form, with the keys that it was given. Ranges are not checked yet. A preset
 * has the values of the scenario's own edition, or else of `rules`.
 */
export function cleanScenario(
  field: Field,
  registry: Registry,
  varied: Varied = {},
  rules?: number,
): RawScenario {
  if (!isRecord(field.value))
    reject(field, field.path && field.value === undefined ? 'missing-key' : 'not-a-scenario')
  rejectMisplacedParameter(field, registry)
  const entries = entriesOf(field, WRITTEN_SCENARIO_KEYS)
  const {
    version,
    rules: ownRules,
    protocol: named,
    params: given,
    code: script,
    preset: chosen,
  } = Object.fromEntries(entries)
  if (version) readVersion(version)
  const edition = ownRules ? readRules(ownRules) : rules
  const code = script && cleanCode(script)
  const declares = script && check(script, readCode(code)).declares
  if (!declares && matchName(named?.value, [CUSTOM_PROTOCOL]))
    reject(script ? fieldNamed(script, 'declares') : fieldNamed(field, 'code'), 'missing-key')
  const protocols = declares ? [customDeclarationOf(declares)] : registry.protocols
  const preset = chosen && findPreset(chosen, named ? [findProtocol(named, protocols)] : protocols)
  const protocol = preset?.protocol ?? findProtocol(named, protocols)
  const own = parametersOf(protocol)
  const declared = varied.protocol ? mergeParameters([protocol, ...registry.protocols]) : own
  if (given) rejectForeignParameter(given, declared, protocol, registry)
  const { params, timeBaseOf } = cleanParams(
    given ?? childOf(field, 'params', {}),
    declared,
    varied,
    preset ? { ...preset.params, ...formerPresetValues(preset.name, edition) } : {},
  )
  const kept = new Map(
    [...entries].flatMap(([key, entry]) => (key === 'preset' ? [] : [[key, entry] as const])),
  )
  const clean = objectOf(kept, (entry, key) => {
    if (key === 'actions') return cleanActions(entry, registry.faults, timeBaseOf)
    if (key === 'nodes' || key === 'seed') return cleanNumber(entry)
    return { version: 1, rules: edition, protocol: protocol.name, params, code }[key]
  })
  if (preset) return { protocol: protocol.name, params, ...clean }
  return declares ? { ...clean, protocol: CUSTOM_PROTOCOL } : clean
}

/** Validates a clean scenario that was read from `field`. */
export function checkScenario(
  field: Field,
  clean: RawScenario,
  registry: Registry,
  rules?: number,
): Scenario {
  const read = readStoredScenario(clean, registry, rules)
  if (read.ok) return read.value
  const bare = readStoredScenario({ ...clean, actions: [] }, registry, rules)
  if (!bare.ok) {
    const name = nameIn(bare.error)
    const isParameter = matchName(name, SCENARIO_KEYS) === undefined
    return rejectInside(isParameter ? childOf(field, 'params') : field, bare.error)
  }
  const actions: readonly unknown[] = Array.isArray(clean.actions) ? clean.actions : []
  const context = { faults: registry.faults, nodes: bare.value.nodes }
  const results = actions.map((action) => readAction(action, context))
  const isAboutOnly = read.error.code === 'call-only-unsupported'
  const index = read.error.code.startsWith('call-')
    ? results.findIndex((action) => action.ok && isCall(action.value) && (!isAboutOnly || action.value.only))
    : results.findIndex((action) => !action.ok)
  const list = childOf(field, 'actions')
  return rejectInside(index < 0 ? list : childOf(list, index), read.error)
}

/** The key that an error is about. */
export function nameIn({ values }: InputError): string | undefined {
  return (values.name ?? values.high)?.toString()
}

/** Rejects the key of an object that the error names, or else the object. */
function rejectInside(parent: Field, error: InputError): never {
  const name = nameIn(error)
  const isAbsent = name === undefined || error.code === 'missing' || error.code === 'unknown-parameter'
  return reject(isAbsent ? parent : childOf(parent, name), error.code, error.values)
}

/** The parameters of several protocols, each name once and with the choices of all. */
export function mergeParameters(protocols: readonly Declaration[]): readonly Parameter[] {
  const merged = new Map<string, Parameter>()
  for (const parameter of protocols.flatMap(parametersOf)) {
    const first = merged.get(parameter.name) ?? parameter
    const isChoice = first.kind === 'choice' && parameter.kind === 'choice'
    merged.set(
      parameter.name,
      isChoice ? { ...first, choices: [...new Set([...first.choices, ...parameter.choices])] } : first,
    )
  }
  return [...merged.values()]
}

/** Returns the protocol that the field names, or the first if it is absent. */
export function findProtocol(field: Field | undefined, protocols: readonly Declaration[]): Declaration {
  if (field === undefined) return protocols[0] as Declaration
  const names = protocols.map(({ name }) => name)
  const details = (): InputError['values'] => ({
    value: abbreviateValue(field.value),
    ...alternativesTo(field.value, names),
  })
  const name = matchName(field.value, names)
  return protocols.find((protocol) => protocol.name === name) ?? reject(field, 'unknown-protocol', details())
}

/** Returns the preset that the field names, from the first of the protocols that has it. */
function findPreset(field: Field, protocols: readonly Declaration[]): NamedPreset {
  const presets = presetsOf(protocols)
  if (presets.length === 0) reject(field, 'unknown-parameter', { name: 'preset' })
  const name = readChoice(
    field,
    presets.map((preset) => preset.name),
  )
  return presets.find((preset) => preset.name === name) as NamedPreset
}

/** A parameter beside `nodes` is the most common mistake, and the nearest key would be a misleading suggestion. */
function rejectMisplacedParameter(field: Field, { protocols }: Registry): void {
  const unknown = Object.keys(recordOf(field)).find(
    (key) => !matchName(key, ['$schema', ...WRITTEN_SCENARIO_KEYS]),
  )
  if (unknown === undefined) return
  const name = matchName(
    unknown,
    mergeParameters(protocols).map((parameter) => parameter.name),
  )
  if (name) reject(field, 'unknown-key', { name: abbreviateValue(unknown), suggestion: `params.${name}` })
}

/** A parameter of another protocol usually means that `protocol` is missing. */
function rejectForeignParameter(
  field: Field,
  declared: readonly Parameter[],
  { name: protocol }: Declaration,
  { protocols }: Registry,
): void {
  const has = (parameters: readonly Parameter[], key: string): boolean =>
    matchName(
      key,
      parameters.map(({ name }) => name),
    ) !== undefined
  const name = Object.keys(recordOf(field)).find((key) => !has(declared, key))
  if (name === undefined) return
  const owners = protocols.filter(({ parameters }) => has(parameters, name)).map((owner) => owner.name)
  if (owners.length > 0) reject(field, 'unknown-parameter', { name, protocol, owners: owners.join(', ') })
}

function cleanParams(
  field: Field,
  declared: readonly Parameter[],
  varied: Varied,
  preset: Params,
): { params: object; timeBaseOf: TimeBaseOf } {
  const byName = new Map(declared.map((parameter) => [parameter.name, parameter]))
  const entries = entriesOf(field, [...byName.keys()], { code: 'unknown-parameter' })
  const setsTimeBase = (name: string): boolean =>
    byName.get(name)?.kind !== 'number' || name === ROUND_MS.name || name === TICKS_PER_ROUND.name
  // The choices count too, because the default length of a round can depend on them.
  const basis = objectOf(new Map([...entries].filter(([name]) => setsTimeBase(name))), (entry, name) =>
    cleanValue(entry, byName.get(name) as Parameter),
  )
  let timeBase: ReturnType<TimeBaseOf>
  const timeBaseOf: TimeBaseOf = () => {
    if (varied.timeBase || timeBase) return timeBase
    const read = readParams(declared, { ...preset, ...basis })
    if (!read.ok) return rejectInside(field, read.error)
    timeBase = { roundMs: Number(read.value.roundMs), ticksPerRound: Number(read.value.ticksPerRound) }
    return timeBase
  }
  const params = objectOf(entries, (entry, name) =>
    setsTimeBase(name) ? basis[name] : cleanValue(entry, byName.get(name) as Parameter, timeBaseOf),
  )
  // As the default does, a preset's maximum latency gives way to a higher minimum.
  const isRaised = Number(params.latencyMinTicks) > Number(preset.latencyMaxTicks)
  const raised = isRaised && { latencyMaxTicks: params.latencyMinTicks }
  return { params: { ...preset, ...raised, ...params }, timeBaseOf }
}

function cleanActions(field: Field, faults: readonly Fault[], timeBaseOf: TimeBaseOf): readonly unknown[] {
  if (Array.isArray(field.value) && field.value.length > MAXIMUM_ACTIONS)
    reject(field, 'too-many-actions', { value: field.value.length, maximum: MAXIMUM_ACTIONS })
  return itemsOf(field, 0, MAXIMUM_ACTIONS).map((item) => {
    const action = cleanAction(item, faults, timeBaseOf)
    if (isRecord(action) && action.at === undefined) reject(childOf(item, 'at'), 'missing-key')
    return action
  })
}

/** Returns an action in its clean form. It may lack `at`. */
export function cleanAction(field: Field, faults: readonly Fault[], timeBaseOf: TimeBaseOf): unknown {
  if (!isRecord(field.value) || isCleanAction(field.value, faults)) return field.value
  const kinds = faults.map(({ kind }) => kind)
  const named = required(fieldNamed(field, 'kind'))
  const fault = faults[kinds.indexOf(matchName(named.value, kinds) ?? '')]
  if (fault === undefined) {
    const details = { value: abbreviateValue(named.value), kinds: kinds.join(', ') }
    return reject(named, 'unknown-action', { ...details, ...alternativesTo(named.value, kinds) })
  }
  const keys = ['at', 'kind', ...fault.fields.map(({ name }) => name)]
  return objectOf(entriesOf(field, keys, { code: 'unknown-parameter' }), (entry, key) => {
    const parameter = fault.fields.find(({ name }) => name === key)
    if (parameter) return cleanValue(entry, parameter, timeBaseOf)
    if (key === 'kind') return fault.kind
    return typeof entry.value === 'string'
      ? cleanNumber(entry, { unit: 'ticks', timeBase: timeBaseOf() })
      : entry.value
  })
}

/** A saved run can have half a million actions, nearly always in the clean form. This check is much cheaper. */
function isCleanAction(action: Readonly<Record<string, unknown>>, faults: readonly Fault[]): boolean {
  const fields = faults.find(({ kind }) => kind === action.kind)?.fields
  if (fields === undefined) return false
  return Object.keys(action).every((key) => {
    if (key === 'kind' || key === 'at') return key === 'kind' || typeof action.at === 'number'
    const parameter = fields.find(({ name }) => name === key)
    const value = action[key]
    if (parameter?.kind === 'number') return typeof value === 'number'
    if (parameter?.kind === 'members')
      return typeof value === 'string' && /^$|^\d+([,-]\d+){0,99}$/.test(value)
    return parameter !== undefined && readValue(parameter, value).ok
  })
}

function cleanCode(field: Field): object {
  const entries = entriesOf(field, CODE_KEYS)
  const text = required(entries.get('text') ?? childOf(field, 'text'))
  if (typeof text.value !== 'string') reject(text, 'not-a-text')
  if (text.value.length > MAX_SCRIPT_LENGTH) reject(text, 'text-too-long', { maximum: MAX_SCRIPT_LENGTH })
  return objectOf(entries, (entry, key) => {
    if (key === 'legacy') return cleanSwitch(entry.value)
    if (key !== 'members') return key === 'declares' ? cleanDeclaration(entry) : entry.value
    const members = cleanMembers(entry.value)
    // A custom protocol has no built-in behaviour that the other nodes could run.
    if (members !== '' && entries.has('declares')) warn(entry, 'ignored-value')
    return members
  })
}

function cleanDeclaration(field: Field): object {
  const cleanSetting = (setting: Field): object =>
    objectOf(entriesOf(setting, SETTING_KEYS, { isOpen: true }), (entry, key) =>
      key === 'name' ? abbreviateValue(entry.value) : cleanNumber(entry),
    )
  if (field.value === null) return {}
  return objectOf(entriesOf(field, DECLARATION_KEYS), (entry, key) => {
    if (key === 'stamp') return readChoice(entry, STAMPS)
    if (key === 'settings') return itemsOf(entry, 0, MAX_SETTINGS).map(cleanSetting)
    return itemsOf(entry, 0, MAX_KINDS).map(({ value }) => value)
  })
}
