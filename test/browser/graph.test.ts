/** The member lists on the graph, as a browser lays them out. */
import { readFileSync } from 'node:fs'
import { combinations } from '../support/sample.ts'
import { violations } from './axe.ts'
import { openShare } from './controls.ts'
import { call, expect, loadTwelveNodes, openPage, test } from './fixture.ts'
import { waitForFrames, waitForLayout } from './frames.ts'

const LAPTOP = { width: 1440, height: 900 }
const SMALL_LAPTOP = { width: 1366, height: 768 }
const HALL = { width: 1920, height: 1080 }
const PHONE = { width: 390, height: 844 }
const OPENING = { exchange: 'push-pull', tFailMs: 2000, latencyMinTicks: 4, latencyMaxTicks: 4 }

const linkTo = (said) => `/#run=${Buffer.from(JSON.stringify(said)).toString('base64url')}`
const button = (page, name) => page.getByRole('button', { name, exact: true })
const caption = (page) => page.locator('.stage-caption')

async function openTwelveNodes(page) {
  await openPage(page, linkTo({ scenario: { nodes: 12, params: OPENING }, tick: 80 }))
  await expect(page.locator('.position b')).toHaveText('round 8')
}

/** Returns the graph's labels with their boxes, except the dimmed ones below a merge. */
const textsOf = (page) =>
  page.evaluate(() => {
    const selector = document.querySelector('.graph-text .merge')
      ? '.graph-text .merge text'
      : '.graph-text text'
    return [...document.querySelectorAll(`${selector}, .stage-caption, .graph-key, .stage-foot .legend li`)]
      .filter((element) => element.checkVisibility())
      .map((element) => {
        const { left, right, top, bottom } = element.getBoundingClientRect()
        const px = Number.parseFloat(getComputedStyle(element).fontSize)
        // The box of SVG text is that of its font, which is taller than any digit or letter.
        const spare = element instanceof SVGElement ? Math.max(0, bottom - top - px) / 2 : 0
        return { text: element.textContent, px, left, right, top: top + spare, bottom: bottom - spare }
      })
  })

/** Counts the readable current timestamps: on screen, at least 11 pixels in size, and not an old value. */
async function readableTimestamps(page) {
  const { width, height } = page.viewportSize()
  const texts = await textsOf(page)
  return texts.filter(
    ({ text, px, left, right, top, bottom }, i) =>
      /\d\.\d\d( s)?$/.test(text) &&
      texts[i + 1]?.text !== '→' &&
      px >= 11 &&
      left >= 0 &&
      top >= 0 &&
      right <= width &&
      bottom <= height,
  ).length
}

test.describe('with nothing clicked but Next round', () => {
  for (const [viewport, nodes, present, least] of [
    [LAPTOP, 5, false, 25],
    [LAPTOP, 12, false, 12],
    [HALL, 5, true, 25],
    [PHONE, 4, false, 12],
  ])
    test(`${least} timestamps of ${nodes} nodes are readable at ${viewport.width} pixels`, async ({
      page,
    }) => {
      await page.setViewportSize(viewport)
      await page.emulateMedia({ reducedMotion: 'reduce' })
      await openPage(page, linkTo({ scenario: { nodes, params: OPENING }, present }))
      for (let round = 0; round < 5; round++) await button(page, 'Next round').click()
      await expect(page.locator('.position b')).toHaveText('round 5')
      await expect.poll(() => readableTimestamps(page)).toBeGreaterThanOrEqual(least)
    })
})

for (const [locale, colorScheme] of [
  ['en', 'light'],
  ['zh-CN', 'dark'],
])
  test.describe(`in ${locale}`, () => {
    test.use({ locale, colorScheme, reducedMotion: 'reduce' })

    test('no text on the graph overlaps another, at any size and on any screen', async ({ page }) => {
      test.slow()
      await openPage(page)
      for (const [nodes, viewport] of combinations([5, 40, 12], [LAPTOP, SMALL_LAPTOP, HALL, PHONE])) {
        await call(page, 'load', { nodes, params: OPENING, actions: [{ at: 60, kind: 'kill', node: 2 }] })
        await page.setViewportSize(viewport)
        if (viewport === HALL) await page.keyboard.press('p')
        for (const tick of [62, 190]) {
          await call(page, 'seek', tick)
          await waitForFrames(page, 6)
          const texts = await textsOf(page)
          // On a phone, forty nodes are dots without any text.
          if (nodes < 40 || viewport !== PHONE) expect(texts.length).toBeGreaterThan(nodes)
          const touches = (a, b) =>
            Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
            Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1
          const pairs = texts.flatMap((a, i) =>
            texts
              .slice(0, i)
              .filter((b) => touches(a, b))
              .map((b) => [a.text, b.text]),
          )
          expect(pairs, `${nodes} nodes at ${viewport.width} pixels, tick ${tick}`).toEqual([])
        }
        if (viewport === HALL) await page.keyboard.press('p')
      }
    })
  })

