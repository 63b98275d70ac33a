/** On a phone every question is read, answered and resolved below its picture, without scrolling. On a laptop the explanation fits too. */

import type { Locator } from '@playwright/test'
import { fillFigures } from '../../src/features/course/lesson-text.ts'
import { LESSONS } from '../../src/features/course/registry.ts'
import { loadMessages } from '../../src/locales/index.ts'
import { LANGUAGES } from '../../src/locales/language.ts'
import { combinations } from '../support/sample.ts'
import { tapAgain, tapperOf } from './controls.ts'
import { call, expect, test, waitForTypeface } from './fixture.ts'
import { illegibleTexts, watchCanvasTexts } from './legibility.ts'
import { outcomeOf } from './lesson-outcome.ts'

const INPUTS = '.choice-answer, .nodes-guess button:enabled, .number-guess input, .drawing'
/** The student's answer and the right one. A number's or a curve's right one is in the result. */
const BOTH_ANSWERS = [
  '.choice-answer:is(.true, [data-wrong=true])',
  '.nodes-guess :is(.true, [aria-pressed=true])',
  '.lesson-happened:has(+ :is(.number-guess, .curve-guess))',
  '.lesson-place :is(output, .guessed-number, .curve-feedback)',
].join()

/** Expects that the elements are on the screen from top to bottom, with nothing over them. */
async function expectInSight(elements: Locator): Promise<void> {
  await expect(elements.first()).toBeVisible()
  const covered = () =>
    elements.evaluateAll((all) =>
      all.flatMap((one) => {
        const { x, width, top, bottom } = one.getBoundingClientRect()
        const hits = [top + 2, bottom - 2].map((y) => document.elementFromPoint(x + width / 2, y))
        return hits.every((hit) => one.contains(hit)) ? [] : [one.textContent]
      }),
    )
  await expect.poll(covered, 'what is out of sight').toEqual([])
}

