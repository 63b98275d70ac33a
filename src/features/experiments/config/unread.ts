/** Finds the parts of a configuration that may change the result, but could not be read or simulated. */
import type { System } from '../advisor/systems.ts'
import { PASSES_MEMBERLIST } from './charts.ts'
import { lineAt, PLACEHOLDER, withExpressions } from './clean.ts'
import type { Entry } from './entries.ts'
import {
  CONFIG_EXTENSION,
  type Command,
  type Container,
  commandsIn,
  containersIn,
  covers,
  textOf,
} from './launches.ts'
import type { Written } from './precedence.ts'
import type { ConfigError, Problems } from './problems.ts'
import { findByName, isAkkaOrPekko, isEntryOf } from './syntaxes.ts'
import { wrapperOf } from './wrappers.ts'

/** These words are rare enough to mean the setting in any spelling, as in `consul_suspicion_mult`. */
const DISTINCTIVE = /mult|retransmit|gossip_nodes|convict|node-timeout|pause|deviation/

function mentionOf(key: string, isAnySpelling: boolean): RegExp {
  // On its own, `threshold` is an everyday word.
  if (!/[_-]/.test(key) && key === key.toLowerCase()) return new RegExp(`(?<![\\w-])${key}["']?\\s*[=:]`)
  const exact = new RegExp(`(?<![\\w-])${key}(?![\\w-])`)
  if (!isAnySpelling && !DISTINCTIVE.test(key)) return exact
  const words = key.replace(/^cluster-/, '').split(/[_-]|(?<=[a-z])(?=[A-Z])/)
  return new RegExp(`${exact.source}|${words.join('[._-]?')}["']?[\\s=:(,]+["']?[\\w$]`, 'i')
}

/** HOCON's `${path}`, which may copy a block to the failure detector. */
const SUBSTITUTED = /\$\{\??([\w.-]+)\}/g

interface Mentions {
  readonly lines: readonly string[]
  readonly entries: readonly Entry[]
  /** Whether nothing identified the system, so that the text may be in any language. */
  readonly isUnknown: boolean
}

/** Reports the settings that would keep their defaults although the text names them. */
export function reportUnread(
  systems: readonly System[],
  written: readonly Written[],
  { lines, entries, isUnknown }: Mentions,
  { errors, warnings }: Problems,
): void {
  const seen = new Set(written.map(({ setting }) => setting.key))
  const inherited = new Set(Array.from(lines.join('\n').matchAll(SUBSTITUTED), ([, path]) => path))
  const isInherited = ({ path }: Entry): boolean =>
    path.split('.').some((_, index, keys) => inherited.has(keys.slice(0, index).join('.')))
  for (const system of systems)
    for (const setting of system.settings) {
      if (seen.has(setting.key)) continue
      seen.add(setting.key)
      const mention = mentionOf(setting.key, isUnknown)
      const named = lines.flatMap((text, index) => (mention.test(text) ? index + 1 : []))
      // In HOCON, the key means something else in another block, such as that of the remote watch's detector.
      const inBlocks = isAkkaOrPekko(system)
        ? entries.filter(({ path }) => path.endsWith(`.${setting.key}`)).filter((one) => !isInherited(one))
        : []
      const explained = new Set(inBlocks.map(({ line }) => line))
      const unread = named.find((line) => !explained.has(line))
      if (unread) errors.push({ code: 'unread', line: unread, system, setting })
      else if (named[0]) warnings.push({ code: 'ignored', line: named[0], system, setting })
    }
}

const BLOCK = /(^|\.)(gossip_[lw]an|memberlist(Config)?|extraMemberlistConfig|cluster\.failure-detector)$/
const VARIABLE = new RegExp(`^(${PLACEHOLDER}|\\$|(var|local)\\.)`)

/** Finds a whole block of settings that comes from a variable, as in `failure-detector = ${shared}`. */
export function findVariableBlock(entries: readonly Entry[], original: string): readonly ConfigError[] {
  if (PASSES_MEMBERLIST.test(original)) return []
  const block = entries.find(({ path, text }) => BLOCK.test(path) && VARIABLE.test(text))
  return block ? [{ code: 'variable-block', line: block.line }] : []
}

/** Finds a flag that a placeholder has swallowed, as in `${DEV:+--cluster-node-timeout 1000}`. */
export function findFlagInExpression(
  systems: readonly System[],
  written: readonly Written[],
  original: string,
): readonly ConfigError[] {
  const code = withExpressions(original)
  for (const system of systems)
    for (const setting of system.settings) {
      const read = written.flatMap((one) => (one.setting === setting ? one.entries : []))
      const flag = findByName(system, setting, code).find(
        ({ line, spelling }) => spelling?.name.startsWith('-') && read.every((one) => one.line !== line),
      )
      if (flag) return [{ code: 'conditional', line: flag.line, system, setting }]
    }
  return []
}

