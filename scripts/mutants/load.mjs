// The bundle as a function that can be called again and again: all modules are there afresh each time, and compiled once.
import { readFileSync } from 'node:fs'
import { Script } from 'node:vm'

/** The expression by which the bundle finds a package. @param {string} name */
export const packageWord = (name) => `__packages[${JSON.stringify(name)}]`

/**
 * Some packages are taken as a whole and some by what they export, and the bundle cannot tell which.
 * @param {string} name
 */
const openPackage = async (name) => {
  const opened = await import(name)
  return [name, { ...opened.default, ...opened }]
}

/**
 * @param {string} path
 * @returns {Promise<(mutant: number) => Record<string, () => Promise<unknown>>>} the files of tests under a mutant
 */
export const loadBundle = async (path) => {
  const code = readFileSync(path, 'utf8')
  const names = [...code.matchAll(/__packages\["([^"]+)"\]/g)].map(([, name]) => name ?? '')
  const packages = Object.fromEntries(await Promise.all([...new Set(names)].map(openPackage)))
  const evaluate = new Script(`((__mutant, __packages, __tests) => {${code}\n})`).runInThisContext()
  return (mutant) => {
    const tests = {}
    evaluate(mutant, packages, tests)
    return tests
  }
}
