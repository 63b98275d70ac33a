// `npm test` and, with --full, `npm run test:full`, which includes it. Every step runs even if an earlier one failed.
import '../setup/check-node-version.mjs'
import { readdirSync, readFileSync } from 'node:fs'
import { inProject, runTool } from '../project.mjs'
import { install } from '../setup/install-packages.mjs'
import { playwright, vitest } from './runners.mjs'

const isFull = process.argv.includes('--full')
if (isFull) process.env.TEST_SAMPLE ??= '0.1'

/** @param {string} name */
const project = (name) => () => vitest(['--mode', 'full', '--project', name])

/** @param {readonly string[]} args */
const knip = (args) => runTool('node_modules/knip/bin/knip.js', ['--no-progress', ...args])

/** Otherwise Playwright compiles every test file to look for the tag, which takes ten seconds. */
const smokeFiles = () =>
  readdirSync(inProject('test/browser'))
    .map((name) => `test/browser/${name}`)
    .filter((path) => path.endsWith('.test.ts') && readFileSync(inProject(path), 'utf8').includes('@smoke'))

const checks = {
  'Type check': () => runTool('node_modules/typescript/bin/tsc', ['-b']),
  Lint: () => runTool('node_modules/@biomejs/biome/bin/biome', ['check', '--error-on-warnings']),
}

/** @type {Record<string, () => boolean | 'no browser'>} */
const steps = isFull
  ? {
      ...checks,
      'Unused files, exports and packages': () => knip([]),
      'Source files that only tests use': () => knip(['--production', '--files']),
      [`Unit tests (sample ${process.env.TEST_SAMPLE})`]: () => vitest([]),
      'The package, Firefox and WebKit': project('portability'),
      'Real clusters': project('live'),
      'Chromium tests (test/browser)': () => playwright([]),
    }
  : {
      ...checks,
      'Unit tests': () => vitest([]),
      'Chromium smoke tests (test/browser, tagged @smoke)': () =>
        playwright(['--grep', '@smoke', ...smokeFiles()]),
    }

install()

const results = Object.entries(steps).map(([name, run]) => {
  console.log(`\n── ${name}\n`)
  const startMs = performance.now()
  return { name, result: run(), seconds: Math.round((performance.now() - startMs) / 1000) }
})

console.log()
for (const { name, result, seconds } of results) {
  if (result === 'no browser') console.log(`${name}: NOT RUN, because there is no browser`)
  else console.log(`${name}: ${result ? 'ok' : 'FAILED'} (${seconds} s)`)
  if (result === false || (result === 'no browser' && process.env.CI)) process.exitCode = 1
}
