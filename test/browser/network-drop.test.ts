/** What stays usable while the network is down. test/engines/browsers/downloads.test.ts drops each file in turn. */
import { showView, switchToChinese } from './controls.ts'
import { openEditor } from './editor.ts'
import { call, expect, openPage, unwatched as test } from './fixture.ts'

test('a retry without a connection keeps the page, its draft and its undo history', async ({ page }) => {
  await openPage(page)
  await call(page, 'act', { kind: 'kill', node: 1 })
  const editor = await openEditor(page)
  await editor.fill('my draft')
  await page.route('**/*', (route) => route.abort())
  await switchToChinese(page)
  const notice = page.locator('.download-notice')
  await expect(notice).toContainText('That language could not be downloaded')
  const probe = page.waitForEvent('requestfailed', (request) => request.url().includes('favicon'))
  await notice.getByRole('button').click()
  await probe
  await expect(notice).toBeVisible()

  await page.unroute('**/*')
  await switchToChinese(page)
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN')
  await expect(notice).toHaveCount(0)
  await expect(editor).toHaveText('my draft')
  expect((await call(page, 'state')).nodes[1].truth).toBe('down')
  await call(page, 'undo')
  expect((await call(page, 'state')).nodes[1].truth).toBe('up')
})

test('the run goes on after going back from a protocol that could not be downloaded', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 3)
  // Playwright does not see the requests for the nodes' own workers, which the coordinator starts.
  await page.route(/coordinator\.worker/, (route) => route.abort())
  const protocol = page.locator('.control-bar select').first()
  await protocol.selectOption('swim')
  await expect(page.locator('.download-notice')).toContainText('The code that runs the nodes')
  await page.unroute(/coordinator\.worker/)
  await page.getByRole('button', { name: 'Undo: back to the previous run' }).click()
  await expect(page.locator('.download-notice')).toHaveCount(0)
  await call(page, 'step', 1)
  expect(await call(page, 'state')).toMatchObject({ round: 4 })
})

test('a module that throws is not blamed on the connection', async ({ page }) => {
  await page.route(/edit-pane/, (route) =>
    route.fulfill({ contentType: 'text/javascript', body: 'throw new TypeError("oops")' }),
  )
  await openPage(page)
  await showView(page, 'code')
  await page.getByRole('button', { name: 'Edit the code' }).click()
  await expect(page.locator('.download-notice')).toContainText('failed to start (TypeError: oops)')
})

test('an editor that could not be downloaded can be closed', async ({ page }) => {
  await page.route(/edit-pane/, (route) => route.abort())
  await openPage(page)
  await showView(page, 'code')
  await page.getByRole('button', { name: 'Edit the code' }).click()
  await expect(page.locator('.download-notice')).toBeVisible()
  await page.getByRole('button', { name: 'Cancel' }).click()
  await expect(page.locator('.edit-pane, .download-notice')).toHaveCount(0)
})
