/**
 * Finds the gossip settings in a system's configuration. Only numbers and the names of keys and flags leave
 * this module, so secrets in the text cannot reach a link or storage.
 */

import { groupBy } from '../../../sim/core/lists.ts'
import { type Settings, SYSTEMS, type System } from '../advisor/systems.ts'
import { findTwoCharts, ignoredByChart } from './charts.ts'
import { lineAt, tidy, withoutComments, withoutTemplates, withPassedVariables } from './clean.ts'
import { findConditional } from './conditions.ts'
import type { Entry } from './entries.ts'
import { joinedLinesOf, partsOf } from './files.ts'
import { type Form, formsOf } from './forms.ts'
import { readGo } from './go.ts'
import { findMisspelt } from './misspelt.ts'
import { findNodeWithout } from './nodes.ts'
import { parseConfig, parseOutline } from './parse.ts'
import { type FoundSetting, readValue, type Written, withoutOverridden } from './precedence.ts'
import type { ConfigError, ConfigWarning, Problems } from './problems.ts'
import { grafanaOwnerOf, grafanaProductsIn, guessProduct } from './products.ts'
import { isSpreadOverStrings, withoutProgram } from './program.ts'
import { namesValkey } from './redis.ts'
import { findByName, isAkkaOrPekko, isEntryOf, isMarked } from './syntaxes.ts'
import { findTemplated } from './templates.ts'
import {
  findCommentInGrep,
  findEdit,
  findEnvFile,
  findFlagInExpression,
  findHidden,
  findIgnoredVariable,
  findInclude,
  findOperator,
  findOtherDetector,
  findVariableBlock,
  reportUnread,
} from './unread.ts'
import { parseValue } from './values.ts'
import { findTwoWrappers, wrapperIn, wrapperOf } from './wrappers.ts'

/** The stock values of Loki's Helm chart have about 300,000 characters. */
export const MAX_CONFIG_LENGTH = 2_000_000
/** Most of that is comments. The rest is slow to parse. */
const MAX_CODE_LENGTH = 300_000

interface FoundSystem {
  readonly system: System
  readonly found: readonly FoundSetting[]
  /** How to write each setting, by key. */
  readonly forms: Readonly<Record<string, Form>>
  /** Whether the text fits the other systems with these settings as well, as an excerpt without its block does. */
  readonly isAmbiguous?: boolean
}

export interface Config {
  /** More than one if the text has both of Consul's pools, or several files. */
  readonly systems: readonly FoundSystem[]
  readonly errors: readonly ConfigError[]
  readonly warnings: readonly ConfigWarning[]
  /** Whether Consul's settings belong in JSON rather than HCL. */
  readonly isJson: boolean
  /** The block in which Akka's or Pekko's settings belong, or '' for the top level. */
  readonly wrapper: string
  readonly isValkey?: boolean
  /** Whether only the user's choice identifies the system. */
  readonly isChosen?: boolean
}

export const NO_CONFIG: Config = { systems: [], errors: [], warnings: [], isJson: false, wrapper: '' }