test('the opening screen has one prompt, Compare and at most 27 other controls, and a legend of at most five', async ({
  page,
}) => {
  await openPage(page, '/')
  await expect(page.locator('.guide')).toHaveText(/no one is in charge.* Press Next step\.\s*$/)
  await expect(page.locator('.position b')).toHaveText('round 4')
  await page.waitForLoadState('networkidle')
  const controls = page
    .locator('button:not(.graph-node, .compare-button), a[href], select, input, summary, dfn')
    .filter({ visible: true })
  expect(await controls.count()).toBeLessThanOrEqual(27)
  await expect(button(page, 'Compare')).toBeVisible()
  await expect(page.locator('.first-lesson, .event-filter')).toHaveCount(0)
  const entries = page.locator('.stage-foot .legend li:visible')
  await expect(entries).toContainText([/link/, /bar/])
  await expect(button(page, 'Split')).toBeVisible()
  await loadTwelveNodes(page)
  await call(page, 'step', 8)
  for (const name of ['More symbols', 'Zoom in (I)']) await expect(button(page, name).first()).toBeVisible()
  await expect(button(page, /^converged at/)).toBeHidden()
  await button(page, 'Dismiss').click()
  await expect(button(page, /^converged at/).first()).toBeVisible()
  await expect(entries).toHaveText([/who called whom/, /link/])
  expect(await entries.count()).toBeLessThanOrEqual(5)
  await expect(page.locator('html')).toHaveCSS('overscroll-behavior-x', 'none')
  await button(page, '5 nodes').click()
  await expect(page.locator('.graph-node')).toHaveCount(5)
  await expect(page.locator('.graph')).toHaveAttribute('data-level', 'table')
})

test('the nodes make room for the row of View as', async ({ page }) => {
  await openPage(page, linkTo({ scenario: { nodes: 12, params: OPENING }, tick: 80 }))
  await call(page, 'select', 0)
  await button(page, 'View as n0').click()
  const banner = page.locator('.view-as-bar')
  await expect(banner).toBeVisible()
  const room = async () => {
    const { y, height } = await banner.boundingBox()
    return Math.min(...(await textsOf(page)).map(({ top }) => top)) - (y + height)
  }
  await expect.poll(room).toBeGreaterThan(0)
})

test('Next step shows one merge, and Back reverses it @smoke', async ({ page }) => {
  await openPage(page, linkTo({ scenario: { nodes: 5, params: OPENING }, tick: 80 }))
  await expect(page.locator('.position b')).toHaveText('round 8')
  const before = await call(page, 'frame')
  await button(page, 'Next step').click()
  await expect(caption(page)).toHaveText(
    'n1 offers to swap lists with n0. n0 takes 2 newer entries. The reply is on its way.',
  )
  await expect(page.getByRole('group', { name: /^n1’s / })).toContainText('n12.00self')
  await expect(page.getByRole('group', { name: 'message', exact: true })).toContainText('n12.00')
  await expect(page.getByRole('group', { name: 'n0 after the merge' })).toContainText('n11.50→2.00')
  await expect(page.locator('.merge-table'), 'the graph shows every row').toContainClass('unseen')
  await expect(page.locator('.merge-table tr.new')).toHaveText(['n12.001.502.00', 'n31.751.501.75'])
  expect(await violations(page)).toEqual([])
  await button(page, 'Back one step').click()
  await expect(caption(page)).not.toContainText('n1 offers to swap lists with n0')
  await expect.poll(async () => (await call(page, 'frame')).timestamps[0][1]).toBe(before.timestamps[0][1])
})

test('Next step follows a killed node to its timeout, until the keyboard lets everything through', async ({
  page,
}) => {
  const scenario = { nodes: 5, protocol: 'swim', actions: [{ at: 30, kind: 'kill', node: 3 }] }
  await openPage(page, linkTo({ scenario, tick: 31 }))
  for (const words of ['n0 pings n3, but n3 is down.', 'no ack (reply) from n3 for 0.5']) {
    await button(page, 'Next step').click()
    await expect(caption(page)).toContainText(words)
  }
  await expect(page.locator('.graph-text')).toContainText('n3 is silent')
  expect(await violations(page)).toEqual([])
  const onlyN3 = page.getByRole('checkbox', { name: 'only n3' })
  // Past the playback menu and the speed.
  await page.keyboard.press('Tab')
  await page.keyboard.press('Tab')
  await page.keyboard.press('Tab')
  await expect(onlyN3).toBeFocused()
  await page.keyboard.press('Space')
  await expect(onlyN3).not.toBeChecked()
  await button(page, 'Next step').click()
  await expect(caption(page)).toContainText('n2 has had no ack (reply) from n3')
})

