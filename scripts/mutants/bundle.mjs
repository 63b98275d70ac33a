// The tests and all that they import as one script, with the mutants woven in.
import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { build } from 'vite'
import { packageWord } from './load.mjs'
import { weave } from './weave.mjs'

/** @typedef {import('./weave.mjs').Numbered} Numbered */

const ENTRY = 'virtual:tests'

/** @typedef {{ root: string, tests: readonly string[], setup: readonly string[] }} Suite what is run before each file of tests, and these */

/** Each file of tests is loaded when it is asked for. @param {Suite} suite */
const entryOf = ({ root, tests, setup }) => {
  const addressOf = (/** @type {string} */ path) => JSON.stringify(join(root, path))
  const table = tests.map((path) => `${JSON.stringify(path)}: () => import(${addressOf(path)})`)
  return [
    ...setup.map((path) => `import ${addressOf(path)}`),
    `Object.assign(__tests, {${table.join()}})`,
  ].join('\n')
}

/** Where a file lies is told at once, for the bundle lies elsewhere. @param {string} path @param {string} code */
const placed = (path, code) =>
  code
    .replaceAll('import.meta.dirname', JSON.stringify(dirname(path)))
    .replaceAll('import.meta.url', JSON.stringify(`file://${path}`))

/**
 * A fingerprint of scripts and of all that they import, as it stands on the disk.
 * @param {readonly string[]} paths
 * @param {(id: string) => readonly string[]} importsOf
 */
const printOf = (paths, importsOf) => {
  const seen = new Set(paths)
  // A set goes on through what is added meanwhile.
  for (const id of seen) for (const one of importsOf(id)) seen.add(one)
  const hash = createHash('sha1')
  for (const id of [...seen].sort()) hash.update(existsSync(id) ? readFileSync(id) : id)
  return hash.digest('hex')
}

/**
 * Writes the bundle: a function of the mutant in force and of the packages, to be called as often as all is wanted once
 * more, and afresh. Answers with its path and the fingerprint of each file of tests.
 * @param {Suite} suite
 * @param {readonly Numbered[]} mutants
 * @param {'mutate' | 'reach'} purpose
 */
export const bundleTests = async (suite, mutants, purpose) => {
  const { root } = suite
  const entry = entryOf(suite)
  const mutated = new Set(mutants.map(({ path }) => path))
  const outDir = join(root, `.cache/mutants-${process.pid}`)
  /** @type {Map<string, string>} */
  const prints = new Map()
  await build({
    root,
    configFile: false,
    logLevel: 'error',
    plugins: [
      {
        name: 'mutants',
        enforce: 'pre',
        resolveId: (id) => {
          if (id === ENTRY) return `\0${ENTRY}`
          // Tests look at no style, and start no worker of their own.
          return /[.]css$|[?]worker/.test(id) ? '\0empty' : undefined
        },
        load: (id) => {
          if (id === `\0${ENTRY}`) return entry
          if (id === '\0empty') return 'export default ""'
          const path = id.slice(root.length).replace(/^[/]/, '')
          if (!mutated.has(path)) return undefined
          const own = mutants.filter((mutant) => mutant.path === path)
          return weave(path, readFileSync(id, 'utf8'), own, purpose)
        },
        transform: (code, id) => (code.includes('import.meta.') ? placed(id, code) : undefined),
        buildEnd() {
          const importsOf = (/** @type {string} */ id) => {
            const { importedIds = [], dynamicallyImportedIds = [] } = this.getModuleInfo(id) ?? {}
            return [...importedIds, ...dynamicallyImportedIds]
          }
          for (const test of suite.tests) {
            const paths = [test, ...suite.setup].map((path) => join(root, path))
            prints.set(test, printOf(paths, importsOf))
          }
        },
      },
    ],
    build: {
      ssr: true,
      outDir,
      emptyOutDir: false,
      target: 'node20',
      copyPublicDir: false,
      minify: false,
      rolldownOptions: {
        input: ENTRY,
        output: {
          entryFileNames: `${purpose}.js`,
          format: 'iife',
          codeSplitting: false,
          globals: packageWord,
        },
      },
    },
  })
  return { path: join(outDir, `${purpose}.js`), prints }
}
