import { expect, test } from 'vitest'
import { cli } from '../support/cli.ts'
import { scenarioOf } from '../support/play.ts'

const reportOf = async (line: string) => JSON.parse((await cli(line)).stdout)
const defaultMs = (nodes: number, params = {}) => Number(scenarioOf({ nodes, params }).params.tFailMs)

test.each([12, 64])('the commands give %i nodes the timeout that a scenario would get', async (nodes) => {
  const detect = await reportOf(`detect --nodes ${nodes} --trials 1 --quiet-rounds 1`)
  expect(detect.params.tFailMs).toBe(defaultMs(nodes))
  const stale = await reportOf(`stale --nodes ${nodes} --rounds 1`)
  expect(stale.tfailRounds).toBe(defaultMs(nodes, { roundMs: 1000 }) / 1000)
  expect((await reportOf(`mistake --nodes ${nodes}`)).tfailRounds).toBe(defaultMs(nodes) / 250)
})
