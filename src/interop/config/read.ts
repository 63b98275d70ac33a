/**
 * Finds the gossip settings in a system's configuration. Only numbers leave this module, so secrets in the
 * text cannot reach a link or storage.
 */
import { type Setting, type Settings, SYSTEMS, type System } from '../../experiments/advisor/systems.ts'
import { type Entry, type Parsed, parseBlocks, parseJson, parseYaml } from './entries.ts'

/** The stock redis.conf and cassandra.yaml have about 100,000 characters. */
export const MAX_CONFIG_LENGTH = 300_000
/** Most of that is comments. The rest is slow to parse, and the page parses it as you type. */
const MAX_CODE_LENGTH = 100_000

export interface FoundSetting {
  readonly setting: Setting
  readonly value: number
  /** The value as written, if the simulator needs it rounded to a whole number; otherwise null. */
  readonly exact: number | null
  readonly line: number
}

export interface FoundSystem {
  readonly system: System
  readonly found: readonly FoundSetting[]
}

export type ConfigError =
  | { readonly code: 'too-long'; readonly maximum: number }
  | { readonly code: 'unknown-system' | 'nomad' }
  | { readonly code: 'syntax'; readonly line: number }
  | {
      readonly code: 'bad-value' | 'out-of-range'
      readonly line: number
      readonly system: System
      readonly setting: Setting
    }

export interface Config {
  /** More than one if the text has both of Consul's pools, or several files. */
  readonly systems: readonly FoundSystem[]
  readonly errors: readonly ConfigError[]
}

interface Syntax {
  /** Matches the path of a setting up to its key. */
  readonly parent: RegExp
  /** Identifies a file that leaves all settings at their defaults. */
  readonly marker?: RegExp
  /** Returns the setting's command-line flag or directive. */
  flag?(key: string): string
}

