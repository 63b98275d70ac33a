/** Split, Heal and the other faults are within reach, and their controls leave the nodes in sight. */

import { readLink } from '../../src/session/share/link.ts'
import { atNight } from '../support/sample.ts'
import { call, expect, linkTo, openPage, type Page, test } from './fixture.ts'

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const actionsOf = async (page: Page) => readLink(await call(page, 'link')).value.scenario.actions

async function splitAndHeal(page: Page): Promise<void> {
  await expect(button(page, 'Split')).toBeInViewport({ ratio: 1 })
  await button(page, 'Split').click()
  await expect(button(page, 'Heal')).toBeInViewport({ ratio: 1 })
  await button(page, 'Heal').click()
  await expect(button(page, 'Split')).toBeVisible()
  expect((await actionsOf(page)).slice(-2)).toMatchObject([
    { kind: 'partition', members: '0-5' },
    { kind: 'heal' },
  ])
}

test('Split divides the running nodes, not the dead from the living', async ({ page }) => {
  const actions = [0, 1, 2, 3, 4, 5].map((node) => ({ at: 0, kind: 'kill', node }))
  await openPage(page, linkTo({ actions }))
  await call(page, 'step', 1)
  await button(page, 'Split').click()
  await expect
    .poll(async () => (await actionsOf(page)).at(-1))
    .toMatchObject({ kind: 'partition', members: '0-8' })
})

test('a presenter splits, heals and ends any fault, with no menu left open', async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 })
  await openPage(page)
  await call(page, 'step', 8)
  await page.locator('.page-menu-button').click()
  await page.getByRole('button', { name: 'Presentation mode' }).click()
  await expect(page.locator(':popover-open')).toHaveCount(0)
  await splitAndHeal(page)

  for (const node of [1, 2, 3]) await call(page, 'act', { kind: 'freeze', node, forTicks: 0 })
  await call(page, 'step', 1)
  await expect(button(page, '3 faults')).toBeVisible()
  await button(page, 'Split').click()
  await button(page, '4 faults').click()
  await expect(page.locator(':popover-open li')).toHaveCount(4)
  await button(page, 'Resume').first().click()
  await expect(page.locator(':popover-open')).toHaveCount(0)
  await expect.poll(async () => (await actionsOf(page)).at(-1)).toMatchObject({ kind: 'thaw', node: 1 })
})

for (const viewport of [{ width: 360, height: 640 }, ...atNight([{ width: 390, height: 844 }])])
  test(`a phone of ${viewport.width} pixels has Split and Heal, and lists a node's faults below the nodes`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport)
    await openPage(page)
    await call(page, 'step', 8)
    await call(page, 'act', { kind: 'kill', node: 3 })
    await call(page, 'step', 1)
    await splitAndHeal(page)

    await button(page, 'Break something').click()
    const dialog = page.getByRole('dialog')
    for (const name of ['Kill n0', 'Restart n0', 'Pause process n0'])
      await expect(dialog.getByRole('button', { name, exact: true })).toBeInViewport({ ratio: 1 })
    await expect(dialog.getByRole('button', { name: /^Crash/ })).toHaveCount(0)
    const bottoms = await page
      .locator('.graph-node')
      .evaluateAll((nodes) => nodes.map((node) => node.getBoundingClientRect().bottom))
    expect(bottoms).toHaveLength(12)
    expect(Math.max(...bottoms)).toBeLessThanOrEqual((await dialog.boundingBox()).y)
  })
