/** Finds likely mistakes in a script that compiles. A warning never keeps a script from running. */
import type { Function as FunctionNode, Identifier } from 'acorn'
import { CUSTOM_PROTOCOL } from '../core/custom-protocol.ts'
import type { Declaration } from '../core/protocol.ts'
import type { Warning, WarningCode } from '../core/warning.ts'
import { similarName } from './hints.ts'
import { type AnyNode, childrenOf, parseScript } from './parse.ts'
import { HOOKS, isHook, SPECIAL_GLOBALS } from './script-api.ts'
import { lineAndColumn } from './script-error.ts'

interface Finding {
  readonly code: WarningCode
  readonly at: AnyNode
  readonly hint?: string | undefined
}

interface NamedFunction {
  readonly id: Identifier
  readonly definition: FunctionNode
}

interface Script {
  readonly protocol: Declaration
  /** Every node of the syntax tree. */
  readonly nodes: readonly AnyNode[]
  /** The names that are declared at the top level. */
  readonly globals: readonly Identifier[]
  readonly functions: readonly NamedFunction[]
}

const CHECKS = [uncalledFunctions, unsentKinds, uselessStatements, assignedConditions, shadowedGlobals]

/** Returns the warnings in source order. Throws if the script does not parse. */
export function findWarnings(text: string, protocol: Declaration): Warning[] {
  const tree = parseScript(text)
  const nodes = subtree(tree)
  const script = {
    protocol,
    nodes,
    globals: tree.body.flatMap(declaredBy),
    functions: nodes.flatMap(namedFunction),
  }
  return CHECKS.flatMap((check) => check(script))
    .sort((a, b) => a.at.start - b.at.start)
    .map(({ code, at, hint = '' }) => ({
      code,
      ...lineAndColumn(text, at.start),
      length: at.end - at.start,
      piece: text.slice(at.start, at.end),
      hint,
    }))
}

const TIMER_VARIABLES = new Map([
  ['onAlarm', SPECIAL_GLOBALS.alarm],
  ['onTimer', SPECIAL_GLOBALS.timer],
  ['onWake', SPECIAL_GLOBALS.wake],
])

function uncalledFunctions({ protocol, nodes, globals, functions }: Script): Finding[] {
  const isGlobal = (name: string): boolean => globals.some((id) => id.name === name)
  const missingHooks = Object.keys(HOOKS).filter((name) => isHook(name, protocol) && !isGlobal(name))
  return functions.flatMap(({ id }): Finding[] => {
    if (nodes.some((node) => node !== id && isName(node, id.name))) return []
    if (!isHook(id.name, protocol))
      return [{ code: 'never-called', at: id, hint: similarName(id.name, missingHooks) }]
    if (!globals.includes(id)) return [{ code: 'nested-handler', at: id }]
    const variable = TIMER_VARIABLES.get(id.name)
    return variable && !isGlobal(variable) ? [{ code: 'no-timer', at: id, hint: variable }] : []
  })
}

function unsentKinds(script: Script): Finding[] {
  const possible = possibleKinds(script)
  const compared = comparedWithParameter(script, 'onMessage', 1)
  // A kind that has a branch of its own is not what was meant.
  const unhandled = possible.filter((kind) => !compared.some((node) => stringOf(node) === kind))
  return compared.flatMap((at): Finding[] => {
    const kind = stringOf(at)
    if (kind === null || possible.includes(kind)) return []
    return [{ code: 'never-sent', at, hint: similarName(kind, unhandled) }]
  })
}

/** Any declared kind may arrive if built-in nodes take part, or if the script computes a kind. */
function possibleKinds({ protocol, nodes }: Script): string[] {
  const sent = nodes.flatMap((node) =>
    node.type === 'CallExpression' && isName(node.callee, 'send') ? [stringOf(node.arguments[1])] : [],
  )
  if (protocol.name === CUSTOM_PROTOCOL && sent.every((kind) => kind !== null)) return sent
  return protocol.messageKinds.map(({ name }) => name)
}

const EQUALITY = ['===', '!==', '==', '!=']

