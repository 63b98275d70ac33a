/**
 * Traces a value back through a script's text, to the reads of fields that may have produced it. It goes by names
 * alone, and takes a list, object or function for what it holds or returns. It runs only after an error.
 */
import type { CallExpression, NewExpression } from 'acorn'
import { declaredNames } from './functions.ts'
import { type AnyNode, childrenOf, descendantsOf, isClass, isFunction, keyNameOf } from './parse.ts'

/** A name after a dot or in quotes in square brackets, or a key in a destructuring pattern. */
export interface FieldUse {
  readonly name: string
  readonly key: AnyNode
}

export function fieldUseOf(node: AnyNode): FieldUse | undefined {
  if (!('computed' in node)) return undefined
  const key = 'key' in node ? node.key : node.property
  const isFixed = key.type === 'Literal' ? typeof key.value === 'string' : !node.computed
  return isFixed ? { name: keyNameOf(key) ?? '', key } : undefined
}

/** Lists the uses of fields whose value may have reached an expression or its operands, nearest first. */
export function fieldsReaching(node: AnyNode, tree: AnyNode): FieldUse[] {
  const stored = findStoredValues(tree)
  const isPattern = node.type === 'ObjectPattern' || node.type === 'ArrayPattern'
  // Iterating a Set also visits what is added to it meanwhile.
  const reached = new Set(isPattern ? declaredNames(node) : [node, ...childrenOf(node)])
  for (const one of reached) {
    for (const source of sourcesOf(one)) reached.add(source)
    const place = placeOf(one)
    for (const source of stored.get(place) ?? []) reached.add(source)
    stored.delete(place)
  }
  return [...reached].flatMap((one) => fieldUseOf(one) ?? [])
}

/** Names where an expression's value is kept: `name` for a variable, and `.name` for a field of any object. */
function placeOf(node: AnyNode): string {
  if (node.type === 'Identifier') return node.name
  const use = fieldUseOf(node)
  if (use) return `.${use.name}`
  return node.type === 'MemberExpression' ? placeOf(node.object) : ''
}

/** Lists the parts of an expression that can pass on an `undefined`. */
function sourcesOf(node: AnyNode): AnyNode[] {
  if (isFunction(node)) {
    if (node.body.type !== 'BlockStatement') return [node.body]
    return descendantsOf(node.body, (one) => !isFunction(one)).filter(
      ({ type }) => type === 'ReturnStatement',
    )
  }
  switch (node.type) {
    case 'MemberExpression':
      return node.optional || !fieldUseOf(node) ? [node.object] : []
    case 'CallExpression':
      return node.callee.type === 'MemberExpression'
        ? [node.callee.object, ...childrenOf(node)]
        : childrenOf(node)
    case 'LogicalExpression':
      return node.operator === '&&' ? [node.left, node.right] : [node.right]
    case 'ConditionalExpression':
      return [node.consequent, node.alternate]
    case 'ArrayExpression':
    case 'ChainExpression':
    case 'ReturnStatement':
    case 'SpreadElement':
      return childrenOf(node)
    default:
      return []
  }
}

const STORING_METHODS = ['.push', '.unshift', '.add', '.set', '.fill']

/** Returns all that a script stores in each place. */
function findStoredValues(tree: AnyNode): Map<string, AnyNode[]> {
  const nodes = descendantsOf(tree)
  const stored = new Map<string, AnyNode[]>()
  const store = (target: AnyNode, value: AnyNode | null | undefined): void => {
    const isPattern = /Pattern|Declaration|RestElement/.test(target.type)
    for (const place of (isPattern ? declaredNames(target) : [target]).map(placeOf))
      if (value && place) stored.set(place, [...(stored.get(place) ?? []), value])
  }
  for (const node of nodes) {
    if (node.type === 'VariableDeclarator') store(node.id, node.init)
    else if (node.type === 'AssignmentExpression' || node.type === 'ForOfStatement')
      store(node.left, node.right)
    else if (node.type === 'ObjectPattern')
      for (const part of node.properties) {
        // A key with a default never gives `undefined`.
        if (part.type === 'Property' && part.value.type !== 'AssignmentPattern') store(part.value, part)
      }
    else if ('key' in node) store(node, node.value)
    else if ((node.type === 'FunctionDeclaration' || node.type === 'ClassDeclaration') && node.id)
      store(node.id, node)
  }
  const definitions = new Map(stored)
  const passArguments = ({ callee, arguments: args }: CallExpression | NewExpression): void => {
    const place = callee.type === 'Super' ? '.constructor' : placeOf(callee)
    const called = definitions.get(place) ?? []
    const constructors = called.some(isClass) ? (definitions.get('.constructor') ?? []) : []
    for (const { params } of [...called, ...constructors].filter(isFunction))
      for (const [i, param] of params.entries()) store(param, args[i])
    if (place === 'send')
      for (const { params } of (definitions.get('onMessage') ?? []).filter(isFunction))
        if (params[2]) store(params[2], args[2])
    if (callee.type !== 'MemberExpression') return
    if (STORING_METHODS.includes(place)) store(callee.object, args.at(-1))
    for (const { params } of args.flatMap((one) => (isFunction(one) ? [one] : [])))
      for (const param of params) store(param, callee.object)
  }
  for (const node of nodes)
    if (node.type === 'CallExpression' || node.type === 'NewExpression') passArguments(node)
  return stored
}
