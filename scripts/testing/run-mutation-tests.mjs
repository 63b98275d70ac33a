// `npm run mutants -- PATH... [--tests PATH]`: mutation testing with Stryker. The settings are in stryker.config.mjs.
import '../setup/check-node-version.mjs'
import { statSync } from 'node:fs'
import { giveUp, inProject, runTool } from '../project.mjs'
import { install } from '../setup/install-packages.mjs'

const args = process.argv.slice(2)
const firstOption = args.findIndex((arg) => arg.startsWith('-'))
const sources = firstOption < 0 ? args : args.slice(0, firstOption)
const options = args.slice(sources.length)
if (sources.length === 0)
  giveUp(
    'Name the files or folders to mutate: npm run mutants -- src/sim/core/records/digest.ts --tests test/sim/core',
  )

/**
 * @param {string} path
 * @param {string} files The glob that a folder expands to.
 */
const toGlob = (path, files) =>
  statSync(inProject(path), { throwIfNoEntry: false })?.isDirectory()
    ? `${path.replace(/\/$/, '')}/**/${files}`
    : path

const mutate = sources.map((path) => toGlob(path, '*.ts?(x)')).join()
const rest = options.map((arg, i) => {
  if (arg === '--tests') return '--testFiles'
  return options[i - 1] === '--tests' ? toGlob(arg, '*.test.ts?(x)') : arg
})

install()
const stryker = 'node_modules/@stryker-mutator/core/bin/stryker.js'
process.exitCode = runTool(stryker, ['run', '--mutate', mutate, ...rest]) ? 0 : 1
