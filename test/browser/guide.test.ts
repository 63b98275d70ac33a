/** The whole guide, in the viewports that browsers leave on laptops and phones. */

import { atNight } from '../support/sample.ts'
import { setSpeed } from './controls.ts'
import { beliefsOf, expect, openPage, type Page, test } from './fixture.ts'
import { waitForLayout } from './frames.ts'
import { illegibleTexts, watchCanvasTexts } from './legibility.ts'
import { listen, ORCA_QUEUE_LIMIT, region, watchChanges } from './speech.ts'

const TIMEOUT = '[data-setting="tFailMs"] input'

/** Each step's name, the control that its prompt names and, for the slider, a value. */
const STEPS = [
  ['start', '.next-message'],
  ['merge', '.next-round'],
  ['choose', '.graph-node[data-node="4"]'],
  ['kill', '.actions .kill'],
  ['wait', '.round.big'],
  ['due', '.next-message'],
  ['noticed', '.sizes [aria-label="12 nodes"]'],
  ['pick', '.graph-node[data-node="0"]'],
  ['follow', '.view-actions > :first-child'],
  ['spread', '.next-round'],
  ['shorten', TIMEOUT, '750'],
  ['mistaken', '.guide-action'],
  ['accused', '.guide-action'],
  ['recovered', TIMEOUT, '3000'],
  ['price', '.guide-action'],
]

/** Returns what lies over the elements, at their centres and just inside their edges. */
const coversOf = (page: Page, selector: string) =>
  page.locator(selector).evaluateAll((elements) =>
    elements.flatMap((element) => {
      const { left, right, top, bottom } = element.getBoundingClientRect()
      const x = (left + right) / 2
      const y = (top + bottom) / 2
      const points = [
        [x, y],
        [left + 3, y],
        [right - 3, y],
        [x, top + 5],
        [x, bottom - 3],
      ]
      // The nodes' enlarged touch targets may overlap each other.
      const own = element.closest('.graph, .guide, .setting-slider') ?? element
      return points
        .map(([atX, atY]) => document.elementFromPoint(atX, atY))
        .filter((hit) => !own.contains(hit))
        .map((hit) => `${hit?.outerHTML.slice(0, 60)} over ${element.outerHTML.slice(0, 60)}`)
    }),
  )

/** Returns the graph's texts that a tool lies over. */
const textsUnderTools = (page: Page) =>
  page.locator('.graph-text text').evaluateAll((texts) => {
    const tools = [...document.querySelectorAll('[data-over-stage] button, button[data-over-stage]')]
    const boxes = tools.map((tool) => tool.getBoundingClientRect())
    return texts
      .filter((text) => {
        const { left, right, top, bottom } = text.getBoundingClientRect()
        return boxes.some(
          (box) => box.left < right && left < box.right && box.top < bottom && top < box.bottom,
        )
      })
      .map((text) => text.textContent)
  })

/** Waits until the prompt has been announced with its action, and returns that text. */
async function expectAnnounced(page: Page): Promise<string> {
  const shown = await page.locator('.guide p').textContent()
  const [button] = await page.locator('.guide-action').allTextContents()
  const spoken = button ? shown.replace(button, `Press ${button}.`) : shown
  await expect(region(page)).toContainText(spoken)
  return spoken
}

