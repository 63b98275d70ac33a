/** Finds likely mistakes in a script that compiles. A warning never keeps a script from running. */
import type { Identifier } from 'acorn'
import type { Declaration } from '../core/protocol.ts'
import { CUSTOM_PROTOCOL } from '../core/user-code/custom-protocol.ts'
import type { Warning } from '../core/user-code/warning.ts'
import { declaredNames } from './functions.ts'
import { similarName } from './hints.ts'
import { isLegacyScript } from './legacy.ts'
import { listsOfIds, ownBeliefs, recordsAsStamps } from './member-list-warnings.ts'
import {
  type AnyNode,
  childrenOf,
  descendantsOf,
  isFunction,
  isFunctionOrClass,
  keyNameOf,
  parseScript,
} from './parse.ts'
import { HOOKS, isHook, SPECIAL_GLOBALS } from './script-api.ts'
import { lineAndColumn } from './script-error.ts'
import { type Finding, isNamed, type NamedFunction, type Script } from './warning-check.ts'

const CHECKS = [
  uncalledFunctions,
  unhandledTimers,
  changedSeeds,
  unsentKinds,
  uselessStatements,
  assignedConditions,
  shadowedGlobals,
  earlySends,
  searchesByIndex,
  unsetVariables,
  listsOfIds,
  ownBeliefs,
  recordsAsStamps,
  handlersAsMethods,
  handlersAsVariables,
  refusedArguments,
]

/** Returns the warnings in source order. Throws if the script does not parse. */
export function findWarnings(text: string, protocol: Declaration): Warning[] {
  const tree = parseScript(text)
  const nodes = descendantsOf(tree)
  const script = {
    protocol,
    tree,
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
    if (isUsed(id, nodes)) return []
    if (!isHook(id.name, protocol))
      return [{ code: 'never-called', at: id, hint: similarName(id.name, missingHooks) }]
    if (!globals.includes(id)) return [{ code: 'nested-handler', at: id }]
    const variable = TIMER_VARIABLES.get(id.name)
    return variable && !isGlobal(variable) ? [{ code: 'no-timer', at: id, hint: variable }] : []
  })
}

/** The simulator calls top-level functions only. */
function handlersAsMethods({ protocol, nodes, globals }: Script): Finding[] {
  return nodes.flatMap((node): Finding[] => {
    if (!('key' in node) || !node.value || !isFunction(node.value) || node.key.type !== 'Identifier')
      return []
    const { key } = node
    const isCalled = isUsed(key, nodes) || globals.some(({ name }) => name === key.name)
    return isHook(key.name, protocol) && !isCalled ? [{ code: 'handler-as-method', at: key }] : []
  })
}

/** Nor does it call a function that a variable receives while the script runs. */
function handlersAsVariables({ protocol, nodes, globals, functions }: Script): Finding[] {
  // `start` and `resume` are also ordinary names for a time or a flag.
  const meansHandler = (name: string): boolean =>
    name.startsWith('on') ||
    functions.some(({ id }) => id.name === name) ||
    nodes.some((node) => 'key' in node && isNamed(node.key, name) && node.value && isFunction(node.value))
  return globals.flatMap((at): Finding[] => {
    const { name } = at
    if (!isHook(name, protocol) || functions.some(({ id }) => id === at) || !meansHandler(name)) return []
    return [{ code: 'handler-as-variable', at, hint: HOOKS[name] > 0 ? `${name}(…)` : `${name}()` }]
  })
}

/** These are refused only if they run, since a script that never reaches them has always worked. */
function refusedArguments({ nodes }: Script): Finding[] {
  return nodes.flatMap((at): Finding[] => {
    if (at.type !== 'CallExpression' || at.callee.type !== 'MemberExpression') return []
    const name = `${keyNameOf(at.callee.object)}.${keyNameOf(at.callee.property)}`
    const [first, second] = at.arguments
    if (name === 'Object.create' && first && keyNameOf(first) !== 'null')
      return [{ code: 'will-crash', at, hint: 'prototype' }]
    return name === 'JSON.stringify' && second?.type === 'ArrayExpression'
      ? [{ code: 'will-crash', at, hint: 'key-list' }]
      : []
  })
}

/** A counter that happens to be called `timer` would be overwritten without a word. */
function unhandledTimers({ globals }: Script): Finding[] {
  return [...TIMER_VARIABLES].flatMap(([handler, variable]): Finding[] => {
    const at = globals.find(({ name }) => name === variable)
    return at && !globals.some(({ name }) => name === handler)
      ? [{ code: 'no-handler', at, hint: handler }]
      : []
  })
}

const RESIZING_METHODS = ['push', 'pop', 'shift', 'unshift', 'splice']

/** Each use of `seeds` is a new copy. */
function changedSeeds({ nodes }: Script): Finding[] {
  if (nodes.flatMap(namesIntroducedBy).some(({ name }) => name === 'seeds')) return []
  return nodes.flatMap((at): Finding[] =>
    at.type === 'MemberExpression' &&
    isNamed(at.object, 'seeds') &&
    RESIZING_METHODS.some((name) => isNamed(at.property, name))
      ? [{ code: 'changes-seeds', at }]
      : [],
  )
}

