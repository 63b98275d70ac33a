/**
 * Finds a node that a setting does not reach. The advisor gives all nodes the same settings, but a flag or a variable
 * belongs to one container or command, and a redis.conf or cassandra.yaml to one node.
 */
import { withExpressions } from './clean.ts'
import type { Entry } from './entries.ts'
import { entriesWithValue, isInFile, type Written } from './precedence.ts'
import type { ConfigError } from './problems.ts'

/** Matches a container's image, or a command's program, before one of the program's usual first flags. */
const startOf = (program: string, flags: string): RegExp =>
  new RegExp(String.raw`^\S{0,200}\b${program}(?:[:@]\S+)?(?: |$)|\b${program}(?:[:@]\S{1,200})? --?${flags}`)

const REDIS = new RegExp(
  [
    /NAME.{0,2000}--cluster-(?:enabled|node-timeout)\b/,
    // A file or a variable may switch cluster mode on.
    /(?:NAME-server|^\S{0,200}NAME(?::\S+)?) (?!.{0,200}sentinel)(?:\$|\S{1,200}\.conf\b)/,
    /(?:REDIS|VALKEY)_NODES\b/, // Bitnami's images
  ]
    .map(({ source }) => source.replaceAll('NAME', '(?:redis|valkey)'))
    .join('|'),
)
const JVM = /(?:\bjava |JAVA_\w+[ =]).{0,2000}-D(?:akka|pekko)\./

/** By the systems' ids, what tells a node from a client or a server without cluster mode. */
const NODES: Readonly<Record<string, RegExp>> = {
  consul: /\bconsul\b.{0,200} agent\b/,
  'consul-wan': /\bconsul\b.{0,200} agent\b.{0,2000}-server\b/,
  loki: startOf('(?:loki|mimir)', '(?:config|target|memberlist)'),
  alertmanager: startOf('alertmanager', '(?:config|cluster|storage|web)'),
  cassandra: /\bCASSANDRA_(?:SEEDS|CLUSTER_NAME)\b/,
  redis: REDIS,
  akka: JVM,
  pekko: JVM,
}

/** A line that each node's file has once, in the systems whose nodes read a single file. */
const FILE_SIGNS: Readonly<Record<string, RegExp>> = {
  redis: /^\s*cluster-enabled yes\b/,
  cassandra: /^\s*cluster_name:/,
}

interface Source {
  /** The text with its templates. */
  readonly original: string
  readonly entries: readonly Entry[]
  /** The part of the text that each line belongs to. */
  readonly parts: readonly number[]
}

export function findNodeWithout(written: readonly Written[], source: Source): readonly ConfigError[] {
  const code = withExpressions(source.original)
  const containers = containersIn(source.entries)
  const commands = commandsIn(code)
  for (const one of written) {
    const { system, setting } = one
    const pattern = NODES[system.id]
    if (!pattern) continue
    const lines = entriesWithValue(one).map(({ line }) => line)
    const key = new RegExp(setting.key.replace(/[_-]/g, '[._-]?'), 'i')
    const nodes = containers.filter(
      (own) => pattern.test(textOf(own, LAUNCH_KEYS)) || key.test(textOf(own, VARIABLE_KEYS)),
    )
    // One container's script may start several nodes too.
    const script = containers.flat().find((entry) => lines.some((line) => covers(entry, line)))
    const inScope = script ? commands.filter(({ line }) => covers(script, line)) : commands
    const line =
      containerWithout(lines, nodes, source.entries) ??
      commandWithout(lines, inScope, pattern, key) ??
      fileWithout(one, code, source.parts)
    if (line) return [{ code: 'some-nodes', line, otherLine: lines[0] ?? line, system, setting }]
  }
  return []
}

/** The entries of a service in Compose or of a container in Kubernetes. The first is the mapping itself. */
type Container = readonly [Entry, ...Entry[]]

const isUnder = (path: string, parent: string): boolean => `${path}.`.startsWith(`${parent}.`)

function containersIn(entries: readonly Entry[]): Container[] {
  const containers: [Entry, ...Entry[]][] = []
  let current: [Entry, ...Entry[]] | undefined
  for (const entry of entries) {
    const { path, within = '', mapping } = entry
    const isService = mapping?.keys.length === 2 && path === `services.${mapping.keys[1]}`
    const isListed = mapping?.keys.length === 0 && /(?:^|\.)containers$/.test(path)
    if (isService || isListed) {
      current = [entry]
      containers.push(current)
    } else if (current && (isUnder(path, current[0].path) || isUnder(within, current[0].path)))
      current.push(entry)
    else current = undefined
  }
  // A service that extends another inherits what it does not replace.
  return containers.filter(
    (own) => valuesOf(own, 'extends').length === 0 || valuesOf(own, 'command').length > 0,
  )
}

