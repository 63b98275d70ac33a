/** Counts work that playback must not repeat on every frame. */
import { call, expect, openPage, test } from './fixture.ts'

test('playback moves the native slider under the pointer on few frames, and Pause leaves it at the cursor', async ({
  page,
}) => {
  await openPage(page)
  await call(page, 'step', 30)
  await call(page, 'seek', 0)
  await page.getByRole('combobox', { name: 'Speed' }).selectOption({ label: '4 rounds/s' })
  const slider = page.getByRole('slider', { name: 'Position in the run' })
  await slider.hover()
  const { values, thumbs } = await slider.evaluate(async (input: HTMLInputElement) => {
    const thumb = input.nextElementSibling as HTMLElement
    const values = new Set<string>()
    const thumbs = new Set<string>()
    await window.playground.play()
    while (thumbs.size < 60) {
      await new Promise(requestAnimationFrame)
      values.add(input.value)
      thumbs.add(thumb.style.transform)
    }
    return { values: values.size, thumbs: thumbs.size }
  })
  expect(values).toBeGreaterThan(2)
  expect(values).toBeLessThan(thumbs / 2)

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
