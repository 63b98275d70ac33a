/** A playlist of 1.3.0 that read a detection off Spread leads to it with one press. */
import { switchToChinese } from './controls.ts'
import { call, expect, openPage, test } from './fixture.ts'

const CASES = [
  { name: 'on a laptop', width: 1366, height: 650 },
  { name: 'in a presentation', width: 1280, height: 720, presents: true },
  { name: 'on a phone, in Chinese', width: 390, height: 664, isChinese: true },
]

for (const { name, width, height, presents, isChinese } of CASES) {
  test(`Spread leads to the detection ${name}`, async ({ page }) => {
    await openPage(page)
    await page.getByRole('button', { name: 'Share', exact: true }).click()
    await page.getByLabel('Open …').setInputFiles('test/published/upgrade/spread-playlist.json')
    await expect(page.locator('.spread')).toBeVisible()
    if (isChinese) await switchToChinese(page)
    await page.setViewportSize({ width, height })
    if (presents) await page.keyboard.press('p')
    const offer = page.getByRole('button', { name: isChinese ? '查看 n3 的故障检测' : 'Show n3’s detection' })
    await expect(offer).toBeInViewport({ ratio: 1 })
    await offer.click()
    await expect(page.locator('.space-time canvas')).toBeInViewport()
    await expect(page.locator('.space-time')).toContainText(isChinese ? 'n7 的超时 5 秒' : 'n7’s 5 s timeout')
    expect((await call(page, 'state')).tick).toBe(400)
  })
}
