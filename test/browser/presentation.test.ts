import type { Locator, Page } from '@playwright/test'
import manifest from '../../package.json' with { type: 'json' }
import { en } from '../../src/locales/en.ts'
import { call, expect, openPage, test } from './fixture.ts'
import { waitForLayout } from './frames.ts'

const linkTo = (said: object) => `/#run=${Buffer.from(JSON.stringify(said)).toString('base64url')}`

/** Returns the font sizes of all visible text outside pictures. */
const letters = (page: Page) =>
  page.evaluate(() => {
    const sizes: { readonly text: string; readonly px: number }[] = []
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    while (walker.nextNode()) {
      const text = walker.currentNode.textContent?.trim() ?? ''
      const element = walker.currentNode.parentElement
      if (text === '' || !element?.checkVisibility({ visibilityProperty: true })) continue
      if (element.closest('.unseen, .skip, svg')) continue
      sizes.push({ text, px: Number.parseFloat(getComputedStyle(element).fontSize) })
    }
    return sizes
  })

test.describe('in a lecture hall', () => {
  test.use({ viewport: { width: 1920, height: 1080 } })

  test('one key shows only the picture and its controls, in large type, and restores the page', async ({
    page,
  }) => {
    await openPage(page)
    await call(page, 'step', 12)
    await call(page, 'act', { kind: 'kill', node: 4 })
    await call(page, 'step', 6)
    const hidden = [
      page.locator('.share'),
      page.locator('.run-panel'),
      page.getByRole('tab', { name: 'Graph' }),
    ]
    await page.keyboard.press('p')
    for (const part of hidden) await expect(part).toBeHidden()
    const seen = await letters(page)
    expect(seen.map(({ text }) => text)).toEqual(expect.arrayContaining(['Next round', 'round 18', 'n4']))
    expect(seen.filter(({ px }) => px < 24)).toEqual([])
    await expect(page.locator('.position')).toBeInViewport({ ratio: 1 })
    await page.getByRole('button', { name: 'End the presentation' }).click()
    for (const part of hidden) await expect(part).toBeVisible()

    // Escape undoes one thing at a time.
    await page.keyboard.press('p')
    await call(page, 'select', 4)
    await page.keyboard.press('Escape')
    await expect(page.getByRole('button', { name: /^n4, killed/ })).toHaveAttribute('aria-pressed', 'false')
    await expect(hidden[0] as Locator).toBeHidden()
    await page.keyboard.press('Escape')
    for (const part of hidden) await expect(part).toBeVisible()
  })

  test('the graph stays still while messages come and go', async ({ page }) => {
    await openPage(page, linkTo({ scenario: { nodes: 5 }, present: true }))
    await expect(page.locator('.share')).toBeHidden()
    const legend = page.locator('.stage-foot .legend')
    const before = await page.locator('.graph').boundingBox()
    await call(page, 'seek', 22)
    await expect(page.locator('.position')).toContainText('round 2')
    expect(await page.locator('.graph').boundingBox()).toEqual(before)
    expect(await legend.evaluate((list) => list.scrollHeight - list.clientHeight)).toBe(0)
  })

  test('each node shows the row that a question is about, and the text makes way for the run', async ({
    page,
  }) => {
    await openPage(page, '/?lesson=noticing')
    await expect(page.locator('.graph-node')).toHaveCount(6)
    await page.keyboard.press('p')
    const values = page.locator('.graph-text .list text').filter({ hasText: /^has timestamp \d+\.\d\d/ })
    const sizes = () =>
      values.evaluateAll((texts: SVGTextElement[]) =>
        texts.map(
          (text) => Number.parseFloat(getComputedStyle(text).fontSize) * (text.getScreenCTM()?.a ?? 0),
        ),
      )
    const expectLarge = () =>
      expect(async () => {
        expect(await sizes()).toHaveLength(5)
        expect(Math.min(...(await sizes()))).toBeGreaterThanOrEqual(24)
      }).toPass({ timeout: 20_000 })
    await expectLarge()
    await page.keyboard.press('PageDown')
    await expect(page.locator('.page')).toHaveAttribute('data-phase', 'stopped', { timeout: 60_000 })
    await expect(page.locator('.lesson h2')).toBeInViewport({ ratio: 1 })
    expect((await page.locator('aside').boundingBox())?.height).toBeLessThan(1080 / 8)
    expect((await page.locator('.graph').boundingBox())?.width).toBeGreaterThan(1800)
    await expectLarge()
  })

  test('the chart of the last explanation in 1.1 is clear of Continue', async ({ page }) => {
    await openPage(page, '/?lesson=rumour&at=2-why')
    await expect(page.locator('.lesson-why')).toBeVisible({ timeout: 60_000 })
    await page.keyboard.press('p')
    await expect(page.locator('header')).toBeHidden()
    const edges = (selector: string) =>
      page.locator(selector).evaluate((one): DOMRect => one.getBoundingClientRect().toJSON())
    await expect(page.locator('.lesson-happened')).toBeInViewport({ ratio: 1 })
    expect((await edges('.curve-guess')).bottom).toBeLessThanOrEqual((await edges('.lesson-foot')).top)
  })

  test('beside a question the legend fits its row, on 16:9, 16:10 and 4:3', async ({ page }) => {
    await openPage(page, '/?lesson=clock&at=1-reveal')
    await expect(page.locator('.lesson-happened')).toBeVisible({ timeout: 30_000 })
    await page.keyboard.press('p')
    await expect(page.locator('header')).toBeHidden()
    const legend = page.locator('.stage-foot .legend')
    await expect(legend).toContainText('wrong clock')
    for (const height of [720, 800, 960]) {
      await page.setViewportSize({ width: 1280, height })
      await expect
        .poll(() => legend.getByRole('list').evaluate((list) => list.scrollWidth - list.clientWidth))
        .toBe(0)
    }
  })
})

