import { call, expect, openPage, test } from './fixture.ts'

test('pictures match the pixel density of the screen that the window moves to', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 4)
  const session = await page.context().newCDPSession(page)
  const moveTo = (deviceScaleFactor: number) =>
    session.send('Emulation.setDeviceMetricsOverride', {
      width: 1440,
      height: 900,
      mobile: false,
      deviceScaleFactor,
    })
  for (const view of ['Graph', 'Matrix', 'Space–time']) {
    await page.getByRole('tab', { name: view }).click()
    const canvas = page.getByRole('tabpanel', { name: view }).locator('canvas').first()
    const sharpness = () => canvas.evaluate((one: HTMLCanvasElement) => one.width / one.clientWidth)
    for (const density of [2, 1, 1.5]) {
      await moveTo(density)
      await expect.poll(sharpness, `${view} at ${density}`).toBeCloseTo(density, 1)
    }
  }
})
