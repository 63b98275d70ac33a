/** Phones on their side, and phones whose browser has a large font. */

import { atNight } from '../support/sample.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'

/** Sets the window's size and the browser's default font, which media queries follow too. */
async function useScreen(page: Page, width: number, height: number, fontPercent: number): Promise<void> {
  await page.setViewportSize({ width, height })
  await page.emulateMedia({ reducedMotion: 'reduce' })
  const session = await page.context().newCDPSession(page)
  await session.send('Page.setFontSizes', { fontSizes: { standard: 0.16 * fontPercent } })
}

/** Expects the element to be inside the window, and neither clipped nor covered at its top, middle or bottom. */
async function expectWhole(page: Page, selector: string): Promise<void> {
  const element = page.locator(selector)
  await expect(element).toBeInViewport({ ratio: 0.99 })
  const covers = () =>
    element.evaluate((one) => {
      const { x, width, top, bottom } = one.getBoundingClientRect()
      const hits = [top + 2, (top + bottom) / 2, bottom - 2].map((y) =>
        document.elementFromPoint(x + width / 2, y),
      )
      // The sheet's handle is transparent where it reaches over the stage.
      return hits.filter((hit) => !one.contains(hit) && !hit?.matches('.handle')).map((hit) => hit?.className)
    })
  await expect.poll(covers, `what covers ${selector}`).toEqual([])
}

/** Returns how many pixels a menu has to spare beside its chosen option. */
const roomForChoice = (page: Page, name: string) =>
  page.getByRole('combobox', { name }).evaluate((select: HTMLSelectElement) => {
    const { font, paddingLeft, paddingRight } = getComputedStyle(select)
    const pen = Object.assign(new OffscreenCanvas(1, 1).getContext('2d') as object, { font })
    const { width } = (pen as OffscreenCanvasRenderingContext2D).measureText(select.selectedOptions[0].text)
    return select.clientWidth - Number.parseFloat(paddingLeft) - Number.parseFloat(paddingRight) - width
  })

for (const [width, height, fontPercent] of [
  [750, 342, 100],
  [667, 375, 100],
  [360, 640, 200],
  [390, 664, 125],
  ...atNight([
    [360, 640, 100],
    [360, 640, 125],
    [390, 664, 150],
    [390, 664, 200],
  ]),
] as const)
  test(`${width}×${height} with the font at ${fontPercent}% shows named nodes, the prompt, Play and whole captions`, async ({
    page,
  }) => {
    await useScreen(page, width, height, fontPercent)
    await openPage(page, '/')
    await expect(page.locator('html')).toHaveCSS('font-size', `${0.16 * fontPercent}px`)
    await expect(page.locator('.guide')).toContainText('Press Next step')
    for (const node of [0, 1, 2, 3, 4]) await expectWhole(page, `.graph-node[data-node="${node}"]`)
    await expect
      .poll(() => page.locator('.graph-text text').allTextContents())
      .toEqual(expect.arrayContaining(['n0', 'n1', 'n2', 'n3', 'n4']))
    await expectWhole(page, '.guide p')
    await expectWhole(page, '.round.big')
    for (const button of await page.locator('.buttons > button').all())
      await expect(button).toBeInViewport({ ratio: 0.99 })
    expect((await page.locator('.next-message span').boundingBox())?.width).toBeGreaterThan(24)
    await expectWhole(page, '.more-views')
    await page.locator('.settings-toggle').click()
    expect(await roomForChoice(page, 'Protocol')).toBeGreaterThanOrEqual(0)
    await page.locator('.settings-toggle').click()

    await call(page, 'load', { nodes: 5, params: { tFailMs: 2000 } })
    await call(page, 'step', 6)
    await call(page, 'act', { kind: 'partition', members: '0-2' })
    for (const rounds of [2, 7, 12]) {
      await call(page, 'step', rounds)
      await expectWhole(page, '.stage-caption')
    }

    await call(page, 'load', { nodes: 5, params: { tFailMs: 2000 } })
    await call(page, 'step', 6)
    await call(page, 'act', { kind: 'kill', node: 4 })
    await call(page, 'step', 6)
    await expect(async () => {
      await page.getByRole('button', { name: 'Next step' }).click()
      await expect(page.locator('.stage-caption')).toContainText('more than', { timeout: 200 })
    }).toPass({ intervals: [0], timeout: 20_000 })
    await expectWhole(page, '.stage-caption')
  })

test('a question whose answers do not all fit says so in words', async ({ page }) => {
  await useScreen(page, 360, 610, 100)
  await page.goto('/?lesson=suspicion&at=1-ask')
  await page.getByRole('button', { name: 'Continue' }).click()
  await expect(page.locator('.choice-answer')).toHaveCount(5)
  await page.getByText('More below').click()
  await expectWhole(page, '.choice-answer:last-of-type')
  await expect(page.getByText('More below')).toBeHidden()
})
