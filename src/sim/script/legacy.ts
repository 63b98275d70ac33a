/**
 * The legacy dialect, in which some stored runs were written. It has no `undefined`: a variable without a value, and
 * a call without a result, are `null`. Functions and variables also have separate names. It applies only to a script
 * that has the `legacy` mark and uses nothing that the dialect lacks. The migration that sets the mark cannot check
 * the latter, because the parser loads only with the compiler.
 */
import type { Identifier } from 'acorn'
import { tableOf } from '../core/members/holding.ts'
import type { Declaration } from '../core/protocol.ts'
import { type AnyNode, childrenOf, descendantsOf } from './parse.ts'
import { SPECIAL_GLOBALS } from './script-api.ts'

const words = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/))

const SYNTAX = words(`Program FunctionDeclaration VariableDeclaration VariableDeclarator BlockStatement
  ExpressionStatement ReturnStatement IfStatement WhileStatement ForStatement ForOfStatement BreakStatement
  ContinueStatement EmptyStatement Literal Identifier BinaryExpression LogicalExpression UnaryExpression
  ConditionalExpression MemberExpression CallExpression AssignmentExpression UpdateExpression ArrayExpression
  ObjectExpression Property`)
const OPERATORS = words('+ - * / % < <= > >= === !== && || ! = += -= *= /= %= ++ --')
const METHODS = words('push pop shift splice concat includes indexOf')
const LATER_NAMES = words(
  'undefined Math Number String Boolean Array parseInt parseFloat isNaN isFinite structuredClone',
)

export function isLegacyScript(tree: AnyNode, declaration: Declaration): boolean {
  if (!declaration.allowsLegacy) return false
  // Adding a `console.log` to a script must not change its run.
  const nodes = descendantsOf(tree, (node) => !isLogging(node))
  const topLevel = childrenOf(tree)
  const ownNames = new Set<string>()
  for (const node of nodes) {
    if (!isLegacySyntax(node)) return false
    if (node.type === 'FunctionDeclaration' && !topLevel.includes(node)) return false
    for (const id of namesGivenBy(node)) if (id?.type === 'Identifier') ownNames.add(id.name)
  }
  const { stamps, beliefs } = SPECIAL_GLOBALS
  if (!tableOf(declaration) && !(mayHoldTable(stamps, nodes) && mayHoldTable(beliefs, nodes))) return false
  const isLater = (node: AnyNode): node is Identifier =>
    node.type === 'Identifier' && LATER_NAMES.has(node.name) && !ownNames.has(node.name)
  const later = nodes.filter(isLater)
  if (later.length === 0) return true
  // Those may be settings, but not in a script that the dialect refuses: one that logs, calls them, or has a top-level statement.
  if (nodes.some(isLogging)) return false
  if (nodes.some((node) => node.type === 'CallExpression' && isLater(node.callee))) return false
  if (topLevel.some(({ type }) => type.endsWith('Statement'))) return false
  return later.every(({ name }) => declaration.parameters.some((setting) => setting.name === name))
}

/** The dialect needs per-member tables, so it cannot run a script that only assigns `{…}` or `[…]` to the variable. */
function mayHoldTable(name: string, nodes: readonly AnyNode[]): boolean {
  const assigns = (target: AnyNode, value: AnyNode): boolean =>
    target.type === 'Identifier' &&
    target.name === name &&
    value.type !== 'ObjectExpression' &&
    value.type !== 'ArrayExpression'
  return nodes.some((node) => {
    if (node.type === 'AssignmentExpression') return assigns(node.left, node.right)
    return node.type === 'VariableDeclarator' && node.init && assigns(node.id, node.init)
  })
}

function isLegacySyntax(node: AnyNode): boolean {
  if (!SYNTAX.has(node.type)) return false
  if ('operator' in node) return OPERATORS.has(node.operator)
  if (node.type === 'VariableDeclaration') return node.kind !== 'var'
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return true
  const { property } = node.callee
  return isLogging(node) || (property.type === 'Identifier' && METHODS.has(property.name))
}

function isLogging(node: AnyNode): boolean {
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return false
  const { object } = node.callee
  return object.type === 'Identifier' && object.name === 'console'
}

/** The identifiers with which a node names a variable, function or field. */
function namesGivenBy(node: AnyNode): readonly (AnyNode | null)[] {
  if (node.type === 'VariableDeclarator') return [node.id]
  if (node.type === 'FunctionDeclaration') return [node.id, ...node.params]
  if (node.type === 'Property') return [node.key]
  return node.type === 'MemberExpression' && !node.computed ? [node.property] : []
}
