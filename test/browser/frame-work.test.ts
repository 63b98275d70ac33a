/** Counts work that playback must not repeat on every frame. */
import { setSpeed } from './controls.ts'
import { call, expect, openPage, test } from './fixture.ts'
import { waitForLayout } from './frames.ts'

for (const arrangement of ['links', 'age'])
  test(`playback writes to the document on few frames, while nodes that are arranged by ${arrangement} move`, async ({
    page,
  }) => {
    await page.clock.install()
    await openPage(page)
    await call(page, 'load', {
      nodes: 12,
      params: { exchange: 'push-pull', tFailMs: 2500 },
      actions: [{ at: 120, kind: 'partition', members: '0-5' }],
    })
    // With its rounds computed and the clock in the test's hands, playback does not depend on the machine.
    for (const tick of [400, 190]) await call(page, 'seek', tick)
    await setSpeed(page, 2)
    if (arrangement === 'age') await page.getByRole('button', { name: 'age', exact: true }).click()
    await waitForLayout(page)
    await page.clock.pauseAt(await page.evaluate(() => Date.now() + 10_000))
    const counts = await page.evaluateHandle(() => {
      const counts = { frames: 0, any: new Set(), thumb: new Set(), node: new Set() }
      const count = (): void => {
        counts.frames++
        requestAnimationFrame(count)
      }
      count()
      new MutationObserver((records) => {
        counts.any.add(counts.frames)
        for (const { target } of records) {
          if (!(target instanceof Element)) continue
          if (target.matches('.thumb')) counts.thumb.add(counts.frames)
          if (target.matches('.graph-node')) counts.node.add(counts.frames)
        }
      }).observe(document, { subtree: true, childList: true, characterData: true, attributes: true })
      void window.playground.play()
      return counts
    })
    await page.clock.runFor(3000)
    const { frames, any, thumb, node } = await counts.evaluate(({ frames, any, thumb, node }) => ({
      frames,
      any: any.size,
      thumb: thumb.size,
      node: node.size,
    }))
    expect(any).toBeLessThan(frames / 4)
    expect(thumb, 'the thumb still moves').toBeGreaterThan(10)
    expect(node, 'the buttons still follow their nodes').toBeGreaterThan(5)
  })

test('the thumb follows a drag, and then the cursor', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 30)
  const { x, y, width, height } = await page.locator('.scrubber').boundingBox()
  const max = Number(await page.locator('.scrubber input').getAttribute('max'))
  const thumbShare = async () => {
    const box = await page.locator('.scrubber .thumb').boundingBox()
    return (box.x + box.width / 2 - x) / width
  }
  await page.mouse.move(x + 0.4 * width, y + height / 2)
  await page.mouse.down()
  await page.mouse.move(x + 0.2 * width, y + height / 2, { steps: 4 })
  await expect.poll(thumbShare).toBeCloseTo(0.2, 2)
  await page.mouse.up()
  await expect.poll(async () => (await call(page, 'state')).tick / max).toBeCloseTo(0.2, 2)
  await call(page, 'seek', 0.5 * max)
  await expect.poll(thumbShare).toBeCloseTo(0.5, 2)
})

test('playback moves the native slider under the pointer on few frames, and Pause leaves it at the cursor', async ({
  page,
}) => {
  await openPage(page)
  await call(page, 'step', 30)
  await call(page, 'seek', 0)
  await page.getByRole('combobox', { name: 'Speed' }).selectOption({ label: '4 rounds/s' })
  const slider = page.getByRole('slider', { name: 'Position in the run' })
  await slider.hover()
  const FRAMES = 60
  const values = await slider.evaluate(async (input: HTMLInputElement, frames) => {
    const values = new Set<string>()
    await window.playground.play()
    for (let frame = 0; frame < frames; frame++) {
      await new Promise(requestAnimationFrame)
      values.add(input.value)
    }
    return values.size
  }, FRAMES)
  expect(values).toBeGreaterThan(2)
  expect(values).toBeLessThan(FRAMES / 2)

  await call(page, 'pause')
  await expect(slider).toHaveValue(String((await call(page, 'state')).tick))
})

test('playback does not render what is unchanged or folded away', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 })
  await openPage(page)
  await call(page, 'load', {
    params: { exchange: 'push-pull' },
    actions: [{ at: 0, kind: 'loss', percent: 1 }],
  })
  await call(page, 'step', 10)
  await page.locator('.cluster-status > summary').click()
  const parts = [
    '.legend',
    '.timeline .axis',
    '.lanes',
    '.event-log ol',
    '.cluster-status section',
    '.member-entries table',
  ]
  for (const part of parts) await expect(page.locator(part).first()).toBeAttached()
  const UPDATES = 24
  const renders = await page.evaluate(
    async ([selectors, updates]) => {
      // React keeps an element's props on it, and each render makes new ones.
      const propsOf = (selector: string): unknown =>
        Object.entries(document.querySelector(selector)).find(([key]) => key.startsWith('__reactProps'))[1]
      const seen = selectors.map(() => new Set())
      const positions = new Set()
      await window.playground.play()
      while (positions.size < updates) {
        await new Promise(requestAnimationFrame)
        positions.add(propsOf('.position b'))
        for (const [index, selector] of selectors.entries()) seen[index].add(propsOf(selector))
      }
      return seen.map(({ size }) => size)
    },
    [parts, UPDATES] as const,
  )
  for (const [index, part] of parts.entries()) expect.soft(renders[index], part).toBeLessThan(UPDATES / 2)

  await page.locator('.member-entries summary').click()
  const table = page.locator('.member-entries table')
  for (let update = 0; update < 2; update++) await expect(table).not.toHaveText(await table.textContent())
})
