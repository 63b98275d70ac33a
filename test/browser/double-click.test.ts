import { LESSONS } from '../../src/lessons/registry.ts'
import { expect, test } from './fixture.ts'
import { waitForFrames } from './frames.ts'

test('a double click presses only the button that its first click was on', async ({ page }) => {
  await page.goto(`/?lesson=${LESSONS[0].name}&at=1-reveal`)
  await page.getByRole('button', { name: 'Why?' }).dblclick()
  await waitForFrames(page)
  await expect(page.locator('.lesson-why')).toBeVisible()
  await expect(page).toHaveURL(/at=1-why/)
  await page.locator('.lesson-foot .prime').dblclick()
  await waitForFrames(page)
  await expect(page).toHaveURL(/at=2-ask/)
  await expect(page.locator('.lesson input:checked')).toHaveCount(0)
})
