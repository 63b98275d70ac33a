/** The controls that a newcomer tries first do what one expects. */
import { readFile } from 'node:fs/promises'
import { openShare } from './controls.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const tickOf = async (page: Page) => (await call(page, 'state')).tick
const caption = (page: Page) => page.locator('.stage-caption')

test('Back undoes a step, and going back never advances the guide', async ({ page }) => {
  await openPage(page, '/')
  const root = page.locator('html')
  await expect(caption(page)).toHaveAttribute('data-rule', 'first-screen')
  await button(page, 'Next step').click()
  await expect(root).toHaveAttribute('data-guide', 'merge')
  await button(page, 'Back one step').click()
  await expect(root).toHaveAttribute('data-guide', 'start')
  await expect(caption(page)).toHaveAttribute('data-rule', 'first-screen')
  expect(await tickOf(page)).toBe(40)
  for (const [key, position] of [
    ['ArrowLeft', '0.75'],
    ['[', '0.7'],
    ['ArrowLeft', '0.50'],
  ]) {
    const before = await page.locator('.position').textContent()
    await page.keyboard.press(key)
    await expect(page.locator('.position')).not.toHaveText(before ?? '')
    await expect(page.locator('.position')).toContainText(position)
    await expect(root).toHaveAttribute('data-guide', 'start')
  }
  for (const [name, step] of [
    ['Next step', 'merge'],
    ['Next round', 'choose'],
    ['Next step', 'merge'],
    ['Back one step', 'choose'],
  ]) {
    await button(page, name).click()
    await expect(root).toHaveAttribute('data-guide', step)
  }
})

test('the reply is one press away, and Back returns to its request', async ({ page }) => {
  await openPage(page, '/')
  await expect(button(page, 'Show the reply')).toHaveCount(0)
  await button(page, 'Next step').click()
  await expect(caption(page)).toContainText('n2 offers to swap lists with n0')
  await button(page, 'Show the reply').click()
  await expect(caption(page)).toContainText('n0 answers n2')
  await expect(button(page, 'Show the reply')).toHaveCount(0)
  await button(page, 'Back one step').click()
  await expect(caption(page)).toContainText('n2 offers to swap lists with n0')
})

test('a bracket steps also on a layout that needs Option or AltGr for it', async ({ page }) => {
  await openPage(page, '/')
  const press = (init: KeyboardEventInit) =>
    page.evaluate(
      (given) =>
        !document.body.dispatchEvent(
          new KeyboardEvent('keydown', { ...given, bubbles: true, cancelable: true }),
        ),
      init,
    )
  for (const ctrlKey of [false, true]) {
    await press({ key: ']', code: 'Digit6', altKey: true, ctrlKey })
    await expect.poll(() => tickOf(page)).toBeGreaterThan(40)
    await press({ key: '[', code: 'Digit5', altKey: true, ctrlKey })
    await expect.poll(() => tickOf(page)).toBe(40)
  }
  for (const init of [{ key: 'ArrowLeft' }, { key: '“', code: 'BracketLeft' }, { key: '[', metaKey: true }])
    expect(await press({ ...init, altKey: true }), `${init.key} is left to the browser`).toBe(false)
})

test('Share begins with the link, and the ShiViz expression comes with its export', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 })
  await openPage(page)
  await call(page, 'step', 2)
  await openShare(page)
  const dialog = page.locator('.share-dialog')
  await expect(dialog.getByRole('button')).toHaveText(['Copy'])
  await expect(dialog.locator('summary').last()).toBeInViewport({ ratio: 1 })
  await dialog.getByText('QR code', { exact: true }).click()
  await expect(page.getByRole('img', { name: 'QR code of the link' })).toBeInViewport({ ratio: 0.99 })
  await dialog.getByText('Export for other tools').click()
  const expression = page.getByRole('textbox', { name: 'Parser expression' })
  await button(page, 'Events (JSON lines)').click()
  await expect(expression).toHaveCount(0)
  await button(page, 'Vector clocks (ShiViz)').click()
  await expect(expression).toHaveValue(/^\(\?<host>/)
})

test('a presented lesson’s answer goes with its protocol', async ({ page }) => {
  await openPage(page, '/?lesson=patience&at=1-why')
  const answer = page.locator('.lesson-happened')
  await expect(answer).toContainText('10%')
  await page.keyboard.press('p')
  await expect(page.locator('html')).toHaveAttribute('data-present', 'true')
  await page.getByRole('combobox', { name: 'Protocol' }).selectOption('swim')
  await expect(answer).toHaveCount(0)
  await expect(page.locator('.lesson-why')).toHaveCount(0)
  await button(page, 'Back to the lesson').click()
  await expect(answer).toContainText('10%')
})

test('lesson 2.2 asks for the stale share before any entry is stale', async ({ page }) => {
  for (const question of [1, 2]) {
    await openPage(page, `/?lesson=patience&at=${question}-ask`)
    // Until then, the position is that of the student's own run.
    await expect(page.locator('.lesson-scene')).toBeVisible()
    await expect(page.locator('.page')).not.toHaveAttribute('data-preparing')
    await expect.poll(() => tickOf(page)).toBeGreaterThan(0)
    const beliefs = (await call(page, 'frame')).beliefs.flat()
    expect(beliefs).toContain('live')
    expect(beliefs).not.toContain('stale')
  }
})

test('Ctrl S in the lab saves the script', async ({ page }) => {
  await openPage(page, '/?at=lab')
  await page.locator('.cm-content').click()
  await page.keyboard.press('Control+End')
  await page.keyboard.type('// my last line')
  const [download] = await Promise.all([page.waitForEvent('download'), page.keyboard.press('Control+s')])
  expect(download.suggestedFilename()).toBe('gossip.js')
  expect(await readFile(await download.path(), 'utf8')).toContain('// my last line')
})

test.describe('in a browser that forces dark pages', () => {
  test.use({ sharesContext: false })

  test('the page opts out, or else uses its own dark theme', async ({ page }) => {
    const root = page.locator('html')
    await openPage(page, '/')
    await expect(page.locator('meta[name="darkreader-lock"]')).toBeAttached()
    await expect(root).toHaveAttribute('data-theme', 'light')
    await expect(root).toHaveCSS('color-scheme', 'light only')
    const session = await page.context().newCDPSession(page)
    await session.send('Emulation.setAutoDarkModeOverride', { enabled: true })
    await page.reload()
    await expect(root).toHaveAttribute('data-theme', 'dark')
  })
})
