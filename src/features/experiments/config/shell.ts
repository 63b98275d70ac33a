/**
 * Decides whether a marked setting is in a command that a shell script always runs. Nothing is evaluated, so a command
 * in a branch or a function never counts, even if a reader can tell that it runs. Nor does one that only mentions the
 * setting, or that writes it to a file which is then replaced.
 */
import { type AndOr, type Command, type For, forEachChild, type Redirect, type SyntaxNode } from 'unbash'
import { isLineOfOtherFile, isMarked, MARK, PRINTERS, type Script, scriptsIn } from './scripts.ts'

/** If a setting has several places, the first of these that applies to one of them counts. */
const REACHES = ['always', 'unreadable', 'replaced', 'mentioned', 'not-always'] as const
export type Reach = (typeof REACHES)[number]

const bestOf = (reaches: readonly Reach[]): Reach =>
  REACHES.find((one) => reaches.includes(one)) ?? 'not-always'

/** The commands that prepare something, and are meant to succeed. */
const STEPS = new Set(
  `cd pushd popd mkdir rm cp mv ln touch chmod chown install tar unzip echo printf cat tee sed envsubst sleep
  export local declare readonly unset set shift umask ulimit sysctl apt apt-get apk yum dnf true :`.split(
    /\s+/,
  ),
)
/** A variable alone, as in `$DEV && …`, holds `true` or `false`. */
const TEST = /^(?:(?:\[|test|[ef]?grep|which|command -v|(?:is|has)_\w+)(?: |$)|\$\{?\w+\}?$)/
const PRINTER = new RegExp(`^(?:${PRINTERS})$`)
/** The script's own path, which an entrypoint passes to `exec` to start again as another user. */
const SELF = /^\$\{?(?:0|BASH_SOURCE(?:\[0\])?)\}?$/
const ASSIGNED = /^(?:(?:export|readonly) )?(\w+)(\+)?=/
const MARKED_FLAG = new RegExp(`^-.*${MARK}`)
const MAX_NESTED_SCRIPTS = 8

const variablesIn = (text: string): string[] => text.match(/(?<=\$\{?)\w+/g) ?? []

interface Context extends Script {
  /** The commands that may skip what follows them. */
  readonly jumps: readonly string[]
}

/** Where a script stands within another. */
interface Nesting {
  readonly depth: number
  /** Whether its output is used, as that of a substitution is. */
  readonly isCaptured: boolean
}

/** Says whether the scripts in `text` reach the mark. One that does is enough. */
export function reachOf(text: string): Reach {
  try {
    return reachInText(text, { depth: 0, isCaptured: false })
  } catch (error) {
    // The script is nested too deeply for the stack.
    if (error instanceof RangeError) return 'unreadable'
    throw error
  }
}

function reachInText(text: string, nesting: Nesting): Reach {
  if (nesting.depth > MAX_NESTED_SCRIPTS) return 'unreadable'
  return bestOf(scriptsIn(text).map((script) => reachInScript(script, nesting)))
}

function reachInScript(script: Script, nesting: Nesting): Reach {
  const { source, statements, sequel = [] } = script
  if (source === MARK) return 'always'
  if (statements === null) return 'unreadable'
  const foreign = statements.find(({ pos, end }) => isLineOfOtherFile(source.slice(pos, end)))
  const nodes = statements.flatMap(descendantsOf)
  // Calling a function that may end the script is as good as an `exit`.
  const exits = ['exit', 'exec']
  for (const node of nodes)
    if (node.type === 'Function' && mayJump(node.body, exits)) exits.push(node.name.value)
  const jumps = [...exits, 'return', 'break', 'continue']
  const commands = sequence(foreign ? [foreign] : statements, { ...script, jumps })
  const all = nodes.filter((node) => node.type === 'Command')
  const reaches = commands.map((command): Reach => {
    const reach = reachInArguments(command, nesting)
    if (reach !== 'always') return reach
    if (hasTest(command)) return 'mentioned'
    if (PRINTER.test(wordsOf(command)[0] ?? '')) {
      const later = [...nodes.filter(({ pos }) => pos >= command.end), ...sequel.flatMap(descendantsOf)]
      return reachOfOutput(stagesOf(command, nodes), later, nesting)
    }
    const users = usersOf(command, all, source)
    const isUsed = users !== null && (users.length === 0 || users.some((user) => commands.includes(user)))
    return isUsed ? 'always' : 'not-always'
  })
  return bestOf(reaches)
}

/** If `command` assigns a variable, returns the programs that get its value. Null means that it is overwritten or unset. */
function usersOf(command: Command, all: readonly Command[], source: string): Command[] | null {
  const [, first] = (isStep(command) && ASSIGNED.exec(source.slice(command.pos, command.end))) || []
  if (!first) return []
  const variables = new Set([first])
  const users: Command[] = []
  for (const later of all.filter(({ pos }) => pos >= command.end)) {
    const text = source.slice(later.pos, later.end)
    const [, assigned, appends] = (isStep(later) && ASSIGNED.exec(text)) || []
    if (wordsOf(later)[0] === 'unset' && wordsOf(later).includes(first.replace(MARK, ''))) return null
    if (variablesIn(text).some((variable) => variables.has(variable))) {
      if (assigned) variables.add(assigned)
      else if (later.name && !isStep(later) && !hasTest(later)) users.push(later)
    } else if (assigned === first && !appends && !isMarked(text)) return null
  }
  return users
}

/** Returns the commands that run whenever `node` does. */
function alwaysRun(node: SyntaxNode, script: Context): Command[] {
  switch (node.type) {
    case 'Command':
      return [node]
    case 'CompoundList':
    case 'Pipeline':
      return sequence(node.commands, script)
    case 'Statement':
    case 'Redirected':
      return alwaysRun(node.command, script)
    case 'BraceGroup':
    case 'ArithmeticFor':
      return alwaysRun(node.body, script)
    case 'Subshell':
      // Even an `exit 1` ends only the subshell.
      return descendantsOf(node).some((one) => wordsOf(one)[0] === 'exit') ? [] : alwaysRun(node.body, script)
    case 'AndOr':
      return sequence(certainIn(node, script), script)
    case 'For':
      return isOverNodes(node, script) ? alwaysRun(node.body, script) : []
    default:
      return []
  }
}

/** The same for a list, up to the first item that may leave it. */
function sequence(nodes: readonly SyntaxNode[], script: Context): Command[] {
  const last = nodes.findIndex((node) => mayJump(node, script.jumps))
  return nodes.slice(0, last < 0 ? undefined : last + 1).flatMap((node) => alwaysRun(node, script))
}

/** Returns the commands of a chain that depend on no test, and on no command whose failure the script would survive. */
function certainIn({ commands, operators, end }: AndOr, { statements, isBuildStep }: Script): SyntaxNode[] {
  const lastOr = operators.lastIndexOf('||')
  const final = commands.at(-1) as SyntaxNode
  // If such a chain breaks off, no image is built or no server is started.
  const isDecisive = end === statements?.at(-1)?.command.end && (isBuildStep || mayStartServer(final))
  let hasSucceeded = true
  return commands.filter((node, index) => {
    // Before `||`, the script itself expects that a step may fail.
    const succeeds = index > lastOr && (isStep(node) || (isDecisive && !hasTest(node)))
    const isFallback = operators[index - 1] === '||'
    const runs = hasSucceeded && !isFallback
    hasSucceeded = succeeds && (runs || isFallback)
    return runs
  })
}

/** A server gets the setting as a flag, or from a file that was written before. */
function mayStartServer(node: SyntaxNode): boolean {
  const words = descendantsOf(node).map(stringIn).filter(isMarked)
  return !isStep(node) && words.every((word) => MARKED_FLAG.test(word) || word.includes('='))
}

/** A loop over a written-out list or a `seq` always runs. One that uses its variable, such as a port, runs once for each node. */
function isOverNodes({ name, wordlist = [], body }: For, { source }: Script): boolean {
  return (
    wordlist.some(({ text }) => !/[$`*?]/.test(text) || /^(?:\$\(|`)seq /.test(text)) ||
    variablesIn(source.slice(body.pos, body.end)).includes(name.value)
  )
}

/** Whether one of `jumps` may skip what follows `node`. An `exit` with an error starts no cluster, so it decides nothing. */
function mayJump(node: SyntaxNode, jumps: readonly string[]): boolean {
  const inParts = (open: readonly string[]): boolean => childrenOf(node).some((child) => mayJump(child, open))
  switch (node.type) {
    case 'Command': {
      const [name = '', ...args] = wordsOf(node)
      if (!jumps.includes(name)) return false
      if (name === 'exec') return args.length > 0 && !args.some((arg) => SELF.test(arg))
      return name !== 'exit' || !/^-?[1-9]/.test(args[0] ?? '')
    }
    case 'AndOr':
      // In `cd /data || exit`, the exit passes on the error.
      return node.commands.some(
        (one, index) =>
          mayJump(one, jumps) &&
          !(node.operators[index - 1] === '||' && /^exit(?: \$\?)?$/.test(wordsOf(one).join(' '))),
      )
    case 'For':
    case 'ArithmeticFor':
    case 'While':
      return inParts(jumps.filter((jump) => jump !== 'break' && jump !== 'continue'))
    case 'Function':
    case 'Subshell':
      return false
    default:
      return inParts(jumps)
  }
}

/** Whether a command's arguments have the setting. A substitution or a string may be a script of its own. */
function reachInArguments(command: Command, { depth, isCaptured }: Nesting): Reach {
  const parts = descendantsOf(command)
  const substitution = parts.map(substitutionIn).find(isMarked)
  if (substitution) return reachInText(substitution, { depth: depth + 1, isCaptured: true })
  const strings = parts.map(stringIn).filter(isMarked)
  return bestOf(strings.map((text) => reachInText(text, { depth: depth + 1, isCaptured })))
}

/** Returns the command, the redirected blocks around it, and the commands that it is piped into. */
function stagesOf(command: Command, nodes: readonly SyntaxNode[]): SyntaxNode[] {
  return nodes
    .filter(({ pos, end }) => pos <= command.pos && command.end <= end)
    .flatMap((node): readonly SyntaxNode[] => {
      if (node.type === 'Pipeline') return node.commands.filter(({ pos }) => pos >= command.end)
      return node === command || node.type === 'Redirected' ? [node] : []
    })
}

/** Printed text counts if a program gets it, or a file that no later command replaces. */
function reachOfOutput(
  stages: readonly SyntaxNode[],
  later: readonly SyntaxNode[],
  { isCaptured }: Nesting,
): Reach {
  if (stages.flatMap(childrenOf).some(isToStderr)) return 'mentioned'
  const files = stages.flatMap(filesWrittenBy).map(({ path }) => path)
  if (files.length === 0) {
    const isPiped = stages.some((one) => one.type === 'Command' && !PRINTER.test(wordsOf(one)[0] ?? ''))
    return isCaptured || isPiped ? 'always' : 'mentioned'
  }
  const writes = later.filter((node) => !stages.includes(node)).flatMap(filesWrittenBy)
  const isReplaced = (file: string): boolean => writes.some(({ path, appends }) => path === file && !appends)
  return files.every(isReplaced) ? 'replaced' : 'always'
}

const isStdout = ({ descriptor }: Redirect): boolean =>
  !descriptor || (descriptor.type === 'FileDescriptor' && descriptor.value === 1)

const isToStderr = (node: SyntaxNode): boolean =>
  node.type === 'Redirect' && node.operator === '>&' && node.target?.value === '2'

/** Returns the files that a command or a block writes, except for devices and logs. */
function filesWrittenBy(node: SyntaxNode): { path: string; appends: boolean }[] {
  if (node.type !== 'Command' && node.type !== 'Redirected') return []
  const [name = '', ...args] = wordsOf(node)
  const appends = name === 'tee' && args.some((arg) => /^(?:-a|--append)$/.test(arg))
  const redirected = node.redirects.flatMap((one) =>
    one.type === 'Redirect' && /^&?>[>|]?$/.test(one.operator) && isStdout(one)
      ? { path: one.target?.value ?? '', appends: one.operator.endsWith('>>') }
      : [],
  )
  return [...targetsOf(name, args).map((path) => ({ path, appends })), ...redirected]
    .filter(({ path }) => !/^\/dev\/|\.log$/.test(path))
    .map((file) => ({ ...file, path: file.path.replace(/^\.\/|[{}]/g, '') }))
}

/** Returns the files that a command's arguments tell it to write. The target of a copy may be a folder. */
function targetsOf(name: string, args: readonly string[]): string[] {
  const operands = args.filter((arg) => !arg.startsWith('-'))
  if (name === 'tee') return operands
  if (name === 'curl' || name === 'wget')
    return args.filter((_, index) => /^-\w*o$/i.test(args[index - 1] ?? ''))
  if (!['cp', 'mv', 'install'].includes(name)) return []
  const target = operands.pop()?.replace(/\/$/, '') ?? ''
  return [target, ...operands.map((source) => `${target}/${source.split('/').at(-1)}`)]
}

function substitutionIn(node: SyntaxNode): string {
  const isSubstitution = node.type === 'CommandExpansion' || node.type === 'ProcessSubstitution'
  return isSubstitution ? node.text.replace(/^(?:[$<>]\(|`)|[)`]$/g, '') : ''
}

/** The text that a command receives from a word or a heredoc, or a variable's name. */
function stringIn(node: SyntaxNode): string {
  if (node.type === 'Word') return node.value
  if (node.type === 'Assignment') return node.name
  if (node.type !== 'HereDoc') return ''
  return node.delimiter?.quoted ? node.body.text : node.body.text.replace(/\\([$`\\])/g, '$1')
}

/** Returns a simple command's name and arguments without their quotes, and without `sudo`. */
function wordsOf(node: SyntaxNode): string[] {
  if (node.type !== 'Command' || !node.name) return []
  const words = [node.name, ...node.args].map((one) => (one.type === 'Word' ? one.value : one.text))
  return words[0] === 'sudo'
    ? words.slice(words.findIndex((word, index) => index > 0 && word[0] !== '-'))
    : words
}

/** An assignment is a step too, unless its value comes from a command, which may fail. */
function isStep(node: SyntaxNode): boolean {
  if (node.type === 'Pipeline') return node.prefixes.length === 0 && node.commands.every(isStep)
  if (node.type !== 'Command') return false
  return node.name ? STEPS.has(wordsOf(node)[0] ?? '') : !descendantsOf(node).some(substitutionIn)
}

function hasTest(node: SyntaxNode): boolean {
  if (node.type === 'Command') return TEST.test(wordsOf(node).join(' '))
  return node.type === 'TestCommand' || node.type === 'ArithmeticCommand' || childrenOf(node).some(hasTest)
}

function childrenOf(node: SyntaxNode): SyntaxNode[] {
  const children: SyntaxNode[] = []
  forEachChild(node, (child) => void children.push(child))
  return children
}

const descendantsOf = (node: SyntaxNode): SyntaxNode[] =>
  childrenOf(node).flatMap((child) => [child, ...descendantsOf(child)])