/** A gossip block's key as JSON writes it (escaped, in a Helm chart's string), or the start of a JSON file. */
const JSON_KEY = /"gossip_[lw]an\\?"\s*:|^\s*\{\s*"/
/** A time that is not a key's value, a level, a JSON record's message, or a message of memberlist or Serf. */
const LOG_LINE =
  /^(?!\s*(?:- )?"?[\w./-]+"?(?::| =) ).{0,100}\d:\d\d:\d\d|\[(?:DEBUG|INFO|WARN|ERR|ERROR)\]|\bmsg=|"(?:@?message|MESSAGE|msg)":|\b(?:memberlist|serf): [A-Z][a-z]/
const SNIFFED_LENGTH = 20_000

/** A log names its system as a configuration does, so it would pass for one with default settings. */
function isLog(input: string): boolean {
  const lines = withoutComments(tidy(input.slice(0, SNIFFED_LENGTH))).split('\n')
  // Banners and stack traces are indented, and say nothing either way.
  const unindented = lines.filter((line) => /^\w/.test(line))
  return lines.filter((line) => LOG_LINE.test(line)).length > unindented.length / 4
}

const fail = (...errors: ConfigError[]): Config => ({ ...NO_CONFIG, errors })
const TEMPO = SYSTEMS.find(({ id }) => id === 'tempo') as System

/** Detects the system and reads its settings. A text that identifies none is read as `chosenId`'s. Never throws. */
export function readConfig(input: string, chosenId?: string): Config {
  const tooLong = (maximum: number): Config =>
    fail(isLog(input) ? { code: 'log' } : { code: 'too-long', maximum })
  if (input.length > MAX_CONFIG_LENGTH) return tooLong(MAX_CONFIG_LENGTH)
  const pasted = tidy(input)
  const original = withoutProgram(pasted)
  const text = withoutTemplates(original)
  const code = withoutComments(text)
  if (code.replace(/\s/g, '').length > MAX_CODE_LENGTH) return tooLong(MAX_CODE_LENGTH)
  const go = configInGo(pasted, chosenId)
  if (go) return go
  const { entries: all, errorLine } = parseConfig(text, original)
  const unused = ignoredByChart(all, original)
  const entries = all.filter((one) => !unused.has(one))
  const wrapper = wrapperIn(entries)
  const problems: Problems = { errors: [], warnings: [] }
  const { errors, warnings } = problems
  const grafana = grafanaProductsIn(input, code, all)
  const written = findWritten(entries, withPassedVariables(code), chosenId).flatMap((one) =>
    withTempo(one, grafana, errors),
  )
  if (written.length === 0) {
    if (isLog(input)) return fail({ code: 'log' })
    if (errorLine !== null) return fail(syntaxError(text, errorLine))
  }
  const detected = [...new Set(written.map(({ system }) => system))]
  if (detected.length === 0) {
    const isTempo = grafana.hasTempo && (!grafana.hasLoki || chosenId === 'tempo')
    const marked = SYSTEMS.filter(({ id }) => isMarked(id, code))
    const system = marked.find(({ id }) => id === chosenId) ?? marked[0]
    if (system) detected.push(system.id === 'loki' && isTempo ? TEMPO : system)
  }
  const isUnknown = detected.length === 0
  if (isUnknown) detected.push(...SYSTEMS.filter(({ id }) => id === chosenId))
  const source = { code, original, entries: all.length > 0 ? entries : parseOutline(code) }
  const guess = guessProduct({ ...source, input, systems: detected, hasSettings: written.length > 0 })
  if (guess) return fail({ code: guess })
  const likely = SYSTEMS.filter((one) => detected.includes(one) || isMarked(one.id, code))
  const misspelt = findMisspelt(likely.length > 0 ? likely : SYSTEMS, source.entries, code)
  if (detected.length === 0) return fail({ code: 'unknown-system' }, ...misspelt)

  if (isUnknown) warnings.push({ code: 'assumed', line: 1 })
  const ofLoki = written.filter(({ system }) => system.id === 'loki')
  const mayBeTempo =
    detected.some(({ id }) => id === 'loki') &&
    !grafana.hasLoki &&
    ofLoki.every(({ entries }) => entries.every((one) => grafanaOwnerOf(one) === null))
  const parts = partsOf(input, detected, source.entries)
  const joined = joinedLinesOf(input)
  const systems = detected.map((system) => {
    const toEdit = new Map<string, Entry>()
    const found = written.flatMap((one) => {
      if (one.system !== system) return []
      // A program may combine its strings in any order, and joined lines may be from different files.
      const isOrdered =
        !isSpreadOverStrings(one.setting.key, pasted) && !one.entries.some(({ line }) => joined[line - 1])
      const inForce = withoutOverridden(one, isOrdered ? parts : [])
      // What a wrapper only inherits may serve other clusters too, so the advice must not change it.
      const own = inForce.findLast((entry) => !isAkkaOrPekko(system) || wrapperOf(entry) === wrapper)
      // An anchor's value appears again under each alias, but can be edited only where it first stands.
      const isSame = ({ line, path }: Entry): boolean => line === own?.line && path === own.path
      if (own) toEdit.set(one.setting.key, inForce.find(isSame) ?? own)
      else warnings.push({ code: 'outside', line: (inForce.at(-1) as Entry).line, wrapper })
      return readValue(one, inForce, problems)
    })
    const isAmbiguous =
      system.id === 'loki' ? mayBeTempo : system !== TEMPO && found.length > 0 && !namesBlock(code)
    return { system, found, forms: formsOf(system, toEdit, source), isAmbiguous }
  })
  const dropped = findDropped([...unused], written)
  const reported = new Set([...dropped, ...misspelt].map(({ line }) => line))
  // A program may also name a setting or a file outside its HOCON.
  const lines = (original === pasted ? code : withoutComments(pasted))
    .split('\n')
    .map((line, index) => (reported.has(index + 1) ? '' : line))
  reportUnread(detected, written, { lines, entries: source.entries, isUnknown }, problems)
  // A syntax error matters only if it may have hidden a setting.
  const mayHide =
    errors.some((one) => one.code === 'unread') || warnings.some((one) => one.code === 'ignored')
  if (errorLine !== null) (mayHide ? errors : warnings).push(syntaxError(text, errorLine))
  errors.push(
    ...misspelt,
    ...findTwoWrappers(entries),
    ...findVariableBlock(entries, original),
    ...findOtherDetector(detected, entries, code, wrapper),
    ...findInclude(detected, written, lines),
    ...findEnvFile(detected, written, lines),
    ...findIgnoredVariable(written, source.entries),
    ...findOperator(lines),
  )
  // The other errors say more about the same line.
  if (errors.length === 0) errors.push(...findHidden(detected, written, original, input))
  // A variable may turn out not to matter: see `errorsFor`.
  if (errors.every(({ code }) => code === 'placeholder'))
    errors.push(
      ...findTwoCharts(written),
      ...findConditional(written, original),
      ...findFlagInExpression(detected, written, original),
      ...findTemplated(detected, written, original),
    )
  if (errors.every(({ code }) => code === 'placeholder'))
    errors.push(...findNodeWithout(written, { ...source, input, parts }))
  // These only look like settings, so any other error may come from reading them as such.
  const lookalike = findEdit(detected, written, text) ?? findCommentInGrep(written, code)
  const isNamed = chosenId === TEMPO.id || detected.some(({ id }) => id === chosenId)
  if (mayBeTempo && !isNamed && lacksTempoSetting(ofLoki)) {
    const line =
      ofLoki[0]?.entries[0]?.line ?? lineAt(code, Math.max(0, code.search(/memberlist|join_members/)))
    return { ...fail(...errors, { code: 'unnamed-memberlist', line }), warnings }
  }
  return {
    systems,
    errors: lookalike ? [lookalike] : errors,
    warnings: [...warnings, ...dropped].sort((a, b) => a.line - b.line),
    isJson: JSON_KEY.test(code),
    wrapper,
    isValkey: namesValkey(code, original),
    isChosen: isUnknown || (mayBeTempo && isNamed),
  }
}

/** Whether a setting is left out for which Tempo has another default than Loki. */
function lacksTempoSetting(written: readonly Written[]): boolean {
  return Object.keys(TEMPO.defaults ?? {}).some((param) =>
    written.every(({ setting }) => setting.param !== param),
  )
}

/** Whether the text says which of Consul's pools it configures, or whether it is for Akka or Pekko. */
const namesBlock = (code: string): boolean => /gossip_?[lw]an|akka|pekko/i.test(code)

function configInGo(text: string, chosenId?: string): Config | null {
  const go = readGo(text, chosenId)
  if (go === null) return null
  const { system, written, isChosen, conditional = [] } = go
  if (!system) return fail(...go.errors)
  const problems: Problems = { errors: [...go.errors], warnings: [] }
  // Which of two assignments runs last depends on the program.
  const found = written.flatMap((one) => readValue(one, one.entries, problems))
  if (problems.errors.length === 0) problems.errors.push(...conditional)
  return { ...NO_CONFIG, ...problems, systems: [{ system, found, forms: {} }], isChosen }
}

/** Whether the user has to name the system, or has had to. */
export function needsNaming({ errors, systems, isChosen = false }: Config): boolean {
  const isUnreadable = errors.some(({ code }) => ['too-long', 'log', 'syntax', 'tabs'].includes(code))
  return isChosen || (systems.length === 0 && errors.length > 0 && !isUnreadable)
}

/** Valkey has the settings and the identifier of Redis. A block that sets all of Tempo's own defaults fits Loki too. */
export function productName(system: System, config?: Config): string {
  const { id, name } = system
  if (id === 'loki' && config && !config.isChosen && readingOf(config, system)?.isAmbiguous)
    return `${name} / ${TEMPO.name}`
  return id === 'redis' && config?.isValkey ? 'Valkey Cluster' : name
}

/** Returns what a configuration says about a system, if anything. */
export function readingOf({ systems }: Config, system: System): FoundSystem | undefined {
  return (
    systems.find((one) => one.system === system) ??
    systems.find((one) => one.isAmbiguous && one.system.settings === system.settings)
  )
}

/** Returns the errors that stop the advice on a system. A variable in the settings of another system does not. */
export function errorsFor(config: Config, system: System | undefined): readonly ConfigError[] {
  const own = system && readingOf(config, system)?.system
  return config.errors.filter((error) => {
    if (error.code === 'template') return !system || (error.pool ?? system.id) === system.id
    return !own || error.code !== 'placeholder' || error.system === own
  })
}

/** Returns the system that a configuration is for, if that rules out advice on `system`. */
export function mismatchOf(config: Config, system: System): System | undefined {
  if (readingOf(config, system)) return undefined
  const others = config.systems.map((one) => one.system)
  // One file serves both of Consul's pools. Any other system would be simulated without the file's settings.
  return others.find((other) => ![system, other].every(({ id }) => id.startsWith('consul')))
}

/** Returns the values that a configuration gives for a system. */
export function settingsOf(config: Config, system: System): Settings {
  const found = readingOf(config, system)?.found ?? []
  return Object.fromEntries(found.map(({ setting, value }) => [setting.param, value]))
}

/** Tempo's settings are found as Loki's. */
function findWritten(entries: readonly Entry[], code: string, chosenId?: string): readonly Written[] {
  const all = SYSTEMS.filter((system) => system !== TEMPO).flatMap((system) =>
    system.settings.flatMap((setting) => {
      const inFile = entries.filter((one) => isEntryOf(system, setting, one))
      const isReadable = ({ text }: Entry): boolean => parseValue(system, setting, text) !== null
      const read = new Set(inFile.filter(isReadable).map(({ line }) => line))
      const byName = findByName(system, setting, code).filter(({ line }) => !read.has(line))
      // On a command line, the parsers take the next arguments for part of the value.
      const isFoundAgain = (one: Entry): boolean => byName.some(({ line }) => line === one.line)
      const both = [...inFile.filter((one) => !isFoundAgain(one)), ...byName]
      return both.length > 0 ? [{ system, setting, entries: both }] : []
    }),
  )
  // Consul and Loki share some keys, so the rest of the text decides whose they are. In a tie, the user's choice
  // does, and then the syntax: Consul reads no YAML.
  const chosen = SYSTEMS.find(({ id }) => id === chosenId)
  const isYaml = entries.some(({ mapping }) => mapping?.syntax === 'yaml')
  const evidenceFor = (system: System): number =>
    all.filter((one) => one.system === system).length +
    Number(isMarked(system.id, code)) +
    Number(system.settings === chosen?.settings) / 2 +
    Number(isYaml === (system.id === 'loki')) / 4
  return all.filter(
    (one) =>
      !all.some(
        (other) =>
          other.entries.includes(one.entries.at(-1) as Entry) &&
          evidenceFor(other.system) > evidenceFor(one.system),
      ),
  )
}

/** Gives Tempo those of Loki's entries that are its own. */
function withTempo(
  written: Written,
  { hasTempo, hasLoki }: ReturnType<typeof grafanaProductsIn>,
  errors: ConfigError[],
): readonly Written[] {
  if (written.system.id !== 'loki') return [written]
  const ownerOf = (entry: Entry): string => {
    const owner = grafanaOwnerOf(entry)
    if (owner !== null) return owner
    if (hasTempo && hasLoki && errors.length === 0) errors.push({ code: 'loki-or-tempo', line: entry.line })
    return hasTempo ? 'tempo' : 'loki'
  }
  const groups = groupBy(written.entries, (entry) => (ownerOf(entry) === 'tempo' ? TEMPO : written.system))
  return Array.from(groups, ([system, entries]) => ({ ...written, system, entries }))
}

/** Finds the settings among the entries that a chart ignores, unless an alias uses them elsewhere. */
function findDropped(unused: readonly Entry[], written: readonly Written[]): readonly ConfigWarning[] {
  const used = new Set(written.flatMap(({ entries }) => entries.map(({ line }) => line)))
  return findWritten(unused, '').flatMap(({ system, setting, entries }) =>
    entries.flatMap(({ line }) => (used.has(line) ? [] : { code: 'chart' as const, line, system, setting })),
  )
}

/** YAML forbids indenting with tabs, which look like spaces. JSON allows them, and quotes its keys. */
function syntaxError(
  text: string,
  line: number,
): { readonly code: 'syntax' | 'tabs'; readonly line: number } {
  const isTabbedYaml = /^ *\t\s*(- |[\w./-]+:(\s|$))/.test(text.split('\n')[line - 1] ?? '')
  return { code: isTabbedYaml ? 'tabs' : 'syntax', line }
}
