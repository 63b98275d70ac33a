// All mutants of a script: what is changed, and how a person reads it.
import { changesAt } from './operators.mjs'
import { placesOf } from './tree.mjs'

/**
 * `host` is the whole expression or statement that can stand there in two ways: the change alone may be no more than a
 * sign. `before` and `after` are the line as a person reads it. With the path they are the mutant's name, which
 * outlives other edits.
 * @typedef {import('./operators.mjs').Change} Change
 * @typedef {{ start: number, end: number, isStatement: boolean }} Host
 * @typedef {{ path: string, line: number, change: Change, host: Host, before: string, after: string }} Mutant
 */

/** Which child a link of an optional chain goes on from. @type {Readonly<Record<string, string>>} */
const LINKS = { MemberExpression: 'object', CallExpression: 'callee', TSNonNullExpression: 'expression' }

/**
 * Where a choice can stand. Inside an optional chain it cannot: what is put in parentheses ends the chain.
 * @param {import('./tree.mjs').Place} place
 * @param {Change} change
 * @returns {Host}
 */
const hostOf = ({ node, around }, change) => {
  const isCondition = change.start === node.test?.start
  if (isCondition) return { start: change.start, end: change.end, isStatement: false }
  let inner = node
  for (const outer of around) {
    if (outer.type !== 'ChainExpression' && outer[LINKS[outer.type] ?? ''] !== inner) break
    inner = outer
    if (outer.type === 'ChainExpression') return { start: outer.start, end: outer.end, isStatement: false }
  }
  return { start: node.start, end: node.end, isStatement: node.type.endsWith('Statement') }
}

const oneLine = (/** @type {string} */ text) => text.trim().replace(/\s+/g, ' ')

/**
 * The line with and without the change. Of a change that spans several lines the first one is shown.
 * @param {string} text
 * @param {Change} change
 */
const lineAround = (text, { start, end, text: instead }) => {
  const lineStart = text.lastIndexOf('\n', start - 1) + 1
  const lineEnd = /\n|$/.exec(text.slice(start))?.index ?? 0
  const line = text.slice(lineStart, start + lineEnd)
  const isLong = end > start + lineEnd
  const head = text.slice(lineStart, start) + instead.replace(/\n.*/s, ' …')
  const tail = isLong ? ' …' : text.slice(end, start + lineEnd)
  return { before: oneLine(line) + (isLong ? ' …' : ''), after: oneLine(head + tail) }
}

const lineOf = (/** @type {string} */ text, /** @type {number} */ offset) =>
  text.slice(0, offset).split('\n').length

/**
 * All mutants of a script, each once.
 * @param {string} path
 * @param {string} text
 * @returns {Mutant[]}
 */
export const mutantsOf = (path, text) => {
  const mutants = placesOf(path, text).flatMap((place) =>
    changesAt(place, text).map((change) => ({
      path,
      line: lineOf(text, change.start),
      change,
      host: hostOf(place, change),
      ...lineAround(text, change),
    })),
  )
  const known = new Set()
  return mutants.filter(({ change: { start, end, text: instead } }) => {
    const name = `${start} ${end} ${instead}`
    return instead !== text.slice(start, end) && !known.has(name) && known.add(name)
  })
}
