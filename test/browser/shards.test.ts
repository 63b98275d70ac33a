import { generateFuzzCase } from '../../src/analysis/fuzz/fuzz-case.ts'
import { WORKER_REGISTRY } from '../../src/sim/engine/browser-registry.ts'
import { digestOf, play } from '../support/play.ts'
import { atNight, share } from '../support/sample.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'

/**
 * Fuzzed scenarios of any protocol, per worker count. test/invariants/shards.test.ts runs many more in Node.
 */
const FUZZ_RUNS = share(6, 2)

test.use({ maxShards: null })

for (const shards of [1, 3, ...atNight([2, 4])])
  test.describe(() => {
    test.use({ maxShards: shards })

    test(`${FUZZ_RUNS} fuzzed scenarios give the same digest in ${shards} real workers and on one thread`, async ({
      page,
    }) => {
      test.setTimeout(300_000)
      await openPage(page)
      await expect.poll(() => page.workers().length, 'the coordinator and its shards').toBe(1 + shards)
      for (let number = 0; number < FUZZ_RUNS; number++) {
        const { scenario, rounds } = generateFuzzCase(100 + shards, number, WORKER_REGISTRY)
        await call(page, 'load', scenario)
        await call(page, 'step', rounds)
        const expected = digestOf(play(scenario, rounds))
        expect(await call(page, 'digest'), JSON.stringify({ number, rounds, scenario })).toBe(expected)
      }
    })
  })

/** Crashes the named worker with an uncaught exception. */
async function breakWorker(page: Page, name: string): Promise<void> {
  const session = await page.context().browser()?.newBrowserCDPSession()
  const targets = await session?.send('Target.getTargets', { filter: [{ type: 'worker' }] })
  const targetId = targets?.targetInfos.find(({ title }) => title === name)?.targetId ?? ''
  const attached = await session?.send('Target.attachToTarget', { targetId })
  const expression = "setTimeout(() => { throw new Error('out of memory') })"
  const message = JSON.stringify({ id: 1, method: 'Runtime.evaluate', params: { expression } })
  await session?.send('Target.sendMessageToTarget', { sessionId: attached?.sessionId ?? '', message })
}

test('a large cluster runs in four workers, and continues when one dies', async ({ page }) => {
  await openPage(page)
  await page.getByTitle('Change settings').click()
  const form = page.locator('.settings')
  await form.getByLabel('Nodes', { exact: true }).fill('100')
  await form.getByRole('button', { name: 'Start new run' }).click()
  await expect.poll(() => page.workers().length).toBe(5)
  await call(page, 'step', 2)
  await breakWorker(page, 'n25–n49')
  await call(page, 'step', 2)
  await expect(page.getByText('A worker with 25 nodes (n25 to n49) crashed')).toBeVisible()
  const { nodes } = await call(page, 'state')
  expect(nodes.flatMap(({ id, truth }) => (truth === 'down' ? [id] : []))).toEqual(
    Array.from({ length: 25 }, (_, i) => 25 + i),
  )
})
