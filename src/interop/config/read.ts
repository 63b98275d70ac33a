/**
 * Finds the gossip settings in a system's configuration. Only numbers and the names of keys and flags leave
 * this module, so secrets in the text cannot reach a link or storage.
 */
import { type Setting, type Settings, SYSTEMS, type System } from '../../experiments/advisor/systems.ts'
import { ignoredByChart } from './charts.ts'
import { PLACEHOLDER, tidy, withoutComments, withoutTemplates } from './clean.ts'
import type { Entry } from './entries.ts'
import { type Form, formsOf } from './forms.ts'
import { findMisspelt } from './misspelt.ts'
import { parseConfig, parseOutline } from './parse.ts'
import { withoutProgram } from './program.ts'
import { lacksClusterMode, namesValkey } from './redis.ts'
import { findByName, isAkkaOrPekko, isEntryOf, isMarked } from './syntaxes.ts'
import { parseValue } from './values.ts'
import { wrapperIn, wrapperOf } from './wrappers.ts'

/** The stock values of Loki's Helm chart have about 300,000 characters. */
export const MAX_CONFIG_LENGTH = 2_000_000
/** Most of that is comments. The rest is slow to parse. */
const MAX_CODE_LENGTH = 300_000

export interface FoundSetting {
  readonly setting: Setting
  readonly value: number
  /** The value as written, if the simulator needs it rounded to a whole number; otherwise null. */
  readonly exact: number | null
  readonly line: number
  /** Every line that gives it a value. */
  readonly lines: readonly number[]
  /** Whether the value is only a variable's default. */
  readonly isVariable: boolean
}

interface FoundSystem {
  readonly system: System
  readonly found: readonly FoundSetting[]
  /** How to write each setting, by key. */
  readonly forms: Readonly<Record<string, Form>>
}

interface AtSetting<Code> {
  readonly code: Code
  readonly line: number
  readonly system: System
  readonly setting: Setting
}

/** What a text looks like, if that is something for which there is no advice. */
type Guess = 'nomad' | 'scylla' | 'sentinel' | 'alertmanager-file'

export type ConfigError =
  | { readonly code: 'too-long'; readonly maximum: number }
  | { readonly code: 'unknown-system' | 'log' | Guess }
  | { readonly code: 'syntax' | 'tabs'; readonly line: number }
  | AtSetting<'bad-value' | 'out-of-range' | 'placeholder'>

/** A reason why the running system's values may differ from those that were read. */
export type ConfigWarning =
  | { readonly code: 'include' | 'syntax' | 'tabs'; readonly line: number }
  | { readonly code: 'detector' | 'operator' | 'tempo' | 'assumed'; readonly line: number }
  | { readonly code: 'overruled'; readonly line: number; readonly guess: Guess }
  | AtSetting<'overridden' | 'default' | 'ignored' | 'chart'>
  | (AtSetting<'misspelt'> & { readonly name: string })
  | { readonly code: 'outside'; readonly line: number; readonly wrapper: string }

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
}

export const NO_CONFIG: Config = { systems: [], errors: [], warnings: [], isJson: false, wrapper: '' }