/** Returns the values under one of a container's keys, each after the rest of its path. */
function valuesOf([root, ...entries]: Container, key: string): string[] {
  const parent = `${root.path}.${key}`
  return entries.flatMap(({ path, text }) =>
    isUnder(path, parent) ? `${path.slice(parent.length + 1)} ${text}` : [],
  )
}

const VARIABLE_KEYS = ['environment', 'env']
/** In this order, a container reads like a command line with its image as the program. */
const LAUNCH_KEYS = ['image', 'entrypoint', 'command', 'args', ...VARIABLE_KEYS]

const textOf = (container: Container, keys: readonly string[]): string =>
  oneLine(keys.flatMap((key) => valuesOf(container, key)).join(' '))

const covers = ({ text, line, lastLine = line }: Entry, at: number): boolean =>
  text !== '' && line <= at && at <= lastLine

const oneLine = (text: string): string => text.replace(/[\s\\"',[\]]+/g, ' ').trim()

/** Returns the line of a node that has none of the setting's `lines`, unless one of them is in a file that all may read. */
function containerWithout(
  lines: readonly number[],
  nodes: readonly Container[],
  entries: readonly Entry[],
): number | undefined {
  // Compose ignores its `x-` keys, which hold anchors.
  const own = new Set([...nodes.flat(), ...entries.filter(({ path }) => path.startsWith('x-'))])
  const isShared = lines.some((line) => {
    const holders = entries.filter((entry) => covers(entry, line))
    return holders.length === 0 || holders.some((entry) => !own.has(entry))
  })
  if (isShared) return undefined
  return nodes.find((node) => !node.some((entry) => lines.some((line) => covers(entry, line))))?.[0].line
}

interface Command {
  readonly text: string
  readonly line: number
  readonly lastLine: number
}

/** A line goes on after a backslash, and before a flag, as in a list of arguments. */
const END_OF_COMMAND = /(?<!\\)\n(?![ \t]*(?:- +)?["']?--?[a-z])|(?<=\s)&&?|&&|;/gi

/** Splits a script, a unit file or a list of processes into commands. They need not be valid in a shell. */
function commandsIn(code: string): Command[] {
  let [start, line] = [0, 1]
  return [...`${code}\n`.matchAll(END_OF_COMMAND)].map(({ 0: end, index }) => {
    const text = code.slice(start, index)
    const command = { text: oneLine(text), line, lastLine: line + text.split('\n').length - 1 }
    start = index + end.length
    line = command.lastLine + Number(end === '\n')
    return command
  })
}

const ASSIGNMENT = /^(?:(?:export|local|readonly|ENV) )?(\w+)\+?=/

/** Like `containerWithout`. A command gets the setting as its own argument, or through a variable. */
function commandWithout(
  lines: readonly number[],
  commands: readonly Command[],
  pattern: RegExp,
  key: RegExp,
): number | undefined {
  const variables = new Set<string>()
  const hasSetting = ({ text }: Command): boolean =>
    key.test(text) || (text.match(/(?<=\$\{?)\w+/g) ?? []).some((name) => variables.has(name))
  const own: Command[] = []
  const nodes: Command[] = []
  for (const command of commands) {
    const [, name] = ASSIGNMENT.exec(command.text) ?? []
    if (name && name !== 'ExecStart') {
      if (hasSetting(command)) variables.add(name)
      own.push(command)
    } else if (/^(?:echo|printf) [^>|]*$/.test(command.text)) own.push(command)
    else if (pattern.test(command.text)) nodes.push(command)
  }
  const isShared = lines.some((line) =>
    [...own, ...nodes].every((command) => line < command.line || line > command.lastLine),
  )
  // A variable that no command names is in the environment of all.
  return isShared || !nodes.some(hasSetting) ? undefined : nodes.find((node) => !hasSetting(node))?.line
}

function fileWithout(written: Written, code: string, parts: readonly number[]): number | undefined {
  const sign = FILE_SIGNS[written.system.id]
  const { entries } = written
  if (!sign || !entries.every(isInFile)) return undefined
  const signs = code.split('\n').flatMap((text, index) => (sign.test(text) ? index + 1 : []))
  const partOf = (line: number): number | undefined => parts[line - 1]
  // A part may be less than a file, so the count decides.
  if (new Set(signs.map(partOf)).size <= entries.length) return undefined
  return signs.find((line) => entries.every((entry) => partOf(entry.line) !== partOf(line)))
}
