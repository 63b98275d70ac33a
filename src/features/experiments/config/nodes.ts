/**
 * Finds a node that a setting does not reach. The advisor gives all nodes the same settings, but a flag or a variable
 * belongs to one container or command, and a file may belong to one node.
 */
import { PLACEHOLDER, withExpressions } from './clean.ts'
import type { Entry } from './entries.ts'
import { composeFileIn, ownFileOf, pathsOf, resourceAt, signsOf } from './files.ts'
import {
  type Command,
  type Container,
  commandLineOf,
  commandsIn,
  containersIn,
  covers,
  mountsOf,
  pathsGivenTo,
  textOf,
} from './launches.ts'
import { parseOutline } from './parse.ts'
import { entriesWithValue, isInFile, type Written } from './precedence.ts'
import type { ConfigError } from './problems.ts'
import { type Paths, readersOf, withCopies } from './readers.ts'
import { PRINTERS } from './scripts.ts'
import { anySpellingOf } from './syntaxes.ts'

/** The program's image runs no other command, or the program has one of its own flags after it. */
function startsOf(program: string): RegExp[] {
  const name = String.raw`\b${program}(?:[:@]\S{1,200})?`
  return [
    // What follows a container's image is a flag or a variable.
    String.raw`^\S{0,200}${name}(?:$| (?:-|[A-Z]|name ))`,
    `^(?=.*docker run ).*${name}$`,
    String.raw`${name} --?(?:target\b|(?:config|cluster|memberlist|storage|web)\.)`,
  ].map((source) => new RegExp(source))
}

const CLUSTER_MODE = /--cluster-enabled[ =]yes\b|\bbitnami\w{0,20}\/(?:redis|valkey)-cluster\b/

const JVM = [/^(?=.*-D(?:akka|pekko)\.).*(?:\bjava |JAVA_\w{1,30}[ =])/]

/** By the systems' ids, the command lines that start a node. */
const NODES: Readonly<Record<string, readonly RegExp[]>> = {
  consul: [/\bconsul\S{0,100} agent\b/],
  'consul-wan': [/^(?=.* -server\b).*\bconsul\S{0,100} agent\b/],
  loki: [...startsOf('(?:loki|mimir)'), /^(?!\S*tempo)(?=.* -target=).* -config\.file\b/],
  tempo: startsOf('tempo'),
  alertmanager: startsOf('alertmanager'),
  cassandra: [...startsOf('cassandra'), /\bcassandra -f\b/],
  redis: [
    CLUSTER_MODE,
    /^(?=.*(?:redis|valkey)).*--cluster-node-timeout\b/,
    // A file or a variable may switch cluster mode on.
    /(?:(?:redis|valkey)-server|^\S{0,200}(?:redis|valkey)(?::\S{1,200})?) (?:\$|\S{1,200}\.conf\b)/,
  ],
  akka: JVM,
  pekko: JVM,
}
/** Clients, tools, and servers that join no cluster. A node's script may call its client too. */
const NO_NODE =
  /^(?!.*-server ).*-cli |\b(?:cqlsh|nodetool|sentinel)\b|--version\b|-verify-config\b|-target=(?:continuous-test|tokengen)\b|--cluster-enabled[ =]no\b/
/** These commands only name a program. A Dockerfile's ENTRYPOINT and CMD together start a single node. */
const NO_START = new RegExp(
  `^(?:sudo )?(?:${PRINTERS}|cp|mv|ln|install|chmod|pkill|pgrep|killall|helm|docker pull|ENTRYPOINT|CMD) `,
)
/** If Loki or Mimir are given this flag, their components without it take no part in the gossip. */
const JOIN = /-memberlist\.join\b/
/** These images also run clients and scripts, so two of their containers need not both be nodes. */
const STOCK_IMAGE = new RegExp(`redis|valkey|consul|cassandra|loki|mimir|alertmanager|${PLACEHOLDER}`)

interface Source {
  /** The text as it was given, with its headings. */
  readonly input: string
  /** The text with its templates. */
  readonly original: string
  /** The text without its templates and comments. */
  readonly code: string
  readonly entries: readonly Entry[]
  /** The part of the text that each line belongs to. */
  readonly parts: readonly number[]
}