for (const [language, label] of [
  ['en', 'Version'],
  ['zh', '版本'],
])
  test(`the help shows the package's version in ${language}`, async ({ page }) => {
    await openPage(page, linkTo({ scenario: {}, language }))
    await page.keyboard.press('?')
    await expect(page.locator('.help .version')).toHaveText(`${label} ${manifest.version}`)
  })

test('a presenter shows an open dialog in large and small type', async ({ page }) => {
  await openPage(page)
  await page.keyboard.press('p')
  await expect(page.locator('.share')).toBeHidden()
  await page.keyboard.press('?')
  const heading = page
    .getByRole('dialog', { name: 'Help' })
    .getByRole('heading', { name: 'Help', exact: true })
  const size = () => heading.evaluate((element) => Number.parseFloat(getComputedStyle(element).fontSize))
  const large = await size()
  await page.keyboard.press('p')
  await expect.poll(size).toBeLessThan(large)
  await page.keyboard.press('p')
  await expect.poll(size).toBe(large)
})

test('the offer to repeat faults covers nothing, and stays dismissed after the presentation', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  const scenario = { nodes: 5, actions: [{ at: 10, kind: 'kill', node: 3 }] }
  await openPage(page, linkTo({ scenario, tick: 20, present: true }))
  await page.locator('.control-bar').getByText('12', { exact: true }).click()
  const offer = page.locator('.toast')
  await expect(offer).toBeInViewport({ ratio: 1 })
  await expect(page.locator('.age-chart')).toBeInViewport({ ratio: 1 })
  const panelEnd = await page.locator('.panel').evaluate((panel) => panel.getBoundingClientRect().bottom)
  expect((await offer.boundingBox())?.y).toBeGreaterThanOrEqual(panelEnd)
  await offer.getByRole('button').last().click()
  await page.getByRole('button', { name: 'End the presentation' }).click()
  await expect(page.locator('.share')).toBeVisible()
  await expect(offer).toHaveCount(0)
})

test('presentation mode stays on when a lesson is opened', async ({ page }) => {
  await openPage(page)
  await page.getByText('How fast gossip spreads').click()
  await page.keyboard.press('p')
  await expect(page.locator('.stage-caption'), 'the lesson has loaded').toContainText('rumour')
  await expect(page.locator('header')).toBeHidden()
})

