import { expect, test } from 'vitest'
import { cli } from '../support/cli.ts'

const reportOf = async (line, options?) => JSON.parse((await cli(line, options)).stdout)

test.each([
  [12, 5000],
  [64, 6000],
])('the commands give %i nodes a timeout of %i ms, and report it', async (nodes, tFailMs) => {
  const stdin = JSON.stringify({ nodes })
  for (const line of [
    `detect --nodes ${nodes} --trials 1 --quiet-rounds 1`,
    'run - --rounds 1',
    'run - --rounds 1 --no-trace',
  ])
    expect((await reportOf(line, { stdin })).params.tFailMs).toBe(tFailMs)
  expect((await reportOf(`mistake --nodes ${nodes}`)).tfailRounds).toBe(tFailMs / 250)
})
