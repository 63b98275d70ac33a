import { expect, test } from 'vitest'
import { slowTest } from '../support/cases.ts'
import { cli } from '../support/cli.ts'

const mistake = (loss: string) => cli(['mistake', '--nodes', '2', '--tfail-rounds', '1', '--loss', loss])

test.each([
  ['0', 0],
  ['0.0', 0],
  ['1', 1],
  ['1.0', 1],
  ['1%', 1],
  ['1.01', 1.01],
  ['1.5', 1.5],
  ['10%', 10],
  ['2.5', 2.5],
  ['50', 50],
  ['0.5%', 0.5],
  ['0,5 %', 0.5],
  ['5‰', 0.5],
])('--loss %s is %d percent', async (text, loss) => {
  const { stdout, stderr } = await mistake(text)
  expect({ loss: JSON.parse(stdout).loss, stderr }).toEqual({ loss, stderr: '' })
})

test.each([
  ['0.1', '10% or 0.1%'],
  ['.5', '50% or 0.5%'],
  ['0,75', '75% or 0.75%'],
  ['5e-1', '50% or 0.5%'],
  ['0.125', '12.5% or 0.125%'],
  ['0,005', '0.5% or 0.005%'],
  // In binary, these products with 100 are slightly off.
  ['0.07', '7% or 0.07%'],
  ['0.29', '29% or 0.29%'],
])('--loss %s is refused, with the offer of %s', async (text, offer) => {
  expect(await mistake(text)).toMatchObject({ code: 2, stdout: '', stderr: expect.stringContaining(offer) })
})

test.each(['stale', 'detect', 'advise'])('%s refuses a fraction too', async (command) => {
  const { code, stderr } = await cli(`${command} --loss 0.1`)
  expect(code).toBe(2)
  expect(stderr).toContain('--loss 0.1 is ambiguous. Write 10% or 0.1%.')
})

test.each([
  ['0.005%', '--loss must be a multiple of 0.01, not 0.005.'],
  ['2.555', '--loss must be a multiple of 0.01, not 2.555.'],
  ['99.6', '--loss must be between 0 and 99, not 99.6.'],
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
  const line = 'advise --system consul --nodes 3 --trials 1 --jobs 1 --json --loss 0.1%'
  const { loss, notes } = JSON.parse((await cli(line.split(' '))).stdout)
  expect(loss).toBe(0.1)
  expect(notes.join(' ')).toContain('0.1% loss')
})
