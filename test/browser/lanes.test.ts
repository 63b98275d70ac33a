import type { Locator, Page } from '@playwright/test'
import { call, expect, linkTo, openPage, test } from './fixture.ts'

const bar = (page: Page, name: RegExp): Locator =>
  page.getByRole('group', { name: 'Scheduled' }).getByRole('button', { name })
const kill = (page: Page): Locator => bar(page, /^Kill n3/)
const partition = (page: Page): Locator => bar(page, /^Partition/)
const branches = (page: Page): Locator => page.locator('.branches-button')

/** Opens a second branch with a kill in round 6 and a partition from round 10 to 18, played to round 20. */
async function openPlan(page: Page): Promise<void> {
  await openPage(page)
  // A run that has been partly played is kept as the first branch.
  await call(page, 'step', 1)
  await call(page, 'load', {
    actions: [
      { at: 60, kind: 'kill', node: 3 },
      { at: 100, kind: 'partition', members: '0-5', forTicks: 80 },
    ],
  })
  await call(page, 'step', 20)
  await expect(
    page.getByRole('slider', { name: 'Position in the run' }),
    'the timeline has grown',
  ).toHaveAttribute('max', '300')
}

/** Drags an element by a number of pixels, and by default releases it. */
async function drag(page: Page, what: Locator, byPx: number, letGo = true): Promise<void> {
  const { x, y, width, height } = (await what.boundingBox()) as {
    x: number
    y: number
    width: number
    height: number
  }
  const from = { x: x + Math.min(width / 2, 12), y: y + height / 2 }
  await page.mouse.move(from.x, from.y)
  await page.mouse.down()
  await page.mouse.move(from.x + byPx, from.y, { steps: 8 })
  if (letGo) await page.mouse.up()
}

/** Returns the width of a round on the timeline. */
async function roundPx(page: Page): Promise<number> {
  const [first, second] = (await page
    .locator('.axis span')
    .evaluateAll((labels) =>
      labels
        .slice(0, 2)
        .map((label) => [Number(/\d+/.exec(label.textContent)?.[0]), label.getBoundingClientRect().left]),
    )) as [[number, number], [number, number]]
  return (second[1] - first[1]) / (second[0] - first[0])
}

test('there are no lanes while nothing is scheduled', async ({ page }) => {
  await openPage(page)
  await expect(page.locator('.lanes')).toHaveCount(0)
  const before = (await page.locator('footer').boundingBox())?.height ?? 0
  await call(page, 'act', { at: 60, kind: 'kill', node: 3 })
  await expect(kill(page)).toHaveAccessibleName('Kill n3, round 6 (1.5 s)')
  expect((await page.locator('footer').boundingBox())?.height ?? 0).toBeLessThan(before + 40)
})

test('dragging a bar creates a new run and keeps the previous one, unless Escape cancels it', async ({
  page,
}) => {
  await openPlan(page)
  const before = await call(page, 'digest')
  await drag(page, kill(page), 90, false)
  await expect(page.locator('.lane-tip')).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(page.locator('.lane-tip')).toHaveCount(0)
  await page.mouse.up()
  await expect(kill(page)).toHaveAccessibleName('Kill n3, round 6 (1.5 s)')
  await expect(branches(page)).toContainText('Branch 2 of 2')
  expect(await call(page, 'digest')).toBe(before)
  await expect(page.locator('dialog[open]')).toHaveCount(0)

  const px = await roundPx(page)
  await drag(page, kill(page), 2 * px, false)
  await expect(page.locator('.lane-tip'), 'the preview shows the new position').toHaveText('round 8 (2 s)')
  expect(await call(page, 'digest'), 'the run waits for the release').toBe(before)
  await page.mouse.up()
  await expect(kill(page)).toHaveAccessibleName('Kill n3, round 8 (2 s)')
  await expect(branches(page)).toContainText('Branch 3 of 3')
  await expect.poll(() => call(page, 'digest')).not.toBe(before)
  expect((await call(page, 'state')).round, 'the cursor stays').toBe(20)
  await page.keyboard.press('Control+z')
  await expect(kill(page)).toHaveAccessibleName('Kill n3, round 6 (1.5 s)')
  await expect.poll(() => call(page, 'digest')).toBe(before)
})

test('a fault with a duration can be resized at either end', async ({ page }) => {
  await openPlan(page)
  const px = await roundPx(page)
  const place = page.locator('.lane-bar', { hasText: 'Partition' })
  await drag(page, place.locator('.grip.end'), 2 * px)
  await expect(partition(page)).toHaveAccessibleName(/rounds 10\s–\s20 \(2.5\s–\s5\ss\)$/)
  await drag(page, place.locator('.grip.start'), -3 * px)
  await expect(partition(page)).toHaveAccessibleName(/rounds 7\s–\s20 \(1.75\s–\s5\ss\)$/)
  await drag(page, place.locator('.grip.end'), 60 * px)
  await expect(partition(page)).toHaveAccessibleName(/from round 7 \(1.75\ss\) on$/)
})

