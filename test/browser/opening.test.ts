import type { Page } from '@playwright/test'
import { TWELVE_NODE_DIGEST } from '../support/opening.ts'
import { atNight } from '../support/sample.ts'
import { setSpeed } from './controls.ts'
import { findDrawn } from './find-drawn.ts'
import { beliefsOf, call, expect, loadTwelveNodes, openPage, test } from './fixture.ts'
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

/** Clicks the control that the prompt names, where its ring is. */
async function followPrompt(page: Page, prompt: string): Promise<void> {
  await expect(page.locator('.guide strong')).toHaveText(prompt, { timeout: 60_000 })
  await expect(page.locator('.guide')).toBeInViewport({ ratio: 1 })
  await waitForLayout(page)
  const place = await highlighted(page)
  if (place === null) throw new Error(`nothing is highlighted for "${prompt}"`)
  await page.mouse.click(place.x, place.y)
}

for (const viewport of [
  { width: 1440, height: 900 },
  // guide.test.ts follows the same prompts on a phone.
  ...atNight([{ width: 390, height: 844 }]),
])
  test(`at ${viewport.width} pixels, the guide leads from five full tables to a timeout, and on to a false positive`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport)
    await openPage(page, '/')
    const guide = page.locator('.guide')
    await expect(guide).toContainText('no one is in charge. How do they find out that one of them has died?')
    await expect(page.locator('.graph-node')).toHaveCount(5)
    await expect(page.locator('.graph')).toHaveAttribute('data-level', 'table')
    await expect(page.locator('.member-list')).toHaveAccessibleName(/^what n0 /)
    const unknown = page.locator('.graph, .member-list').getByText('unknown', { exact: true })
    await expect(unknown.and(page.locator(':not(.unseen)'))).toHaveCount(0)
    if (viewport.width > 390)
      await expect(page.getByRole('heading', { name: 'Gossip Playground' })).toBeInViewport({ ratio: 1 })
    await expect(page.getByRole('link', { name: 'Lessons' })).toBeInViewport({ ratio: 1 })
    await expect(page.locator('.position b')).toHaveText('round 4')
    const arrange = page.locator('.view-tools > .arrange')
    await expect(arrange).toBeHidden()
    await followPrompt(page, 'Press Next step.')
    await expect(guide).toContainText(/last known alive.* keeps the newer timestamp/)
    await followPrompt(page, 'Press Next round.')
    await expect(page.locator('.position b')).toHaveText('round 5')
    for (const prompt of ['Select n4.', 'Kill n4.', 'Press Play.']) await followPrompt(page, prompt)
    await expect(
      page.getByRole('heading', { name: 'Age of n4’s timestamp' }),
      'the waiting time is shown',
    ).toBeVisible()
    await setSpeed(page, 8)
    await expect(guide).toContainText('the timeout is about to run out', { timeout: 60_000 })
    await setSpeed(page, 1)
    expect(await beliefsOf(page, 4)).toEqual(Array(4).fill('live'))
    await followPrompt(page, 'Press Next step.')
    await expect(guide).toContainText('so each node presumes n4 dead')
    await expect(page.locator('.stage-caption')).toContainText('more than 2 s old')
    expect(await beliefsOf(page, 4)).toEqual(Array(4).fill('stale'))

    await followPrompt(page, 'Now try 12 nodes.')
    await expect(page.locator('.position b')).toHaveText('round 6')
    expect(await beliefsOf(page, 4), 'the cluster is healthy').toEqual(Array(11).fill('live'))
    for (const prompt of ['Select n0.', 'Press Follow its next timestamp.']) await followPrompt(page, prompt)
    await expect(guide).toContainText('Press Next round.')
    await call(page, 'step', 4)
    await expect(guide).toContainText('Shorten the timeout')
    expect(await highlighted(page), 'the slider has the ring').not.toBeNull()
    await page.getByRole('slider', { name: 'Timeout', exact: true }).fill('1000')
    await expect(guide).toContainText('a false positive')
    await expect(page.locator('.stop-following')).toBeHidden()
    await guide.getByRole('button', { name: 'Show me one' }).click()
    await expect(guide).toContainText(/^We went back in time\..*presumes it dead/)
    const [member, observer] = (await guide.innerText()).match(/n\d+/g) ?? []
    const caption = page.locator('.stage-caption')
    await expect(caption).toContainText(
      `The timestamps for ${member}, n5, and n8 at ${observer} are now more than 1 s old`,
    )
    await guide.getByRole('button', { name: 'Show the recovery' }).click()
    await expect(guide).toContainText(`${observer} takes ${member} back`)
    await expect(caption).toContainText(`${observer} gets a new timestamp for ${member}`)
    await page.getByRole('slider', { name: 'Timeout', exact: true }).fill('2000')
    await guide.getByRole('button', { name: 'Kill n4 to measure it' }).click()
    await expect(guide).toContainText('but detection slow. For n4 it took 1.9 s')
    await expect(page.locator('.first-lesson')).toHaveCount(0)
    if (viewport.width > 390) await expect(arrange).toBeVisible()
  })

