import { expect, test } from 'vitest'
import { slowTest } from '../../../support/cases.ts'
import { cli } from '../../../support/cli.ts'

test('the help of advise says how many trials a recommendation needs', async () => {
  const { stdout } = await cli('advise --help')
  expect(stdout.replace(/\s+/g, ' ')).toContain('With fewer than 6 trials, no change is recommended.')
})

slowTest.each([
  [5, 'unclear'],
  [6, 'fewer'],
])('with %i trials, in each of which the pause causes a flap, the verdict is %s', async (trials, verdict) => {
  const { stdout } = await cli(
    `advise --system consul --nodes 4 --pause-ms 15s --jobs 1 --json --trials ${trials}`,
  )
  const report = JSON.parse(stdout)
  expect(report.verdict).toBe(verdict)
  expect(report.recommended.fromPausesPerDay.mean).toBe(verdict === 'fewer' ? 0 : 4)
})
