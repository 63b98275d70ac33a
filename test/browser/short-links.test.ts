import { deflateSync } from 'node:zlib'
import { submission } from '../features/lab/grading/submissions.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'

const text = submission('stories/zombie') + '// A comment.\n'.repeat(100)
const scenario = { protocol: 'own', nodes: 3, code: { text, declares: {} } }
const plain = (kind, content) => `/#${kind}=${Buffer.from(JSON.stringify(content)).toString('base64url')}`
const deflated = (kind, content) => `/#${kind}z=${deflateSync(JSON.stringify(content)).toString('base64url')}`

const paste = (page: Page, link: string) =>
  page.evaluate((link) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', `See ${link}. Ana`)
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }))
  }, link)

test('Share deflates a long link, which opens when it is followed, typed or pasted', async ({ page }) => {
  await openPage(page, plain('run', { scenario }))
  await call(page, 'step', 3)
  const digest = await call(page, 'digest')
  expect(await call(page, 'link')).toContain('#run=')
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  const link = await page.locator('.share-link input').first().inputValue()
  expect(link).toContain('#runz=')

  await page.goto('about:blank')
  for (const open of [() => openPage(page, link), () => page.goto(link), () => paste(page, link)]) {
    await open()
    await expect.poll(() => call(page, 'digest')).toBe(digest)
    expect(await call(page, 'link'), 'programs decode it').toContain('#run=')
    await call(page, 'load', { nodes: 2 })
    await expect(page).toHaveURL(/#run=/)
  }

  await paste(page, deflated('run', { scenario, caption: 'a'.repeat(1_000_000) }))
  await expect(page.getByText('Uncompressed, this link is longer than the limit')).toBeVisible()
  await expect(page.locator('.graph-node')).toHaveCount(2)
})

test('a playlist and a plan open from deflated links', async ({ page }) => {
  await page.goto(deflated('ask', { title: 'Week 3', questions: [{ scenario, asked: 20 }] }))
  await expect(page.getByRole('region', { name: 'Week 3' })).toBeVisible()
  await expect(page.locator('.graph-node')).toHaveCount(3)
  // A presenter must be able to get this notice off the graph.
  await page.locator('.notices-stack button').last().click()
  await expect(page.getByText('execute a custom script')).toHaveCount(0)
  await expect(page.locator('.graph-node')).toHaveCount(3)
  const plan = { measure: 'spreading', scenario: {}, across: { name: 'nodes', values: [7, 9] }, trials: 2 }
  await page.goto(deflated('plan', plan))
  await expect(page.getByText('4 runs, done.')).toBeVisible()
})
