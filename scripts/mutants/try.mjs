// Tries mutants: which of them are noticed by a test.
import { createHash } from 'node:crypto'
import { rmSync } from 'node:fs'
import { dirname } from 'node:path'
import { bundleTests } from './bundle.mjs'
import { keyOf } from './listed.mjs'
import { createPool } from './pool.mjs'
import { failingIn, knownFile, plansFor } from './reach.mjs'

/**
 * What became of a mutant: some test failed, none did, no test reaches it, or the tests did not end.
 * @typedef {'killed' | 'survived' | 'unreached' | 'timeout'} Fate
 * @typedef {import('./find.mjs').Mutant & { fate: Fate, by: string | null }} Tried
 */

/**
 * What each file of tests reached without any mutant, and the fingerprint of all that it depended on then.
 * @typedef {Map<string, { print: string, outcome: import('./child.mjs').Outcome | null }>} Reached
 */

/**
 * @param {object} options
 * @param {import('./bundle.mjs').Suite} options.suite
 * @param {readonly import('./find.mjs').Mutant[]} options.all that there are; what reaches them is found out at once
 * @param {readonly import('./find.mjs').Mutant[]} [options.mutants] of these, those that are tried
 * @param {Reached} [options.reached] from earlier, and brought up to date
 * @param {number} options.jobs how many processes at once
 * @param {number} options.budgetMs for how long a mutant's tests may usually compute
 * @param {number} [options.patienceMs] how much longer than five times as long each of them may really compute
 * @param {NodeJS.ProcessEnv} [options.env]
 * @param {AbortSignal} [options.signal] says that no more need be tried
 * @param {(failing: readonly string[]) => void} [options.onReached]
 * @param {(done: number) => void} [options.onTried]
 * @returns {Promise<Tried[]>} in the order of the mutants
 */
export const tryMutants = async (options) => {
  const { suite, all, mutants = all, jobs, budgetMs, patienceMs = 2000, env = {}, signal } = options
  const { reached = new Map(), onReached, onTried } = options
  const numbered = new Map(all.map((mutant, at) => [mutant, { ...mutant, id: at + 1 }]))
  const chosen = mutants.flatMap((mutant) => numbered.get(mutant) ?? [])
  const { path, prints } = await bundleTests(suite, chosen, 'mutate')
  const pool = createPool({ root: suite.root, jobs, env, signal })
  try {
    const numbering = createHash('sha1')
      .update(JSON.stringify([env, all.map(keyOf)]))
      .digest('hex')
    const printOf = (/** @type {string} */ file) => `${numbering} ${prints.get(file)}`
    const tests = suite.tests.filter((file) => reached.get(file)?.print !== printOf(file))
    if (tests.length > 0) {
      const bundle = (await bundleTests({ ...suite, tests }, [...numbered.values()], 'reach')).path
      await pool.map(tests, async (file, run) => {
        const order = { bundle, mutant: 0, mutants: all.length + 1, plans: [{ file, limitsMs: {} }] }
        reached.set(file, { print: printOf(file), outcome: await run(order) })
      })
    }
    const files = suite.tests.flatMap((file) => {
      const known = reached.get(file)
      return known ? [knownFile(file, known.outcome)] : []
    })
    onReached?.(failingIn(files))
    let done = 0
    return await pool.map(chosen, async ({ id, ...mutant }, run) => {
      const plans = plansFor(files, { id, path: mutant.path }, { budgetMs, patienceMs })
      const outcome =
        plans.length > 0 ? await run({ bundle: path, mutant: id, mutants: 0, plans }) : undefined
      onTried?.(++done)
      return { ...mutant, ...fateOf(outcome) }
    })
  } finally {
    pool.end()
    rmSync(dirname(path), { recursive: true })
  }
}

/**
 * @param {import('./child.mjs').Outcome | null | undefined} outcome
 * @returns {{ fate: Fate, by: string | null }}
 */
const fateOf = (outcome) => {
  if (outcome === undefined) return { fate: 'unreached', by: null }
  if (outcome === null) return { fate: 'timeout', by: null }
  return outcome.failed === null ? { fate: 'survived', by: null } : { fate: 'killed', by: outcome.failed }
}
