/**
 * Decides whether a shell script reaches a marked setting in every run that does not abort. It follows all paths
 * through the script, drops each at the setting, and sees whether one is left at the end.
 */
import {
  type AndOr,
  type ArithmeticFor,
  type Command,
  type For,
  forEachChild,
  type If,
  type Pipeline,
  type Statement,
  type SyntaxNode,
  type While,
} from 'unbash'
import {
  hasItem,
  isRestart,
  isTest,
  mentionsNode,
  nonZeroIn,
  passesFlag,
  printsUsage,
  type Status,
  statusesOf,
  statusesOfTest,
  wordsOf,
} from './commands.ts'
import { isLineOfOtherFile, MARK, type Script, scriptsIn } from './scripts.ts'

export type Reach = 'always' | 'not-always' | 'unreadable'

/**
 * How a path leaves a piece of a script. With a status, it goes on to the next command. `exit` ends the script in
 * a way that may leave a cluster running, and `abort` does not. `setting` is a path that was dropped there.
 * `node` is no path: it notes that a command started or configured a node.
 */
type Outcome =
  Status | `return-${Status}` | 'break' | 'continue' | 'leave-loops' | 'exit' | 'abort' | 'setting' | 'node'
type Outcomes = readonly Outcome[]

interface Context {
  /** The possible values of `$?`. */
  readonly statuses: readonly Status[]
  /** Only an `exit 1` in a branch is a guard. The one that ends every run comes after the server has stopped. */
  readonly isInBranch?: boolean
  /** Whether `set -e` is suspended, as it is before `&&`. */
  readonly isTested?: boolean
  /** Whether the script has a plan for a failure, as it has before `||`. */
  readonly isAsked?: boolean
  /** Whether the script is printing its usage, so that even `exit 0` starts no cluster. */
  readonly isUsage?: boolean
  /** The variable that the enclosing `if` has found not to be 0. */
  readonly nonZero?: string
  /** The function that `"$@"` calls, as in `retry start`. */
  readonly callback?: string
}

const ASKED = { isInBranch: true, isTested: true, isAsked: true }
/** Functions that call each other can have more paths than there is time for. */
const MAX_STEPS = 300_000
const MAX_NESTED_SCRIPTS = 8

const isStatus = (outcome: Outcome): outcome is Status => ['ok', 'no', 'failed'].includes(outcome)
const isJump = (outcome: Outcome): boolean => !isStatus(outcome)
const union = (...lists: Outcomes[]): Outcomes => [...new Set(lists.flat())]
const renamed = (outcomes: Outcomes, names: Partial<Record<Outcome, Outcome>>): Outcomes =>
  union(outcomes.map((outcome) => names[outcome] ?? outcome))
const RETURNED = { 'return-ok': 'ok', 'return-no': 'no', 'return-failed': 'failed' } as const
const inSubshell = (outcomes: Outcomes): Outcomes =>
  renamed(outcomes, { ...RETURNED, exit: 'ok', abort: 'failed', break: 'ok', continue: 'ok' })

/** Continues the paths whose status `isTaken` accepts, and keeps the others as they are. */
function follow(
  outcomes: Outcomes,
  next: (statuses: Status[]) => Outcomes,
  isTaken: (status: Status) => boolean = () => true,
): Outcomes {
  const taken = outcomes.filter(isStatus).filter(isTaken)
  const kept = outcomes.filter((outcome) => !isStatus(outcome) || !isTaken(outcome))
  return taken.length > 0 ? union(kept, next(taken)) : kept
}

class Unreadable extends Error {}

/** Says whether the scripts in `text` reach the mark. One that does is enough. */
export function reachOf(text: string): Reach {
  try {
    return isReached(text, 0) ? 'always' : 'not-always'
  } catch (error) {
    // A RangeError means that the script is nested too deeply for the stack.
    if (error instanceof Unreadable || error instanceof RangeError) return 'unreadable'
    throw error
  }
}

function isReached(text: string, depth: number): boolean {
  if (depth > MAX_NESTED_SCRIPTS) throw new Unreadable()
  const scripts = scriptsIn(text)
  if (scripts.some((script) => new Paths(script, depth).reachSetting())) return true
  if (scripts.some(({ statements }) => statements === null)) throw new Unreadable()
  return false
}