test('after a kill, every node and the panel show what the survivors hold', async ({ page }) => {
  await openPage(page, '/')
  await loadTwelveNodes(page)
  await call(page, 'step', 8)
  await page.locator('.graph-node').nth(3).click()
  await button(page, 'Kill n3').click()
  await expect(page.locator('.panel .truth')).toHaveText(/^killed/)
  await call(page, 'seek', 130)
  const rows = page.locator('.member-entries tbody tr')
  await expect(rows).toHaveText(Array(11).fill(/^n\d+1\.75alive 0\.50\ss$/))
  await expect(page.locator('.graph-text .bubble-shared')).toContainText(
    'Each of these still thinks n3 is alive',
  )
  await call(page, 'step', 3)
  await expect(rows).toHaveText(Array(11).fill(/stale$/))
  await expect(page.locator('.event-log')).not.toContainText('first')
})

test('a SWIM ack shows the updates that it piggybacks', async ({ page }) => {
  const scenario = { protocol: 'swim', nodes: 6, actions: [{ at: 100, kind: 'kill', node: 3 }] }
  await openPage(page, linkTo({ scenario, tick: 162 }))
  const ack = page.locator('.graph-text .message', { hasText: 'ack' })
  await expect(page.locator('.position b')).toHaveText('round 8')
  await waitForLayout(page)
  await expect(ack, 'no card until it is pointed at').toHaveCount(0)
  // Sweeps the pointer over the graph until it rests on the ack.
  const pointAtAck = async (graph) => {
    const { left, top, right, bottom } = graph.getBoundingClientRect()
    for (let clientX = left; clientX < right; clientX += 8)
      for (let clientY = top; clientY < bottom; clientY += 8) {
        graph.dispatchEvent(
          new PointerEvent('pointermove', { clientX, clientY, pointerType: 'mouse', bubbles: true }),
        )
        if (graph.dataset.over !== 'message') continue
        await new Promise(requestAnimationFrame)
        if (/^ack.*suspect/.test(graph.querySelector('.message')?.textContent)) return true
      }
    return false
  }
  await expect.poll(() => page.locator('.graph').evaluate(pointAtAck)).toBe(true)
  await expect(ack).toHaveText(/^ack n\d → n\dn3suspect 0$/)
  const { x, y, width, height } = await ack.locator('rect').first().boundingBox()
  await page.mouse.click(x + width / 2, y + height / 2)
  await expect(page.locator('.message-content tbody tr')).toHaveText([/^n3suspect 0\s*suspect 0$/])
})

test('zooming brings the tables back by wheel, keys and button', async ({ page }) => {
  await openTwelveNodes(page)
  const graph = page.locator('.graph')
  await page.locator('.graph-node').nth(5).hover()
  await expect(async () => {
    await page.mouse.wheel(0, -400)
    await expect(graph).toHaveAttribute('data-level', 'table', { timeout: 500 })
  }).toPass()
  await button(page, 'Show the whole cluster').click()
  await expect(graph).toHaveAttribute('data-level', 'card')
  for (const key of 'iii') await page.keyboard.press(key)
  await expect(graph).toHaveAttribute('data-level', 'table')
  await page.keyboard.press('Tab')
  await page.locator('.graph-node').nth(11).focus()
  await expect(page.locator('.graph-node').nth(11), 'the view follows the keyboard').toBeInViewport()
  for (const key of 'ooo') await page.keyboard.press(key)
  await expect(graph).toHaveAttribute('data-level', 'card')
})

test('a pan that outlasts the graph causes no error', async ({ page }) => {
  await openPage(page)
  await page.keyboard.press('i')
  await expect(button(page, 'Show the whole cluster')).toBeVisible()
  const { x, y, height } = await page.locator('.graph').boundingBox()
  await page.mouse.move(x + 20, y + height / 2)
  await page.mouse.down()
  await page.mouse.move(x + 40, y + height / 2)
  await page.locator('.navigation > a').first().dispatchEvent('click')
  await expect(page.locator('.graph')).toBeHidden()
  // The fixture fails a test whose page throws.
  await page.mouse.move(x + 80, y + height / 2)
  await page.mouse.up()
})

