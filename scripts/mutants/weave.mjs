// All mutants of a script compiled in at once, each behind a switch: mutant schemata (Untch, Offutt and Harrold 1993).
import { placesOf } from './tree.mjs'

/**
 * @typedef {import('./find.mjs').Host} Host
 * @typedef {import('./find.mjs').Mutant & { readonly id: number }} Numbered
 * @typedef {Host & { readonly mutants: Numbered[] }} Fork a place that can read in several ways
 */

/** Holds the number of the mutant that is in force, in the woven text. */
const SWITCH = '__mutant'
/** Where the woven text marks which mutants would have been noticed, instead of being one of them. */
const REACH = '__reach'

/**
 * Statements are braced, also where none is a mutant: one that now begins with a parenthesis would go on the line above.
 * @param {string} path
 * @param {string} text
 */
const bareStatements = (path, text) =>
  placesOf(path, text)
    .filter(({ node }) => node.type === 'ExpressionStatement' && !node.directive)
    .map(({ node: { start, end } }) => ({ start, end, isStatement: true }))

/**
 * The places in the order of the text, the outer ones first.
 * @param {string} path
 * @param {string} text
 * @param {readonly Numbered[]} mutants
 */
const forksOf = (path, text, mutants) => {
  /** @type {Map<string, Fork>} */
  const forks = new Map()
  const forkAt = (/** @type {Host} */ host) => {
    const name = Object.values(host).join()
    const fork = forks.get(name) ?? { ...host, mutants: [] }
    forks.set(name, fork)
    return fork
  }
  for (const host of bareStatements(path, text)) forkAt(host)
  for (const mutant of mutants) forkAt(mutant.host).mutants.push(mutant)
  return [...forks.values()].sort(
    (a, b) => a.start - b.start || b.end - a.end || Number(b.isStatement) - Number(a.isStatement),
  )
}

/**
 * @param {string} text
 * @param {Fork} fork
 * @param {string} usual what stands there when no mutant of this place is in force
 */
const switched = (text, { isStatement, mutants }, usual) => {
  if (isStatement) return `{${mutants.map(({ id }) => `if(${SWITCH}!==${id})`).join('')}${usual}}`
  const ways = mutants.map(({ id, host, change }) => {
    const other = text.slice(host.start, change.start) + change.text + text.slice(change.end, host.end)
    return `${SWITCH}===${id}?(${other}):`
  })
  return `(${ways.join('')}(${usual}))`
}

/** @type {typeof switched} */
const marked = (_text, { isStatement, mutants }, usual) => {
  const marks = mutants.map(({ id }) => `${REACH}[${id}]=1`).join()
  if (isStatement) return `{${marks};${usual}}`
  return `(${marks},${usual})`
}

/**
 * The text with all its mutants behind the switch, or with marks that tell which of them are reached.
 * @param {string} path
 * @param {string} text
 * @param {readonly Numbered[]} mutants
 * @param {'mutate' | 'reach'} purpose
 */
export const weave = (path, text, mutants, purpose) => {
  const forks = forksOf(path, text, mutants)
  const write = purpose === 'mutate' ? switched : marked
  let next = 0
  const render = (/** @type {number} */ start, /** @type {number} */ end) => {
    let at = start
    let woven = ''
    for (let fork = forks[next]; fork !== undefined && fork.start < end; fork = forks[next]) {
      next++
      woven += text.slice(at, fork.start) + write(text, fork, render(fork.start, fork.end))
      at = fork.end
    }
    return woven + text.slice(at, end)
  }
  return render(0, text.length)
}
