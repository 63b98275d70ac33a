/** After a fault, the controls are still where they were, and cover nothing. */
import { call, expect, loadTwelveNodes, openPage, type Page, test } from './fixture.ts'

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const node = (page: Page, id: number) => page.locator(`.graph-node[data-node="${id}"]`)

const boxesOf = (page: Page, selector: string) =>
  page.locator(selector).evaluateAll((all) => all.map((one): DOMRect => one.getBoundingClientRect().toJSON()))

async function kill(page: Page, id: number): Promise<void> {
  await call(page, 'act', { kind: 'kill', node: id })
  await call(page, 'step', 1)
}

test('after a kill, Break something offers the faults of a running node', async ({ page }) => {
  await openPage(page, '/')
  await node(page, 0).click()
  await button(page, 'Kill n0').click()
  await expect(button(page, 'Restart n0')).toBeVisible()
  await button(page, 'Break something').click()
  const menu = page.getByRole('dialog')
  await expect(menu.getByRole('button', { name: /^Kill n1/ }).first()).toBeVisible()
  await menu.getByRole('radio', { name: 'Cluster' }).check()
  await menu.getByRole('radio', { name: 'Node' }).check()
  await expect(menu.getByRole('button', { name: /^Kill n1/ }).first()).toBeVisible()
})

test('a second fault folds the chips, and none leaves the corner that the nodes keep free', async ({
  page,
}) => {
  await openPage(page)
  const expectInCorner = async (): Promise<void> => {
    for (const width of [1440, 1366, 1280, 1200, 1130, 1000, 900, 800, 720]) {
      await page.setViewportSize({ width, height: 800 })
      await expect(async () => {
        const [corner] = await boxesOf(page, '.run-tools')
        const [first] = await boxesOf(page, '.faults-in-force > :first-child')
        expect(first.left, `at ${width} px`).toBeGreaterThanOrEqual(corner.left)
      }).toPass({ timeout: 5000 })
    }
    await page.setViewportSize({ width: 1440, height: 800 })
  }
  await kill(page, 2)
  await expectInCorner()
  await expect(page.getByRole('list', { name: 'Faults in force' })).toHaveText('n2 killedRestart')
  await kill(page, 4)
  await expectInCorner()
  await button(page, '2 faults').click()
  await expect(page.locator(':popover-open li')).toHaveText([/^n2 killed/, /^n4 killed/])
})

for (const { width, height, isRoomy } of [
  { width: 1440, height: 800, isRoomy: true },
  { width: 750, height: 340, isRoomy: false },
  { width: 390, height: 844, isRoomy: false },
])
  test(`at ${width}×${height} the speed and the round labels stay after a kill`, async ({ page }) => {
    await page.setViewportSize({ width, height })
    await openPage(page)
    await call(page, 'step', 8)
    const before = await boxesOf(page, '.speed, .timeline-place')
    await kill(page, 2)
    await button(page, 'Next step').click()
    await expect(page.locator('.readout .follow-switch')).toHaveCount(1)
    expect(await boxesOf(page, '.speed, .timeline-place')).toEqual(before)
    await expect(page.locator('.lanes')).toHaveCSS('background-color', 'rgba(0, 0, 0, 0)')
    const [label] = await boxesOf(page, '.axis span')
    for (const { top } of await boxesOf(page, '.lane-bar :is(.icon, .label)'))
      expect(top).toBeGreaterThanOrEqual(label.bottom - 1)

    await expect(page.getByRole('checkbox', { name: 'only n2' })).toBeVisible({ visible: isRoomy })
    await button(page, 'More controls').click()
    await page.getByRole('checkbox', { name: 'Step only to what concerns n2' }).uncheck()
    await expect(page.locator('.readout .follow-switch input')).not.toBeChecked()
  })

for (const { name, width, height, query, presents } of [
  { name: 'in a narrow embedded page', width: 390, height: 664, query: 'embed=1' },
  { name: 'in a presentation', width: 1280, height: 720, query: '', presents: true },
  { name: 'in Chinese', width: 1366, height: 650, query: 'locale=zh' },
])
  test(`the switch of Next step cuts nothing off ${name}`, async ({ page }) => {
    await page.setViewportSize({ width, height })
    await openPage(page, `/?${query}`)
    await loadTwelveNodes(page)
    await call(page, 'step', 12)
    if (presents) await page.keyboard.press('p')
    await kill(page, 0)
    await page.locator('.next-message').click()
    await expect(page.locator('.readout .follow-switch')).toBeInViewport({ ratio: 1 })
    const overflows = await page
      .locator('.readout, .position > *')
      .evaluateAll((all) => all.map((one) => one.scrollWidth - one.clientWidth))
    expect(overflows).toEqual([0, 0, 0])
  })

for (const [width, height] of [
  [390, 664],
  [320, 568],
  [750, 340],
])
  test(`on a phone of ${width}×${height} a node’s buttons stay put after Follow and Kill`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height })
    await openPage(page, '/')
    await node(page, 2).click()
    const actions = page.locator('.node-panel > .actions')
    const before = await actions.boundingBox()
    await button(page, 'Follow its next timestamp').click()
    await button(page, 'Next round').click()
    await expect(page.locator('.follow-panel .chart')).toBeAttached()
    expect(await actions.boundingBox()).toEqual(before)
    await expect(button(page, 'Kill n2')).toBeInViewport({ ratio: 1 })
    await button(page, 'Kill n2').click()
    await expect(button(page, 'Restart n2')).toBeInViewport({ ratio: 1 })
    expect(await actions.boundingBox()).toEqual(before)
  })

test('a presenter can break something, and undo it, without the keyboard', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await openPage(page, '/')
  await page.keyboard.press('p')
  await button(page, 'Break something').click()
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Kill n0/ })
    .first()
    .click()
  await expect(page.locator('.presenter-tools')).toContainText('1 fault')
  await page.locator('.ways').click()
  await page.locator('.more-menu').getByRole('button', { name: /^Undo/ }).click()
  await expect(page.locator('.presenter-tools')).not.toContainText('1 fault')
})
