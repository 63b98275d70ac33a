import type { Page } from '@playwright/test'
import { beliefsOf, call, expect, openPage, test } from './fixture.ts'
import { waitForFrames, waitForLayout } from './frames.ts'

/** Returns the centre of the highlighted element, or null while there is nothing to click. */
const highlighted = (page: Page) =>
  page.evaluate(() => {
    const signs = document.getAnimations().filter((one) => (one as CSSAnimation).animationName === 'pulse')
    const [first] = signs.map(({ effect }) => (effect as KeyframeEffect).target)
    if (!first) return null
    const { x, y, width, height } = first.getBoundingClientRect()
    return { x: x + width / 2, y: y + height / 2 }
  })

test('clicking only the highlighted elements kills a node and shows its detection', async ({ page }) => {
  await openPage(page, '/')
  const killed = async (): Promise<number> =>
    (await call(page, 'state')).nodes.findIndex(({ truth }) => truth === 'down')
  let node = -1
  await expect(async () => {
    const place = (await killed()) < 0 ? await highlighted(page) : null
    if (place) await page.mouse.click(place.x, place.y)
    node = await killed()
    expect(node, 'a node is dead').toBeGreaterThanOrEqual(0)
  }).toPass({ intervals: [400], timeout: 60_000 })
  await expect(page.locator('.member-entries .time-left').first(), 'the waiting time is shown').toBeVisible()
  await expect(async () => {
    const place = await highlighted(page)
    // Read after the place, so that the last hint's preset is not clicked yet.
    if (place && (await page.getByText('Keep going').isVisible())) await page.mouse.click(place.x, place.y)
    expect(new Set(await beliefsOf(page, node))).toEqual(new Set(['stale']))
  }).toPass({ intervals: [400], timeout: 60_000 })
  await expect(page.getByText(`so all marked n${node} stale`)).toBeVisible()
  const preset = await highlighted(page)
  await page.mouse.click(preset?.x ?? 0, preset?.y ?? 0)
  await expect(page.locator('.graph-node'), 'the last hint is the preset for five nodes').toHaveCount(5)
})

test('opening a link shows no onboarding hint', async ({ page }) => {
  await openPage(page)
  await page.waitForLoadState('networkidle')
  await waitForFrames(page, 10)
  expect(await highlighted(page)).toBeNull()
})

test('the panel always has a full member list, with the focus member marked', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 16)
  const list = page.getByRole('table', { name: /^what n\d+ believes/ })
  await expect(list).toHaveAccessibleName(/^what n1 /)
  await expect(list).toBeInViewport({ ratio: 1 })
  await expect(list.locator('tbody tr')).toHaveCount(12)
  await expect(list.locator('.focus th')).toHaveText('n0')
  await call(page, 'act', { kind: 'kill', node: 4 })
  await call(page, 'step', 30)
  await expect(list.locator('tr.focus')).toHaveText(/^n4.*stale/)
  await page.locator('[data-node="2"]').click()
  await expect(list).toHaveAccessibleName(/^what n2 /)
  await expect(page.getByRole('list', { name: 'Faults in force' })).toContainText('n4 killed')
})

test('a technical term shows its explanation on hover and by keyboard', async ({ page }) => {
  await openPage(page)
  await call(page, 'select', 2)
  await page.locator('.node-details summary').click()
  const word = page.locator('.member-entries dfn').last()
  const meaning = page.locator(`[id="${await word.getAttribute('aria-describedby')}"]`)
  await expect(meaning).toBeHidden()
  await word.hover()
  await expect(meaning).toBeInViewport({ ratio: 1 })
  await page.mouse.move(5, 5)
  await expect(meaning).toBeHidden()
  await word.focus()
  await expect(meaning).toBeVisible()
})

test('clicking a message shows its contents first', async ({ page }) => {
  await openPage(page)
  await call(page, 'seek', 25)
  await waitForLayout(page)
  const point = await page.locator('.graph').evaluate((element) => {
    const { left, top, width, height } = element.getBoundingClientRect()
    for (let x = left + 8; x < left + width; x += 4)
      for (let y = top + 8; y < top + height; y += 4) {
        if (document.elementFromPoint(x, y)?.tagName !== 'CANVAS') continue
        const place = { clientX: x, clientY: y, pointerType: 'mouse', bubbles: true }
        element.dispatchEvent(new PointerEvent('pointermove', place))
        if ((element as HTMLElement).dataset.over === 'message') return { x, y }
      }
    return null
  })
  expect(point, 'a message is drawn').not.toBeNull()
  await page.mouse.click(point?.x ?? 0, point?.y ?? 0)
  const content = page.locator('.message-content')
  await expect(content.getByText('in the message')).toBeVisible()
  const { timestamps } = await call(page, 'frame')
  const heading = await page.getByRole('heading', { name: /^Message n\d+ → n\d+/ }).textContent()
  const [, from, to] = /n(\d+) → n(\d+)/.exec(heading ?? '') ?? []
  const news = content.locator('.new').filter({ has: page.getByText(`n${from}`, { exact: true }) })
  await expect(news, "a sender's own entry is always new").toHaveCount(1)
  const told = Number(/([\d.]+)/.exec((await news.locator('td').first().textContent()) ?? '')?.[1]) * 1000
  expect(told).toBeGreaterThan(timestamps[Number(to)]?.[Number(from)] ?? -1)
})

for (const viewport of [
  { width: 390, height: 844 },
  { width: 320, height: 568 },
])
  test.describe(`on a phone, ${viewport.width} pixels wide`, () => {
    test.use({ viewport })

    test("a selected node's actions are within reach", async ({ page }) => {
      await openPage(page, '/')
      await call(page, 'step', 12)
      await call(page, 'select', 2)
      const kill = page.locator('aside').getByRole('button', { name: 'Kill n2' })
      await expect(kill).toBeInViewport({ ratio: 1 })
      await kill.click({ trial: true })
    })
  })
