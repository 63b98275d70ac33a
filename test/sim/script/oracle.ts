/**
 * A test oracle: instruments a script, runs it as JavaScript and records its lines. It shares only the parser
 * with the interpreter.
 */
import { type AnyNode, type Function as FunctionNode, parse } from 'acorn'
import { exp, ln, log10 } from '../../../src/sim/core/math/math.ts'
import { pickSome, type Rng } from '../../../src/sim/core/math/rng.ts'
import { BELIEFS } from '../../../src/sim/core/members/belief.ts'
import { neighboursOf } from '../../../src/sim/core/network/topology.ts'
import type { Env } from '../../../src/sim/core/protocol.ts'
import { tickIn } from '../../../src/sim/core/time/clock.ts'

export type Globals = Record<string, unknown>

/** A function call and its arguments. */
export interface HookCall {
  readonly name: string
  readonly values: readonly unknown[]
  /** Whether it is called only once the tick stored in the program's `wake` is reached. */
  readonly isLater?: boolean
}

/** The native run: each executed line with the variables just before it, and the program's final state. */
export interface Watched {
  readonly lines: readonly {
    readonly line: number
    readonly locals: Globals
    readonly stored: Globals
    readonly answer?: unknown
  }[]
  readonly stored: Globals
  readonly sent: readonly { readonly to: number; readonly kind: number; readonly body: unknown }[]
}

type Marks = { readonly at: number; readonly text: string }[]

const childrenOf = (node: AnyNode): AnyNode[] =>
  Object.values(node)
    .flat()
    .filter((child): child is AnyNode => typeof child === 'object' && child !== null && 'type' in child)

const LINES = new Set([
  'ExpressionStatement',
  'ReturnStatement',
  'ContinueStatement',
  'BreakStatement',
  'VariableDeclaration',
])

const mean = (list: readonly number[]): number => list.reduce((sum, one) => sum + one, 0) / list.length

interface Marked {
  readonly script: string
  readonly globals: readonly string[]
  readonly functions: readonly string[]
}

/** Instruments a script: before each line, in each statement header, and around each function call. */
function mark(text: string): Marked {
  const tree = parse(text, { ecmaVersion: 2022 })
  const lineOf = (node: AnyNode) => text.slice(0, node.start).split('\n').length
  const functions = tree.body.filter((node) => node.type === 'FunctionDeclaration')
  const names = new Set(functions.map(({ id }) => id?.name))
  const marks: Marks = []
  const put = (at: number, words: string) => marks.push({ at, text: words })
  const seen = (node: AnyNode, known: readonly string[]) => `__see(${lineOf(node)},{${known.join()}})`

  const expression = (node: AnyNode, known: readonly string[]): void => {
    const isCall =
      node.type === 'CallExpression' && node.callee.type === 'Identifier' && names.has(node.callee.name)
    if (isCall) put(node.start, '__back(')
    for (const child of childrenOf(node)) expression(child, known)
    if (isCall) put(node.end, `,${lineOf(node)},{${known.join()}})`)
  }
  /** Returns the names that are in scope after it. */
  const statement = (node: AnyNode, known: readonly string[]): readonly string[] => {
    if (LINES.has(node.type)) {
      put(node.start, `${seen(node, known)};`)
      if (node.type !== 'VariableDeclaration') {
        expression(node, known)
        return known
      }
      // In a declaration of several names, each is in scope for those after it.
      let names = known
      for (const one of node.declarations) {
        expression(one, names)
        names = [...names, ...(one.id.type === 'Identifier' ? [one.id.name] : [])]
      }
      return names
    }
    if (node.type === 'BlockStatement') node.body.reduce((all, one) => statement(one, all), known)
    else if (node.type === 'IfStatement') {
      put(node.test.start, `${seen(node.test, known)},`)
      expression(node.test, known)
      branch(node.consequent, known)
      if (node.alternate) branch(node.alternate, known)
    } else if (node.type === 'WhileStatement') {
      put(node.test.start, `${seen(node.test, known)},`)
      expression(node.test, known)
      branch(node.body, known)
    } else if (node.type === 'ForOfStatement') {
      const [name = ''] = declared(node.left)
      put(node.right.start, `__each(${seen(node.left, known)},`)
      expression(node.right, known)
      put(node.right.end, `,${lineOf(node.left)},(${name})=>({${[...known, name].join()}}))`)
      branch(node.body, [...known, name])
    } else if (node.type === 'ForStatement' && node.init && node.test && node.update) {
      const inner = [...known, ...declared(node.init)]
      put(node.start, `${seen(node.init, known)};`)
      expression(node.init, known)
      expression(node.test, inner)
      put(node.update.start, `${seen(node.test, inner)},`)
      expression(node.update, inner)
      branch(node.body, inner)
    } else throw new Error(`the oracle does not know ${node.type}`)
    return known
  }
  /** A body without braces needs them, since it now has two statements. */
  const branch = (node: AnyNode, known: readonly string[]): void => {
    put(node.start, '{')
    statement(node, known)
    put(node.end, '}')
  }
  const routine = ({ params, body }: FunctionNode) =>
    statement(
      body as AnyNode,
      params.map((param) => (param.type === 'Identifier' ? param.name : '')),
    )

  for (const node of functions) routine(node)
  const outside = tree.body.filter((node) => node.type === 'VariableDeclaration')
  const ordered = marks
    .map((one, order) => ({ ...one, order }))
    .sort((a, b) => a.at - b.at || a.order - b.order)
  let script = ''
  let from = 0
  for (const { at, text: words } of ordered) {
    script += text.slice(from, at) + words
    from = at
  }
  return {
    script: script + text.slice(from),
    globals: outside.flatMap(declared),
    functions: functions.map(({ id }) => id?.name ?? ''),
  }
}

