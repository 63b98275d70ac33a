/** Tells apart the files that one text holds: pasted in a row, written by a script, or embedded in YAML. */
import type { System } from '../advisor/systems.ts'
import { PROMPT } from './clean.ts'
import type { Entry } from './entries.ts'
import { CONFIG_EXTENSION, covers } from './launches.ts'
import { grafanaOwnerOf } from './products.ts'
import { isAkkaOrPekko } from './syntaxes.ts'

/**
 * The start or end of a pasted file, a YAML document or string, a heredoc, or a branch of a template or a script.
 * Where several nodes' files follow each other, each has a `port`, a `cluster_name`, a `data_dir` or a heading such as `# node2`.
 */
const BOUNDARY =
  /^\s*(```|\$ |==> |---|port \d|cluster_name:|"?data_dir\b|#+ (node|host|server)[ -]?\d+\W*$|#+ \S{1,200}\.(conf|ya?ml)\W*$|(else|elif|fi)\b)|[|>][-+]?\s*$|<<|\{%|%\{|<%(?!=)|\{\{-? *(if|else|end)\b/

const COMMAND = new RegExp(`${PROMPT}(.*)`)

/** Divides a text into parts that may belong to different files, and returns each line's part. */
export function partsOf(input: string, systems: readonly System[], entries: readonly Entry[]): number[] {
  const signs = systems.map((system) => parsedSignsOf(system, entries))
  const repeated = new Set(signs.filter(({ length }) => length > 1).flat())
  let part = 0
  return linesOf(input).map((line, index) =>
    BOUNDARY.test(line) || COMMAND.test(line) || repeated.has(index + 1) ? ++part : part,
  )
}

const FILE_NAME = String.raw`\S{1,200}${CONFIG_EXTENSION}\b`
/** A quoted pattern, a variable, a redirection and the rest of a pipeline name no second file. */
const NO_FILES = /'[^']*'|"[^"]*"|\$\{\w+\}|(?:\d?>|\|).*/g
/** A wildcard in the last argument, a recursive search, or a second file. */
const SEVERAL_FILES = new RegExp(
  String.raw`^(?:cat|grep)\b.*(?:[*?[{]\S*\s*$|\s-\w{0,9}[rR]| ${FILE_NAME} ${FILE_NAME})`,
)

/** Returns for each line whether the command above it printed several files. Any such line may begin another file. */
export function joinedLinesOf(input: string): boolean[] {
  let isJoined = false
  return linesOf(input).map((line) => {
    const [, command] = COMMAND.exec(line.slice(0, 1000)) ?? []
    if (command !== undefined) isJoined = SEVERAL_FILES.test(command.replace(NO_FILES, ''))
    return isJoined
  })
}

const linesOf = (input: string): string[] => input.split(/\r\n?|\n/)

/** grep puts the file's name before each line, and a parallel shell the host's. */
const PREFIX = /^(?!\d+:)([\w./-]{1,200}):(?:\d+:)? ?(?=cluster[-_]|phi_convict)/

const SIGNS: Readonly<Record<string, RegExp>> = {
  consul: /(?:^|[{,])\s{0,200}"?data_dir"?\s*[=:](?!.*nomad)/,
  redis: /^\s*(?:(?:echo|printf) .*(?<!-))?cluster-enabled yes\b/,
  cassandra: /^\s*cluster_name:/,
}

/** Returns the numbers of the lines that each node's own configuration has once. */
export function signsOf(system: System, code: string, entries: readonly Entry[]): number[] {
  const sign = SIGNS[system.id]
  if (!sign) return parsedSignsOf(system, entries)
  return linesOf(code).flatMap((line, index) => (sign.test(line.replace(PREFIX, '')) ? index + 1 : []))
}

/**
 * Like `signsOf`, for keys that count only at the top level of a file. Nested, they belong to a Helm chart or to one of
 * several clusters.
 */
function parsedSignsOf(system: System, entries: readonly Entry[]): number[] {
  if (isAkkaOrPekko(system))
    return entries
      .filter(({ path, text }) => path === `${system.id}.actor.provider` && /cluster/i.test(text))
      .map(({ line }) => line)
  if (system.id !== 'loki' && system.id !== 'tempo') return []
  const starts = new Set<number>()
  let block: Entry | undefined
  for (const entry of entries) {
    if (entry.path === 'memberlist') block = entry
    if (!block || entry.path !== 'memberlist.join_members') continue
    if ((grafanaOwnerOf(entry) ?? system.id) === system.id) starts.add(block.line)
  }
  return [...starts]
}

const TARGET = /(?:\s>>? ?|\btee (?:-a )?)["']?([^\s"']+)/
const HEREDOC = /<<-? ?["']?(\w+)/
/** Any command ends the file above it, but only some name the next one. */
const HEADING = new RegExp(
  String.raw`^==> (\S+)|^#+ (${FILE_NAME})|${PROMPT}(?:(?:cat|less|more) (\S+)\s*$)?`,
)

const targetOf = (line: string): string | undefined => TARGET.exec(line)?.[1]

/** Returns the file that a line names as its own: the one that a script writes it to, or that grep found it in. */
export const ownFileOf = (line: string): string | undefined => targetOf(line) ?? PREFIX.exec(line)?.[1]

/** Returns the path of each line's file, if a redirection, a heredoc or a heading gives it. */
export function pathsOf(input: string): (string | undefined)[] {
  let heading: string | undefined
  let heredoc: { readonly end: string; readonly target?: string } | undefined
  return linesOf(input).map((line) => {
    const [, end] = HEREDOC.exec(line) ?? []
    if (end) heredoc = { end, target: targetOf(line) }
    else if (line.trim() === heredoc?.end) heredoc = undefined
    if (heredoc) return heredoc.target
    const match = HEADING.exec(line)
    if (match) heading = match.slice(1).find(Boolean)
    return targetOf(line) ?? heading
  })
}

/** Returns `code` without the files that were pasted around its Compose file. Every line keeps its number. */
export function composeFileIn(input: string, code: string): string {
  const lines = linesOf(code)
  const at = lines.findIndex((line) => line.startsWith('services:'))
  if (at < 0) return ''
  const starts = linesOf(input).map((line) => HEADING.test(line) || line.startsWith('```'))
  const [from, to] = [starts.lastIndexOf(true, at), [...starts, true].indexOf(true, at)]
  return lines.map((line, index) => (from < index && index < to ? line : '')).join('\n')
}

/** Returns the name of the Compose config, ConfigMap or Secret that holds a line. */
export function resourceAt(line: number, entries: readonly Entry[]): string | undefined {
  const holder = entries.find((entry) => covers(entry, line))
  const [section, name] = holder?.mapping?.keys ?? []
  if (section === 'configs') return name
  if (section !== 'data' && section !== 'stringData') return undefined
  return entries.find(
    ({ path, document, within }) => path === 'metadata.name' && document === holder?.document && !within,
  )?.text
}
