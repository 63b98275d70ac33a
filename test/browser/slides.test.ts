/** A page in a frame, on a slide or in a handout, leaves its host alone until it is used, and prints its moment. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import { expect, openPage, test } from './fixture.ts'

let html = ''
const server = createServer((_, response) => response.setHeader('Content-Type', 'text/html').end(html))
test.beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'))
test.afterAll(() => void server.close())

const EMBEDDINGS = {
  frame: (base, link) => `<iframe src="${base}${link}" width="800" height="496"></iframe>`,
  element: (base, link) =>
    `<script src="${base}element.js"></script><gossip-playground src="${base}${link}"></gossip-playground>`,
}

/** Opens notes on another origin, which have a text field at the top and the playground far below. */
async function openNotes(page, embedded, doctype = '<!doctype html>') {
  const gap = '<div style="height:2500px"></div>'
  html = `${doctype}<link rel="icon" href="data:,"><input autofocus>${gap}${embedded}${gap}`
  await page.goto(`http://127.0.0.1:${server.address().port}`)
  await expect(page.locator('input')).toBeFocused()
  return page.frames()[1]
}

const scenario = { nodes: 5, seed: 7, actions: [{ at: 40, kind: 'kill', node: 3 }] }
const CRASH = `#run=${Buffer.from(JSON.stringify({ scenario, tick: 50, caption: 'Who notices first?' })).toString('base64url')}`

/** Each link, and what shows that it has opened. */
const LINKS = [
  ['a run', `?embed=1${CRASH}`, '.graph-node[aria-label^="n3, killed"]'],
  ['a lesson', '?embed=1&lesson=cost', '.page:not([data-preparing]) .lesson-foot'],
  ['an explanation', '?embed=1&lesson=cost&at=1-why', '.page:not([data-preparing]) .lesson-happened'],
  ['the lab', '?embed=1&at=lab', '.cm-content'],
  ['a dialog', '?embed=1&at=logs', 'dialog[open]'],
]

for (const [kind, embed] of Object.entries(EMBEDDINGS)) {
  for (const [what, link, opened] of LINKS)
    test(`${what} in the ${kind} leaves the focus and the scrolling to its host`, async ({
      page,
      baseURL,
    }) => {
      const frame = await openNotes(page, embed(baseURL, link))
      await expect(frame.locator(opened)).toBeAttached()
      await page.keyboard.type('gossip')
      await expect(page.locator('input')).toHaveValue('gossip')
      await expect(page.locator('input')).toBeFocused()
      expect(await page.evaluate(() => scrollY)).toBe(0)
    })

  test(`the ${kind} prints its whole moment without having been in view`, async ({ page, baseURL }) => {
    const frame = await openNotes(page, embed(baseURL, `?embed=1${CRASH}`))
    await expect(frame.locator('.caption-words')).toContainText('n3 is down')
    await expect(frame.locator('.graph-text')).toContainText('killed')
    await frame.evaluate(() => dispatchEvent(new Event('beforeprint')))
    await page.emulateMedia({ media: 'print' })
    const parts = ['.caption', '.printed-picture', '.caption-words', '.stage-foot .legend', '.position']
    const { boxes, height } = await frame.evaluate(
      (selectors) => ({
        boxes: selectors.map((one) => document.querySelector(one).getBoundingClientRect().toJSON()),
        height: innerHeight,
      }),
      parts,
    )
    expect(boxes[1].height).toBeGreaterThan(height / 2)
    for (const [index, box] of boxes.entries()) {
      expect(box.height, parts[index]).toBeGreaterThan(0)
      expect(box.top, parts[index]).toBeGreaterThanOrEqual((boxes[index - 1]?.bottom ?? 0) - 1)
      expect(box.bottom, parts[index]).toBeLessThanOrEqual(height + 1)
    }
    expect(await page.evaluate(() => scrollY)).toBe(0)
  })
}

test('in a tab of its own, a page without its header prints a long table whole', async ({ page }) => {
  const run = Buffer.from(JSON.stringify({ scenario: { nodes: 64 }, view: 'table' })).toString('base64url')
  await openPage(page, `/?hide=header#run=${run}`)
  const lastRow = page.locator('#view-table tbody tr').nth(63)
  await expect(lastRow).toBeAttached()
  await page.emulateMedia({ media: 'print' })
  const [row, view] = [await lastRow.boundingBox(), await page.locator('#view-table').boundingBox()]
  expect(row.y + row.height).toBeLessThanOrEqual(view.y + view.height + 1)
})

test('without its panel, the picture has no ring that refers to the panel', async ({ page }) => {
  for (const [query, count] of [
    ['', 1],
    ['?embed=1&hide=panel', 0],
  ]) {
    await openPage(page, `/${query}${CRASH}`)
    await expect(page.locator('.graph-text')).toContainText('killed')
    await expect(page.locator('.age-chart, .crash-chart').first()).toBeAttached()
    await expect(page.locator('.stage-foot .legend li.charted')).toHaveCount(count)
  }
})

test('a frame that is not in use scrolls to the place that its link names, and its host stays', async ({
  page,
  baseURL,
}) => {
  const frame = await openNotes(page, EMBEDDINGS.frame(baseURL, '?embed=1&page=lessons&at=cost'))
  await expect
    .poll(() => frame.locator('main.content-page').evaluate((main) => main.scrollTop))
    .toBeGreaterThan(0)
  await expect(page.locator('input')).toBeFocused()
  expect(await page.evaluate(() => scrollY)).toBe(0)
})

test('once the reader uses a lesson, it has the clicker until Escape', async ({ page, baseURL }) => {
  const frame = await openNotes(page, EMBEDDINGS.frame(baseURL, '?embed=1&lesson=cost'))
  await page.locator('iframe').scrollIntoViewIfNeeded()
  await frame.locator('.lesson-place h2').click()
  // Nothing would lead back to the lesson.
  await expect(frame.locator('.lesson-head > button')).toBeHidden()
  await page.keyboard.press('PageDown')
  await expect(frame.locator('.page')).toHaveAttribute('data-phase', 'run')
  await expect(frame.locator('.lesson-place')).toBeFocused()
  // The phase changes at once, but the lesson then seeks to its start, which would override the seek below.
  await expect.poll(() => frame.evaluate(async () => (await window.playground.state()).playing)).toBe(true)
  await page.keyboard.press('Escape')
  await page.locator('input').focus()
  // The run plays on to its answer, which would move the focus to the card. That is at tick 800.
  await frame.evaluate(() => window.playground.seek(1000))
  await expect(frame.locator('.page')).toHaveAttribute('data-phase', 'stopped')
  await expect(page.locator('input')).toBeFocused()
})

test('the element has its height before the page answers, unless the host sets one', async ({
  page,
  baseURL,
}) => {
  const element = (style) => `<gossip-playground src="/silent" style="${style}"></gossip-playground>`
  await page.route('**/silent*', (route) => route.fulfill({ contentType: 'text/html', body: '' }))
  const styles = [
    'width:400px',
    'width:700px',
    'width:1000px',
    'width:1400px',
    'height:300px',
    'height:900px',
  ]
  const elements = `<script src="${baseURL}element.js"></script>${styles.map(element).join('')}`
  // Without a doctype, a height in percent refers to the window.
  for (const doctype of ['<!doctype html>', '']) {
    await openNotes(page, elements, doctype)
    const heights = await page.locator('iframe').evaluateAll((all) => all.map((frame) => frame.offsetHeight))
    expect(heights).toEqual([640, 480, 620, 820, 300, 900])
  }
})