for (const language of LANGUAGES)
  test.describe(`at 390×664 in ${language}`, () => {
    test.use({
      viewport: { width: 390, height: 664 },
      hasTouch: true,
      reducedMotion: 'reduce',
      locale: language,
    })

    test('the feedback on a closing task does not move the picture', async ({ page }) => {
      await page.goto('/?lesson=clock&at=3-ask')
      await expectInSight(page.locator('.your-turn > p'))
      await expect(page.locator('.page')).not.toHaveAttribute('data-preparing')
      await call(page, 'step', 20)
      const box = await page.locator('main').boundingBox()
      for (const [choice, feedback] of ['.lesson-reply', '.lesson-model'].entries()) {
        await page.locator('.choice-answer').nth(choice).tap()
        await page.locator('.lesson-foot .prime').tap()
        await expectInSight(page.locator(feedback))
        expect(await page.locator('main').boundingBox()).toEqual(box)
      }
    })

    test('a closing task opens with its field in view', async ({ page }) => {
      await page.goto('/?lesson=completeness&at=4-ask')
      await expectInSight(page.locator('.your-turn > p, .lesson-answer textarea'))
    })

    test('the explanation beside the timeout is whole, and the task’s success is in view', async ({
      page,
    }) => {
      await page.goto('/?lesson=patience')
      const prime = page.locator('.lesson-foot .prime')
      await prime.tap()
      await page.locator('.number-guess input').fill('9')
      await tapAgain(prime)
      await page.locator('.lesson-foot:has([role=status]) .quiet').tap()
      await expect.poll(() => page.locator('.number-scale .other').count(), { timeout: 30_000 }).toBe(100)
      const label = await page.locator('.truth-mark span').boundingBox()
      const tops = await page
        .locator('.number-scale .other')
        .evaluateAll((dots) => dots.map((dot) => dot.getBoundingClientRect().top))
      expect(Math.min(...tops)).toBeGreaterThanOrEqual(label.y + label.height - 2)
      await prime.tap()
      await expectInSight(page.locator('.lesson-why h3 + p'))

      await page.goto('/?lesson=patience&at=3-ask')
      await expect(page.locator('.trade-off')).toContainText('3,195')
      await page.locator('.control-bar input[type=range]').first().fill('15000')
      await expectInSight(page.locator('.your-turn > .lesson-happened'))
    })

    const lessons = combinations(LESSONS, LANGUAGES).filter(([, one]) => one === language)
    for (const [{ name, load }] of lessons)
      test(`"${name}" is answered with the picture in view, and no result moves it`, async ({ page }) => {
        const [{ questions }, texts] = await load()
        const t = await loadMessages(language)
        const stage = page.locator('main')
        const prime = page.locator('.lesson-foot .prime')
        const tapPrime = tapperOf(prime)
        const scene = page.locator('.lesson-scene')
        const heading = page.locator('.lesson-place > h2')
        const inputs = page.locator(INPUTS)
        const skip = page.locator('.lesson-foot:has([role=status]) .quiet')
        const result = page.locator('.lesson-happened')
        await watchCanvasTexts(page)
        await page.goto(`/?lesson=${name}`)
        await waitForTypeface(page)
        for (const [at, question] of questions.entries()) {
          const { form } = question
          const text = texts[language].questions[at]
          await expect(scene).toHaveText(text.scene)
          await expect(page.locator('.page')).not.toHaveAttribute('data-preparing')
          await expectInSight(stage.or(scene).or(prime))
          const box = await stage.boundingBox()
          expect(box?.height).toBeGreaterThan(300)

          await tapPrime()
          await expect(heading).toHaveText(text.question)
          await expectInSight(heading.or(inputs).or(prime))
          for (const input of form.kind === 'order' ? await inputs.all() : [inputs.last()]) await input.tap()
          expect(await stage.boundingBox(), 'while answering').toEqual(box)

          await tapPrime()
          await expect(skip.or(result)).toBeVisible()
          // A short run may have ended already.
          await skip.evaluateAll(([button]: HTMLElement[]) => button?.click())
          await result.waitFor()
          await expect(result).toHaveText(fillFigures(text.happened, outcomeOf(question).figures, t))
          await expectInSight(result.or(page.locator('.lesson-reply')).or(prime))
          expect(await stage.boundingBox(), 'with the result').toEqual(box)
          await expect.poll(() => illegibleTexts(page)).toEqual([])

          await tapPrime()
          await expectInSight(stage.or(page.locator(BOTH_ANSWERS)).or(page.locator('.lesson-why h3')))
          await expect(page.locator('.lesson-why')).toContainText(text.why)
          expect(await stage.boundingBox(), 'with the explanation').toEqual(box)
          if (at < questions.length - 1) await tapPrime()
        }
      })
  })

test.describe('at 1366×650', () => {
  test.use({ viewport: { width: 1366, height: 650 } })

  for (const [{ name, load }, language] of combinations(LESSONS, LANGUAGES))
    test(`"${name}" keeps both answers above the whole explanation in ${language}`, async ({ page }) => {
      const [{ questions }] = await load()
      const prime = page.locator('.lesson-foot .prime')
      const skip = page.locator('.lesson-foot:has([role=status]) .quiet')
      const result = page.locator('.lesson-happened')
      await page.goto(`/?lesson=${name}&locale=${language}`)
      await waitForTypeface(page)
      for (const [at, { form }] of questions.entries()) {
        if (at > 0) await prime.click()
        await page.locator('.lesson-scene').waitFor()
        await expect(page.locator('.transport button:disabled:visible')).toHaveCount(0)
        const inputs = page.locator(INPUTS)
        for (const input of form.kind === 'order' ? await inputs.all() : [inputs.last()]) await input.click()
        await prime.click()
        await expect(skip.or(result)).toBeVisible()
        await skip.evaluateAll(([button]: HTMLElement[]) => button?.click())
        await result.waitFor()
        await prime.click()
        await expectInSight(page.locator(`${BOTH_ANSWERS}, .lesson-why h3, .lesson-why h3 + p`))
      }
    })
})
