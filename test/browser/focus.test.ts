import type { Locator } from '@playwright/test'
import { call, expect, openPage, type Page, test } from './fixture.ts'
import { lostFocus, watchFocus } from './focus.ts'
import { waitForFrames } from './frames.ts'

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const node = (page: Page) => page.locator('.graph-node[data-node="3"]')

async function expectHandedOn(page: Page, control: Locator, key = 'Enter'): Promise<void> {
  await control.press(key)
  await expect(control.and(page.locator(':enabled')), 'the control has gone').toBeHidden()
  expect.soft(await lostFocus(page)).toBeNull()
  await expect.soft(page.locator('body :focus')).toBeVisible({ timeout: 2000 })
}

test.beforeEach(({ page }) => watchFocus(page))

test('the controls of a node hand the focus on', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 12)
  await node(page).press('Enter')
  await node(page).press('f')
  await expectHandedOn(page, page.locator('.stop-following'))
  await node(page).press('e')
  await expectHandedOn(page, button(page, 'Show all nodes'))
  const panel = page.locator('.node-panel')
  await expectHandedOn(page, panel.getByRole('button', { name: /^Kill/ }))
  await expect.soft(panel.getByRole('button', { name: /^Restart/ })).toBeFocused({ timeout: 2000 })
  await expectHandedOn(page, button(page, 'Close the member list'))
  await node(page).press('v')
  await expect(page.locator('#view-graph')).toHaveAttribute('inert')
  expect(await lostFocus(page)).toBeNull()
})

test('Split and Heal hand the focus to each other, and Undo to Redo', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 12)
  await expectHandedOn(page, page.locator('.split-button'))
  await expect(button(page, 'Heal')).toBeFocused()
  await call(page, 'step', 2)
  await expectHandedOn(page, button(page, 'Heal'))
  await expect(page.locator('.split-button')).toBeFocused()
  await button(page, /^Undo/).press('Enter')
  await expect(button(page, /^Redo/)).toBeVisible()
  await expectHandedOn(page, button(page, /^Undo/))
  await expect(button(page, /^Redo/)).toBeFocused()
})

test('the guide, the switch that follows a member and the control bar hand the focus on', async ({
  page,
}) => {
  await openPage(page, '/')
  await page.locator('.next-message').click()
  await expectHandedOn(page, page.locator('.guide').getByRole('button'))
  await call(page, 'step', 12)
  await node(page).press('Enter')
  await node(page).press('Delete')
  await page.locator('.next-message').click()
  await expectHandedOn(page, page.locator('.follow-switch input'), 'ArrowRight')
  await page.locator('.setting-slider[data-setting=tFailMs] input').focus()
  await call(page, 'load', { protocol: 'swim' })
  await expect(page.locator('[data-setting=tFailMs]')).toBeHidden()
  expect(await lostFocus(page)).toBeNull()
})

test('the focus stays off a control that the user has left', async ({ page }) => {
  await openPage(page)
  await page.locator('.next-round').focus()
  await page.locator('.next-round').blur()
  await call(page, 'step', 2)
  await waitForFrames(page, 5)
  await expect(page.locator('body :focus')).toHaveCount(0)
})
