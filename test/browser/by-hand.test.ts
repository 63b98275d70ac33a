/** Playing by hand: the ways back, slips, and a presenter's tools. */
import { expectOpening, startComparing } from './controls.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const slider = (page: Page, name: string) => page.getByRole('slider', { name, exact: true })

test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: 'reduce' }))

test('Start over gives the opening run and the guide, as one undo step', async ({ page }) => {
  await openPage(page)
  await startComparing(page)
  await button(page, 'Start over').dblclick()
  await expectOpening(page)
  await page.keyboard.press('Control+z')
  await expect(page.locator('.graph-node')).toHaveCount(12)
})

test('Start over leaves a lesson', async ({ page }) => {
  await page.goto('/?lesson=noticing')
  await expect(page.locator('.graph-node')).toHaveCount(6)
  await page.locator('.page-menu-button').click()
  await button(page, 'Start over').click()
  await expectOpening(page)
})

test('Start over closes the playlist editor', async ({ page }) => {
  await openPage(page, '/?at=playlist')
  await button(page, 'Start over').click()
  await expectOpening(page)
})

test('the guide survives a detour and a reload, until it is closed', async ({ page }) => {
  await openPage(page, '/')
  const guide = page.locator('.guide')
  await page.locator('.graph-node[data-node="4"]').click()
  await button(page, 'Kill n4').click()
  await expect(guide).toContainText('n4 writes no more')
  await call(page, 'act', { kind: 'kill', node: 2 })
  await expect(guide).toContainText('Back to the guide')
  await call(page, 'undo')
  await expect(guide).toContainText('n4 writes no more')
  await page.getByRole('combobox', { name: 'Protocol' }).selectOption({ label: 'SWIM' })
  await expect(guide).toContainText('Back to the guide')
  await page.reload()
  await expect(page.locator('.branches-button')).toBeVisible()
  await button(page, 'Back to the guide').click()
  await expect(guide).toContainText('n4 writes no more')
  await expect(slider(page, 'Timeout')).toHaveValue('2000')
  await guide.getByRole('button', { name: 'Dismiss' }).click()
  await page.reload()
  await expect(page.locator('.run-panel')).toBeVisible()
  await expect(guide).toHaveCount(0)
})

test('a click on a label, or the second click of a double click, changes nothing', async ({ page }) => {
  await openPage(page, '/')
  await expect(slider(page, 'Loss')).toBeVisible()
  for (const text of await page.locator('.setting-slider :is(label, b)').all()) await text.click()
  await expect(slider(page, 'Timeout')).toHaveValue('2000')
  await expect(slider(page, 'Loss')).toHaveValue('0')
  await page.locator('.graph-node[data-node="4"]').click()
  for (const [first, second] of [
    ['Kill n4', 'Restart n4'],
    ['Split', 'Heal'],
  ]) {
    await button(page, first).click()
    await button(page, second).hover()
    await page.mouse.down({ clickCount: 2 })
    await page.mouse.up({ clickCount: 2 })
    const { round } = await call(page, 'step', 1).then(() => call(page, 'state'))
    await expect(page.locator('.position b')).toHaveText(`round ${round}`)
    await expect(button(page, second)).toBeVisible()
  }
})

test.describe('on a touch screen', () => {
  test.use({ hasTouch: true })

  for (const [url, selector] of [
    ['/', '[data-setting="loss"] input'],
    ['/?lesson=rumour', '.lesson [type="range"]'],
  ])
    test(`a slider at ${url} ignores a vertical swipe, and follows a drag or a tap`, async ({
      page,
      context,
    }) => {
      await page.goto(url)
      await page.waitForLoadState('networkidle')
      const input = page.locator(selector)
      const { x, y, width, height } = (await input.boundingBox()) as DOMRect
      const cdp = await context.newCDPSession(page)
      const swipe = async (dx: number, dy: number) => {
        for (let i = 0; i < 6; i++) {
          const touchPoints = [{ x: x + 0.2 * width + i * dx, y: y + 0.7 * height + i * dy }]
          await cdp.send('Input.dispatchTouchEvent', { type: i ? 'touchMove' : 'touchStart', touchPoints })
        }
        await cdp.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
      }
      const before = await input.inputValue()
      await swipe(1, 20)
      await expect(input).toHaveValue(before)
      await swipe(0.16 * width, 0)
      const maximum = String(await input.getAttribute('max'))
      await expect(input).toHaveValue(maximum)
      await page.touchscreen.tap(x + width / 2, y + 0.7 * height)
      await expect(input).not.toHaveValue(maximum)
      if (url !== '/') return
      await call(page, 'undo')
      await expect(input, 'the drag and the tap both reached the run').toHaveValue(maximum)
    })
})

for (const device of ['mouse', 'keyboard'])
  test(`a presenter at 1280×720 plays by ${device}`, async ({ page }) => {
    const press = async (name: string) => {
      await expect(button(page, name)).toBeInViewport({ ratio: 1 })
      await (device === 'mouse' ? button(page, name).click() : button(page, name).press('Enter'))
    }
    await page.setViewportSize({ width: 1280, height: 720 })
    await openPage(page, '/')
    await page.keyboard.press('p')
    await expect(page.locator('.share')).toBeHidden()
    await press('Add a node')
    await expect(page.locator('.graph-node')).toHaveCount(6)
    await call(page, 'seek', 100)
    await expect(page.locator('.age-chart h3')).toHaveText(/^Age of n5’s timestamp at n\d+$/)
    await press('Follow')
    await expect(page.locator('.follow-panel')).toBeVisible()
    await press('Pause process n5')
    await expect(page.locator('.follow-panel')).toBeHidden()
    await press('Kill n5')
    await slider(page, 'Loss').press('End')
    await call(page, 'seek', 200)
    await expect(button(page, 'Show one')).toBeVisible()
    await expect(slider(page, 'Loss')).toHaveValue('100')
    await call(page, 'select', 1)
    for (const part of ['.presenter-actions', '.node-data', '.why'])
      await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 })
    await call(page, 'select', null)
    for (const part of ['.presenter-actions', '.trade-off', '.age-chart', '.speed'])
      await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 })
    await press('Rewind')
    await expect(slider(page, 'Loss')).toHaveValue('0')
    await press('Start over')
    await expect(page.locator('.graph-node')).toHaveCount(5)
    await press('More controls')
    await page.getByRole('radio', { name: 'step', exact: true }).check()
    await page.keyboard.press('PageDown')
    await expect(button(page, 'Back one step')).toBeVisible()
  })
