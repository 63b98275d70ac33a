// Which tests reach which mutants, and how long they take.

/**
 * `since` says which of a file's tests is the first to reach a mutant: later ones may rely on what it left behind, say in
 * a cache.
 * @typedef {{ test: string, ms: number, passed: boolean, reached: ReadonlySet<number> }} KnownTest
 * @typedef {{ file: string, loadMs: number, tests: readonly KnownTest[], since: ReadonlyMap<number, number> }} KnownFile
 */

/** Who computes so many times as long as usual, and some more, never ends. */
const PATIENCE = 5

/**
 * What a run without any mutant told of a file of tests. A test that fails then tells nothing of mutants, and is left
 * out.
 * @param {string} file
 * @param {import('./child.mjs').Outcome | null} outcome
 * @returns {KnownFile}
 */
export const knownFile = (file, outcome) => {
  if (outcome === null) throw new Error(`${file} does not end, without any mutant.`)
  const { loadMs, ran, reached: outside } = outcome
  if (ran.length === 0) throw new Error(`${file} runs no test, without any mutant.`)
  const tests = ran.map(({ reached, ...rest }) => ({ ...rest, reached: new Set(reached) }))
  const since = new Map(outside.map((mutant) => [mutant, 0]))
  ran.forEach(({ reached }, at) => {
    for (const mutant of reached) if (!since.has(mutant)) since.set(mutant, at)
  })
  return { file, loadMs, tests, since }
}

/** The tests that fail without any mutant. @param {readonly KnownFile[]} files */
export const failingIn = (files) =>
  files.flatMap(({ tests }) => tests.flatMap(({ test, passed }) => (passed ? [] : [test])))

/** @param {readonly KnownTest[]} tests the likeliest first @param {number} budgetMs */
const within = (tests, budgetMs) => {
  let sumMs = 0
  return tests.filter(({ ms }) => {
    sumMs += ms
    return sumMs <= budgetMs
  })
}

/** @param {readonly KnownTest[]} tests */
const sumMs = (tests) => tests.reduce((sum, { ms }) => sum + ms, 0)

/** The file of tests that mirrors a script. @param {string} path */
const mirrorOf = (path) => path.replace(/^src/, 'test').replace(/[.]tsx?$/, '.test.')

/**
 * The tests that reach a mutant, the quickest first, and then those that may rely on it, until they take longer than the
 * budget. Before all others come those in the file that mirrors the mutant's.
 * @param {readonly KnownFile[]} files
 * @param {{ id: number, path: string }} mutant
 * @param {{ budgetMs: number, patienceMs: number }} times
 * @returns {readonly import('./child.mjs').Plan[]}
 */
export const plansFor = (files, { id, path }, { budgetMs, patienceMs }) => {
  const concernedIn = (/** @type {readonly KnownFile[]} */ those) => {
    const indirect = (/** @type {KnownTest} */ { reached }) => Number(!reached.has(id))
    return those
      .flatMap(({ tests, since }) => tests.slice(since.get(id) ?? tests.length))
      .filter(({ passed }) => passed)
      .sort((a, b) => indirect(a) - indirect(b) || a.ms - b.ms)
  }
  const isMirror = (/** @type {KnownFile} */ { file }) => file.startsWith(mirrorOf(path))
  const concerned = [files.filter(isMirror), files.filter((file) => !isMirror(file))].flatMap(concernedIn)
  const chosen = new Set(within(concerned, budgetMs))
  return files
    .map(({ file, loadMs, tests }) => {
      const own = tests.filter((test) => chosen.has(test))
      const limitFor = (/** @type {number} */ ms) => PATIENCE * ms + patienceMs
      const limitsMs = Object.fromEntries(
        tests.map((one) => [one.test, chosen.has(one) ? limitFor(one.ms) : 0]),
      )
      return { plan: { file, loadLimitMs: limitFor(loadMs), limitsMs }, ms: loadMs + sumMs(own), own }
    })
    .filter(({ own }) => own.length > 0)
    .sort((a, b) => a.ms - b.ms)
    .map(({ plan }) => plan)
}
