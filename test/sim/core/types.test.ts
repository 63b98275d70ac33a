/** The project's type check reads only the source, so this test runs the compiler on its own cases. */
import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { inProject } from '../../../scripts/project.mjs'
import { readParams } from '../../../src/sim/core/parameters/parameter.ts'
import { PARAMETERS, readValues } from './type-cases.ts'

const OPTIONS = '--ignoreConfig --noEmit --strict --skipLibCheck --allowImportingTsExtensions --target es2023'

test('the compiler accepts declared parameters and fields, and rejects each mistake', () => {
  const compiler = inProject('node_modules/typescript/bin/tsc')
  const cases = inProject('test/sim/core/type-cases.ts')
  const { stdout, status } = spawnSync(process.execPath, [compiler, ...OPTIONS.split(' '), cases], {
    encoding: 'utf8',
  })
  expect({ stdout, status }).toEqual({ stdout: '', status: 0 })
})

test('the values have the types that they are declared with', () => {
  expect(readValues(readParams(PARAMETERS, { periodMs: 7 }).value)).toEqual([21, 'push', false])
})