/** A stream editor with its arguments. A quotation mark in the middle of a word may close a string around the command. */
const EDITOR =
  /(?<![\w.-])(?:sed|perl|awk)(?:(?<=\s)(?:"[^"]{0,2000}"|'[^']{0,2000}')|"[^"\n]{0,2000}"|'[^'\n]{0,2000}'|\\[\s\S]|[^\n;&|)"'\\]){1,2000}/g

/** Finds an edit that names a setting, or that replaces its value. Its effect depends on a file that is not in the text. */
export function findEdit(
  systems: readonly System[],
  written: readonly Written[],
  text: string,
): ConfigError | undefined {
  // Within an expression, `#` starts no comment.
  const code = text.replace(/^[ \t]*#.*/gm, '')
  const lines = code.split('\n')
  const edits = [...code.matchAll(EDITOR)].filter(([command]) =>
    /^(?:sed\s(?!-n\s[^>]*$)|perl\s|awk\s.*>)/s.test(command),
  )
  for (const system of systems)
    for (const setting of system.settings) {
      const values = written.flatMap((one) => (one.setting === setting ? one.entries : []))
      const texts = new Set(values.map((one) => one.text))
      // A pattern may have only the first or the last words of a long name.
      const words = setting.key.replace(/^cluster-/, '').split(/[_-]/)
      const name = new RegExp([words.slice(0, 2), words.slice(-2)].map((two) => two.join('[_-]')).join('|'))
      const appends = values.filter(({ line }) => lines[line - 1]?.includes('>>'))
      const edit = edits.find(({ 0: command, index }) => {
        const replaced = Array.from(command.matchAll(/\bs\W+([\w.]+)/g), ([, word = '']) => word)
        if (!name.test(command) && !replaced.some((word) => texts.has(word))) return false
        // A script may delete the old line before it appends the new one.
        const isDeletion = replaced.length === 0 && /\/d\b/.test(command)
        return !isDeletion || appends.every(({ line }) => line < lineAt(code, index))
      })
      if (edit) return { code: 'edited', line: lineAt(code, edit.index), system, setting }
    }
  return undefined
}

/** A comment after the file's name or the line's number, as grep prints it. */
const COMMENT_IN_GREP = /^(?:\S{1,300}\.(?:conf|ya?ml|hcl)[:-](?:\d+[:-])?|\d+[:-])[ \t]*(?:#|\/\/)/

/** Finds a setting that is commented out, although the line does not start like a comment. */
export function findCommentInGrep(written: readonly Written[], code: string): ConfigError | undefined {
  const lines = code.split('\n')
  const entries = written.flatMap((one) => one.entries)
  const entry = entries.find(({ line }) => COMMENT_IN_GREP.test(lines[line - 1] ?? ''))
  return entry && { code: 'grep', line: entry.line }
}

/** As in redis.conf and HOCON. */
const INCLUDE = /^[ \t]*include[ \t]+[^\s=:]/

/** An included file is harmless only if every setting is given after it. */
export function findInclude(
  systems: readonly System[],
  written: readonly Written[],
  lines: readonly string[],
): readonly ConfigError[] {
  const line = lines.findLastIndex((one) => INCLUDE.test(one)) + 1
  const later = written.filter(({ entries }) =>
    entries.some((one) => one.line > line || one.spelling?.name.startsWith('-')),
  )
  const isAffected = systems
    .filter((system) => system.id === 'redis' || isAkkaOrPekko(system))
    .some(({ settings }) => settings.some((setting) => later.every((one) => one.setting !== setting)))
  return line > 0 && isAffected ? [{ code: 'include', line }] : []
}

/** A file or folder that could not be read. Keys and certificates have no settings. */
const DENIED = /^(?:cat|grep|head|tail): '?(.+?)'?(?<!\.(?:pem|key|crt)'?): Permission denied/
const PRINTS = /\b(?:cat|grep|head|tail) /
/** A configuration file in a Kubernetes Secret. Credentials and Alertmanager's file have no gossip settings. */
const ENCODED_FILE = new RegExp(
  String.raw`^\s+(?!alertmanager|key|cred|service.account)[\w.-]+${CONFIG_EXTENSION}: ["']?[A-Za-z\d+/]{20,}=*["']?\s*$`,
)
/** Consul's whole configuration, from a variable, whose name is captured, or from an expression. */
const LOCAL_CONFIG = /CONSUL_LOCAL_CONFIG["']? ?[=:] ?["']?(?:\$\{?|\{\{ ?)(\w+)?/
const FLAGS_VARIABLE = /\$\{?(\w{0,50}(?:FLAGS|ARGS|OPTS|OPTIONS))\b/
/** By the systems' ids, the programs that take gossip settings as flags. */
const PROGRAMS: Readonly<Record<string, RegExp>> = {
  redis: /(?:redis|valkey)-server /,
  alertmanager: /alertmanager /,
  loki: /(?:loki|mimir) /,
  tempo: /tempo /,
}

/** Finds a line that stands for settings which are not in the text. A Secret or a variable of flags counts only if the text shows no setting. */
export function findHidden(
  systems: readonly System[],
  written: readonly Written[],
  original: string,
  input: string,
): readonly ConfigError[] {
  const code = withExpressions(original)
  const lines = code.split('\n')
  const isUndefined = (name: string | undefined, line: number): boolean => {
    const definition = new RegExp(String.raw`(?<![{$\w])${name}\b`)
    // A line that only passes the variable on does not define it.
    const defines = (text: string, index: number): boolean =>
      index !== line - 1 && definition.test(text) && LOCAL_CONFIG.exec(text)?.[1] !== name
    return name !== undefined && !lines.some(defines)
  }
  /** Whether a later command prints the file, as with sudo. Only the input still has the commands. */
  function isPrintedLater(file: string): boolean {
    const given = input.split('\n')
    const denial = given.findLastIndex((text) => text.includes(file) && text.includes(': Permission denied'))
    return given.slice(denial + 1).some((text) => PRINTS.test(text) && text.includes(file))
  }
  function hidesSettings(text: string, index: number): boolean {
    const [, file] = DENIED.exec(text) ?? []
    if (file) return !isPrintedLater(file)
    const [localConfig, variable] = LOCAL_CONFIG.exec(text) ?? []
    if (localConfig) return variable === undefined || isUndefined(variable, index + 1)
    return written.length === 0 && ENCODED_FILE.test(text)
  }
  const hidesFlags = ({ text, line }: Command): boolean =>
    systems.some(({ id }) => PROGRAMS[id]?.test(text)) && isUndefined(FLAGS_VARIABLE.exec(text)?.[1], line)
  const line =
    lines.findIndex(hidesSettings) + 1 || (written.length === 0 && commandsIn(code).find(hidesFlags)?.line)
  return line ? [{ code: 'hidden', line }] : []
}

/** As in Compose, `docker run` and Kubernetes. */
const ENV_FILE = /(?:\benv_file|\benvFrom):(?! *\[ *\])|--env-file\b/
const BITNAMI_REDIS = /bitnami\w*\/(?:redis|valkey)/

/** Bitnami's images take Redis's timeout from a variable, so a file of variables may set it unless the text does. */
export function findEnvFile(
  systems: readonly System[],
  written: readonly Written[],
  lines: readonly string[],
): readonly ConfigError[] {
  const line =
    lines.findIndex((one, index) => ENV_FILE.test(one) && BITNAMI_REDIS.test(blockAround(lines, index))) + 1
  const isAffected =
    systems.some(({ id }) => id === 'redis') && written.every(({ system }) => system.id !== 'redis')
  return line > 0 && isAffected ? [{ code: 'include', line }] : []
}

/** Returns the service or the container that a line belongs to, by its indentation. */
function blockAround(lines: readonly string[], index: number): string {
  const indent = lines[index]?.search(/\S/) ?? 0
  const isOutside = (line: string): boolean => line.trim() !== '' && line.search(/\S/) < indent
  const start = lines.findLastIndex((line, at) => at < index && isOutside(line))
  const end = lines.findIndex((line, at) => at > index && isOutside(line))
  return lines.slice(Math.max(0, start), end < 0 ? undefined : end).join('\n')
}

const OFFICIAL_IMAGE = /^(?:docker\.io\/)?(?:library\/)?(?:redis|valkey\/valkey|cassandra)(?:[:@]|$)/

/** Unlike Bitnami's, the official images take no timeout from a variable. A script of the user's own may. */
export function findIgnoredVariable(
  written: readonly Written[],
  entries: readonly Entry[],
): readonly ConfigError[] {
  const ignoresVariables = (own: Container): boolean =>
    OFFICIAL_IMAGE.test(textOf(own, 'image')) &&
    !textOf(own, 'build', 'entrypoint') &&
    !/sh\b/.test(textOf(own, 'command', 'args'))
  const official = containersIn(entries).filter(ignoresVariables).flat()
  const isIgnored = ({ spelling, line }: Entry): boolean =>
    /^[A-Z_]+$/.test(spelling?.name ?? '') && official.some((entry) => covers(entry, line))
  const [first] = written.find((one) => one.entries.every(isIgnored))?.entries ?? []
  return first ? [{ code: 'official-image', line: first.line }] : []
}

/** Valkey's own operator writes its timeout after the user's settings. */
const VALKEY_OPERATOR = /^apiVersion: ["']?valkey\.io\//

export function findOperator(lines: readonly string[]): readonly ConfigError[] {
  const line = lines.findIndex((one) => VALKEY_OPERATOR.test(one)) + 1
  return line > 0 ? [{ code: 'operator', line }] : []
}

const DETECTOR_CLASS = { key: 'implementation-class' }
const PHI_DETECTOR = /\b(akka|pekko)\.remote\.PhiAccrualFailureDetector\b/i

/** Akka and Pekko can replace φ accrual with another class, which the simulator does not model. */
export function findOtherDetector(
  systems: readonly System[],
  entries: readonly Entry[],
  code: string,
  wrapper: string,
): readonly ConfigError[] {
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
