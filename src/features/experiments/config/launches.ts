/** Lists what a text starts: the containers of Compose or Kubernetes, and the commands of a script or a unit file. */
import { PLACEHOLDER } from './clean.ts'
import type { Entry } from './entries.ts'

/** The entries of a service in Compose or of a container in Kubernetes. The first is the mapping itself. */
export type Container = readonly [Entry, ...Entry[]]

const isUnder = (path: string, parent: string): boolean => `${path}.`.startsWith(`${parent}.`)
/** Spells a list of arguments and a quoted command line alike. */
const oneLine = (text: string): string => text.replace(/[\s\\"',[\]]+/g, ' ').trim()

/** Whether a line is part of an entry's value. */
export const covers = ({ text, line, lastLine = line }: Entry, at: number): boolean =>
  text !== '' && line <= at && at <= lastLine

export function containersIn(entries: readonly Entry[]): Container[] {
  const containers: Container[] = []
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
  return containers.filter((own) => !textOf(own, 'extends') || textOf(own, 'command'))
}

/** Returns what a container has under these keys as one line. A nested value follows the rest of its path. */
export function textOf([root, ...entries]: Container, ...keys: readonly string[]): string {
  const values = keys.flatMap((key) => {
    const parent = `${root.path}.${key}`
    const own = entries.filter(({ path }) => isUnder(path, parent))
    return own.map(({ path, text }) => `${path.slice(parent.length + 1)} ${text}`)
  })
  return oneLine(values.join(' '))
}

/** Spells a container as a command line, with its image as the program. */
export const commandLineOf = (container: Container): string =>
  textOf(container, 'image', 'entrypoint', 'command', 'args', 'environment', 'env')

const POD_SOURCE = /\.volumes\.(?:.*\.)?(?:configMap\.name|secret\.name|secret\.secretName)$/
const SERVICE_SOURCE = /\.(?:configs|volumes)(?:\.source)?$/
const FILE = /\w\.\w{3,}$/
export const CONFIG_EXTENSION = String.raw`\.(?:conf|ya?ml|hcl|json)`
const CONFIG_FILE = new RegExp(`${CONFIG_EXTENSION}$`)
const DATA_FOLDER = /(?:data|logs?)$|^\/var\/lib\/|^\/(?:loki|tempo|alertmanager)$/
/** These are followed by a path that may hold configuration. `source` and `src` are keys of Docker's `--mount`. */
const PATH_FLAG = /^(?:-v|--volume|source|src|--?config\S*)$/

/** Returns what a mount may supply. Of a folder, that is only the configuration that the command line names in it, if any. */
function sourcesOf(mount: string, words: readonly string[]): string[] {
  const [source = '', target] = mount.split(':').map((path) => path.replace(/(?<=.)\/$/, ''))
  // Consul's image reads this folder whatever its arguments are.
  if (target === undefined || FILE.test(source) || target === '/consul/config') return [source]
  const named = words.filter(
    (word, index) =>
      `${word}/`.startsWith(`${target}/`) &&
      (CONFIG_FILE.test(word) || PATH_FLAG.test(words[index - 1] ?? '')),
  )
  if (named.length > 0) return named.map((path) => source + path.slice(target.length))
  // The images of Redis and Valkey start in /data.
  const relative = target === '/data' ? words.filter((word) => /^[\w.-]+\.conf$/.test(word)) : []
  return DATA_FOLDER.test(target) ? relative.map((name) => `${source}/${name}`) : [source]
}

const wordsOf = (commandLine: string): string[] => commandLine.split(/\/?(?:[ =]|$)/)

/** Returns the files and folders that a container mounts, or undefined if it may have any file. */
export function mountsOf(container: Container, entries: readonly Entry[]): string[] | undefined {
  const [root] = container
  const mounts = root.path.startsWith('services.')
    ? container.filter(({ path, text }) => text !== '' && SERVICE_SOURCE.test(path))
    : entries.filter(({ path, document }) => document === root.document && POD_SOURCE.test(`.${path}`))
  const isUnknown = mounts.some(({ text }) => text.includes(PLACEHOLDER) || text.includes('$'))
  if (isUnknown || textOf(container, 'extends', 'volumes_from')) return undefined
  const words = wordsOf(commandLineOf(container))
  return mounts.flatMap(({ text }) => sourcesOf(text, words))
}

/** Like `mountsOf`, for a command. A variable may be any path, unless it is the value of a flag that takes none. */
export function pathsGivenTo({ text }: Command): string[] | undefined {
  const words = wordsOf(text)
  const paths = words.filter((word, index) => {
    const before = words[index - 1] ?? ''
    return PATH_FLAG.test(before) || FILE.test(word) || (word.includes('$') && !before.startsWith('-'))
  })
  return paths.some((path) => path.includes('$'))
    ? undefined
    : paths.flatMap((path) => sourcesOf(path, words))
}

export interface Command {
  readonly text: string
  readonly line: number
  readonly lastLine: number
}

/** A line goes on after a backslash, and before a flag, as in a list of arguments. */
const END_OF_COMMAND = /(?<!\\)\n(?![ \t]*(?:- +)?["']?--?[a-z])|(?<=\s)&&?|&&|;/gi

/** No shell's parser would do, because the text may as well be a unit file, a playbook or a list of processes. */
export function commandsIn(code: string): Command[] {
  let [start, line] = [0, 1]
  return [...`${code}\n`.matchAll(END_OF_COMMAND)].map(({ 0: end, index }) => {
    const text = code.slice(start, index)
    const command = { text: oneLine(text), line, lastLine: line + text.split('\n').length - 1 }
    start = index + end.length
    line = command.lastLine + Number(end === '\n')
    return command
  })
}
