// `npm run mutants`: plants small mistakes in the sources, one at a time, and tells which of them no test notices.
import './node.mjs'
import { readdirSync, readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { install } from './install.mjs'
import { USAGE, wishes } from './mutants/options.mjs'
import { giveUp, inProject, root } from './project.mjs'

const FOLDERS = ['src/core', 'src/protocols', 'src/faults', 'src/fleet', 'src/trace', 'src/run']
/** What needs a browser, another engine or sockets, measures, or looks at the text of the sources. */
const OTHER_TESTS = /^test\/(browser|bench|engines|lab|live|wire|tidy|ci|contributing|mutants)\b/

/** @param {string} folder */
const scriptsIn = (folder) =>
  readdirSync(inProject(folder), { recursive: true, encoding: 'utf8' })
    .map((name) => `${folder}/${name.replaceAll('\\', '/')}`)
    .filter((path) => /\.tsx?$/.test(path) && !path.endsWith('.d.ts'))
    .sort()

/** What Vitest runs before each file of tests. @returns {Promise<readonly string[]>} */
const setupFiles = async () => {
  const { loadConfigFromFile } = await import('vite')
  const loaded = await loadConfigFromFile({ command: 'build', mode: 'test' }, undefined, root)
  const config = /** @type {import('vitest/config').ViteUserConfig | undefined} */ (loaded?.config)
  return [config?.test?.setupFiles ?? []].flat()
}

const wish = wishes()
/** No paths at all mean every one. @param {readonly string[]} paths */
const isAmong = (paths) => (/** @type {string} */ path) =>
  paths.length === 0 || paths.some((one) => path === one || path.startsWith(`${one.replace(/\/$/, '')}/`))

install()
const { mutantsOf } = await import('./mutants/find.mjs')
const { livedLast, reachedLast, remember } = await import('./mutants/last.mjs')
const { isListed, staleIn } = await import('./mutants/listed.mjs')
const { fileReport, inWords, shareKilled, sumReport } = await import('./mutants/report.mjs')
const { sampleOf } = await import('./mutants/sample.mjs')
const { tryMutants } = await import('./mutants/try.mjs')

const all = FOLDERS.flatMap(scriptsIn).flatMap((path) =>
  mutantsOf(path, readFileSync(inProject(path), 'utf8')),
)
/** @type {import('./mutants/listed.mjs').Listed} */
const listed = JSON.parse(readFileSync(inProject('test/mutants.json'), 'utf8'))
const excused = isListed(listed)
const wanted = all.filter(({ path }) => isAmong(wish.paths)(path))
if (wanted.length === 0) giveUp(`There is nothing to change there.\n\n${USAGE}`)
const open = wanted
  .filter((mutant) => wish.withListed || !excused(mutant))
  .filter((mutant) => !wish.again || livedLast(mutant))
const drawn = wish.sample === null ? open : sampleOf(open, wish.sample, wish.seed)

if (wish.list) {
  const lines = drawn.map((mutant) => `${mutant.path}:${mutant.line} ${inWords(mutant)}\n`)
  // Who reads through a pipe gets the end of it, too.
  await new Promise((written) => process.stdout.write(lines.join(''), written))
  process.exit()
}

const tests = scriptsIn('test')
  .filter((path) => /\.test\.tsx?$/.test(path) && !OTHER_TESTS.test(path))
  .filter(isAmong(wish.tests))
if (tests.length === 0) giveUp(`There are no tests there.\n\n${USAGE}`)
console.error(`${drawn.length} mutants, ${tests.length} files of tests`)
// Who has seen enough gets the report of what was tried.
const enough = new AbortController()
process.once('SIGINT', () => enough.abort())
const tried = await tryMutants({
  signal: enough.signal,
  suite: { root, tests, setup: await setupFiles() },
  all,
  mutants: drawn,
  budgetMs: 1000 * wish.budget,
  reached: reachedLast(),
  jobs: wish.jobs ?? availableParallelism(),
  // A few random cases find what many find, since the same ones are tried each time.
  env: { LAWS_RUNS: process.env.LAWS_RUNS ?? '0.05' },
  onReached: (failing) => {
    for (const test of failing) console.error(`left out, for it fails without any mutant: ${test}`)
  },
  onTried: (done) => {
    if (done % 50 === 0) console.error(`${done} of ${drawn.length}`)
  },
})
remember(tried)

const listedIn = (/** @type {string} */ path) =>
  wanted.filter((mutant) => mutant.path.startsWith(path) && excused(mutant)).length
for (const line of fileReport(tried, listedIn)) console.log(line)
console.log()
for (const line of sumReport(tried, listedIn, open.length)) console.log(line)

const noMutants = staleIn(listed, all)
for (const name of noMutants) console.log(`listed, but no longer there: ${name.path} ${inWords(name)}`)
const killed = tried.filter((one) => excused(one) && /killed|timeout/.test(one.fate))
for (const one of killed) console.log(`listed, but killed: ${one.path} ${inWords(one)}`)
const isEnough = shareKilled(tried.filter((one) => !excused(one))) >= wish.atLeast / 100
if (!isEnough) console.log(`Less than ${wish.atLeast} % are killed.`)
process.exitCode = isEnough && noMutants.length + killed.length === 0 ? 0 : 1