test('the view follows the keyboard when the focus moves twice within a frame', async ({ page }) => {
  await openPage(page, '/')
  await loadTwelveNodes(page)
  await call(page, 'step', 8)
  for (const key of 'iii') await page.keyboard.press(key)
  await waitForLayout(page)
  const nodes = page.locator('.graph-node')
  for (const [first, last] of [
    [6, 11],
    [3, 8],
    [1, 5],
  ]) {
    await nodes.evaluateAll(
      (all, order) => {
        for (const node of order) all[node].focus({ preventScroll: true })
      },
      [first, last],
    )
    await waitForLayout(page)
    await expect(nodes.nth(last)).toBeInViewport({ timeout: 2000 })
  }
})

const centresOf = (page) =>
  page.locator('.graph-node').evaluateAll((nodes) =>
    nodes.map((node) => {
      const { x, y, width, height } = node.getBoundingClientRect()
      return { x: Math.round(x + width / 2), y: Math.round(y + height / 2) }
    }),
  )

test('a killed node drifts out as it is detected, and a link opens with the same picture', async ({
  page,
}) => {
  await openTwelveNodes(page)
  await waitForLayout(page)
  const before = await centresOf(page)
  await page.locator('[data-node="3"]').click()
  await button(page, 'Kill n3').click()
  await waitForLayout(page)
  expect(await centresOf(page)).toEqual(before)
  for (let round = 0; round < 9; round++) await call(page, 'step', 1)
  await waitForLayout(page)
  const after = await centresOf(page)
  expect(after.toSpliced(3, 1), 'the others stay').toEqual(before.toSpliced(3, 1))
  expect(after[3].x - Math.max(...after.toSpliced(3, 1).map(({ x }) => x))).toBeGreaterThan(100)

  const link = await call(page, 'link')
  await page.goto('about:blank')
  await openPage(page, link)
  await expect.poll(() => centresOf(page)).toEqual(after)
})

test.describe('handling', () => {
  test.beforeEach(async ({ page }) => {
    await openTwelveNodes(page)
    await waitForLayout(page)
  })

  test('a node that is grabbed at its rim moves as far as the pointer, and is not selected', async ({
    page,
  }) => {
    const { x, y } = (await centresOf(page))[3]
    await page.mouse.move(x - 25, y)
    await page.mouse.down()
    await page.mouse.move(x - 65, y + 10, { steps: 4 })
    await expect.poll(async () => (await centresOf(page))[3]).toEqual({ x: x - 40, y: y + 10 })
    await page.mouse.up()
    await expect.poll(async () => (await centresOf(page))[3]).toEqual({ x, y })
    await expect(page.locator('[data-node="3"]')).toHaveAttribute('aria-pressed', 'false')
  })

  test('a drag that ends on a link opens no menu, as a click there does', async ({ page }) => {
    const [a, b] = await centresOf(page)
    const middle = [(a.x + b.x) / 2, (a.y + b.y) / 2]
    const graph = await page.locator('.graph').boundingBox()
    await page.mouse.move(graph.x + 20, graph.y + graph.height - 90)
    await page.mouse.down()
    await page.mouse.move(...middle, { steps: 4 })
    await page.mouse.up()
    await waitForFrames(page, 10)
    await expect(page.locator('dialog[open]')).toHaveCount(0)
    await page.mouse.click(...middle)
    await expect(page.locator('dialog[open]')).toHaveCount(1)
  })

  test('a pinch at the limit leaves the page alone, and a notch with Ctrl is one step', async ({ page }) => {
    const turn = (deltaY) =>
      page.locator('.graph').evaluate((graph, by) => {
        const event = new WheelEvent('wheel', { deltaY: by, ctrlKey: true, cancelable: true, bubbles: true })
        graph.dispatchEvent(event)
        return [event.defaultPrevented, graph.__zoom.k]
      }, deltaY)
    expect(await turn(5)).toEqual([true, 1])
    expect(await turn(-100)).toEqual([true, expect.closeTo(1.6)])
  })

  test('Zoom in brings the selected node to the middle', async ({ page }) => {
    await call(page, 'select', 4)
    for (let step = 0; step < 3; step++) await button(page, 'Zoom in (I)').click()
    const { x, y, width, height } = await page.locator('.graph').boundingBox()
    const offCentre = async () => {
      const node = (await centresOf(page))[4]
      return Math.hypot(node.x - x - width / 2, node.y - y - height / 2)
    }
    await expect.poll(offCentre).toBeLessThan(3)
    await expect(page.locator('.graph')).toHaveAttribute('data-level', 'table')
  })

  test('a paused page asks for no frames, and paints a canvas that the browser restores', async ({
    page,
  }) => {
    const requests = () =>
      page.evaluate(async () => {
        const request = window.requestAnimationFrame
        let count = 0
        window.requestAnimationFrame = (callback) => {
          count++
          return request(callback)
        }
        for (let frame = 0; frame < 30; frame++) await new Promise(request)
        window.requestAnimationFrame = request
        return count
      })
    for (const view of ['Graph', 'Matrix', 'Space–time']) {
      await page.getByRole('tab', { name: view }).click()
      const canvas = page.locator('.stage canvas:visible').last()
      await canvas.waitFor()
      await expect.poll(requests, view).toBe(0)
      const picture = () => canvas.evaluate((element) => element.toDataURL())
      const before = await picture()
      await canvas.evaluate((element) => element.getContext('2d').reset())
      expect(await picture()).not.toBe(before)
      await canvas.dispatchEvent('contextrestored', { bubbles: false })
      await expect.poll(picture, view).toBe(before)
    }
  })
})