/** The paths through one script. */
class Paths {
  readonly #script: Script
  readonly #depth: number
  /** Each function's possible bodies. Null means that it may be undefined. */
  readonly #functions = new Map<string, (SyntaxNode | null)[]>()
  readonly #calling = new Set<string>()
  #stopsAtFailure: boolean
  #passesFlag = false
  #steps = 0

  constructor(script: Script, depth: number) {
    this.#script = script
    this.#depth = depth
    this.#stopsAtFailure = /^#!.* -[a-z]*e/.test(script.source)
  }

  reachSetting(): boolean {
    const { source, statements, isBuildStep } = this.#script
    if (source === MARK) return true
    if (statements === null) return false
    const foreign = statements.find(({ pos, end }) => isLineOfOtherFile(source.slice(pos, end)))
    const outcomes = this.#sequence(foreign ? [foreign] : statements, { statuses: ['ok'] })
    const skips: Outcome[] = ['ok', 'exit', 'return-ok', 'return-no', 'return-failed']
    if (!isBuildStep) {
      skips.push('no')
      // A script that starts nothing may be an excerpt, so that its last failure is not the end.
      const rest = source.slice(source.indexOf(MARK))
      if (!this.#passesFlag && !mentionsNode(rest) && !/\bexec /.test(rest)) skips.push('failed')
    }
    return outcomes.includes('setting') && !skips.some((outcome) => outcomes.includes(outcome))
  }

  #run(node: SyntaxNode, context: Context): Outcomes {
    if (++this.#steps > MAX_STEPS) throw new Unreadable()
    switch (node.type) {
      case 'Script':
      case 'CompoundList':
        return this.#sequence(node.commands, context)
      case 'Statement': {
        const outcomes = this.#run(node.command, context)
        return node.background ? follow(inSubshell(outcomes), () => ['ok']) : outcomes
      }
      case 'BraceGroup':
        return this.#run(node.body, context)
      case 'Subshell':
      case 'Coproc':
        return inSubshell(this.#run(node.body, context))
      case 'Redirected':
        return follow(this.#expand(node.redirects, context), () => this.#run(node.command, context))
      case 'Pipeline':
        return this.#pipeline(node, context)
      case 'AndOr':
        return this.#chain(node, context)
      case 'If':
        return this.#if(node, context)
      case 'Case': {
        const hasDefault = node.items.some(({ pattern }) => pattern.some(({ text }) => text === '*'))
        const items = node.items.flatMap(({ body }) => this.#run(body, { ...context, isInBranch: true }))
        return union(items, hasDefault ? [] : ['ok'])
      }
      case 'For':
        return follow(this.#expand(node.wordlist ?? [], context), () => this.#loop(node, context))
      case 'ArithmeticFor':
      case 'While':
        return this.#loop(node, context)
      case 'Select':
        return renamed(union(['ok'], this.#run(node.body, { ...context, isInBranch: true })), { break: 'ok' })
      case 'Function': {
        const others = context.isInBranch ? (this.#functions.get(node.name.value) ?? [null]) : []
        this.#functions.set(node.name.value, [...new Set([...others, node.body])])
        return ['ok']
      }
      case 'Command':
        return this.#command(node, context)
      case 'TestCommand': {
        const test = node.expression
        return statusesOfTest(
          test.type === 'TestBinary' ? [test.left.value, test.operator, test.right.value] : [],
        )
      }
      default:
        return ['ok', 'no']
    }
  }

  #sequence(nodes: readonly Statement[], context: Context): Outcomes {
    if (nodes.length === 0) return ['ok']
    let outcomes: Outcomes = context.statuses
    let isAfterUsage = false
    for (const node of nodes) {
      // What follows a conditional `return` is a branch too, like the `exit 1` after a retry loop.
      const isInBranch = context.isInBranch || outcomes.includes('return-ok')
      const isUsage = context.isUsage || isAfterUsage
      outcomes = follow(outcomes, (statuses) =>
        this.#run(node, { ...context, statuses, isInBranch, isUsage }),
      )
      isAfterUsage = node.command.type === 'Command' && printsUsage(node.command)
    }
    return outcomes
  }

  #pipeline({ prefixes, commands }: Pipeline, context: Context): Outcomes {
    const isNegated = prefixes.filter(({ type }) => type === 'Negation').length % 2 === 1
    const inner = isNegated ? { ...context, ...ASKED } : context
    const outcomes = commands.reduce<Outcomes>(
      (before, command) =>
        follow(before, () => (commands.length > 1 ? inSubshell : union)(this.#run(command, inner))),
      ['ok'],
    )
    return isNegated ? renamed(outcomes, { ok: 'no', no: 'ok', failed: 'ok' }) : outcomes
  }

  #chain({ commands, operators }: AndOr, context: Context): Outcomes {
    const lastOr = operators.lastIndexOf('||')
    return commands.reduce<Outcomes>((outcomes, command, index) => {
      const inner = {
        ...context,
        isInBranch: true,
        isTested: context.isTested || index < operators.length,
        isAsked: context.isAsked || index <= lastOr,
      }
      const isTaken = (status: Status): boolean =>
        index === 0 || (status === 'ok') === (operators[index - 1] === '&&')
      return follow(outcomes, (statuses) => this.#run(command, { ...inner, statuses }), isTaken)
    }, context.statuses)
  }

  #if(node: If, context: Context): Outcomes {
    const inBranch = { ...context, isInBranch: true }
    let outcomes: Outcomes = []
    let { statuses } = context
    for (const { clause, then } of [node, ...node.elif]) {
      const answers = this.#run(clause, { ...context, ...ASKED, statuses })
      const nonZero = nonZeroIn(this.#script.source.slice(clause.pos, clause.end))
      const taken = answers.includes('ok') ? this.#run(then, { ...inBranch, statuses: ['ok'], nonZero }) : []
      outcomes = union(outcomes, answers.filter(isJump), taken)
      statuses = answers.filter(isStatus).filter((status) => status !== 'ok')
      if (statuses.length === 0) return outcomes
    }
    return union(outcomes, node.else ? this.#run(node.else, { ...inBranch, statuses }) : ['ok'])
  }

  /** One pass stands for all, because any pass can take any path. */
  #loop(node: For | ArithmeticFor | While, context: Context): Outcomes {
    let answers: Outcomes = ['ok', 'no']
    if (node.type === 'While') {
      answers = renamed(this.#run(node.clause, { ...context, ...ASKED }), { failed: 'no' })
      if (node.kind === 'until') answers = renamed(answers, { ok: 'no', no: 'ok' })
    }
    const body = answers.includes('ok') ? this.#run(node.body, { ...context, isInBranch: true }) : []
    const jumps = union(answers, body).filter(isJump)
    const ends = renamed(jumps, { break: 'ok' }).filter((outcome) => outcome !== 'continue')
    const left: Outcomes = jumps.includes('leave-loops') ? ['ok'] : []
    const passes = renamed(body, { continue: 'ok' }).filter(isStatus)
    if (!answers.includes('no')) {
      const hasWayOut = jumps.some((outcome) => /^(?:break|leave-loops|return)/.test(outcome))
      // An endless loop keeps running whatever the script has started.
      return union(ends, left, passes.length > 0 && !hasWayOut ? ['exit'] : [])
    }
    // If the loop that starts the nodes does not run, there is no cluster.
    const isOverNodes =
      body.includes('setting') &&
      (body.includes('node') || mentionsNode(this.#script.source.slice(node.pos, node.end)))
    const mustRun = isOverNodes || (node.type === 'For' && hasItem(node))
    return union(ends, left, passes, mustRun ? [] : ['ok'])
  }

  #command(command: Command, context: Context): Outcomes {
    const [name = '', ...args] = wordsOf(command)
    const parts = [...command.prefix, ...(command.name ? [command.name] : []), ...command.suffix]
    const hasFlag = passesFlag(command)
    this.#passesFlag ||= hasFlag
    const heredocs = command.redirects.map((one) => (one.type === 'HereDoc' ? one.body.text : ''))
    const isNode = hasFlag || mentionsNode([name, ...args, ...heredocs].join(' '))
    // A test only mentions the setting. The arguments of sed, awk and perl are in other languages.
    const expanded = this.#expand(isTest(command) ? [] : parts, context, /^(?:sed|awk|perl)$/.test(name))
    const outcomes = follow(
      expanded,
      () =>
        this.#builtin(name, args, context) ??
        this.#call(command, context) ??
        statusesOf(command, context.isAsked ?? false),
    )
    return isNode ? union(outcomes, ['node']) : outcomes
  }

  /** Handles the commands that change the course of the script. */
  #builtin(name: string, args: readonly string[], context: Context): Outcomes | undefined {
    switch (name) {
      case 'exit':
        if (context.isUsage && context.isInBranch) return ['abort']
        return union(exitStatuses(args[0], context).map((status) => (status === 'ok' ? 'exit' : 'abort')))
      case 'return':
        return exitStatuses(args[0], context).map((status) => `return-${status}` as const)
      case 'exec':
        if (args.length === 0) return ['ok']
        return isRestart(args) ? [] : ['exit']
      case 'break':
      case 'continue':
        return [Number(args[0] ?? 1) === 1 ? name : 'leave-loops']
      case 'set': {
        const sign = /(?:^| )([-+])(?:[a-z]*e|[a-z]*o errexit)/i.exec(
          args[0] === '--' ? '' : args.join(' '),
        )?.[1]
        if (sign === '+' || (sign === '-' && !context.isInBranch)) this.#stopsAtFailure = sign === '-'
        return ['ok']
      }
      // The official Docker images ask this before they call `_main`.
      case '_is_sourced':
        return ['no']
      default:
        return undefined
    }
  }

  #call(command: Command, caller: Context): Outcomes | undefined {
    const [first = '', ...args] = wordsOf(command)
    const name = first === '$@' ? (caller.callback ?? '') : first
    const callback = args.find((arg) => this.#functions.has(arg))
    const context = { ...caller, isUsage: printsUsage(command), callback }
    const bodies = this.#functions.get(name)
    if (!bodies || this.#calling.has(name)) return undefined
    this.#calling.add(name)
    const ends = bodies.flatMap((body): Outcomes => (body ? this.#run(body, context) : ['ok', 'failed']))
    this.#calling.delete(name)
    const outcomes = renamed(ends, RETURNED)
    return this.#stopsAtFailure && !context.isTested
      ? renamed(outcomes, { no: 'abort', failed: 'abort' })
      : outcomes
  }

  /** Runs the substitutions in a command's words, and looks for the setting in them. A string may be a script. */
  #expand(nodes: readonly SyntaxNode[], context: Context, isData = false): Outcomes {
    let outcomes: Outcomes = ['ok']
    let substituted = 0
    const visit = (node: SyntaxNode): void => {
      if (node.type === 'CommandExpansion' || node.type === 'ProcessSubstitution') {
        const { script, text } = node
        if (text.includes(MARK)) {
          if (script?.errors?.length) throw new Unreadable()
          substituted++
        }
        if (script) outcomes = follow(outcomes, () => inSubshell(this.#run(script, context)))
        return
      }
      const before = substituted
      // A substitution in `${NAME:-…}` may not run.
      if (node.type !== 'ParameterExpansion') forEachChild(node, visit)
      const text = stringOf(node)
      if (substituted === before && text.includes(MARK) && (isData || isReached(text, this.#depth + 1)))
        outcomes = follow(outcomes, () => ['setting'])
    }
    for (const node of nodes) visit(node)
    return outcomes
  }
}

/** The possible statuses of an `exit` or a `return`. */
function exitStatuses(
  code: string | undefined,
  { statuses, isInBranch, nonZero }: Context,
): readonly Status[] {
  if (!isInBranch) return ['ok', 'failed']
  if (code === undefined || code === '$?') return statuses
  if (code.replace(/[{}]/g, '') === `$${nonZero}`) return ['failed']
  if (!/^-?\d+$/.test(code)) return ['ok', 'failed']
  return [Number(code) === 0 ? 'ok' : 'failed']
}

/** The text that a command receives from a word or a heredoc, or a variable's name. */
function stringOf(node: SyntaxNode): string {
  if (node.type === 'Word') return node.value
  if (node.type === 'Assignment') return node.name
  if (node.type !== 'HereDoc') return ''
  return node.delimiter?.quoted ? node.body.text : node.body.text.replace(/\\([$`\\])/g, '$1')
}
