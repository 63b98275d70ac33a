// `npm run figures`: measures the figures in docs/figures.md and rewrites it. --check only reports what is
// out of date.
import '../setup/check-node-version.mjs'
import { execFile } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { availableParallelism, tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { bundle } from '../build/bundle.mjs'
import { bundleCli } from '../cli/run-from-checkout.mjs'
import { giveUp, inProject } from '../project.mjs'
import { install } from '../setup/install-packages.mjs'
import { linesOf, outOfDate, pageOf } from './figures/page.mjs'
import { tables } from './figures/tables.mjs'

install()
const [flag] = process.argv.slice(2)
if (flag !== undefined && flag !== '--check')
  throw giveUp(`Unknown option ${flag}. The only option is --check.`)
const path = inProject('docs/figures.md')
const lab = await bundleCli()
const split = await bundle('split', 'scripts/docs/figures/split.ts')

const folder = mkdtempSync(join(tmpdir(), 'figures-'))

/** @param {string} line @returns {Promise<unknown>} */
const ask = async (line) => {
  const [command = '', path = '', ...others] = line.split(' ')
  if (command === 'split') {
    const { measureSplit } = await import(pathToFileURL(split).href)
    return measureSplit(Number(path), Number(others[0]))
  }
  // Keep a sweep's results file out of the plan's folder.
  const kept = command === 'sweep' ? ['--out', join(folder, `${basename(path)}l`)] : []
  const args = [lab, command, path, ...others, ...kept]
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: inProject('.') })
  return JSON.parse(stdout)
}

/**
 * Runs command lines, one per core at a time, and returns their output.
 * @param {readonly string[]} lines
 */
const askAll = async (lines) => {
  const answers = new Map()
  const left = [...lines]
  const work = async () => {
    for (let line = left.shift(); line !== undefined; line = left.shift()) {
      answers.set(line, await ask(line))
      console.error(`${answers.size} of ${lines.length}: ${line}`)
    }
  }
  await Promise.all(Array.from({ length: availableParallelism() }, work))
  return answers
}

const asked =
  flag === '--check'
    ? tables.map((table) => ({ ...table, rows: table.rows.filter(({ isQuick }) => isQuick) }))
    : tables
const answers = await askAll(linesOf(asked))
rmSync(folder, { recursive: true })
const page = pageOf(tables, (line) => answers.get(line))
if (flag === '--check') {
  const violations = outOfDate(readFileSync(path, 'utf8'), page)
  for (const violation of violations) console.error(violation)
  process.exitCode = violations.length === 0 ? 0 : 1
} else {
  mkdirSync(inProject('docs'), { recursive: true })
  writeFileSync(path, page)
}
