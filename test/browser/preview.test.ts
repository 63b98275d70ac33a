/** A new run is drawn from a preview, and moves into the nodes' own workers afterwards. */
import { setSpeed } from './controls.ts'
import { expect, openPage, type Page, test } from './fixture.ts'

test.use({ maxShards: null })

/** Holds back the calls of the engine whose method matches, and returns a function that sends them. */
async function holdCalls(page: Page, methods: RegExp): Promise<() => Promise<void>> {
  const release = await page.evaluateHandle((pattern) => {
    const { postMessage } = Worker.prototype
    const held: (() => void)[] = []
    Worker.prototype.postMessage = function (...args) {
      if (pattern.test(args[0].method)) held.push(() => postMessage.apply(this, args))
      else postMessage.apply(this, args)
    }
    return () => {
      Worker.prototype.postMessage = postMessage
      for (const post of held) post()
    }
  }, methods)
  return () => release.evaluate((send) => send())
}

test('another size is drawn before its workers start, and Kill then ends one', async ({ page }) => {
  await openPage(page, '/')
  const release = await holdCalls(page, /^advance$/)
  await page.getByRole('button', { name: '12 nodes', exact: true }).click()
  await expect(page.locator('.position b')).toHaveText('round 6')
  await release()
  const nodeWorkers = () => page.workers().filter((worker) => worker.url().includes('timestamps')).length
  await expect.poll(() => [nodeWorkers(), page.workers().length]).toEqual([12, 13])
  await page.getByRole('button', { name: /^n3,/ }).press('Enter')
  await page.keyboard.press('Delete')
  await page.getByRole('button', { name: 'Next round' }).click()
  await expect.poll(() => [nodeWorkers(), page.workers().length]).toEqual([11, 12])
})

test('Follow one can be pressed before the picture is there', async ({ page }) => {
  await openPage(page, '/')
  const release = await holdCalls(page, /^advance/)
  await page.getByRole('button', { name: '64 nodes', exact: true }).click()
  await page.getByRole('button', { name: 'Follow one' }).click()
  await release()
  await setSpeed(page, 8)
  await expect(page.locator('.suggestion-question')).toContainText(/\d\srounds/, { timeout: 60_000 })
})
