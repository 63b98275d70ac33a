import { LESSONS } from '../../src/features/course/registry.ts'
import { expect, test } from './fixture.ts'
import { waitForFrames, waitForLayout } from './frames.ts'

test('a double click on Why? does not press the button that replaces it', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 })
  await page.goto(`/?lesson=${LESSONS[0].name}&at=1-reveal`)
  await page.locator('.lesson-happened').waitFor()
  await waitForLayout(page)
  const button = page.locator('.lesson-foot .prime')
  await expect(button).toHaveText('Why?')
  await button.click()
  await expect(page.locator('.lesson-why')).toBeAttached()
  // The second click, wherever the layout has put the next button.
  await button.hover()
  await page.mouse.down({ clickCount: 2 })
  await page.mouse.up({ clickCount: 2 })
  await waitForFrames(page)
  await expect(page.locator('.lesson-why')).toBeAttached()
  await button.click()
  await expect(page).toHaveURL(/at=2-ask/)
})
