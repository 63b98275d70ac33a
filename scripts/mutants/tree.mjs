// A script as a tree: what computes, without the types.
import { parseSync } from 'vite'

/**
 * A node in the shape that ESTree has for all of them, and the nodes around it, the nearest first.
 * @typedef {{ type: string, start: number, end: number, [key: string]: any }} Node
 * @typedef {{ node: Node, around: readonly Node[] }} Place
 */

/** What only wraps an expression for the type checker; all else whose name begins with TS computes nothing. */
const WRAPPERS = new Set(['TSAsExpression', 'TSSatisfiesExpression', 'TSNonNullExpression'])

/** @param {Node} node */
const computes = ({ type }) =>
  (!type.startsWith('TS') || WRAPPERS.has(type)) && !/^(Import|ExportAll)/.test(type)

/** @param {unknown} value @returns {value is Node} */
const isNode = (value) => typeof value === 'object' && value !== null && 'type' in value && 'start' in value

/**
 * @param {Node} node
 * @param {readonly Node[]} around
 * @returns {Place[]}
 */
const placesIn = (node, around) => [
  { node, around },
  ...Object.entries(node)
    .filter(([key]) => key !== 'key' || node.computed)
    .flatMap(([, value]) => value)
    .filter(isNode)
    .filter(computes)
    .flatMap((child) => placesIn(child, [node, ...around])),
]

/**
 * All places of a script that compute something, in the order of the text.
 * @param {string} path
 * @param {string} text
 */
export const placesOf = (path, text) => {
  const { program, errors } = parseSync(path, text)
  if (errors.length > 0) throw new Error(`${path} cannot be parsed: ${errors[0]?.message}`)
  return placesIn(/** @type {Node} */ (/** @type {unknown} */ (program)), [])
}

const isFunction = (/** @type {Node | undefined} */ node) => node?.type.includes('Function') ?? false

/**
 * The function whose value this expression is.
 * @param {Place} place
 */
export const functionReturning = ({ node, around }) => {
  const [parent] = around
  if (parent?.type === 'ArrowFunctionExpression' && parent.body === node) return parent
  return parent?.type === 'ReturnStatement' ? around.find(isFunction) : undefined
}
