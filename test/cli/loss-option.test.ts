import { expect, test } from 'vitest'
import { slowTest } from '../support/cases.ts'
import { cli } from '../support/cli.ts'

const mistake = (loss: string) => cli(['mistake', '--nodes', '2', '--tfail-rounds', '1', '--loss', loss])

test.each([
  ['0', 0],
  ['1%', 1],
  ['1.01', 1.01],
  ['1.5', 1.5],
  ['10%', 10],
  ['2.5', 2.5],
  ['0.1', 10],
  ['0.4999', 49.99],
  ['50', 50],
  ['0.5%', 0.5],
  ['0,5 %', 0.5],
  ['5‰', 0.5],
  ['0.005', 0.5],
  ['0,005', 0.5],
  ['5e-3', 0.5],
  ['0.0001', 0.01],
  ['0.125', 12.5],
  // In binary, these products with 100 are slightly off.
  ['0.07', 7],
  ['0.29', 29],
  ['0.0007', 0.07],
])('--loss %s is %d percent', async (text, loss) => {
  const { stdout, stderr } = await mistake(text)
  expect({ loss: JSON.parse(stdout).loss, stderr }).toEqual({ loss, stderr: '' })
})

const noteOn = (text: string, loss: number) =>
  `note: --loss ${text} means ${loss}%. A number below 1 is a fraction, unless it ends in %.`

test.each([
  ['0.5', 50],
  ['.5', 50],
  ['0,75', 75],
  ['5e-1', 50],
  ['0.99', 99],
  ['1', 1],
  ['1.0', 1],
])('--loss %s is %d percent, and says so', async (text, loss) => {
  const { stdout, stderr } = await mistake(text)
  expect({ loss: JSON.parse(stdout).loss, stderr }).toEqual({ loss, stderr: noteOn(text, loss) })
})

test.each(['stale --nodes 3 --rounds 5', 'detect --nodes 3 --trials 1 --quiet-rounds 5', 'advise'])(
  '%s gives the same note, even if the loss is too heavy for it',
  async (line) => {
    expect((await cli(`${line} --loss 0.9`)).stderr).toContain(noteOn('0.9', 90))
  },
)

test.each([
  ['0.12341', 12.34, 'is 12.341%, but the smallest step is 0.01%. Using 12.34%.'],
  ['0.00001', 0, 'is 0.001%, but the smallest step is 0.01%. Using 0%.'],
  ['0.994', 99, 'is 99.4%, but the maximum is 99%. Using 99%.'],
])('--loss %s, which 1.8.0 rounded, runs with %d percent and a warning', async (text, loss, warning) => {
  const { stdout, stderr } = await mistake(text)
  expect(JSON.parse(stdout).loss).toBe(loss)
  const note = Number(text) >= 0.5 ? [noteOn(text, 99.4)] : []
  expect(stderr.split('\n')).toEqual([...note, `warning: --loss ${text} ${warning}`])
})

test.each([
  ['0.005%', '0.005%. The smallest step is 0.01%.'],
  ['2.555', '2.555%. The smallest step is 0.01%.'],
  ['1e-5', '0.001%. The smallest step is 0.01%.'],
  ['0.996', '--loss must be between 0 and 99, not 99.6.'],
  ['much', '--loss must be a number.'],
])('--loss %s is refused', async (text, message) => {
  expect(await mistake(text)).toMatchObject({ code: 2, stdout: '', stderr: expect.stringContaining(message) })
})

test.each(['stale --nodes 3 --rounds 5', 'detect --nodes 3 --trials 1 --quiet-rounds 5'])(
  '%s takes a small loss',
  async (line) => {
    const { stdout } = await cli([...line.split(' '), '--loss', '0.05%'])
    expect(JSON.parse(stdout).loss).toBe(0.05)
  },
)

slowTest('advise simulates and states a small loss', async () => {
  const line = 'advise --system consul --nodes 3 --trials 1 --jobs 1 --json --loss 0.001'
  const { loss, notes } = JSON.parse((await cli(line.split(' '))).stdout)
  expect(loss).toBe(0.1)
  expect(notes.join(' ')).toContain('0.1% loss')
})