/** Returns what a function compares one of its parameters with, also in the functions that it passes it to. */
function comparedWithParameter(
  script: Script,
  name: string,
  index: number,
  seen = new Set<AnyNode>(),
): AnyNode[] {
  const definition = script.functions.find(({ id }) => id.name === name)?.definition
  const parameter = definition?.params[index]
  if (!definition || parameter?.type !== 'Identifier' || seen.has(parameter)) return []
  seen.add(parameter)
  const isParameter = (node: AnyNode): boolean => isName(node, parameter.name)
  const body = subtree(definition.body)
  // The name also means something else here.
  if (body.flatMap(namesIntroducedBy).some(isParameter)) return []
  return body.flatMap((node): AnyNode[] => {
    if (node.type === 'BinaryExpression' && EQUALITY.includes(node.operator))
      return isParameter(node.left) || isParameter(node.right) ? [node.left, node.right] : []
    if (node.type === 'SwitchStatement' && isParameter(node.discriminant))
      return node.cases.flatMap(({ test }) => test ?? [])
    if (node.type === 'CallExpression' && node.callee.type === 'Identifier')
      return comparedWithParameter(script, node.callee.name, node.arguments.findIndex(isParameter), seen)
    return []
  })
}

/** The methods that beginners expect to change their list. */
const COPYING_METHODS = ['concat', 'filter', 'slice', 'toSorted']

function uselessStatements({ nodes }: Script): Finding[] {
  return nodes.flatMap((node): Finding[] => {
    if (node.type !== 'ExpressionStatement' || node.directive === 'use strict') return []
    const at = node.expression
    if (at.type === 'BinaryExpression' && at.operator.startsWith('==')) return [{ code: 'only-compares', at }]
    return hasEffect(at) ? [] : [{ code: 'no-effect', at }]
  })
}

/** Whether an expression is worth evaluating although its value is dropped. */
function hasEffect(node: AnyNode): boolean {
  switch (node.type) {
    case 'CallExpression': {
      const { callee } = node
      return (
        callee.type !== 'MemberExpression' || !COPYING_METHODS.some((name) => isName(callee.property, name))
      )
    }
    case 'UnaryExpression':
      return node.operator === 'delete' || node.operator === 'void'
    case 'ChainExpression':
    case 'ConditionalExpression':
    case 'LogicalExpression':
    case 'SequenceExpression':
      return childrenOf(node).some(hasEffect)
    default:
      return node.type === 'AssignmentExpression' || node.type === 'UpdateExpression'
  }
}

function assignedConditions({ nodes }: Script): Finding[] {
  return nodes.flatMap((node): Finding[] =>
    node.type === 'IfStatement' && node.test.type === 'AssignmentExpression' && node.test.operator === '='
      ? [{ code: 'assigns-in-condition', at: node.test }]
      : [],
  )
}

function shadowedGlobals({ nodes, globals }: Script): Finding[] {
  const special: readonly string[] = Object.values(SPECIAL_GLOBALS)
  const read = globals.filter(({ name }) => special.includes(name))
  return nodes
    .flatMap(namesIntroducedBy)
    .filter((id) => !globals.includes(id) && read.some(({ name }) => name === id.name))
    .map((at) => ({ code: 'shadowed', at }))
}

function subtree(node: AnyNode): AnyNode[] {
  return [node, ...childrenOf(node).flatMap(subtree)]
}

function isName(node: AnyNode, name: string): boolean {
  return node.type === 'Identifier' && node.name === name
}

function stringOf(node: AnyNode | undefined): string | null {
  return node?.type === 'Literal' && typeof node.value === 'string' ? node.value : null
}

function namedFunction(node: AnyNode): NamedFunction[] {
  if (node.type === 'FunctionDeclaration' && node.id) return [{ id: node.id, definition: node }]
  if (node.type !== 'VariableDeclarator' || node.id.type !== 'Identifier') return []
  return node.init && 'params' in node.init ? [{ id: node.id, definition: node.init }] : []
}

/** The names that a statement declares in its own scope. */
function declaredBy(node: AnyNode): Identifier[] {
  if (node.type === 'FunctionDeclaration' && node.id) return [node.id]
  return node.type === 'VariableDeclaration' ? node.declarations.flatMap(({ id }) => namesInPattern(id)) : []
}

function namesIntroducedBy(node: AnyNode): Identifier[] {
  const parameters = 'params' in node ? node.params.flatMap(namesInPattern) : []
  return [...declaredBy(node), ...parameters]
}

function namesInPattern(node: AnyNode): Identifier[] {
  if (node.type === 'Identifier') return [node]
  if (node.type === 'AssignmentPattern') return namesInPattern(node.left)
  if (node.type === 'Property') return namesInPattern(node.value)
  return childrenOf(node).flatMap(namesInPattern)
}
