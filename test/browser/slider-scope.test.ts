/** A slider says what it affects while it is in use. */
import { switchToChinese } from './controls.ts'
import { expect, openPage, type Page, test } from './fixture.ts'

const ENGLISH = { tFailMs: 'for the whole run', loss: 'from now' }
const CHINESE = { tFailMs: '全程生效', loss: '从现在起生效' }

const controlBoxes = (page: Page) =>
  page
    .locator('.control-bar :is(button, select, input)')
    .evaluateAll((all) => all.map((control) => control.getBoundingClientRect().toJSON()))

async function expectScopes(page: Page, scopes: typeof ENGLISH): Promise<void> {
  for (const [name, text] of Object.entries(scopes)) {
    const slider = page.locator(`[data-setting="${name}"]`)
    const [input, scope] = [slider.getByRole('slider'), slider.locator('.effect')]
    await expect(scope).toBeHidden()
    await expect(input).toHaveAccessibleDescription(text)
    const before = await controlBoxes(page)
    // The words go after a few seconds, which a busy machine may miss.
    await expect(async () => {
      await input.press('ArrowRight')
      await expect(scope).toHaveText(`${await input.getAttribute('aria-valuetext')} ${text}`, {
        useInnerText: true,
        timeout: 2000,
      })
      const fit = await scope.evaluate((element) => {
        const own = element.closest('.setting-slider').getBoundingClientRect()
        const { top, bottom, right } = element.getBoundingClientRect()
        return {
          isWhole: element.clientWidth > 0 && element.scrollWidth <= element.clientWidth,
          // It may use half of the gap beside the slider.
          isInside: top >= own.top && bottom <= own.bottom && right <= own.right + 8,
        }
      })
      expect(fit, name).toEqual({ isWhole: true, isInside: true })
    }).toPass({ timeout: 30_000 })
    expect(await controlBoxes(page)).toEqual(before)
  }
  await expect(page.locator('.setting-slider .scope:visible'), 'the labels return').toHaveCount(0)
}

test('each slider says what it affects, and moves no control: on a laptop, presented and on a phone', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 })
  await openPage(page)
  await expectScopes(page, ENGLISH)

  await page.setViewportSize({ width: 1280, height: 720 })
  await page.locator('.setting-slider input').last().blur()
  await page.keyboard.press('p')
  await expect(page.locator('html')).toHaveAttribute('data-present', 'true')
  await expectScopes(page, ENGLISH)

  await page.setViewportSize({ width: 390, height: 664 })
  await page.goto('about:blank')
  await openPage(page)
  await switchToChinese(page)
  await page.locator('.settings-toggle').click()
  await expectScopes(page, CHINESE)
})