interface Search {
  /** Matches the setting's name. Two values are a conflict, so wherever the name stands, it has the value in force. */
  readonly key: RegExp
  /** The lines that set it. If there are many, `findByName` keeps only the last ones. */
  readonly lines: readonly number[]
  readonly startsNode: (commandLine: string) => boolean
  /** Whether it is a node whatever its file says. A Redis that reads another file may be a cache. */
  readonly isSurelyNode: (commandLine: string) => boolean
  /** Returns the paths of a line's file and of its copies. */
  readonly pathsAt: (line: number) => Paths
}

export function findNodeWithout(written: readonly Written[], source: Source): readonly ConfigError[] {
  const code = withExpressions(source.original)
  const hasContainers = containersIn(source.entries).length > 0
  const entries = hasContainers ? source.entries : parseOutline(composeFileIn(source.input, source.code))
  const containers = containersIn(entries)
  const commands = commandsIn(code)
  const paths = pathsOf(source.input)
  const pathsAt = (line: number): Paths => withCopies(paths[line - 1], commands)
  for (const one of written) {
    const { system, setting } = one
    const lines = entriesWithValue(one).map(({ line }) => line)
    const needsJoin = system.id === 'loki' && JOIN.test(code)
    const starts = needsJoin ? [JOIN] : (NODES[system.id] ?? [])
    const search: Search = {
      key: new RegExp(anySpellingOf(setting.key), 'i'),
      lines,
      startsNode: (text) => starts.some((start) => start.test(text)) && !NO_NODE.test(text),
      isSurelyNode: (text) => system.id !== 'redis' || CLUSTER_MODE.test(text),
      pathsAt,
    }
    // One container's script may start several nodes too.
    const script = containers.flat().find((entry) => lines.some((line) => covers(entry, line)))
    const line =
      containerWithout(search, containers, entries) ??
      commandWithout(search, script ? commands.filter(({ line }) => covers(script, line)) : commands) ??
      fileWithout(search, one, code, source) ??
      roleWithout(one, source.entries) ??
      (system.id === 'loki' ? componentWithout(search, source.entries) : undefined)
    if (line) return [{ code: 'some-nodes', line, otherLine: lines[0] ?? line, system, setting }]
  }
  return []
}

function nodesAmong(containers: readonly Container[], { key, startsNode }: Search): Container[] {
  const flag = new RegExp(String.raw`(?:^| )-[\w.-]{0,100}${key.source}`, 'i')
  const isGiven = (own: Container): boolean =>
    key.test(textOf(own, 'environment', 'env')) || flag.test(textOf(own, 'command', 'args'))
  const imageOf = (own: Container): string => textOf(own, 'image', 'build')
  const images = containers.filter(isGiven).map(imageOf)
  const custom = new Set(images.filter((image) => image !== '' && !STOCK_IMAGE.test(image)))
  return containers.filter((own) => {
    const text = commandLineOf(own)
    return isGiven(own) || startsNode(text) || (custom.has(imageOf(own)) && !NO_NODE.test(text))
  })
}

/** Returns the line of a node that neither has the setting nor reads a file with it. */
function containerWithout(
  search: Search,
  containers: readonly Container[],
  entries: readonly Entry[],
): number | undefined {
  const nodes = nodesAmong(containers, search)
  // Compose ignores its `x-` keys, which hold anchors.
  const anchored = entries.filter(({ path, within = '' }) => path.startsWith('x-') || within.startsWith('x-'))
  const own = new Set([...nodes.flat(), ...anchored])
  const shared = search.lines.filter((line) => {
    const holders = entries.filter((entry) => covers(entry, line))
    return holders.length === 0 || holders.some((entry) => !own.has(entry))
  })
  const reads = readersOf(
    shared.map((line) => {
      const resource = resourceAt(line, entries)
      return resource ? [resource] : search.pathsAt(line)
    }),
    nodes.map((node) => (search.isSurelyNode(commandLineOf(node)) ? mountsOf(node, entries) : undefined)),
  )
  const hasSetting = (node: Container): boolean =>
    node.some(({ path, text }) => search.key.test(`${path} ${text}`))
  return nodes.find((node, index) => !hasSetting(node) && !reads[index])?.[0].line
}

const ASSIGNMENT = /^(?:(?:export|local|readonly|ENV) )?(?!ExecStart)(\w+)\+?=/