/** By the systems' ids. A bare key, as in an excerpt, belongs to every system that has it. */
const SYNTAXES: Readonly<Record<string, Syntax>> = {
  consul: {
    parent: /(^|(^|\.)gossip_lan\.)$/,
    marker:
      /\b(gossip_lan|retry_join|bootstrap_expect|ui_config|client_addr|data_dir|datacenter(":|\s*=)|encrypt"?\s*[=:])/,
  },
  'consul-wan': { parent: /(^|\.)gossip_wan\.$/, marker: /\bgossip_wan\b/ },
  loki: {
    parent: /(^|(^|\.)memberlist\.)$/,
    marker: /\b(memberlist"?:|join_members|memberlist\.join|schema_config|auth_enabled)/,
    flag: (key) => `memberlist.${key.replace('pull_push', 'pullpush').replaceAll('_', '-')}`,
  },
  alertmanager: {
    parent: /(^|\.)(extraArgs|args)\.cluster\.$/,
    marker: /--cluster\.(peer|listen-address|advertise-address)/,
    flag: (key) => `cluster.${key}`,
  },
  cassandra: { parent: /(^|\.)$/, marker: /\b(seed_provider|endpoint_snitch|num_tokens|commitlog_sync)\b/ },
  redis: {
    parent: /(^|\.)$/,
    marker: /\b(cluster-enabled|cluster-config-file|appendonly)\b/,
    flag: (key) => key,
  },
  akka: { parent: /(^|\.)akka\.cluster\.failure-detector\.$/, marker: /(^|[\s"])akka["\s]*[.{:=]/ },
  pekko: {
    parent: /((^|\.)pekko\.cluster\.|^cluster\.|^)failure-detector\.$/,
    marker: /(^|[\s"])pekko["\s]*[.{:=]/,
  },
}

/** Only Nomad has blocks of these names. */
const NOMAD = /^[ \t]*(server|client|server_join)[ \t]*\{/m
/** Text without any of these has no setting that needs a parser. */
const KEYWORDS =
  /gossip_|probe[_-]|_mult|retransmit_|pull_push_|_reclaim_|memberlist|phi_convict|failure-detector|cluster\.\w+-\w+: /

/** Detects the system and reads its settings. Never throws. */
export function readConfig(input: string): Config {
  if (input.length > MAX_CONFIG_LENGTH)
    return { systems: [], errors: [{ code: 'too-long', maximum: MAX_CONFIG_LENGTH }] }
  const text = input
    .replace(/^\ufeff/, '')
    .replace(/\r\n?/g, '\n')
    .replace(/^```\w*$/gm, '')
    .replace(/[“”]/g, '"')
    .replaceAll('\u00a0', ' ')
  const code = text.replace(/(^|[ \t])(#|\/\/).*/gm, '')
  if (code.replace(/\s/g, '').length > MAX_CODE_LENGTH)
    return { systems: [], errors: [{ code: 'too-long', maximum: MAX_CODE_LENGTH }] }
  const { entries, errorLine } = parseAny(text, 0)
  const errors: ConfigError[] = errorLine === null ? [] : [{ code: 'syntax', line: errorLine }]
  const systems = SYSTEMS.flatMap((system) => {
    const written = system.settings.flatMap((setting) => {
      // A flag overrides the file, and a later value an earlier one.
      const all = [
        ...entries.filter((one) => isEntryOf(system, setting, one)),
        ...flagsOf(system, setting, code),
      ]
      return all.slice(-1).map((entry) => ({ setting, entry }))
    })
    const found = written.flatMap(({ setting, entry: { text, line } }) => {
      const exact = parseValue(system, setting, text.trim())
      const value = Math.round(exact ?? 0)
      if (exact !== null && exact >= setting.minimum && exact <= setting.maximum)
        return [{ setting, value, exact: value === exact ? null : exact, line }]
      errors.push({ code: exact === null ? 'bad-value' : 'out-of-range', line, system, setting })
      return []
    })
    return written.length > 0 ? [{ system, found }] : []
  })
  if (systems.length > 0 || errors.length > 0) return { systems, errors }
  if (NOMAD.test(code)) return { systems, errors: [{ code: 'nomad' }] }
  const system = SYSTEMS.find(({ id }) => SYNTAXES[id]?.marker?.test(code))
  return system
    ? { systems: [{ system, found: [] }], errors }
    : { systems, errors: [{ code: 'unknown-system' }] }
}

/** Returns the values that a configuration gives for a system. */
export function settingsOf({ systems }: Config, system: System): Settings {
  const found = systems.find((one) => one.system === system)?.found ?? []
  return Object.fromEntries(found.map(({ setting, value }) => [setting.param, value]))
}

function isEntryOf({ id }: System, { key }: Setting, { path }: Entry): boolean {
  return path.endsWith(key) && (SYNTAXES[id]?.parent.test(path.slice(0, -key.length)) ?? false)
}

function hasSetting({ entries }: Parsed): boolean {
  return entries.some((entry) =>
    SYSTEMS.some((system) => system.settings.some((setting) => isEntryOf(system, setting, entry))),
  )
}

/** A ConfigMap or a Helm chart's values hold the real file in a string, sometimes within another. */
const MAX_EMBEDDING = 3
const NOTHING: Parsed = { entries: [], errorLine: null }

function parseAny(text: string, depth: number): Parsed {
  if (depth > MAX_EMBEDDING || !KEYWORDS.test(text)) return NOTHING
  const withEmbedded = (parse: (text: string) => Parsed): Parsed => {
    const outer = parseSafely(parse, text)
    let { errorLine } = outer
    const entries = outer.entries.flatMap((entry) => {
      const inner = /[\n{]/.test(entry.text) ? parseAny(entry.text, depth + 1) : NOTHING
      // The lines of a JSON string are all on one line of the file.
      const lineOf = (line: number): number => entry.line + (parse === parseJson ? 0 : line - 1)
      if (inner.errorLine !== null) errorLine ??= lineOf(inner.errorLine)
      return [entry, ...inner.entries.map((one) => ({ ...one, line: lineOf(one.line) }))]
    })
    return { entries, errorLine }
  }
  const code = text.replace(/^[ \t]*(#|\/\/).*/gm, '').trimStart()
  if (/^\{\s*"/.test(code)) return withEmbedded(parseJson)
  // An excerpt of JSON, without the outer braces.
  if (/^"gossip_[lw]an"/.test(code)) return withEmbedded(parseBlocks)
  // HCL and HOCON fail as YAML or come out as one long string, so YAML gets the first try if it starts like it.
  const yaml = /^(---|- |\{\{|["']?[\w./-]+["']?:(\s|$))/.test(code) ? withEmbedded(parseYaml) : null
  if (yaml?.errorLine === null) return yaml
  const isYamlSystem = /^[ \t]*(memberlist|phi_convict_threshold):/m.test(code)
  if (yaml && (isYamlSystem || (hasSetting(yaml) && !code.includes('failure-detector')))) return yaml
  const blocks = withEmbedded(parseBlocks)
  return yaml && !hasSetting(blocks) && !/--cluster\.|cluster-node-timeout/.test(code) ? yaml : blocks
}

function parseSafely(parse: (text: string) => Parsed, text: string): Parsed {
  try {
    return parse(text)
  } catch {
    // The text is nested too deeply for the stack.
    return { entries: [], errorLine: 1 }
  }
}

/** Finds `--flag=value`, `--flag value`, the same as items of a list, and redis.conf's `directive value`. */
function flagsOf({ id }: System, { key }: Setting, code: string): readonly Entry[] {
  const flag = SYNTAXES[id]?.flag?.(key).replaceAll('.', '\\.')
  if (flag === undefined) return []
  const start = id === 'redis' ? '(?<![\\w-])-{0,2}' : '(?<![\\w-])--?'
  const separator = `["']?(?:[=:][ \\t]*|,\\s*|\\s+- +|[ \\t]+(?:\\\\\\n\\s*)?|$)["']?`
  const last = [...code.matchAll(new RegExp(`${start}${flag}${separator}([^\\s"'\\]]*)`, 'gim'))].at(-1)
  if (last === undefined) return []
  const line = code.slice(0, last.index).split('\n').length
  return [{ path: key, text: (last[1] ?? '').replace(/[,;\\]$/, ''), line }]
}

const GO_UNITS: Readonly<Record<string, number>> = {
  ns: 1e-6,
  us: 1e-3,
  µs: 1e-3,
  ms: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
}
const HOCON_UNITS: readonly (readonly [RegExp, number])[] = [
  [/^(ns|nanos?|nanoseconds?)$/, 1e-6],
  [/^(us|micros?|microseconds?)$/, 1e-3],
  [/^(|ms|millis?|milliseconds?)$/, 1],
  [/^(s|seconds?)$/, 1000],
  [/^(m|minutes?)$/, 60_000],
  [/^(h|hours?)$/, 3_600_000],
  [/^(d|days?)$/, 86_400_000],
]
const MAX_VALUE_LENGTH = 40

/** Reads a value as the system does, with times in ms; null if the system would reject it. */
function parseValue({ id }: System, { unit }: Setting, text: string): number | null {
  if (text.length > MAX_VALUE_LENGTH) return null
  if (unit === 'decimal') return /^-?\d+(\.\d*)?$/.test(text) ? Number(text) : null
  if (unit === 'count' || id === 'redis') return /^-?\d+$/.test(text) ? Number(text) : null
  const tidy = (ms: number): number => Number(ms.toFixed(6))
  if (id === 'pekko' || id === 'akka') {
    const [, amount, name = '?'] = /^(-?\d+(?:\.\d+)?) *([a-z]*)$/.exec(text) ?? []
    const factor = HOCON_UNITS.find(([pattern]) => pattern.test(name))?.[1]
    return factor === undefined ? null : tidy(Number(amount) * factor)
  }
  if (text === '0') return 0
  const parts = [...text.matchAll(/(\d+\.?\d*|\.\d+)(ns|us|µs|ms|s|m|h)/gy)]
  if (text === '' || parts.map(([part]) => part).join('') !== text) return null
  return tidy(parts.reduce((sum, [, amount, name = '']) => sum + Number(amount) * (GO_UNITS[name] ?? 0), 0))
}