function unsentKinds(script: Script): Finding[] {
  const possible = possibleKinds(script)
  if (possible === null) return []
  const compared = comparedWithParameter(script, 'onMessage', 1)
  // A kind that has a branch of its own is not what was meant.
  const unhandled = possible.filter((kind) => !compared.some((node) => stringOf(node) === kind))
  return compared.flatMap((at): Finding[] => {
    const kind = stringOf(at)
    if (kind === null || possible.includes(kind)) return []
    return [{ code: 'never-sent', at, hint: similarName(kind, unhandled) }]
  })
}

/** Returns null if the script computes a kind. Built-in nodes may take part, and send any kind of their protocol. */
function possibleKinds({ protocol, nodes }: Script): string[] | null {
  const sent = nodes.flatMap((node) =>
    node.type === 'CallExpression' && isNamed(node.callee, 'send') ? [stringOf(node.arguments[1])] : [],
  )
  if (!sent.every((kind) => kind !== null)) return null
  return protocol.name === CUSTOM_PROTOCOL
    ? sent
    : [...protocol.messageKinds.map(({ name }) => name), ...sent]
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
  const isParameter = (node: AnyNode): boolean => isNamed(node, parameter.name)
  const body = descendantsOf(definition.body)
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
        callee.type !== 'MemberExpression' || !COPYING_METHODS.some((name) => isNamed(callee.property, name))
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
      return ['AssignmentExpression', 'UpdateExpression', 'NewExpression'].includes(node.type)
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

/** What a node sends while it starts is dropped. */
function earlySends({ tree, nodes, functions }: Script): Finding[] {
  const starting = functions.filter(({ id }) => ['start', 'resume'].includes(id.name) && !isUsed(id, nodes))
  return [tree, ...starting.map(({ definition }) => definition.body)]
    .flatMap((body) => descendantsOf(body, (node) => body !== tree || !isFunctionOrClass(node)))
    .filter((node) => node.type === 'CallExpression' && isNamed(node.callee, 'send'))
    .map((at) => ({ code: 'early-send', at }))
}

/** In Python, `in` looks for a value. A list that is pushed to is hardly meant to be searched by index. */
function searchesByIndex({ nodes }: Script): Finding[] {
  const isList = (name: string): boolean =>
    name === 'seeds' ||
    nodes.some(
      (node) =>
        node.type === 'MemberExpression' && isNamed(node.object, name) && isNamed(node.property, 'push'),
    )
  return nodes.flatMap((at): Finding[] =>
    at.type === 'BinaryExpression' &&
    at.operator === 'in' &&
    at.right.type === 'Identifier' &&
    isList(at.right.name)
      ? [{ code: 'in-list', at, hint: at.right.name }]
      : [],
  )
}

/** Such a variable is `undefined`, and so not `null`. In a legacy script it is `null`, which any edit changes. */
function unsetVariables({ protocol, tree, nodes }: Script): Finding[] {
  const isLegacy = isLegacyScript(tree, protocol)
  const loopHeads = nodes.flatMap((node): AnyNode[] =>
    node.type === 'ForOfStatement' || node.type === 'ForInStatement' ? [node.left] : [],
  )
  const comparedWithNull = nodes.flatMap((node) => {
    if (node.type !== 'BinaryExpression' || !['===', '!=='].includes(node.operator)) return []
    const sides = [node.left, node.right]
    return sides.some((side) => side.type === 'Literal' && side.raw === 'null') ? sides : []
  })
  return nodes
    .flatMap((node) =>
      node.type === 'VariableDeclaration' && !loopHeads.includes(node) ? node.declarations : [],
    )
    .flatMap(({ id, init }) => (id.type === 'Identifier' && !init ? [id] : []))
    .filter(({ name }) => isLegacy || comparedWithNull.some((side) => isNamed(side, name)))
    .map((at) => ({ code: 'unset-variable', at, hint: isLegacy ? 'legacy' : '' }))
}

function isUsed(declared: Identifier, nodes: readonly AnyNode[]): boolean {
  return nodes.some((node) => node !== declared && isNamed(node, declared.name))
}

function stringOf(node: AnyNode | undefined): string | null {
  return node?.type === 'Literal' && typeof node.value === 'string' ? node.value : null
}

function namedFunction(node: AnyNode): NamedFunction[] {
  if (node.type === 'FunctionDeclaration' && node.id) return [{ id: node.id, definition: node }]
  if (node.type !== 'VariableDeclarator' || node.id.type !== 'Identifier') return []
  return node.init && isFunction(node.init) ? [{ id: node.id, definition: node.init }] : []
}

/** The names that a statement declares in its own scope. */
function declaredBy(node: AnyNode): Identifier[] {
  if ((node.type === 'FunctionDeclaration' || node.type === 'ClassDeclaration') && node.id) return [node.id]
  return node.type === 'VariableDeclaration' ? declaredNames(node) : []
}

function namesIntroducedBy(node: AnyNode): Identifier[] {
  const parameters = isFunction(node) ? node.params.flatMap(declaredNames) : []
  return [...declaredBy(node), ...parameters]
}
