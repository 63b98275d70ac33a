// `npm test`: everything, one stage after the other, and the sum on the last line.
import './node.mjs'
import { rmSync } from 'node:fs'
import { build } from './build.mjs'
import { add, inWords, none, one } from './counts.mjs'
import { allFailures } from './failures.mjs'
import { install } from './install.mjs'
import { inProject, runTool } from './project.mjs'
import { runBrowserTests, runEngineTests, runLiveTests, runUnitTests } from './runners.mjs'

/** @typedef {import('./counts.mjs').Counts} Counts */

/**
 * @param {string} name
 * @param {() => Counts | Promise<Counts>} run
 */
const stage = async (name, run) => {
  console.log(`\n── ${name} ${'─'.repeat(60 - name.length)}\n`)
  const counts = await run()
  return { name, counts }
}

install()
// What an earlier run has left would be told as if it were of this one.
rmSync(inProject('.cache/reports'), { recursive: true, force: true })

const stages = [
  await stage('types', () => one(runTool('node_modules/typescript/bin/tsc', ['-b']))),
  await stage('lint', () =>
    one(runTool('node_modules/@biomejs/biome/bin/biome', ['check', '--error-on-warnings'])),
  ),
  await stage('unit tests', () => runUnitTests()),
  await stage('real clusters', () => runLiveTests()),
  await stage('build', () => one(build())),
]
const built = stages.at(-1)?.counts.failed === 0
// Without a page there is nothing to open, and the old one would prove nothing.
if (built) {
  stages.push(await stage('browser tests', () => runBrowserTests()))
  stages.push(await stage('Firefox and WebKit', () => runEngineTests()))
}

for (const failure of allFailures()) console.log(`\nfailed: ${failure}`)

const sum = stages.map(({ counts }) => counts).reduce(add, none)
console.log()
for (const { name, counts } of stages) console.log(`${name}: ${inWords(counts)}`)
if (!built) console.log('tests in browsers: not run, because the page could not be built')
console.log()
console.log(inWords(sum))
process.exitCode = sum.failed === 0 && sum.passed > 0 ? 0 : 1
