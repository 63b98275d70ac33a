/** What Windows needs of the scripts, checked on any system. */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { inProject, root } from '../../scripts/project.mjs'
import { slowTest } from '../support/cases.ts'

const node = (...args: string[]) =>
  execFileSync(process.execPath, args, { cwd: root, encoding: 'utf8', stdio: 'pipe' })

test('an absolute path, as on another drive, is not joined to the root', () => {
  expect(inProject(join(tmpdir(), 'a'))).toBe(join(tmpdir(), 'a'))
  expect(inProject('a')).toBe(join(root, 'a'))
})

test('npm is started by a shell without separate arguments, for which Node warns', () => {
  const script = `
    import processes from 'node:child_process'
    import fs from 'node:fs'
    import { syncBuiltinESMExports } from 'node:module'
    import { install } from './scripts/setup/install-packages.mjs'
    const read = fs.readFileSync
    fs.readFileSync = (path, ...rest) => path.endsWith('.package-lock.json') ? '' : read(path, ...rest)
    processes.spawnSync = (...call) => {
      console.log(JSON.stringify(call))
      return { status: 0 }
    }
    syncBuiltinESMExports()
    install()`
  expect(JSON.parse(node('--input-type=module', '--eval', script))).toEqual([
    expect.stringMatching(/^npm ci /),
    expect.objectContaining({ shell: true }),
  ])
})

slowTest('the manual’s form for PowerShell passes options without a --', () => {
  const args = /`node (.+?)`.*PowerShell/
    .exec(readFileSync(inProject('docs/timeouts.md'), 'utf8'))[1]
    .split(' ')
  expect(args).not.toContain('--')
  expect(JSON.parse(node(...args, '--nodes=3', '--trials=1', '--jobs=1', '--json')).system).toBe('redis')
})