test('the arrangement by age is one click away, and is part of the link', async ({ page }) => {
  await openPage(page, linkTo({ scenario: { params: OPENING }, tick: 80 }))
  await button(page, 'age').click()
  await expect(page.locator('.graph-text')).toContainText(/timeout 2\ss/)
  expect(await violations(page)).toEqual([])
  const link = await call(page, 'link')
  await page.goto('about:blank')
  await openPage(page, link)
  await expect(button(page, 'age')).toHaveAttribute('aria-pressed', 'true')
})

test('a presentation keeps the steps and Kill, and gives the graph three quarters of the height', async ({
  page,
}) => {
  await page.setViewportSize(HALL)
  await openPage(page, linkTo({ scenario: { nodes: 5, params: OPENING }, tick: 80, present: true }))
  await page.locator('.graph-node').nth(3).click()
  await expect(page.locator('.graph-key')).toContainText('timestamp for n3')
  await button(page, 'Kill n3').click()
  await expect(button(page, 'Restart n3')).toBeInViewport({ ratio: 1 })
  for (const name of ['Next round', 'Next step'])
    await expect(button(page, name)).toBeInViewport({ ratio: 1 })
  await expect(page.locator('.graph-text')).toContainText('n3killed just now')
  await expect(page.locator('.graph-text').getByText('time left')).toHaveCount(4)
  expect((await page.locator('.captioned').boundingBox()).height).toBeGreaterThanOrEqual(0.75 * HALL.height)
})

test('an exported picture has the numbers, the round and the legend', async ({ page }) => {
  await openPage(page, linkTo({ scenario: { nodes: 5, params: OPENING }, tick: 80 }))
  await expect(caption(page)).toContainText('1.75')
  await openShare(page, 'Picture')
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: /SVG/ }).click(),
  ])
  const svg = readFileSync(await download.path(), 'utf8')
  for (const text of ['>1.75</text>', '>round 8 · 2.00', '>who called whom<']) expect(svg).toContain(text)
})

test.describe('on a phone', () => {
  test.use({ viewport: PHONE, hasTouch: true, isMobile: true })

  test('the whole list of the selected node is in the panel, and the handle covers no text', async ({
    page,
  }) => {
    await openPage(page, '/')
    const [handle, guide] = [
      await page.locator('.handle').boundingBox(),
      await page.locator('.guide').boundingBox(),
    ]
    expect(handle.y + handle.height).toBeLessThanOrEqual(guide.y + 1)
    await loadTwelveNodes(page)
    await call(page, 'step', 8)
    await page.locator('.graph-node').nth(4).tap()
    await expect(page.getByRole('table', { name: /^what n\d+ believes/ }).locator('tbody tr')).toHaveCount(12)
  })

  test('a pinch zooms the graph', async ({ page }) => {
    await openPage(page, '/')
    await page.waitForLoadState('networkidle')
    await waitForLayout(page)
    const { x, y, width, height } = await page.locator('.graph').boundingBox()
    const session = await page.context().newCDPSession(page)
    const touch = (type, apart) =>
      session.send('Input.dispatchTouchEvent', {
        type,
        touchPoints: apart
          ? [-1, 1].map((side, id) => ({ id, x: x + width / 2 + side * apart, y: y + height * 0.33 }))
          : [],
      })
    await touch('touchStart', 20)
    for (let apart = 30; apart <= 150; apart += 20) await touch('touchMove', apart)
    await touch('touchEnd', 0)
    await expect(page.locator('.graph')).toHaveAttribute('data-level', 'table')
  })
})