test('the keyboard moves, resizes, opens and removes a bar without losing the focus', async ({ page }) => {
  await openPlan(page)
  await kill(page).focus()
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('ArrowLeft')
  await expect(page.locator('.lane-tip')).toHaveText('round 7 (1.75 s)')
  await expect(kill(page)).toHaveAccessibleName('Kill n3, round 7 (1.75 s)')
  await expect(page.locator('.lane-tip'), 'several keystrokes are one change').toHaveCount(0)
  await expect(branches(page)).toContainText('Branch 3 of 3')
  await expect(kill(page)).toBeFocused()
  await page.keyboard.press('ArrowDown')
  await expect(partition(page)).toBeFocused()
  await page.keyboard.press('Shift+ArrowRight')
  await page.keyboard.press('Alt+ArrowLeft')
  await page.keyboard.press('Enter')
  await expect(partition(page)).toHaveAccessibleName(/rounds 9\s–\s19 \(2.25\s–\s4.75\ss\)$/)
  await expect(partition(page)).toBeFocused()
  await expect(partition(page)).toHaveAccessibleDescription(/Delete removes it/)
  await partition(page).click()
  await expect(page.getByRole('dialog', { name: 'Scheduled' })).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(partition(page)).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(page.getByRole('dialog', { name: 'Scheduled' })).toBeVisible()
  await page.getByRole('spinbutton', { name: 'Round' }).fill('12')
  await page.keyboard.press('Enter')
  await expect(partition(page)).toHaveAccessibleName(/rounds 12\s–\s22 \(3\s–\s5.5\ss\)$/)
  await expect(page.getByRole('dialog', { name: 'Scheduled' })).toBeHidden()
  await partition(page).focus()
  await page.keyboard.press('ArrowUp')
  await page.keyboard.press('Delete')
  await expect(kill(page)).toHaveCount(0)
  await expect(partition(page)).toBeFocused()
  await expect.poll(async () => (await call(page, 'state')).nodes[3]?.truth).toBe('up')
})

test('overlapping items are named, and expand on request', async ({ page }) => {
  const actions = [1, 2, 3, 4, 5, 6, 7].map((node) => ({ at: 60 + node, kind: 'kill', node }))
  await openPage(page, linkTo({ actions }))
  const many = page.locator('.lane-group')
  await expect(many).toHaveAccessibleName(
    /^Kill: \d nodes · \d actions in rounds 6\.\d\s–\s6\.\d \(1\.\d+\s–\s1\.\d+\ss\): show all$/,
  )
  await many.click()
  await expect(page.locator('.lane-bar')).toHaveCount(7)
  await page.getByRole('button', { name: 'Show fewer lanes' }).click()
  await expect(many).toBeVisible()
})

test('a bar can be dragged while another has the focus, and still opens with Enter and a right click', async ({
  page,
}) => {
  await openPlan(page)
  const px = await roundPx(page)
  await drag(page, partition(page), 2 * px)
  await expect(branches(page)).toContainText('Branch 3 of 3')
  await drag(page, kill(page), -2 * px)
  await expect(branches(page)).toContainText('Branch 4 of 4')
  await expect(kill(page)).toHaveAccessibleName('Kill n3, round 4 (1 s)')

  const dialog = page.getByRole('dialog', { name: 'Scheduled' })
  for (const open of [() => kill(page).press('Enter'), () => kill(page).click({ button: 'right' })]) {
    await drag(page, kill(page), -(await roundPx(page)))
    await expect(page.locator('.lane-tip')).toHaveCount(0)
    await open()
    await expect(dialog).toBeVisible()
    await page.keyboard.press('Escape')
    await expect(dialog).toBeHidden()
  }
})

