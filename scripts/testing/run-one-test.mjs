// `npm run test:one -- WHICH`: runs a test file or folder with the right runner, or the unit tests whose name matches.
import '../setup/check-node-version.mjs'
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { giveUp, inProject } from '../project.mjs'
import { install } from '../setup/install-packages.mjs'
import { playwright, vitest } from './runners.mjs'

const [which, ...rest] = process.argv.slice(2)
if (which === undefined)
  throw giveUp(
    'Name a test: npm run test:one -- test/sim/core/math/rng.test.ts, or: npm run test:one -- "part of its name"',
  )

const path = which.replaceAll('\\', '/').replace(/^\.\//, '')
process.env.TEST_SAMPLE ??= '1'

/** Vitest succeeds when a name matches no test, so its report is checked. */
const runByName = () => {
  const report = inProject('.cache/test-one.json')
  rmSync(report, { force: true })
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`]
  if (!vitest(['-t', which, ...reporters, ...rest])) return false
  return JSON.parse(readFileSync(report, 'utf8')).numPassedTests > 0 || giveUp(`No test matches "${which}".`)
}

const run = () => {
  if (path.startsWith('test/browser')) return playwright([path, ...rest])
  if (/^test\/(interop\/live|package|engines\/browsers)\b/.test(path))
    return vitest(['--mode', 'full', path, ...rest])
  return existsSync(inProject(path)) ? vitest([path, ...rest]) : runByName()
}

install()
process.exitCode = run() === true ? 0 : 1
