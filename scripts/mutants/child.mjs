// A process of its own that runs tests while a mutant is in force: whatever goes wrong in it, it can be ended.
import { startTests } from '@vitest/runner'
import { getFullName, getTests, hasFailed } from '@vitest/runner/utils'
import { loadBundle } from './load.mjs'
import { createMarks } from './marks.mjs'
import { cpuMs, createWatchdog } from './watchdog.mjs'

/**
 * A file of tests, and how long it may compute until it has said what tests it has, and each of them; those that may not
 * at all are left out. `mutants` is how many
 * there are, 0 when nobody wants to know which of them are reached.
 * @typedef {{ file: string, loadLimitMs?: number, limitsMs: Readonly<Record<string, number>> }} Plan
 * @typedef {{ bundle: string, mutant: number, mutants: number, plans: readonly Plan[] }} Order
 * @typedef {{ test: string, ms: number, passed: boolean, reached: readonly number[] }} Ran
 * @typedef {{ failed: string | null, loadMs: number, ran: readonly Ran[], reached: readonly number[] }} Outcome
 */

// What is thrown where no test waits for it proves nothing, and may come from the mutant before.
process.on('uncaughtException', () => {})
process.on('unhandledRejection', () => {})

// The tests' false clocks ask Vitest's worker how they are set.
Object.assign(globalThis, { __vitest_worker__: { config: { fakeTimers: {} } } })

const watchdog = createWatchdog()
/** For all that no limit is known of. */
const USUAL_LIMIT_MS = 60_000
/** The watchdog's is the only limit. */
const UNLIMITED_MS = 2 ** 31 - 1

/** @type {import('@vitest/runner').VitestRunnerConfig} */
const config = {
  root: process.cwd(),
  name: undefined,
  setupFiles: [],
  passWithNoTests: false,
  allowOnly: false,
  testNamePattern: undefined,
  chaiConfig: undefined,
  maxConcurrency: 1,
  retry: 0,
  tags: [],
  testTimeout: UNLIMITED_MS,
  hookTimeout: UNLIMITED_MS,
  includeTaskLocation: false,
  tagsFilter: undefined,
  strictTags: false,
  sequence: { seed: 1, hooks: 'stack', setupFiles: 'list' },
}

/** @param {import('@vitest/runner').Suite | undefined} suite @param {Plan['limitsMs']} limitsMs */
const skip = (suite, limitsMs) => {
  if (suite === undefined) return
  for (const task of suite.tasks)
    if (task.type === 'suite') skip(task, limitsMs)
    else if (limitsMs[getFullName(task)] === 0) task.mode = 'skip'
  if (suite.tasks.length > 0 && suite.tasks.every(({ mode }) => mode === 'skip')) suite.mode = 'skip'
}

/**
 * Runs a file's tests, until one fails unless what they reach is wanted.
 * @param {Record<string, () => Promise<unknown>>} tests
 * @param {Plan} plan
 * @param {number} mutants
 * @returns {Promise<Outcome>}
 */
const runFile = async (tests, { file, loadLimitMs = USUAL_LIMIT_MS, limitsMs }, mutants) => {
  const marks = createMarks(mutants)
  /** @type {Ran[]} */
  const ran = []
  let isOver = false
  let startMs = cpuMs()
  let loadMs = 0
  watchdog.allow(loadLimitMs)
  const [result] = await startTests([file], {
    config,
    importFile: (path) => tests[path]?.(),
    onCollected([collected]) {
      loadMs = cpuMs() - startMs
      skip(collected, limitsMs)
    },
    onBeforeRunTask: (test) => {
      if (isOver) test.mode = 'skip'
      watchdog.allow(limitsMs[getFullName(test)] || USUAL_LIMIT_MS)
      startMs = cpuMs()
      marks.enterTest()
    },
    onAfterRunTask: (test) => {
      const passed = !hasFailed(test)
      isOver ||= !passed && mutants === 0
      ran.push({ test: getFullName(test), ms: cpuMs() - startMs, passed, reached: marks.leaveTest() })
    },
  })
  const failed = getTests(result ?? []).find(hasFailed)
  const name = failed ? getFullName(failed) : hasFailed(result ?? []) ? `${file}, as a whole` : null
  return { failed: name, loadMs, ran, reached: marks.reachedOutside() }
}

/** @type {Map<string, ReturnType<typeof loadBundle>>} */
const bundles = new Map()

/** @param {Order} order @returns {Promise<Outcome | undefined>} */
const obey = async ({ bundle, mutant, mutants, plans }) => {
  watchdog.allow(USUAL_LIMIT_MS)
  const loaded = bundles.get(bundle) ?? loadBundle(bundle)
  bundles.set(bundle, loaded)
  const tests = (await loaded)(mutant)
  let outcome
  for (const plan of plans) {
    outcome = await runFile(tests, plan, mutants)
    if (outcome.failed !== null) break
  }
  return outcome
}

// Whoever started this process has gone.
process.on('disconnect', () => process.exit())
process.on('message', (/** @type {Order} */ order) => {
  process.send?.('begun')
  obey(order)
    .catch((error) => ({ failed: String(error) }))
    .then((outcome) => {
      watchdog.rest()
      process.send?.(outcome)
    })
})
