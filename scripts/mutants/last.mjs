// What the last run found out: which mutants no test noticed, so that a new test can be tried on them alone, and which
// tests reach which mutants, which takes longer to find out than to try a hundred of them.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { inProject } from '../project.mjs'
import { keyOf } from './listed.mjs'

const FILE = inProject('.cache/lived.json')

/** @returns {Set<string>} */
const lived = () => new Set(existsSync(FILE) ? JSON.parse(readFileSync(FILE, 'utf8')) : [])

const before = lived()

/** @param {import('./listed.mjs').Name} mutant */
export const livedLast = (mutant) => before.has(keyOf(mutant))

/** @param {readonly import('./try.mjs').Tried[]} tried */
export const remember = (tried) => {
  // Another run may have ended since this one began.
  const names = lived()
  for (const one of tried)
    if (/killed|timeout/.test(one.fate)) names.delete(keyOf(one))
    else names.add(keyOf(one))
  mkdirSync(inProject('.cache'), { recursive: true })
  writeFileSync(FILE, JSON.stringify([...names].sort(), null, 1))
}

const REACHED = inProject('.cache/reached.json')

/** @returns {import('./try.mjs').Reached} */
const reachedBefore = () => new Map(existsSync(REACHED) ? JSON.parse(readFileSync(REACHED, 'utf8')) : [])

/** What the tests reached last. Whatever is found out anew is kept, however this process ends. */
export const reachedLast = () => {
  const reached = reachedBefore()
  const known = new Set(reached.values())
  process.once('exit', () => {
    const found = [...reached].filter(([, one]) => !known.has(one) && one.outcome !== null)
    // Another run may have ended since this one began.
    const all = [...new Map([...reachedBefore(), ...found])].filter(([file]) => existsSync(inProject(file)))
    mkdirSync(inProject('.cache'), { recursive: true })
    writeFileSync(REACHED, JSON.stringify(all))
  })
  return reached
}
