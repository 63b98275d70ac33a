/** Lose this message works by pointer and keyboard, moves nothing, and is offered only where faults are. */
import { expect, openPage, type Page, test } from './fixture.ts'

const loseButton = (page: Page) => page.getByRole('button', { name: 'Lose this message', exact: true })
const caption = (page: Page) => page.locator('.stage-caption')

async function openAtStep(page: Page, address = '/') {
  await openPage(page, address)
  await page.keyboard.press(']')
  await expect(caption(page)).toHaveAttribute('data-rule', /single-step/)
}

for (const [name, viewport] of Object.entries({
  presented: { width: 1280, height: 720 },
  'on a phone': { width: 390, height: 664 },
}))
  test(`${name}, a message is lost in place, and Undo brings it back`, async ({ page }) => {
    await page.setViewportSize(viewport)
    await openAtStep(page)
    if (name === 'presented') await page.keyboard.press('p')
    await expect(page.locator('html')).toHaveAttribute('data-present', String(name === 'presented'))
    const arrived = (await caption(page).textContent()) ?? ''
    const boxes = () =>
      Promise.all([loseButton(page), page.locator('.stage')].map((one) => one.boundingBox()))
    await loseButton(page).focus()
    const before = await boxes()
    await (name === 'presented' ? page.keyboard.press('Enter') : loseButton(page).click())
    await expect(caption(page)).toHaveText('n2 offers to swap lists with n0, but the message is lost.')
    await expect(loseButton(page)).toBeFocused()
    await expect(loseButton(page)).toBeDisabled()
    expect(await boxes()).toEqual(before)
    await page.keyboard.press('ControlOrMeta+z')
    await expect(caption(page)).toHaveText(arrived)
    await expect(loseButton(page)).toBeEnabled()
  })

test('a page without faults does not offer it', async ({ page }) => {
  await openAtStep(page, '/?hide=break')
  await expect(page.locator('.lose-button')).toBeAttached()
  await expect(loseButton(page)).toBeHidden()
})
