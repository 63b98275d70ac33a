/** What the advisor knows about shell commands without running them. */
import type { Command, For } from 'unbash'
import { MARK } from './scripts.ts'

/** `no` is a test's answer, after which a script is meant to go on. `failed` is any other status but 0. */
export type Status = 'ok' | 'no' | 'failed'

/** The commands that prepare something, and are meant to succeed. */
const STEPS = new Set(
  `cd pushd popd mkdir rm cp mv ln touch chmod chown install tar unzip echo printf cat tee sed envsubst sleep
  export local declare readonly unset set shift umask ulimit sysctl apt apt-get apk yum dnf`.split(/\s+/),
)
/** A variable alone, as in `$DEV && …`, holds `true` or `false`. */
const TEST = /^(?:(?:\[|test|[ef]?grep|which|command -v|(?:is|has)_\w+)(?: |$)|\$\{?\w+\}?$)/
/** Starts a node, or writes the line without which Redis forms no cluster. */
const NODE =
  /\b(?:(?:redis|valkey)-server|cluster-enabled|consul agent)\b|(?:^|[/\s])(?:loki|mimir|tempo|alertmanager|cassandra|java) +-/
const MARKED_FLAG = new RegExp(String.raw`\s["']?-[\w.-]{0,200}${MARK}`)
const USAGE = /^(?:(?:print_?|show_?)?(?:usage|help)(?: |$)|(?:echo|printf) (?:-e )?usage\b)/i
/** The script's own path. */
const SELF = /^\$\{?(?:0|BASH_SOURCE(?:\[0\])?)\}?$/
/** A list such as `$(seq 7000 7005)`. */
const SEQUENCE = /^(?:\$\(|`)seq (?:(\d+) )?(\d+)[)`]$/

/** Returns a command's name and arguments without their quotes, and without `sudo`. */
export function wordsOf({ name, args }: Command): string[] {
  const words = [...(name ? [name] : []), ...args].map((one) => (one.type === 'Word' ? one.value : one.text))
  return words[0] === 'sudo' ? words.slice(1) : words
}

export const isTest = (command: Command): boolean => TEST.test(wordsOf(command).join(' '))

/** A step can fail only where the script asks whether it did, as in `mkdir /lock || exit`. */
export function statusesOf(command: Command, isAsked: boolean): Status[] {
  const [name, ...args] = wordsOf(command)
  if (name === undefined) {
    const runsCommand = command.prefix.some((one) => one.type === 'Assignment' && /\$\([^(]|`/.test(one.text))
    return runsCommand ? ['ok', 'failed'] : ['ok']
  }
  if (name === 'true' || name === ':') return ['ok']
  if (name === 'false') return ['no']
  if (isTest(command)) return statusesOfTest(args)
  return STEPS.has(name) && !isAsked ? ['ok'] : ['ok', 'failed']
}

/** A script is taken to be run, not sourced, which decides `[ "$BASH_SOURCE" = "$0" ]`. */
export function statusesOfTest([left = '', operator, right = '', ...rest]: readonly string[]): Status[] {
  if (!SELF.test(left) || !SELF.test(right) || rest.length > 1) return ['ok', 'no']
  return [operator === '!=' ? 'no' : 'ok']
}

/** Whether an `exec` starts the script again, as an entrypoint does to change its user. */
export const isRestart = (args: readonly string[]): boolean => args.some((arg) => SELF.test(arg))

export const printsUsage = (command: Command): boolean => USAGE.test(wordsOf(command).join(' '))

/** Returns the variable in a test such as `[ $status -ne 0 ]`. */
export const nonZeroIn = (test: string): string | undefined =>
  /^\[\[? "?\$\{?(\w+)\}?"? (?:-ne|-gt|!=) "?0"? \]\]?;?$/.exec(test.trim())?.[1]

export const mentionsNode = (text: string): boolean => NODE.test(text)

/** Whether the command gives the marked setting to a program as a flag. */
export function passesFlag(command: Command): boolean {
  const words = wordsOf(command)
  return !STEPS.has(words[0] ?? '') && MARKED_FLAG.test(words.join(' '))
}

/** Whether a loop's list is sure to have an item. */
export function hasItem({ wordlist = [] }: For): boolean {
  return wordlist.some(({ text }) => {
    const [, first = '1', last] = SEQUENCE.exec(text) ?? []
    return last === undefined ? !/[$`*?]/.test(text) : Number(first) <= Number(last)
  })
}