for (const [width, height] of [
  [1366, 650],
  [360, 640],
  ...atNight([
    [1536, 730],
    [390, 664],
  ]),
])
  test(`at ${width}×${height} each prompt is announced once and in view with its control, and no node is covered`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height })
    await page.emulateMedia({ reducedMotion: 'reduce' })
    await watchCanvasTexts(page)
    await openPage(page, '/')
    const root = page.locator('html')
    const stage = await page.locator('.captioned').boundingBox()
    const prompts: string[] = []
    await expectAnnounced(page)
    const heard = await listen(page)
    for (const [step, selector, value] of STEPS)
      await test.step(step, async () => {
        const control = page.locator(selector)
        await expect(root).toHaveAttribute('data-guide', step, { timeout: 30_000 })
        // The prompt appears while the twelve nodes are still starting.
        if (step === 'pick') await expect(page.locator('.position b')).toHaveText('round 6')
        if (step !== 'start') prompts.push(await expectAnnounced(page))
        if (step === 'recovered') await expect(control).toBeFocused()
        do {
          await waitForLayout(page)
          await expect(page.locator('.guide p')).toBeInViewport({ ratio: 0.99 })
          await expect(page.locator('.stage-caption')).toBeInViewport({ ratio: 0.99 })
          await expect(control).toBeInViewport({ ratio: 0.99 })
          expect.soft(await coversOf(page, `.guide p, .graph-node, ${selector}`)).toEqual([])
          expect.soft(await textsUnderTools(page)).toEqual([])
          expect.soft(await illegibleTexts(page)).toEqual([])
          expect.soft(await page.locator('.captioned').boundingBox()).toEqual(stage)
          // This prompt says to watch the lists.
          if (step === 'wait') await expect(page.locator('.graph-text .list').first()).toBeVisible()
          if (['mistaken', 'accused', 'recovered'].includes(step))
            for (const part of ['.guide p', '.stage-caption', '.age-chart h3'])
              await expect(page.locator(part)).toContainText('n0')
          if (step === 'merge') await expect(page.locator('.timeline-mark:visible')).toHaveCount(0)
          if (step === 'accused')
            await expect(page.locator('.graph-text')).toContainText(/presumes n\d+ dead|n\d+ dead”?/)
          if (['wait', 'shorten', 'recovered'].includes(step) && width > 390)
            await expect(page.locator('.age-chart .chart')).toBeInViewport({ ratio: 0.99 })
          if (step === 'shorten' && width <= 390)
            await expect(page.locator('.follow-panel .counts')).toBeInViewport({ ratio: 0.99 })
          if (['mistaken', 'accused', 'recovered', 'price'].includes(step))
            await expect.soft(page.locator('.trade-off .reading .value')).toBeInViewport({ ratio: 0.99 })
          if (step === 'price') {
            // The announcement has given the conclusion already.
            await expect(control).toHaveAccessibleDescription('')
            const countChanges = await watchChanges(page)
            await page.getByRole('button', { name: 'Kill n4 to measure it' }).click()
            for (const part of ['.trade-off', '.age-chart h3', '.stage-caption'])
              await expect(page.locator(part)).toContainText('n4')
            await expect(page.locator('.first-lesson'), 'there is one way on').toHaveCount(0)
            const time = '2.9 s'
            await expect(page.locator('.guide')).toContainText(`took ${time}`)
            await expect(page.locator('.trade-off')).toContainText(`Detection time${time}`)
            await waitForLayout(page)
            expect(await countChanges()).toBeLessThan(ORCA_QUEUE_LIMIT)
          }
          const position = await page.locator('.position b').innerText()
          await (value ? control.fill(value) : control.click())
          if (step !== 'spread') return
          // The timestamp needs several rounds.
          await expect(page.locator('.position b')).not.toHaveText(position)
          await waitForLayout(page)
        } while ((await root.getAttribute('data-guide')) === step)
      })
    const speech = await heard()
    for (const prompt of prompts) expect(speech.filter((text) => text.includes(prompt))).toHaveLength(1)
    expect(speech).toContain('Playing.')
    expect(speech.join()).not.toContain('not been killed')
    await expect(page.locator('.guide')).toHaveCount(0)
    await expect(page.locator('.first-lesson')).toContainText('Learn more')
    await expect(page.locator('.toast')).toHaveCount(0)
    await expect(page.locator('.position b')).toHaveText('round 8')
    expect(await beliefsOf(page, 4), 'the last step gives a healthy cluster').toEqual(Array(11).fill('live'))
  })

for (const hasBegun of [false, true])
  test(`Play, select and Kill reach the detection without another press${hasBegun ? ', also after a first step' : ''}`, async ({
    page,
  }) => {
    const button = (name: string) => page.getByRole('button', { name, exact: true })
    await openPage(page, '/')
    if (hasBegun) {
      await page.locator('.next-message').click()
      await expect(page.locator('html')).toHaveAttribute('data-guide', 'merge')
    }
    await button('Play').click()
    await page.locator('.graph-node[data-node="2"]').click()
    await button('Kill n2').click()
    await setSpeed(page, 4)
    await expect(page.locator('.trade-off')).toContainText('until all presumed n2 dead', { timeout: 40_000 })
    await expect(page.locator('.round.big')).toHaveAccessibleName(/^Pause/)

    await setSpeed(page, 1)
    await button('12 nodes').click()
    await expect(page.locator('.graph-node')).toHaveCount(12)
    await expect(button('Repeat my faults')).toBeVisible()
    await expect(page.locator('.position b'), 'it goes on playing').toHaveText(/round ([7-9]|\d\d)/)
    expect(await beliefsOf(page, 2)).toEqual(Array(11).fill('live'))
  })

test('after Start over, the first card can be closed', async ({ page }) => {
  await openPage(page, '/')
  const dismiss = page.locator('.guide').getByRole('button', { name: 'Dismiss' })
  await page.locator('.next-message').click()
  await dismiss.click()
  await page.getByRole('button', { name: 'Start over' }).click()
  await expect(page.locator('html')).toHaveAttribute('data-guide', 'start')
  await dismiss.click()
  await expect(page.locator('.guide')).toHaveCount(0)
})
