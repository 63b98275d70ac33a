/** The shipped typeface, and text that can be read. */
import { LESSONS } from '../../src/features/course/registry.ts'
import { LANGUAGES } from '../../src/locales/language.ts'
import { widthInEms } from '../../src/ui/draw/text-width.ts'
import { atNight } from '../support/sample.ts'
import { expect, openPage, test } from './fixture.ts'
import { waitForLayout } from './frames.ts'
import { illegibleTexts, watchCanvasTexts } from './legibility.ts'

test.use({ reducedMotion: 'reduce' })

test('the table of widths is that of the shipped typeface', async ({ page, request }) => {
  await openPage(page, '/')
  const letters = [...Array.from({ length: 95 }, (_, at) => String.fromCharCode(32 + at)), ...'’“”–·…×−']
  for (const weight of [400, 650]) {
    const widths = await page.evaluate(
      ([letters, weight]) => {
        const ruler = document.createElement('canvas').getContext('2d')
        ruler.font = `${weight} 1000px ${getComputedStyle(document.body).fontFamily}`
        return letters.map((letter) => ruler.measureText(letter).width / 1000)
      },
      [letters, weight],
    )
    // A canvas has no tabular digits.
    const isWrong = (letter, at) =>
      /\D/.test(letter) && Math.abs(widthInEms(letter, weight > 400) - widths[at]) > 0.01
    expect(letters.filter(isWrong)).toEqual([])
  }
  expect(await (await request.get('/inter-licence.txt')).text()).toContain('SIL OPEN FONT LICENSE')
})

test('a lost typeface needs no notice', async ({ page }) => {
  await page.route('**/inter-latin-*', (route) =>
    route.fulfill({ contentType: 'text/javascript', body: 'throw 0' }),
  )
  await Promise.all([page.waitForResponse('**/inter-latin-*'), page.goto('/')])
  await page.locator('[data-guide="start"] .next-message').click()
  await expect(page.locator('.stage-caption')).toContainText('n2 offers to swap lists with n0')
  await expect(page.getByRole('alert')).toHaveCount(0)
  expect(await page.evaluate(() => document.fonts.size)).toBe(0)
})

test('on a phone, a request lands row beside row, and illegible text would be found', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 })
  await watchCanvasTexts(page)
  await openPage(page, '/')
  await page.locator('[data-guide="start"] .next-message').click()
  const rowIn = (card) =>
    page.locator(`.graph-text .merge.${card}`).getByText('1.00', { exact: true }).last().boundingBox()
  await expect.poll(async () => (await rowIn('message')).y - (await rowIn('receiver')).y).toBeCloseTo(0, 0)
  expect(await illegibleTexts(page)).toEqual([])
  await page
    .locator('.graph canvas')
    .first()
    .evaluate((canvas) => {
      const context = Object.assign(canvas.getContext('2d'), { font: '9px serif' })
      for (const text of ['one', 'two']) context.fillText(text, 200, 200)
    })
  expect(await illegibleTexts(page)).toEqual(
    expect.arrayContaining(['"one" is 9.0 px', '"two" lies over "one"']),
  )
})

// phone-lessons.test.ts checks every result on a phone.
for (const { name, load } of atNight(LESSONS))
  for (const language of LANGUAGES)
    test(`on a laptop, the results of "${name}" are legible in ${language}`, async ({ page }) => {
      const [{ questions }] = await load()
      await page.setViewportSize({ width: 1366, height: 650 })
      await watchCanvasTexts(page)
      for (const at of questions.keys()) {
        await page.goto(`/?lesson=${name}&at=${at + 1}-reveal&locale=${language}`)
        await page.locator('.lesson-happened').waitFor()
        await waitForLayout(page)
        expect.soft(await illegibleTexts(page), `question ${at + 1}`).toEqual([])
      }
    })
