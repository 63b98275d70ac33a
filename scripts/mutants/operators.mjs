// What a mistake looks like: for each place of a script what could wrongly stand there instead.
import { functionReturning } from './tree.mjs'

/**
 * @typedef {import('./tree.mjs').Node} Node
 * @typedef {import('./tree.mjs').Place} Place
 * A part of the text, and what stands there instead; no text at all instead of a statement deletes it.
 * @typedef {{ start: number, end: number, text: string }} Change
 * @typedef {(place: Place, text: string) => readonly Change[]} Operator
 */

/** The boundary, and the opposite. */
const COMPARISONS = {
  '<': ['<=', '>='],
  '<=': ['<', '>'],
  '>': ['>=', '<='],
  '>=': ['>', '<'],
  '===': ['!=='],
  '!==': ['==='],
  '==': ['!='],
  '!=': ['=='],
}

const ARITHMETIC = {
  '+': ['-'],
  '-': ['+'],
  '*': ['/'],
  '/': ['*'],
  '%': ['*'],
  '&': ['|'],
  '|': ['&'],
  '^': ['&'],
  '<<': ['>>>'],
  '>>': ['<<'],
  '>>>': ['<<'],
}

const BINARY = { ...COMPARISONS, ...ARITHMETIC }

/** Methods without which their receiver could go on. */
const DROPPED = /^(filter|sort|toSorted|reverse|toReversed|slice|flat|trim)$/

const SWAPPED = { some: 'every', every: 'some', find: 'findLast', findLast: 'find' }

const SWAPPED_MATH = { min: 'max', max: 'min', floor: 'ceil', ceil: 'floor', round: 'floor', trunc: 'ceil' }

/**
 * @template T
 * @param {Readonly<Record<string, T>>} table
 * @param {string} key
 * @returns {T | undefined}
 */
const lookUp = (table, key) => (Object.hasOwn(table, key) ? table[key] : undefined)

/** @param {Node} node @param {string} text @returns {Change} */
const instead = ({ start, end }, text) => ({ start, end, text })

/** @param {Node} node @returns {boolean} */
const isText = (node) =>
  node.type === 'TemplateLiteral' ||
  (node.type === 'Literal' && typeof node.value === 'string') ||
  (node.type === 'BinaryExpression' && (isText(node.left) || isText(node.right)))

/** The operator between two operands. @param {Node} node @param {string} text */
const signOf = ({ left, operator }, text) => {
  const start = text.indexOf(operator, left.end)
  return { start, end: start + operator.length }
}

/** @type {Operator} */
const binary = ({ node }, text) =>
  isText(node)
    ? []
    : (lookUp(BINARY, node.operator) ?? []).map((other) => ({ ...signOf(node, text), text: other }))

/** One operand alone: harder to notice than the other connective. @type {Operator} */
const logical = ({ node }, text) => {
  const operands = node.operator === '??' ? [node.left] : [node.left, node.right]
  return operands.map(({ start, end }) => instead(node, text.slice(start, end)))
}

/** @type {Operator} */
const assignment = ({ node }, text) => {
  const sign = node.operator.slice(0, -1)
  const other = /^(&&|\|\||\?\?)$/.test(sign) ? [''] : lookUp(ARITHMETIC, sign)
  return (other ?? []).map((one) => ({ ...signOf(node, text), text: `${one}=` }))
}

/** @type {Operator} */
const unary = ({ node }, text) =>
  /^[!~-]$/.test(node.operator) ? [instead(node, text.slice(node.argument.start, node.argument.end))] : []

/** A loop that counts the wrong way only never ends. @type {Operator} */
const update = ({ node, around: [parent] }, text) => {
  if (parent?.type === 'ForStatement' && parent.update === node) return []
  const other = node.operator === '++' ? '--' : '++'
  return [instead(node, text.slice(node.start, node.end).replace(node.operator, other))]
}

/** A number so large that one more is the same number is left as it is. @type {Operator} */
const literal = ({ node: { value }, node }) => {
  if (typeof value === 'boolean') return [instead(node, String(!value))]
  return typeof value === 'number' && value + 1 !== value ? [instead(node, String(value + 1))] : []
}

/** @type {Operator} */
const list = ({ node }) => (node.elements.length > 0 ? [instead(node, '[]')] : [])

/** @type {Operator} */
const call = ({ node }, text) => {
  const { object, property, computed } = node.callee
  if (property === undefined || computed) return []
  const isMath = object.type === 'Identifier' && object.name === 'Math'
  const other = lookUp(isMath ? SWAPPED_MATH : SWAPPED, property.name)
  if (other !== undefined) return [instead(property, other)]
  const kept = isMath && property.name === 'abs' ? node.arguments[0] : object
  return kept !== object || DROPPED.test(property.name)
    ? [instead(node, text.slice(kept.start, kept.end))]
    : []
}

/** That it never holds, and that it always does. */
const condition = (/** @type {Place} */ { node: { test } }) => [instead(test, 'false'), instead(test, 'true')]

/** The only thing that a condition decides: that the condition never holds says the same. */
const isDecided = (/** @type {Place} */ { node, around: [parent, grandparent] }) => {
  const decides = parent?.type === 'BlockStatement' && parent.body.length === 1 ? grandparent : parent
  return decides?.type === 'IfStatement' && !decides.alternate && decides.test !== node
}

const isLastCase = (/** @type {Place} */ { node, around: [parent, grandparent] }) =>
  parent?.type === 'SwitchCase' && grandparent?.cases.at(-1) === parent && parent.consequent.at(-1) === node

/** @type {Operator} */
const statement = (place) => {
  const { node } = place
  const kept = node.directive || (node.type === 'ReturnStatement' && node.argument)
  return kept || isDecided(place) || isLastCase(place) ? [] : [instead(node, '')]
}

/** That it is never gone through; one without an end is no mistake that anybody overlooks. @type {Operator} */
const loop = (place, text) => (place.node.test ? [instead(place.node.test, 'false')] : statement(place, text))

/** @type {Readonly<Record<string, Operator>>} */
const OPERATORS = {
  BinaryExpression: binary,
  LogicalExpression: logical,
  AssignmentExpression: assignment,
  UnaryExpression: unary,
  UpdateExpression: update,
  Literal: literal,
  ArrayExpression: list,
  CallExpression: call,
  IfStatement: condition,
  ConditionalExpression: condition,
  ForStatement: loop,
  ForOfStatement: loop,
  ForInStatement: loop,
  WhileStatement: loop,
  ExpressionStatement: statement,
  ReturnStatement: statement,
  ThrowStatement: statement,
  BreakStatement: statement,
  ContinueStatement: statement,
}

const ARRAY_TYPE = /^:\s*(readonly\b.*|.*\[\]|(Readonly)?Array<.*>)$/s

/** What a function returns that promises a list. @type {Operator} */
const returned = (place, text) => {
  const returnType = functionReturning(place)?.returnType
  const promised = returnType ? text.slice(returnType.start, returnType.end) : ''
  return ARRAY_TYPE.test(promised) ? list({ ...place, node: { ...place.node, elements: [0] } }, text) : []
}

/** All that could wrongly stand at a place. @type {Operator} */
export const changesAt = (place, text) => [
  ...(lookUp(OPERATORS, place.node.type)?.(place, text) ?? []),
  ...returned(place, text),
]
