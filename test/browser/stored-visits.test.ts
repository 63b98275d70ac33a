/** What 1.6.0 stored during a lesson or a Show me, captured from that release's page, opens whole. */
import { readFileSync } from 'node:fs'
import { call, expect, openPage, type Page, test } from './fixture.ts'

const STORED = JSON.parse(readFileSync('test/published/visits-19049f08.json', 'utf8'))

/** Reloads into the stored tab, as after an update of the page. */
async function reloadInto(page: Page, { address, sessionStorage: items }) {
  await page.goto('/start.js')
  await page.evaluate(
    ([address, items]) => {
      Object.assign(sessionStorage, items)
      history.replaceState(null, '', address)
    },
    [address, items],
  )
  await page.reload()
}

for (const [name, shown, wayBack] of [
  ['lesson', 'Run without a prediction', 'Leave the lesson'],
  ['chinese', '不预测，直接运行', '退出本课'],
  ['lab', /^✗ crashes$/, 'Back to my run'],
  // The task's code has been corrected since, so its stored result is listed, but is out of date.
  ['task', /^✗ this bug$/, /^Leave the/],
])
  test(`the way back to the user’s run survives the update, and another reload (${name})`, async ({
    page,
  }) => {
    await reloadInto(page, STORED[name])
    await expect(page.locator('button', { hasText: shown })).toBeVisible()
    if (name === 'task') await expect(page.getByText(/^Out of date: the script/)).toBeVisible()
    if (name === 'lab') await expect.poll(() => call(page, 'digest')).toBe(STORED.lab.shownDigest)
    await expect.poll(() => page.evaluate(() => sessionStorage['gossip-playground-left'])).toContain('visits')
    await page.reload()
    await expect(page.locator('button', { hasText: shown })).toBeVisible()
    await page.getByRole('button', { name: wayBack }).click()
    await expect.poll(() => call(page, 'digest')).toBe(STORED[name].ownDigest)
  })

for (const isDrawn of [false, true])
  test(`a reloaded exercise returns to the user’s run ${isDrawn ? 'after' : 'before'} it has loaded`, async ({
    page,
  }) => {
    await openPage(page)
    await call(page, 'step', 3)
    const digest = await call(page, 'digest')
    await page.evaluate(() => {
      history.pushState(history.state, '', '?lesson=exercise-merge')
      dispatchEvent(new PopStateEvent('popstate'))
    })
    await expect.poll(async () => (await call(page, 'state')).nodes.length).toBe(6)
    if (!isDrawn) await page.route(/assets\/(course|exercise)/, () => {})
    await page.reload({ waitUntil: 'commit' })
    if (isDrawn) await expect(page.getByRole('button', { name: /^Check/ })).toBeVisible()
    await page.getByRole('link', { name: 'Playground', exact: true }).click()
    await expect.poll(() => call(page, 'digest')).toBe(digest)
  })
