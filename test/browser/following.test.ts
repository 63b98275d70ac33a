import { call, expect, loadTwelveNodes, openPage, test } from './fixture.ts'

for (const [mode, address, viewport] of [
  ['on a phone', '/', { width: 390, height: 664 }],
  ['presented', '/', { width: 1280, height: 720 }],
  ['compared', '/', { width: 1366, height: 650 }],
  ['embedded', '/?embed=1&hide=panel,tools,legend', { width: 800, height: 500 }],
] as const)
  test(`following moves no node, and can be stopped ${mode}`, async ({ page }) => {
    await page.setViewportSize(viewport)
    await page.emulateMedia({ reducedMotion: 'reduce' })
    await openPage(page, address)
    await loadTwelveNodes(page)
    if (mode === 'presented') await page.keyboard.press('p')
    if (mode === 'compared') await call(page, 'twin', { nodes: 12, params: { fanout: 2 } })
    await call(page, 'step', 14)
    await call(page, 'follow', 0)
    await call(page, 'step', 1)
    // In a race, the heading takes the caption's place.
    const caption = page.locator(mode === 'compared' ? '.standing' : '.stage-caption:visible').first()
    await expect(caption).toContainText(
      mode === 'compared' ? 'of 12 have the update' : 'of 12 have it after 1 round.',
    )
    const node = page.locator('.graph-node[data-node="6"]:visible').first()
    const box = await node.boundingBox()
    await page.locator('.stop-following:visible').first().click()
    await expect(caption).not.toContainText('of 12 have')
    await expect.poll(() => node.boundingBox()).toEqual(box)
  })
