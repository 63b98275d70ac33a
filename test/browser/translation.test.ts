/** The page under a browser's translation, which replaces its text nodes. */
import { call, expect, loadTwelveNodes, openPage, type Page, test } from './fixture.ts'

/** Does to every text what Chrome does, with capitals for a translation. */
function translate(page: Page): Promise<void> {
  return page.evaluate(() => {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    const texts: Text[] = []
    while (walker.nextNode()) texts.push(walker.currentNode as Text)
    for (const text of texts) {
      if (text.data.trim() === '' || text.parentElement?.closest('[translate=no], svg, font')) continue
      const [outer, inner] = [document.createElement('font'), document.createElement('font')]
      inner.textContent = text.data.toUpperCase()
      outer.append(inner)
      text.replaceWith(outer)
    }
  })
}

async function textsAfterKill(page: Page, between: (page: Page) => Promise<void>): Promise<string[]> {
  await openPage(page, '/')
  await expect(page.locator('.member-list')).toBeVisible()
  await loadTwelveNodes(page)
  for (const [step, prompt] of [
    [() => call(page, 'step', 8), /select n4/i],
    [() => call(page, 'select', 4), /kill n4/i],
    [() => call(page, 'act', { kind: 'kill', node: 4 }).then(() => call(page, 'step', 2)), /writes no more/i],
    [() => call(page, 'step', 10), /presumes n4 dead/i],
  ] as const) {
    await between(page)
    await step()
    await expect(page.locator('.guide')).toContainText(prompt)
  }
  await expect(page.locator('.position')).toContainText(/round 20/i)
  await expect(page.locator('.event-log')).toContainText(/all nodes have marked n4 stale/i)
  await expect(page.locator('.detector-properties')).toBeAttached()
  const texts = await page
    .locator('.stage-caption, .stage-foot, .stage-head, aside, .position, .marks')
    .allTextContents()
  return texts.map((text) => text.toUpperCase())
}

test('a translated page goes on to say what an untranslated one says', async ({ page, context }) => {
  const plain = await textsAfterKill(await context.newPage(), async () => undefined)
  expect(await textsAfterKill(page, translate)).toEqual(plain)
  await translate(page)
  await expect(page.locator('.guide')).toContainText('EACH NODE PRESUMES n4 DEAD')
  await expect(page.locator('.member-list tbody th').first()).toHaveText('n0')
  const named = page.locator(
    '.node-panel, .topic-heading, .age-chart, .member-entries, .node-data, .node-list, .event-log, footer, [aria-live]',
  )
  expect((await named.allTextContents()).join(' ').match(/.{0,20}N\d+/g)).toBeNull()
  await expect(page.locator('.graph-text')).toHaveAttribute('translate', 'no')
})
