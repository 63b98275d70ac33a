/** Counts work that playback must not repeat on every frame. */
import { call, expect, openPage, test } from './fixture.ts'

test('playback moves the native slider on few frames, and Pause leaves it at the cursor', async ({
  page,
}) => {
  await openPage(page)
  await call(page, 'step', 30)
  await call(page, 'seek', 0)
  await page.getByRole('combobox', { name: 'Speed' }).selectOption({ label: '4 rounds/s' })
  const slider = page.getByRole('slider', { name: 'Position in the run' })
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