function declared(node: AnyNode): string[] {
  if (node.type !== 'VariableDeclaration') return []
  return node.declarations.flatMap(({ id }) => (id.type === 'Identifier' ? [id.name] : []))
}

/** Calls a script's functions in order, starting from the program's saved state. */
export function watchCall(
  text: string,
  hookCalls: readonly HookCall[],
  before: Globals,
  env: Env,
  kinds: readonly string[],
): Watched {
  // Restore the saved state into the program's variables, including those that it never changes.
  const { script, globals, functions } = mark(text.replaceAll(/^const /gm, 'let   '))
  const lines: Watched['lines'][number][] = []
  const sent: Watched['sent'][number][] = []
  let streams = new Map<string, Rng>()
  const rng = (purpose: string): Rng => {
    const stream = streams.get(purpose) ?? env.rng(purpose)
    streams.set(purpose, stream)
    return stream
  }
  const given = {
    ...env.params,
    ...Object.fromEntries(BELIEFS.map((name, belief) => [name.toUpperCase(), belief])),
    self: env.self,
    nodes: env.nodes,
    seeds: [...env.seeds],
    lateJoiners: [...env.absent],
    ABSENT: -Infinity,
    now: () => env.clockMs,
    elapsed: () => env.monotonicMs,
    min: Math.min,
    max: Math.max,
    floor: Math.floor,
    abs: Math.abs,
    copy: structuredClone,
    ceil: Math.ceil,
    sqrt: Math.sqrt,
    exp,
    log: ln,
    log10,
    mean,
    deviation: (list: readonly number[]) =>
      Math.sqrt(Math.max(0, mean(list.map((one) => one * one)) - mean(list) * mean(list))),
    having: (list: readonly unknown[], value: unknown) => [...list.keys()].filter((at) => list[at] === value),
    sorted: (list: readonly Record<string, number>[], field: string) =>
      [...list].sort((a, b) => Number(a[field]) - Number(b[field])),
    tick: () => env.tick,
    after: (ms: number) => tickIn(ms, env),
    round: () => Math.floor(env.nextRoundTick / env.params.ticksPerRound),
    beginRound: () => undefined,
    newGeneration: () => env.generation(),
    join: (one: Float64Array, other: Float64Array) => Float64Array.of(...one, ...other),
    range: (count: number) => [...Array(count).keys()],
    perMember: (value: number) => new Float64Array(env.nodes).fill(value),
    neighbours: () => neighboursOf(env.topology, env.self),
    pick: (list: unknown[], count: number, purpose = 'dice') => pickSome(list, count, rng(purpose)),
    random: (sides: number, purpose = 'dice') => rng(purpose).below(sides),
    send: (to: number, kind: string, body: unknown) =>
      sent.push({ to, kind: kinds.indexOf(kind), body: structuredClone(body) }),

    __note: (line: number, locals: Globals, stored: Globals, rest: { answer?: unknown } = {}) =>
      lines.push(structuredClone({ line, locals, stored, ...rest })),
    *__through(list: readonly unknown[], look: (item: unknown) => void) {
      for (const item of list) {
        yield item
        look(item)
      }
    },
    __before: structuredClone(before),
    __call(its: Record<string, (...values: readonly unknown[]) => unknown>, rings: () => boolean) {
      for (const { name, values, isLater } of hookCalls) {
        if (name === 'onWake' && !rings() && isLater) continue
        streams = new Map()
        its[name]?.(...values)
      }
    },
  }
  const all = `{${globals.join()}}`
  const body = `${script}
    function __see(line, locals) { __note(line, locals, ${all}) }
    function __back(answer, line, locals) { __note(line, locals, ${all}, answer === undefined ? {} : { answer }); return answer }
    function __each(_, list, line, named) { return __through(list, (item) => __see(line, named(item))) }
    ;(${all} = __before)
    __call({${functions.join()}}, () => {
      const isDue = ${globals.includes('wake') ? `wake <= ${env.tick}` : 'false'}
      if (isDue) wake = Infinity
      return isDue
    })
    return ${all}`
  // Evaluating is safe here: the scripts are our own, and only tests run them this way.
  const entries = Object.entries(given).filter(([name]) => !globals.includes(name))
  const run = new Function(...entries.map(([name]) => name), body)
  return { stored: run(...entries.map(([, value]) => value)), lines, sent }
}