test('a timeline mark and an event lead to their step', async ({ page }) => {
  await openPage(page, '/')
  await loadTwelveNodes(page)
  await call(page, 'step', 8)
  await call(page, 'act', { kind: 'kill', node: 4 })
  const caption = page.locator('.stage-caption')
  const mark = page.locator('.marks').getByRole('button', { name: /all presume n4 dead/ })
  const event = page.locator('.event-log').getByRole('button', { name: /all nodes have marked n4 stale/ })
  for (const link of [mark, event]) {
    await call(page, 'seek', 200)
    await expect(caption).toContainText('n4 is down')
    await link.click()
    await expect(caption).toContainText(/for n4 .* old, so .* it stale/)
  }
})

test('Rewind shows how the nodes join', async ({ page }) => {
  await openPage(page, '/')
  await page.getByRole('button', { name: 'Rewind' }).click()
  await expect(page.locator('.position b')).toHaveText('round 0')
  expect(await beliefsOf(page, 4)).toEqual(Array(4).fill('unknown'))
})

test('an embedded page without a run has twelve nodes', async ({ page }) => {
  await openPage(page, '/?embed=1')
  await expect(page.locator('.graph-node')).toHaveCount(12)
  await call(page, 'step', 10)
  expect(await call(page, 'digest')).toBe(TWELVE_NODE_DIGEST)
})

test('a program reads the five nodes on the screen, and a reload still opens with the guide', async ({
  page,
}) => {
  await openPage(page, '/')
  await expect(page.locator('.position b')).toHaveText('round 4')
  expect(await call(page, 'state')).toMatchObject({ round: 4, nodes: { length: 5 } })
  await page.waitForLoadState('networkidle')
  await page.reload()
  await expect(page.locator('.guide')).toContainText('Press Next step')
  await call(page, 'step', 2)
  expect(await call(page, 'state')).toMatchObject({ round: 6, nodes: { length: 5 } })
})

test('at 400% zoom the nodes are in sight without scrolling', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 256 })
  await openPage(page, '/')
  await expect(page.locator('[data-node="0"]')).toBeInViewport({ ratio: 1 })
  await page.locator('[data-node="0"]').click({ trial: true })
  expect(await page.evaluate(() => scrollY)).toBe(0)
})

test('a link opens without an onboarding hint, and Break something then opens on Kill', async ({ page }) => {
  await openPage(page)
  await page.waitForLoadState('networkidle')
  await waitForFrames(page, 10)
  expect(await highlighted(page)).toBeNull()
  await page.getByRole('button', { name: 'Break something' }).click()
  await expect(page.getByRole('dialog').locator('.fault').first()).toHaveText(/^Kill/)
})

test('a member list is always there for screen readers, and opens when its node is selected', async ({
  page,
}) => {
  await openPage(page)
  await call(page, 'step', 16)
  const list = page.getByRole('table', { name: /^what n\d+ believes/ })
  await expect(list).toHaveAccessibleName(/^what n0 /)
  await expect(list).not.toBeInViewport({ ratio: 0.01 })
  await expect(list.locator('tbody tr')).toHaveCount(12)
  await expect(list.locator('.focus th')).toHaveText('n0')
  await call(page, 'act', { kind: 'kill', node: 4 })
  await call(page, 'step', 30)
  await expect(list.locator('tr.focus')).toHaveText(/^n4.*stale/)
  await page.locator('[data-node="2"]').click()
  await expect(list).toHaveAccessibleName(/^what n2 /)
  await expect(page.locator('.node-data .member-list')).toBeVisible()
  await expect(page.getByRole('list', { name: 'Faults in force' })).toContainText('n4 killed')
})

test('a technical term shows its explanation on hover and by keyboard', async ({ page }) => {
  await openPage(page)
  await call(page, 'select', 2)
  await page.locator('.member-entries summary').click()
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
  const { x, y } = await findDrawn(page, 'message')
  await page.mouse.click(x, y)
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
  test(`on a phone, ${viewport.width} pixels wide, a selected node's actions are within reach`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport)
    await openPage(page, '/')
    await loadTwelveNodes(page)
    await call(page, 'step', 12)
    await call(page, 'select', 2)
    const kill = page.locator('aside').getByRole('button', { name: 'Kill n2' })
    await expect(kill).toBeInViewport({ ratio: 1 })
    await kill.click({ trial: true })
  })