test.describe('a bar that was released before the run has updated', () => {
  /** Moves the kill to round 8, and performs another action while the cluster's thread is busy. */
  async function hurry(page: Page, more: () => Promise<void>): Promise<void> {
    await openPlan(page)
    const round = await page.locator('.position b').textContent()
    const release = await page.evaluateHandle(() => {
      const { postMessage } = Worker.prototype
      const held = []
      Worker.prototype.postMessage = function (...args) {
        held.push(() => postMessage.apply(this, args))
      }
      // This waits for the cluster, and so does the recording of the edits.
      void window.playground.step(40)
      return () => {
        Worker.prototype.postMessage = postMessage
        for (const post of held) post()
      }
    })
    await drag(page, kill(page), 2 * (await roundPx(page)))
    await expect(branches(page), 'the edit counts at once').toContainText('Branch 3 of 3')
    await more()
    await expect(page.locator('.position b'), 'the engine has not caught up yet').toHaveText(round)
    await release.evaluate((letGo) => letGo())
  }

  test('opens with its new values', async ({ page }) => {
    await hurry(page, () => kill(page).click())
    await expect(page.getByRole('spinbutton', { name: 'Round' })).toHaveValue('8')
    await page.getByRole('button', { name: 'Remove', exact: true }).click()
    await expect(kill(page)).toHaveCount(0)
  })

  test('can be removed', async ({ page }) => {
    await hurry(page, () => page.keyboard.press('Delete'))
    await expect(kill(page)).toHaveCount(0)
  })

  test('can be moved again', async ({ page }) => {
    await hurry(page, async () => drag(page, kill(page), -4 * (await roundPx(page))))
    await expect(branches(page)).toContainText('Branch 4 of 4')
    await expect(kill(page)).toHaveAccessibleName('Kill n3, round 4 (1 s)')
  })

  test('can be removed, and undo reverts the removal', async ({ page }) => {
    await hurry(page, async () => {
      await page.keyboard.press('Delete')
      await page.keyboard.press('Control+z')
    })
    await expect(branches(page)).toContainText('Branch 3 of 4')
    await expect(kill(page)).toHaveAccessibleName('Kill n3, round 8 (2 s)')
  })

  test('stays where a key moved it while another bar is being dragged, and that drag continues', async ({
    page,
  }) => {
    await hurry(page, async () => {
      const px = await roundPx(page)
      await page.keyboard.press('ArrowLeft')
      await drag(page, partition(page), 2 * px, false)
      await expect(kill(page)).toHaveAccessibleName('Kill n3, round 7 (1.75 s)')
    })
    await expect(branches(page)).toContainText('Branch 4 of 4')
    await call(page, 'step', 0)
    await expect(page.locator('.lane-tip')).toHaveText(/12.*20/)
  })

  test('is moved only once when it loses the focus', async ({ page }) => {
    await hurry(page, () => partition(page).focus())
    await expect(branches(page)).toContainText('Branch 3 of 3')
    await call(page, 'step', 0)
    await page.keyboard.press('Control+z')
    await expect(kill(page)).toHaveAccessibleName('Kill n3, round 6 (1.5 s)')
  })
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true })

  test('a finger moves a bar, and a tap opens it', async ({ page, context }) => {
    await openPlan(page)
    const px = await roundPx(page)
    const { x, y, width, height } = (await partition(page).boundingBox()) as {
      x: number
      y: number
      width: number
      height: number
    }
    const session = await context.newCDPSession(page)
    const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', by: number) =>
      session.send('Input.dispatchTouchEvent', {
        type,
        touchPoints: type === 'touchEnd' ? [] : [{ x: x + width / 2 + by, y: y + height / 2 }],
      })
    await touch('touchStart', 0)
    for (let step = 1; step <= 8; step++) await touch('touchMove', (4 * px * step) / 8)
    await touch('touchEnd', 0)
    await expect(partition(page)).toHaveAccessibleName(/rounds 14\s–\s22 \(3.5\s–\s5.5\ss\)$/)
    await partition(page).tap()
    await page.getByRole('button', { name: 'Remove', exact: true }).tap()
    await expect(partition(page)).toHaveCount(0)
  })
})

test('kills at one instant are labelled together, and two lanes leave the round labels in sight', async ({
  page,
}) => {
  const kills = Array.from({ length: 16 }, (_, node) => ({ at: 20, kind: 'kill', node }))
  await openPage(
    page,
    linkTo({
      nodes: 32,
      actions: [...kills, { at: 10, kind: 'partition', members: '0-5', forTicks: 40 }],
    }),
  )
  await call(page, 'step', 6)
  await expect(page.locator('.lane-group')).toHaveText('Kill: 16 nodes')
  const edges = (selector: string) =>
    page
      .locator(selector)
      .first()
      .evaluate((one): DOMRect => one.getBoundingClientRect().toJSON())
  expect((await edges('.axis span')).bottom).toBeLessThanOrEqual((await edges('.lanes')).top + 1)
})

test('a fault’s shade ends with the fault, although its label is longer', async ({ page }) => {
  await openPage(page, linkTo({ actions: [{ at: 20, kind: 'partition', members: '0-5', forTicks: 20 }] }))
  await call(page, 'step', 10)
  const shade = page.locator('.lane-bar.lasting')
  await expect(partition(page)).toHaveCSS('background-color', 'rgba(0, 0, 0, 0)')
  const width = await shade.evaluate((one) => Number.parseFloat(getComputedStyle(one, '::before').width))
  const label = await partition(page).boundingBox()
  expect(width / (await roundPx(page))).toBeCloseTo(2, 0)
  expect(label.width).toBeGreaterThan(1.5 * width)
})