/** Like `containerWithout`. A command gets the setting as its own argument, or through a variable. */
function commandWithout(
  { key, lines, startsNode, isSurelyNode, pathsAt }: Search,
  commands: readonly Command[],
): number | undefined {
  const variables = new Set<string>()
  const hasSetting = ({ text }: Command): boolean =>
    key.test(text) || (text.match(/(?<=\$\{?)\w+/g) ?? []).some((name) => variables.has(name))
  const nodes: Command[] = []
  /** The assignments and messages, which give the setting to no node by themselves. */
  const inert: Command[] = []
  for (const command of commands) {
    const { text } = command
    const [, name] = ASSIGNMENT.exec(text) ?? []
    if (name && hasSetting(command)) variables.add(name)
    if (name || (NO_START.test(text) && !/[>|]|<</.test(text))) inert.push(command)
    else if (startsNode(text) && !NO_START.test(text)) nodes.push(command)
  }
  const shared = lines.filter((at) =>
    [...inert, ...nodes].every(({ line, lastLine }) => at < line || at > lastLine),
  )
  // A variable that no command names is in the environment of all.
  if (shared.length === 0 && !nodes.some(hasSetting)) return undefined
  const reads = readersOf(
    shared.map(pathsAt),
    nodes.map((node) => (isSurelyNode(node.text) ? pathsGivenTo(node) : undefined)),
  )
  return nodes.find((node, index) => !hasSetting(node) && !reads[index])?.line
}

function fileWithout(
  { key }: Search,
  { system, entries }: Written,
  code: string,
  source: Source,
): number | undefined {
  const lines = code.split('\n')
  const ownFileAt = (line: number): string | undefined => ownFileOf(lines[line - 1] ?? '')
  if (!entries.every((entry) => isInFile(entry) || ownFileAt(entry.line))) return undefined
  const fileAt = (line: number): string | number | undefined => ownFileAt(line) ?? source.parts[line - 1]
  const signs = signsOf(system, code, source.entries)
  // `findByName` may have left lines out, but a parser finds them all.
  const settings = entries.some(({ spelling }) => spelling)
    ? lines.flatMap((text, index) => (key.test(text) ? index + 1 : []))
    : entries.map(({ line }) => line)
  // A file's sign and its setting may fall into different parts. So a file lacks the setting only if there are more files.
  if (new Set(signs.map(fileAt)).size <= settings.length) return undefined
  const served = new Set(settings.map(fileAt))
  return signs.find((line) => !served.has(fileAt(line)))
}

/** Consul's Helm chart configures its servers and its clients separately. */
function roleWithout({ system, entries: own }: Written, entries: readonly Entry[]): number | undefined {
  const roles = ['server', 'client']
  const served = roles.filter((role) => own.some(({ within }) => within === `${role}.extraConfig`))
  if (system.id !== 'consul' || served.length !== 1) return undefined
  const other = roles.find((role) => role !== served[0])
  return entries.find(({ path, text }) => path === `${other}.enabled` && text === 'true')?.line
}

const EXTRA_ARGS = /^(?:loki\.|mimir[\w-]*\.)?(\w+)\.extraArgs\b/
/** The components of Loki's and Mimir's charts that take part in the gossip. */
const COMPONENT =
  /^(?:loki\.|mimir[\w-]*\.)?(singleBinary|read|write|backend|distributor|ingester|querier|ruler|store_gateway)\.replicas$/

/** Grafana's Helm charts give flags to each component separately, except under `global`. */
function componentWithout({ lines }: Search, entries: readonly Entry[]): number | undefined {
  // A flag in an anchor has several holders. A setting outside `extraArgs` reaches all components, as a global flag does.
  const served = lines.flatMap((line) => {
    const holders = entries.filter((entry) => covers(entry, line))
    const names = holders.flatMap(({ path }) => EXTRA_ARGS.exec(path)?.[1] ?? [])
    return names.length > 0 ? names : 'global'
  })
  if (served.includes('global') || served.includes('defaults')) return undefined
  const switchedOff = new Set(entries.filter(({ text }) => text === 'false').map(({ path }) => path))
  return entries.find(({ path, text }) => {
    const [, name] = COMPONENT.exec(path) ?? []
    if (name === undefined || served.includes(name)) return false
    return Number(text) > 0 && !switchedOff.has(path.replace(/replicas$/, 'enabled'))
  })?.line
}
