/** What a first visit must download. Each test holds back all other files, so it counts what the page really needs. */
import { gzipSync } from 'node:zlib'
import { PROMPT_BYTES } from '../bench/size.ts'
import { expect, type Page, test, waitForTypeface } from './fixture.ts'
import { waitForLayout } from './frames.ts'

/** The chunks, by their names without the hash. */
const FIRST_SCREEN = ['index', 'style', 'format', 'en', 'zh']

/** Holds back every script and style sheet, workers aside, until its chunk is allowed. */
async function holdChunks(page: Page) {
  let isAllowed = (chunk: string): boolean => FIRST_SCREEN.includes(chunk)
  const held: { chunk: string; release(): void }[] = []
  const network = {
    scriptBytes: 0,
    allow(which: typeof isAllowed): void {
      isAllowed = which
      for (const { chunk, release } of held) if (isAllowed(chunk)) release()
    },
  }
  const file = /\/assets\/(?!.*\.worker-)([\w.-]+)-[\w-]{8}\.(js|css)$/
  await page.route(file, async (route) => {
    const [, chunk = '', type] = route.request().url().match(file) ?? []
    if (!isAllowed(chunk)) await new Promise<void>((release) => held.push({ chunk, release }))
    const response = await route.fetch()
    if (type === 'js') network.scriptBytes += gzipSync(await response.body(), { level: 9 }).length
    await route.fulfill({ response })
  })
  return network
}

async function boxesOf(page: Page) {
  await waitForLayout(page)
  return page
    .locator('main, header *, aside *, footer *')
    .evaluateAll((elements) =>
      elements
        .filter((element) => element.checkVisibility())
        .map((element) => element.getBoundingClientRect().toJSON()),
    )
}

for (const language of ['en', 'zh'])
  test(`the graph and the guide work within the size limit, in ${language} @smoke`, async ({ page }) => {
    const network = await holdChunks(page)
    await page.goto(`/?locale=${language}`, { waitUntil: 'commit' })
    await expect(page.locator('.graph-node')).toHaveCount(5)
    await expect(page.locator('.position b')).toBeVisible()
    expect(network.scriptBytes).toBeGreaterThan(0)
    await expect(page.locator('[data-guide="start"] .guide')).toBeVisible()
    await expect(page.locator('.control-bar').getByRole('slider')).toHaveCount(2)
    await page.locator('.next-message').click()
    await expect(page.locator('[data-guide="merge"] .guide')).toBeVisible()
    expect(network.scriptBytes).toBeLessThanOrEqual(PROMPT_BYTES)
  })

test('what is done before the rest of the page arrives is kept, and nothing moves when it does', async ({
  page,
}) => {
  let isCaching = false
  // Playwright blocks the service worker, and says so.
  page.on('console', (message) => {
    isCaching ||= message.text().startsWith('Service Worker registration')
  })
  await page.emulateMedia({ reducedMotion: 'reduce' })
  const network = await holdChunks(page)
  await page.goto('/', { waitUntil: 'commit' })
  await page.locator('[data-guide="start"] .next-message').click()
  await page.locator('[data-guide="merge"] .next-round').click()
  await page.locator('[data-guide="choose"] .graph-node[data-node="4"]').click()
  await page.locator('[data-guide="kill"] .actions .kill').click()
  await expect(page.locator('.guide')).toContainText('n4 writes no more timestamps')
  await page.locator('[data-setting="tFailMs"] input').fill('3000')
  await expect(page.locator('.guide')).toContainText(/is 3\ss old/)
  await expect(page.getByRole('progressbar')).toHaveCount(0)
  await page.getByRole('tab', { name: 'Matrix' }).click()
  network.allow((chunk) => chunk.startsWith('inter-'))
  await waitForTypeface(page)
  const before = await boxesOf(page)
  expect(isCaching).toBe(false)

  network.allow(() => true)
  await expect(page.locator('.matrix')).toBeVisible()
  await expect.poll(() => isCaching).toBe(true)
  await expect(page.getByRole('button', { name: 'Restart n4' }).first()).toBeVisible()
  await expect(page.locator('[data-setting="tFailMs"] input')).toHaveValue('3000')
  expect(await boxesOf(page)).toEqual(before)
})

test('a step has its caption before the rest of the page arrives', async ({ page }) => {
  await holdChunks(page)
  await page.goto('/', { waitUntil: 'commit' })
  await page.locator('.next-message').click()
  await expect(page.locator('.stage-caption')).toContainText('n2 offers to swap lists with n0')
})

test('a key acts at once on the node that is selected', async ({ page }) => {
  await holdChunks(page)
  await page.goto('/', { waitUntil: 'commit' })
  await page.locator('.graph-node[data-node="1"]').click()
  await page.keyboard.press('Delete')
  await page.locator('.graph-node[data-node="3"]').click()
  await expect(page.getByRole('button', { name: /^n\d, killed/ })).toHaveAccessibleName(/^n1/)
})

test('stops that are added before the playlist arrives keep their own moments', async ({ page }) => {
  const network = await holdChunks(page)
  await page.goto('/', { waitUntil: 'commit' })
  await expect(page.locator('[data-guide="start"] .guide')).toBeVisible()
  await expect(page.locator('.position b')).toHaveText('round 4')
  await page.keyboard.press('a')
  await expect(page).toHaveURL(/at=playlist/)
  await page.locator('.next-round').click()
  await expect(page.locator('.position b')).toHaveText('round 5')
  await page.keyboard.press('a')

  network.allow(() => true)
  await expect(page.getByLabel('Caption of stop 2')).toBeVisible()
  await expect(page.locator('aside ol > li')).toContainText(['round 4', 'rounds 4–5'])
})

test('the language is requested before the entry has arrived', async ({ page }) => {
  const network = await holdChunks(page)
  network.allow((chunk) => chunk === 'style')
  const request = page.waitForRequest(/assets\/(en|zh)-/)
  await page.goto('/?locale=zh', { waitUntil: 'commit' })
  expect((await request).url()).toContain('/zh-')
})

test('View as shows no truth while it is loading', async ({ page }) => {
  const network = await holdChunks(page)
  await page.goto('/', { waitUntil: 'commit' })
  await page.locator('.graph-node[data-node="1"]').click()
  await page.keyboard.press('Delete')
  await page.locator('.graph-node[data-node="2"]').click()
  await expect(page.locator('body')).toContainText('killed')
  await page.keyboard.press('e')
  await expect(page.locator('.graph-text, .graph-node')).toHaveCount(0)
  await expect(page.locator('main, aside, footer').filter({ hasText: /killed|crashed/ })).toHaveCount(0)

  network.allow((chunk) => chunk === 'adapters')
  await expect(page.locator('.graph-node')).toHaveCount(5)
  await expect(page.getByText('Only what n2 knows').first()).toBeVisible()
  await expect(page.locator('.view-as-panel')).toBeVisible()
})
