import type { Page } from '@playwright/test'
import { showView } from './controls.ts'
import { call, expect, openPage, test } from './fixture.ts'

const round = async (page: Page) => (await call(page, 'state')).round
const isPlaying = async (page: Page) => (await call(page, 'state')).playing

/** Things to click during a run, and the element that then has the focus. */
const clicks: Readonly<Record<string, (page: Page) => Promise<unknown>>> = {
  'the time line': (page) => page.getByRole('slider', { name: 'Position in the run' }).click(),
  'a button': (page) => page.getByRole('button', { name: 'Next round' }).click(),
  'the speed': (page) => page.getByRole('combobox', { name: 'Speed' }).selectOption({ index: 1 }),
  'a node': (page) => page.locator('.graph-node').nth(4).click(),
  'a tab': (page) => showView(page, 'spread'),
}

test('keys work after a click on any kind of control', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 4)
  for (const [what, click] of Object.entries(clicks))
    await test.step(what, async () => {
      await click(page)
      // A dropdown that was opened and closed with the mouse keeps the focus.
      if (what === 'the speed') {
        await page.getByRole('combobox', { name: 'Speed' }).click()
        await page.keyboard.press('Escape')
      }
      await page.keyboard.press('Space')
      await expect.poll(() => isPlaying(page), 'Space plays').toBe(true)
      await page.keyboard.press('k')
      await expect.poll(() => isPlaying(page), 'K pauses').toBe(false)
      await call(page, 'seek', 60)
      for (const [key, then] of [
        ['PageDown', 7],
        ['ArrowRight', 8],
        ['PageUp', 7],
        ['ArrowLeft', 6],
      ] as const) {
        await page.keyboard.press(key)
        await expect.poll(() => round(page), key).toBe(then)
      }
      // Tab makes the page forget the click, so that the next one starts afresh.
      await page.keyboard.press('Tab')
    })
})

test('a clicker advances by rounds or by events wherever the focus is', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 16)
  await call(page, 'act', { kind: 'kill', node: 4 })
  await page.getByRole('combobox', { name: 'Speed' }).focus()
  await page.keyboard.press('PageDown')
  await expect.poll(() => round(page)).toBe(17)
  await expect(page.getByRole('combobox', { name: 'Speed' })).toHaveValue('2')
  await page.getByRole('button', { name: 'More controls' }).click()
  await page.getByRole('radio', { name: 'event', exact: true }).check()
  await page.keyboard.press('Escape')
  await page.keyboard.press('PageDown')
  await expect.poll(() => round(page), 'a node detects the failure').toBeGreaterThan(30)
  const noticed = await round(page)
  await page.keyboard.press('PageUp')
  await expect.poll(() => round(page), 'the kill itself').toBe(16)
  await page.keyboard.press('PageDown')
  await expect.poll(() => round(page)).toBe(noticed)
})

test('Page Up moves a focused slider, and in a presentation the run', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 20)
  const timeout = page.locator('[data-setting="tFailMs"] input')
  const before = Number(await timeout.inputValue())
  await timeout.press('PageUp')
  await expect.poll(async () => Number(await timeout.inputValue())).toBeGreaterThan(before)
  expect(await round(page)).toBe(20)

  const after = await timeout.inputValue()
  await page.keyboard.press('p')
  await expect(page.locator('html')).toHaveAttribute('data-present', 'true')
  await timeout.press('PageUp')
  await expect.poll(() => round(page)).toBe(19)
  await expect(timeout).toHaveValue(after)
})

test('Page Down on a prediction moves the slider, and does not leave the question', async ({ page }) => {
  await openPage(page, '/?lesson=rumour')
  const slider = page.getByRole('slider', { name: 'Your prediction' })
  await slider.press('PageDown')
  await expect(slider).toHaveAttribute('aria-valuetext', /rounds/)
})

test('after Tab navigation, keys activate the focused control', async ({ page }) => {
  await openPage(page)
  await page.getByRole('heading', { level: 1 }).click()
  const step = page.getByRole('button', { name: 'Next round' })
  for (let i = 0; i < 60 && !(await step.evaluate((button) => button === document.activeElement)); i++)
    await page.keyboard.press('Tab')
  await page.keyboard.press('Space')
  await expect.poll(() => round(page)).toBe(1)
  expect(await isPlaying(page)).toBe(false)
})

test('shortcuts use key positions on a non-Latin keyboard, and are ignored during IME composition', async ({
  page,
}) => {
  await openPage(page)
  const press = (isComposing: boolean) =>
    page.evaluate((composing) => {
      const event = { key: 'м', code: 'KeyV', bubbles: true, cancelable: true, isComposing: composing }
      document.body.dispatchEvent(new KeyboardEvent('keydown', event))
    }, isComposing)
  const chosen = page.getByRole('tab', { selected: true })
  await expect(chosen).toHaveText('Graph')
  await press(true)
  await page.keyboard.press('ArrowRight')
  await expect.poll(() => round(page), 'keys are handled').toBe(1)
  await expect(chosen).toHaveText('Graph')
  await press(false)
  await expect(chosen).toHaveText('Matrix')
})