test('a link sets the caption, the language, the speed and the hidden parts', async ({ page }) => {
  const caption = 'Who notices first?'
  await openPage(
    page,
    linkTo({ scenario: { nodes: 5 }, caption, language: 'zh', speed: 4, hide: ['header', 'tools'] }),
  )
  await expect(page.getByText(caption)).toBeVisible()
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN')
  await expect(page.locator('.speed')).toHaveValue('4')
  await expect(page.locator('header')).toBeHidden()
  await expect(page.locator('.tabs')).toBeHidden()
  await expect(page.locator('aside')).toBeVisible()
  await call(page, 'step', 3)
  const link = await call(page, 'link')
  expect(JSON.parse(Buffer.from(link.split('#run=')[1] as string, 'base64url').toString())).toMatchObject({
    caption,
    language: 'zh',
    speed: 4,
    hide: ['header', 'tools'],
    tick: 30,
  })
})

test('a presentation’s stage keeps its height when playback falls behind', async ({ page }) => {
  await openPage(page, '/')
  await page.keyboard.press('p')
  await expect(page.locator('html')).toHaveAttribute('data-present', 'true')
  const before = await page.locator('main').boundingBox()
  // The note appears only on a slow machine.
  await page.locator('.pace').evaluate((pace) => {
    pace.append(Object.assign(document.createElement('small'), { textContent: 'reaches 1.4 rounds/s' }))
  })
  expect(await page.locator('main').boundingBox()).toEqual(before)
})

test('Up and Down step a presentation, also after a click on a control that has a use for them', async ({
  page,
}) => {
  // An animated round takes seconds.
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openPage(page, linkTo({ scenario: { nodes: 5 }, present: true }))
  const menu = page.locator('.control-bar select').first()
  const slider = page.locator('[data-setting="tFailMs"] input')
  const round = page.locator('.position b')
  await page.keyboard.press('ArrowDown')
  await expect(round).toHaveText('round 1')
  for (const control of [menu, slider]) {
    const value = await control.inputValue()
    // A real click would open the menu, or move the slider.
    await control.dispatchEvent('mousedown')
    await control.focus()
    await page.keyboard.press('ArrowDown')
    await expect(round).toHaveText('round 2')
    await page.keyboard.press('ArrowUp')
    await expect(round).toHaveText('round 1')
    await expect(control).toHaveValue(value)
  }

  // A keyboard user still adjusts the control.
  const timeout = await slider.inputValue()
  await page.keyboard.press('Shift+Tab')
  await slider.focus()
  await page.keyboard.press('ArrowUp')
  await expect(slider).not.toHaveValue(timeout)
  await expect(round).toHaveText('round 1')
})

test('a zoomed graph keeps its middle when the window changes', async ({ page }) => {
  await page.setViewportSize({ width: 900, height: 600 })
  await openPage(page)
  await call(page, 'step', 12)
  await call(page, 'select', 3)
  for (let step = 0; step < 3; step++) await page.keyboard.press('i')
  const distanceFromMiddle = () =>
    page.locator('.graph').evaluate((graph) => {
      const [whole, node] = [graph, graph.querySelector('[data-node="3"]')].map((one) =>
        one.getBoundingClientRect(),
      )
      const apart = (start, length) => node[start] + node[length] / 2 - whole[start] - whole[length] / 2
      return Math.hypot(apart('x', 'width'), apart('y', 'height'))
    })
  await expect.poll(distanceFromMiddle).toBeLessThan(30)
  for (const size of [
    { width: 1920, height: 1080 },
    { width: 1280, height: 720 },
  ]) {
    await page.setViewportSize(size)
    await waitForLayout(page)
    expect(await distanceFromMiddle(), `${size.width}`).toBeLessThan(60)
  }
  await page.keyboard.press('p')
  await waitForLayout(page)
  expect(await distanceFromMiddle(), 'presented').toBeLessThan(60)
})

test('presenting from the menu leaves the focus on no button that a clicker could press', async ({
  page,
}) => {
  await openPage(page)
  await page.locator('.page-menu-button').click()
  await page.locator('.present-button').click()
  await waitForLayout(page)
  await expect(page.locator('main')).toBeFocused()
})

test('a presentation does not head the whole run’s false positives with one node’s name', async ({
  page,
}) => {
  await openPage(page, linkTo({ scenario: { protocol: 'swim', nodes: 5 }, tick: 100, present: true }))
  await expect(page.locator('.topic-heading')).toHaveText(en.controls.figures.about.run)
})
