import { expectOpening } from './controls.ts'
import { call, expect, linkTo, openPage, test } from './fixture.ts'

const nodeOf = (page, node) => page.locator(`.graph-node[data-node="${node}"]`)
const buttonOf = (page, name) => page.getByRole('button', { name, exact: true })

test.beforeEach(async ({ page }) => {
  await openPage(page, linkTo({ nodes: 6 }))
  await call(page, 'step', 12)
})

test('a partner is picked by mouse, taken back, and called', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  const caption = page.locator('.stage-caption')
  await nodeOf(page, 1).click()
  await buttonOf(page, 'Call…').click()
  await nodeOf(page, 3).click()
  await expect(caption).toContainText('n1 calls n3')
  await buttonOf(page, 'Cancel call').click()
  await expect(caption).not.toContainText('n1 calls n3')
  await buttonOf(page, 'Call…').click()
  await nodeOf(page, 4).click()
  await page.getByRole('button', { name: /^Next step/ }).click()
  await expect(caption).toContainText('You chose this partner. n1 sends its list to n4')
})

test('a partner is picked by keyboard, and Escape cancels', async ({ page }) => {
  await nodeOf(page, 3).press('Enter')
  await buttonOf(page, 'Call…').press('Enter')
  await expect(nodeOf(page, 0)).toBeFocused()
  await page.keyboard.press('Escape')
  await expect(buttonOf(page, 'Call…')).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(nodeOf(page, 0)).toBeFocused()
  await page.keyboard.press('ArrowRight')
  const tooltip = page.locator('.graph').getByText(/^n1, up since/)
  await expect(tooltip).toBeVisible()
  await page.keyboard.press('Enter')
  await expect(page.locator('.stage-caption')).toContainText('n3 calls n1')
  await expect(tooltip).toBeHidden()
})

test('the arrow keys pick a partner after a click on Call, too', async ({ page }) => {
  await nodeOf(page, 3).click()
  await buttonOf(page, 'Call…').click()
  await expect(nodeOf(page, 0)).toBeFocused()
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('Enter')
  await expect(page.locator('.stage-caption')).toContainText('round 12, starting now: n3 calls n1')
})

test('with only my calls, a timestamp takes one hop a round and reaches nobody else', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await buttonOf(page, 'Start over').click()
  await expectOpening(page)
  const path = [0, 2, 4, 1]
  for (const hop of [1, 2, 3]) {
    await nodeOf(page, path[hop - 1]).click()
    if (hop === 1) await page.keyboard.press('f')
    await buttonOf(page, 'Call…').click()
    if (hop === 1) await page.getByLabel('Only my calls').check()
    await nodeOf(page, path[hop]).click()
    await expect(page.locator('.stage-caption')).toContainText('Nobody else calls')
    await page.getByRole('button', { name: /^Next round/ }).click()
    await expect(page.locator('.stage-caption')).toContainText(`${hop + 1} of 5`)
    const { timestamps } = await call(page, 'frame', { subject: 0 })
    const holders = [...timestamps.keys()].filter((node) => timestamps[node] >= 1000)
    expect(holders).toEqual(path.slice(0, hop + 1).sort())
  }
})

test('a presenter goes from a false positive to its observer, and back a round by mouse', async ({
  page,
}) => {
  const caption = page.locator('.stage-caption')
  await page.getByRole('slider', { name: 'Timeout', exact: true }).fill('750')
  await nodeOf(page, 3).press('p')
  await buttonOf(page, 'Show one').click()
  const observer = await page.locator('.graph-node[aria-pressed="true"]').getAttribute('data-node')
  await expect(caption).toContainText(new RegExp(`n${observer}.* stale`))
  await nodeOf(page, observer).click()
  await expect(page.locator('.presenter-actions h2')).toHaveText(`n${observer}`)
  await buttonOf(page, 'More controls').click()
  await page.locator('.more-menu').getByRole('button', { name: 'Back one round' }).click()
  await buttonOf(page, 'Call…').click()
  await page.locator('.graph-node:focus').click()
  await expect(caption).toContainText(`starting now: n${observer} calls`)
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true })

  test('a partner is picked by touch', async ({ page }) => {
    await nodeOf(page, 1).tap()
    await buttonOf(page, 'Call…').tap()
    await nodeOf(page, 3).tap()
    await expect(page.locator('.stage-caption')).toContainText('n1 calls n3')
  })
})
