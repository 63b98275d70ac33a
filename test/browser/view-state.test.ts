import type { Page } from '@playwright/test'
import { atNight } from '../support/sample.ts'
import { violations } from './axe.ts'
import { showView } from './controls.ts'
import { call, expect, openPage, test } from './fixture.ts'

/** Sets up a run with a partly detected failure, a selected node and a followed timestamp. */
async function playOut(page: Page): Promise<void> {
  await call(page, 'step', 16)
  await call(page, 'act', { kind: 'kill', node: 11 })
  await call(page, 'step', 21)
  await call(page, 'select', 5)
  await call(page, 'follow', 3, 8000)
  await expect(page.locator('.node-data .member-list')).toBeVisible()
}

const phone = { width: 390, height: 844 }

// Contrast depends on the theme and names on the language, so each of them is checked once.
for (const [colorScheme, locale] of [
  ['light', 'en'],
  ['dark', 'zh-CN'],
] as const)
  test.describe(`in ${locale}, ${colorScheme}`, () => {
    test.use({ colorScheme, locale })

    test('no state of the page has axe violations', async ({ page }) => {
      await openPage(page)
      await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme)
      await expect(page.locator('html')).toHaveAttribute('lang', locale)
      expect(await violations(page), 'at the start').toEqual([])
      await playOut(page)
      expect(await violations(page), 'with a node selected').toEqual([])
      await showView(page, 'table')
      expect(await violations(page), 'the table').toEqual([])
      await page.locator('#tab-matrix').click()
      await page.locator('.matrix-grid').focus()
      await page.keyboard.press('ArrowRight')
      await page.keyboard.press('Enter')
      await expect(page.locator('.pair-answer')).toBeVisible()
      await page.keyboard.press('b')
      expect(await violations(page), 'the matrix beside the graph').toEqual([])
      await page.keyboard.press('b')
      await call(page, 'select', null)
      expect(await violations(page), 'with no node selected').toEqual([])
      await page.locator('.chip').click()
      await page.locator('dialog summary').click()
      await page.getByRole('spinbutton').first().fill('100000')
      await page.locator('.dialog-foot .prime').click()
      await expect(page.getByRole('alert')).toBeVisible()
      expect(await violations(page), 'the settings').toEqual([])
      await page.keyboard.press('Escape')
      await page.keyboard.press('?')
      expect(await violations(page), 'the help').toEqual([])
      await page.keyboard.press('Escape')
      await call(page, 'load', { nodes: 5 })
      await page.evaluate(() => window.playground.load(null).catch(() => undefined))
      await expect(page.getByRole('alert')).toBeVisible()
      expect(await violations(page), 'with an error').toEqual([])
    })
  })

test('projector mode has larger type and no axe violations', async ({ page }) => {
  await openPage(page)
  const size = () => page.evaluate(() => Number.parseFloat(getComputedStyle(document.body).fontSize))
  const usual = await size()
  await page.getByRole('button', { name: 'Language, theme and help' }).click()
  await page.getByRole('radio', { name: 'Projector' }).check()
  expect(await size()).toBeGreaterThan(usual * 1.2)
  await page.keyboard.press('Escape')
  await playOut(page)
  expect(await violations(page)).toEqual([])
})

for (const { what, ...viewport } of [
  { what: 'a phone', ...phone },
  { what: 'a small phone', width: 360, height: 640 },
  { what: 'a phone held sideways', width: 844, height: 390 },
  { what: 'a small tablet', width: 744, height: 1133 },
  { what: 'a large screen', width: 1920, height: 1080 },
  ...atNight([{ what: 'a tablet', width: 820, height: 1180 }]),
])
  test(`on ${what} nothing overflows the page, and all playback controls are within reach`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport)
    await openPage(page)
    await playOut(page)
    const wide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)
    expect(wide).toBeLessThanOrEqual(0)
    for (const name of ['Rewind', 'Back one round', 'Play', 'Next round', 'Next step'])
      await expect(page.getByRole('button', { name, exact: true })).toBeInViewport({ ratio: 1 })
    await expect(page.locator('.position')).toBeInViewport({ ratio: 1 })
    await expect(page.getByRole('slider', { name: 'Position in the run' })).toBeInViewport()
    expect(await violations(page)).toEqual([])
  })

test.describe('on a phone', () => {
  test.use({ viewport: phone, hasTouch: true })

  test('touch targets are large enough for a thumb', async ({ page }) => {
    await openPage(page)
    await playOut(page)
    const touched = await page.evaluate(() =>
      [...document.querySelectorAll('button, select, input, summary')]
        .filter((element) => element.checkVisibility({ visibilityProperty: true }))
        .filter((element) => !element.matches('.graph-node, .skip'))
        .map((element) => {
          const { width, height } = element.getBoundingClientRect()
          return { width, height, text: element.outerHTML.slice(0, 80) }
        }),
    )
    expect(touched.length).toBeGreaterThan(10)
    expect(touched.filter(({ width, height }) => width < 40 || height < 40).map(({ text }) => text)).toEqual(
      [],
    )
  })

  test('a node is selected and killed by tapping', async ({ page }) => {
    await openPage(page)
    await call(page, 'step', 4)
    await page.locator('.graph-node').nth(6).tap()
    await page.getByRole('button', { name: 'Kill n6' }).tap()
    await expect(page.locator('.panel .truth')).toHaveText(/^killed/)
    await page.getByRole('button', { name: 'Next round' }).tap()
    expect((await call(page, 'state')).nodes[6]?.truth).toBe('down')
  })
})