/** Only Nomad has blocks of these names. */
const NOMAD = /^[ \t]*(server|client|server_join)[ \t]*\{|"(server|client)": *\{\s*"enabled"/m
/** ScyllaDB's own keys, folders, images and resources. Its other settings are named as Cassandra's are. */
const SCYLLA =
  /\b(failure[_-]detector[_-]timeout[_-]in[_-]ms|murmur3_partitioner_ignore_msb_bits|consistent_cluster_management|developer[_-]mode|api_(ui|doc)_dir|ScyllaCluster|SCYLLA_ARGS)\b|\/scylla(db)?(?![\w.-])|\bscylladb\/|\bscylla\.yaml\b/
/** The heading of its stock file, or the file's name above an excerpt. */
const SCYLLA_HEADING = /^(#|\$ (sudo )?cat|==>) *(\S{0,200}scylla\.yaml\b|Scylla(DB)? storage config)/im
const REDIS_NAME = /redis|valkey|sentinel/i
/** Keys of Alertmanager's routing tree. In a Helm chart's values, `route` configures a gateway instead. */
const ALERT_ROUTE = /^route\.(receiver|routes|group_(by|wait|interval)|repeat_interval)\b/
/** A gossip block's key as JSON writes it (escaped, in a Helm chart's string), or the start of a JSON file. */
const JSON_KEY = /"gossip_[lw]an\\?"\s*:|^\s*\{\s*"/
/** Valkey's own operator writes its timeout after the user's settings. */
const VALKEY_OPERATOR = /^apiVersion: ["']?valkey\.io\//
/** Tempo's chart, image and keys. It has Loki's settings, with other defaults for the measured ones. */
const TEMPO = /^(tempo|metrics_generator|metricsGenerator):|\bgrafana\/tempo\b|^storage:\s+trace:/m
const LOKI_OR_MIMIR = /^(loki|mimir):|\bgrafana\/(loki|mimir)\b/m
/** As in redis.conf and HOCON. */
const INCLUDE = /^[ \t]*include[ \t]+[^\s=:]/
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

/**
 * Detects the system and reads its settings. A text that identifies none is read as `chosenId`'s, and a chosen system
 * turns the refusal of a guess into a warning. Never throws.
 */
export function readConfig(input: string, chosenId?: string): Config {
  const fail = (error: ConfigError): Config => ({ ...NO_CONFIG, errors: [error] })
  const tooLong = (maximum: number): Config =>
    fail(isLog(input) ? { code: 'log' } : { code: 'too-long', maximum })
  if (input.length > MAX_CONFIG_LENGTH) return tooLong(MAX_CONFIG_LENGTH)
  const pasted = tidy(input)
  const original = withoutProgram(pasted)
  const text = withoutTemplates(original)
  const code = withoutComments(text)
  if (code.replace(/\s/g, '').length > MAX_CODE_LENGTH) return tooLong(MAX_CODE_LENGTH)
  const { entries: all, errorLine } = parseConfig(text, original)
  const unused = ignoredByChart(all, original)
  const entries = all.filter((one) => !unused.has(one))
  const wrapper = wrapperIn(entries)
  const written = findWritten(entries, code)
  if (written.length === 0) {
    if (isLog(input)) return fail({ code: 'log' })
    if (errorLine !== null) return fail(syntaxError(text, errorLine))
  }
  const detected = [...new Set(written.map(({ system }) => system))]
  if (detected.length === 0) detected.push(...SYSTEMS.filter(({ id }) => isMarked(id, code)).slice(0, 1))
  const isUnknown = detected.length === 0
  const isOnly = (id: string): boolean => detected.every((system) => system.id === id)
  const isRedis = isUnknown ? chosenId === 'redis' || REDIS_NAME.test(code) : isOnly('redis')
  const source = { code, original, entries: all.length > 0 ? entries : parseOutline(code) }
  let guess: Guess | null = null
  if (written.length === 0 && NOMAD.test(code)) guess = 'nomad'
  else if (isOnly('cassandra') && (SCYLLA.test(code) || SCYLLA_HEADING.test(input))) guess = 'scylla'
  else if (isRedis && lacksClusterMode(code, written.length > 0)) guess = 'sentinel'
  else if (isUnknown && source.entries.some(({ path }) => ALERT_ROUTE.test(path))) guess = 'alertmanager-file'
  const isNamed = isUnknown ? chosenId !== undefined : detected.some(({ id }) => id === chosenId)
  if (guess && !isNamed) return fail({ code: guess })
  if (isUnknown) detected.push(...SYSTEMS.filter(({ id }) => id === chosenId))
  const likely = SYSTEMS.filter((one) => detected.includes(one) || isMarked(one.id, code))
  const misspelt = findMisspelt(likely.length > 0 ? likely : SYSTEMS, source.entries, code)
  if (detected.length === 0) return { ...fail({ code: 'unknown-system' }), warnings: misspelt }

  const errors: ConfigError[] = []
  const warnings: ConfigWarning[] = isUnknown ? [{ code: 'assumed', line: 1 }] : []
  if (guess) warnings.push({ code: 'overruled', line: 1, guess })
  const inForce = written.flatMap((one) => withinWrapper(one, wrapper, warnings))
  const systems = detected.map((system) => {
    const own = inForce.filter((one) => one.system === system)
    const found = own.flatMap((one) => readLast(one, errors, warnings))
    return { system, found, forms: formsOf(system, entriesToEdit(own, wrapper), source) }
  })
  // A program may also name a setting or a file outside its HOCON.
  const lines = (original === pasted ? code : withoutComments(pasted)).split('\n')
  const dropped = findDropped([...unused], written)
  const ignored = findIgnored(detected, written, lines).filter(({ line }) =>
    dropped.every((one) => one.line !== line),
  )
  // A syntax error matters only if it may have hidden a setting.
  if (errorLine !== null) (ignored.length > 0 ? errors : warnings).push(syntaxError(text, errorLine))
  warnings.push(...findOtherDetector(detected, entries, code, wrapper))
  const include = lines.findIndex((line) => INCLUDE.test(line))
  if (include >= 0) warnings.push({ code: 'include', line: include + 1 })
  const operator = lines.findIndex((line) => VALKEY_OPERATOR.test(line))
  if (operator >= 0) warnings.push({ code: 'operator', line: operator + 1 })
  warnings.push(...findTempo(systems, code))
  return {
    systems,
    errors,
    warnings: [...warnings, ...dropped, ...ignored, ...misspelt].sort((a, b) => a.line - b.line),
    isJson: JSON_KEY.test(code),
    wrapper,
    isValkey: namesValkey(code, original),
  }
}

/** Whether the user has to name the system, or has had to. */
export function needsNaming({ errors, warnings }: Config): boolean {
  const codes = ['unknown-system', 'nomad', 'scylla', 'sentinel', 'alertmanager-file', 'assumed', 'overruled']
  return [...errors, ...warnings].some(({ code }) => codes.includes(code))
}

/** Valkey has the settings and the identifier of Redis. */
export function productName({ id, name }: System, config?: Config): string {
  return id === 'redis' && config?.isValkey ? 'Valkey Cluster' : name
}

/** Returns the values that a configuration gives for a system. */
export function settingsOf({ systems }: Config, system: System): Settings {
  const found = systems.find((one) => one.system === system)?.found ?? []
  return Object.fromEntries(found.map(({ setting, value }) => [setting.param, value]))
}

/** The places that give a setting a value. The last one is in force. */
interface Written {
  readonly system: System
  readonly setting: Setting
  readonly entries: readonly Entry[]
}

function findWritten(entries: readonly Entry[], code: string): readonly Written[] {
  // Grafana's Helm charts merge structuredConfig over the file.
  const rank = ({ path }: Entry): number => Number(path.includes('structuredConfig.'))
  const all = SYSTEMS.flatMap((system) =>
    system.settings.flatMap((setting) => {
      const inFile = entries
        .filter((one) => isEntryOf(system, setting, one))
        .sort((a, b) => rank(a) - rank(b))
      const isRead = ({ line }: Entry): boolean =>
        inFile.some((one) => one.line === line && parseValue(system, setting, one.text) !== null)
      // A flag overrides the file.
      const both = [...inFile, ...findByName(system, setting, code).filter((one) => !isRead(one))]
      return both.length > 0 ? [{ system, setting, entries: both }] : []
    }),
  )
  // Consul and Loki share some keys, so the rest of the text decides whose they are.
  const evidenceFor = (system: System): number =>
    all.filter((one) => one.system === system).length + Number(isMarked(system.id, code))
  return all.filter(
    (one) =>
      !all.some(
        (other) =>
          other.entries.includes(one.entries.at(-1) as Entry) &&
          evidenceFor(other.system) > evidenceFor(one.system),
      ),
  )
}

/** A wrapper's value wins over the top level's, and other wrappers configure other clusters. */
function withinWrapper(written: Written, wrapper: string, warnings: ConfigWarning[]): Written[] {
  if (wrapper === '' || !isAkkaOrPekko(written.system)) return [written]
  const outside = written.entries.findLast((one) => wrapperOf(one) !== wrapper)
  if (outside) warnings.push({ code: 'outside', line: outside.line, wrapper })
  const inside = written.entries.filter((one) => wrapperOf(one) === wrapper)
  const entries = inside.length > 0 ? inside : written.entries.filter((one) => wrapperOf(one) === '')
  return entries.length > 0 ? [{ ...written, entries }] : []
}

/** Returns the entries in force, by key. Those that a wrapper only inherits may serve other clusters too. */
function entriesToEdit(written: readonly Written[], wrapper: string): ReadonlyMap<string, Entry> {
  const byKey = new Map<string, Entry>()
  for (const { system, setting, entries } of written) {
    const last = entries.at(-1) as Entry
    if (!isAkkaOrPekko(system) || wrapperOf(last) === wrapper) byKey.set(setting.key, last)
  }
  return byKey
}

/** Finds the settings among the entries that a chart ignores, unless an alias uses them elsewhere. */
function findDropped(unused: readonly Entry[], written: readonly Written[]): readonly ConfigWarning[] {
  const used = new Set(written.flatMap(({ entries }) => entries.map(({ line }) => line)))
  return findWritten(unused, '').flatMap(({ system, setting, entries }) =>
    entries.flatMap(({ line }) => (used.has(line) ? [] : { code: 'chart' as const, line, system, setting })),
  )
}

/** Reads the value in force, and adds what is wrong or doubtful about it to the lists. */
function readLast(
  { system, setting, entries }: Written,
  errors: ConfigError[],
  warnings: ConfigWarning[],
): readonly FoundSetting[] {
  const numberIn = ({ text }: Entry): number | null =>
    parseValue(system, setting, text.trim().replace(`${PLACEHOLDER}~`, ''))
  const last = entries.at(-1) as Entry
  const exact = numberIn(last)
  const at = { line: last.line, system, setting }
  const isPlaceholder = last.text.includes(PLACEHOLDER) || last.text.includes('$')
  if (exact === null) errors.push({ code: isPlaceholder ? 'placeholder' : 'bad-value', ...at })
  else if (exact < setting.minimum || exact > setting.maximum) errors.push({ code: 'out-of-range', ...at })
  else {
    const other = entries.findLast((one) => (numberIn(one) ?? exact) !== exact)
    if (other) warnings.push({ code: 'overridden', ...at, line: other.line })
    if (isPlaceholder) warnings.push({ code: 'default', ...at })
    const value = Math.round(exact)
    const lines = [...new Set(entries.map(({ line }) => line))].sort((a, b) => a - b)
    return [
      {
        setting,
        value,
        exact: value === exact ? null : exact,
        line: last.line,
        lines,
        isVariable: isPlaceholder,
      },
    ]
  }
  return []
}

/** Finds settings that keep their default although the text names them, as in a block that is not known here. */
function findIgnored(
  systems: readonly System[],
  written: readonly Written[],
  lines: readonly string[],
): readonly ConfigWarning[] {
  const isOpen = (key: string): boolean => !written.some(({ setting }) => setting.key === key)
  const seen = new Set<string>()
  return systems.flatMap((system) =>
    system.settings.flatMap((setting) => {
      if (!isOpen(setting.key) || seen.has(setting.key)) return []
      seen.add(setting.key)
      const pattern = new RegExp(`(?<![\\w-])${setting.key}(?![\\w-])`)
      const line = lines.findIndex((one) => pattern.test(one)) + 1
      return line > 0 ? [{ code: 'ignored' as const, line, system, setting }] : []
    }),
  )
}

/** Warns unless the text gives every value in which Tempo's default differs, or its settings may be Loki's. */
function findTempo(systems: readonly FoundSystem[], code: string): readonly ConfigWarning[] {
  const loki = systems.find(({ system }) => system.id === 'loki')
  const at = code.search(TEMPO)
  if (!loki || at < 0 || LOKI_OR_MIMIR.test(code)) return []
  const isComplete = loki.system.settings.every(
    (setting) => setting.isUnmeasured || loki.found.some((one) => one.setting === setting),
  )
  return isComplete ? [] : [{ code: 'tempo', line: code.slice(0, at).split('\n').length }]
}

const DETECTOR_CLASS = { key: 'implementation-class' }
const PHI_DETECTOR = /\b(akka|pekko)\.remote\.PhiAccrualFailureDetector\b/i

/** Akka and Pekko can replace φ accrual with another class, which the simulator does not model. */
function findOtherDetector(
  systems: readonly System[],
  entries: readonly Entry[],
  code: string,
  wrapper: string,
): readonly ConfigWarning[] {
  return systems.filter(isAkkaOrPekko).flatMap((system) => {
    const inFile = entries.filter((one) => isEntryOf(system, DETECTOR_CLASS, one))
    const flags = findByName(system, DETECTOR_CLASS, code).filter(({ line }) =>
      inFile.every((one) => one.line !== line),
    )
    const lastIn = (block: string) => [...inFile, ...flags].findLast((one) => wrapperOf(one) === block)
    const chosen = lastIn(wrapper) ?? lastIn('')
    return chosen && !PHI_DETECTOR.test(chosen.text) ? [{ code: 'detector' as const, line: chosen.line }] : []
  })
}

/** YAML forbids indenting with tabs, which look like spaces. JSON allows them, and quotes its keys. */
function syntaxError(
  text: string,
  line: number,
): { readonly code: 'syntax' | 'tabs'; readonly line: number } {
  const isTabbedYaml = /^ *\t\s*(- |[\w./-]+:(\s|$))/.test(text.split('\n')[line - 1] ?? '')
  return { code: isTabbedYaml ? 'tabs' : 'syntax', line }
}
