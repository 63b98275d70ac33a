import type { Locator } from '@playwright/test'
import { LESSONS } from '../../src/features/course/registry.ts'
import { combinations } from '../support/sample.ts'
import { violations } from './axe.ts'
import { skipToAnswer } from './controls.ts'
import { call, expect, test } from './fixture.ts'

test('the course shows stored progress, and a term leads to the glossary and back', async ({ page }) => {
  await page.addInitScript(() =>
    localStorage.setItem('gossip-playground-lessons', '["rumour","challenge-buried","no-such-lesson"]'),
  )
  await page.goto('/?page=lessons')
  await expect(page.locator('.course-lesson')).toHaveCount(LESSONS.length)
  await expect(page.locator('.course-next')).toContainText(`1 of ${LESSONS.length} done1.2 Push and pull`)
  await expect(page.locator('.course-lesson a:has(.course-done)')).toContainText([
    '1.1',
    'A timestamp that stands still',
  ])
  const practice = page.getByRole('link', { name: /^Terms and practice · 1 of \d+ done$/ })
  await practice.click()
  await expect(page.getByRole('heading', { name: '2. Heartbeats and timeouts' })).toBeFocused()
  await expect(page.locator('.course-done')).toHaveCount(1)
  expect(await violations(page)).toEqual([])
  await expect(page.getByRole('link', { name: /^A timestamp that stands still\s*done$/ })).toBeVisible()
  await page.getByRole('link', { name: 'clock skew', exact: true }).click()
  const entry = page.locator('.course-glossary .wanted')
  await expect(entry).toContainText('The difference between two nodes’ clocks')
  await expect(entry).toBeFocused()
  expect(await violations(page)).toEqual([])
  await page.goBack()
  await expect(page.getByRole('heading', { name: '2.7 Clock skew' })).toBeInViewport()
  await page.goBack()
  await expect(practice).toBeInViewport()
})

test('on a phone a lesson shows its lists, is resumed, and has Kill in sight', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 720 })
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.goto('/?lesson=clock')
  await expect(page.locator('.lesson-scene')).toBeVisible()
  await expect(page.locator('.page'), 'the lesson’s run is loading').not.toHaveAttribute('data-preparing')
  // The selection is cleared once that run has started.
  await expect(async () => {
    await page.locator('.graph-node[data-node="1"]').click()
    await expect(page.getByRole('table', { name: /^what n1 believes/ })).toBeVisible({ timeout: 2000 })
  }).toPass()
  await expect(page.locator('.stage-caption'), 'it could give the answer away').toBeHidden()
  await expect(page.locator('.break-button')).toBeHidden()
  await page.getByRole('button', { name: 'Run without a prediction' }).click()
  await skipToAnswer(page)
  await expect(page.locator('.stage-caption')).toBeVisible()

  await page.getByRole('link', { name: 'Lessons' }).click()
  await expect(page.locator('.course-lesson', { hasText: '1 of 2 answered' })).toContainText('2.7')
  await page.getByRole('link', { name: /^2.7 Clock skew/ }).click()
  await expect(page.getByRole('list', { name: 'Question 2 of 2' })).toBeVisible()

  await page.goto('/?lesson=clock&at=3-ask')
  await expect(page.locator('.chip'), 'the closing exercise has loaded').toContainText('heartbeat')
  const slider = page.getByRole('slider', { name: 'Position in the run' })
  await slider.click()
  await expect(slider).toHaveAttribute('aria-valuetext', /^round [1-9]/)
  const text = await page.locator('.your-turn > p').boundingBox()
  expect((text?.y ?? Number.NaN) + (text?.height ?? 0), 'its instructions are in sight').toBeLessThanOrEqual(
    (await page.locator('footer').boundingBox())?.y ?? 0,
  )

  await page.goto('/?lesson=challenge-buried')
  await expect(page.locator('.chip'), 'the challenge has loaded').toContainText('push ·')
  await expect(page.locator('.position')).toContainText('round 20')
  await page.locator('.graph-node[data-node="3"]').click()
  const kill = await page.getByRole('button', { name: 'Kill n3' }).boundingBox()
  const controls = await page.locator('footer').boundingBox()
  expect((kill?.y ?? Number.NaN) + (kill?.height ?? 0)).toBeLessThanOrEqual(controls?.y ?? 0)

  // On a tablet the controls share their width with the lesson.
  await page.setViewportSize({ width: 820, height: 1100 })
  await expect.poll(async () => (await slider.boundingBox())?.width).toBeGreaterThan(360)
  expect(await page.locator('footer').evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0)
})

test.describe('on a phone', () => {
  test.use({
    viewport: { width: 390, height: 844 },
    reducedMotion: 'reduce',
    permissions: ['clipboard-read', 'clipboard-write'],
  })

  /** Waits until the element's lower edge is on the screen, with nothing over it. */
  const expectInSight = (locator: Locator): Promise<void> =>
    expect
      .poll(() =>
        locator.evaluate((element) => {
          const { x, width, bottom } = element.getBoundingClientRect()
          return element.contains(document.elementFromPoint(x + width / 2, bottom - 2))
        }),
      )
      .toBe(true)

  test('the scene leads to the choices, and an answer is replied to and outlasts a break', async ({
    page,
  }) => {
    await page.goto('/?lesson=noticing')
    await expectInSight(page.locator('.lesson-scene'))
    expect(await violations(page)).toEqual([])
    await page.getByRole('button', { name: 'Continue' }).click()
    await expect(page.locator('.lesson h2')).toBeFocused()
    await expectInSight(page.locator('.choice-answer').last())
    expect(await violations(page)).toEqual([])
    await page.getByRole('radio').first().check()
    await page.getByRole('button', { name: 'Run it' }).click()
    await skipToAnswer(page)
    const result = await page.locator('.lesson-happened').textContent()
    await expectInSight(page.locator('.lesson-reply'))

    await page.goto('/?page=lessons')
    await expect(page.locator('.course-next')).toContainText('Continue · 1 of 3 answered2.1')
    await page.locator('.course-next').click()
    await expect(page.getByRole('list', { name: 'Question 2 of 3' })).toBeVisible()
    await page.goto('/?lesson=noticing&at=4-ask')
    await page.getByRole('button', { name: 'Copy my answers' }).click()
    const copied = await page.evaluate(() => navigator.clipboard.readText())
    expect(copied).toContain(`You said One node detects it and tells the others.\n${result}`)
    expect(copied).toContain('No answer is recorded.')
    expect(copied).not.toContain('You made no prediction.')
  })

  test('the feedback on an exercise and on a failed challenge comes into view', async ({ page }) => {
    await page.goto('/?lesson=exercise-merge&at=7')
    await page.getByLabel('n1’s time').fill('1')
    await page.getByRole('button', { name: 'Check' }).click()
    await expectInSight(page.locator('.blank-feedback').last())

    await page.goto('/?lesson=challenge-last')
    await expect(page.locator('.chip'), 'the challenge has loaded').toContainText('seed 999')
    await call(page, 'seek', 190)
    await page.getByRole('button', { name: 'Play', exact: true }).click()
    const goTo = page.getByRole('button', { name: 'Go to that moment' })
    await expect(goTo).toBeVisible({ timeout: 30_000 })
    await expectInSight(goTo)
  })
})

test('on a phone in landscape a lesson’s controls fit, and a timeline that shows is usable', async ({
  page,
}) => {
  await page.goto('/?lesson=noticing')
  await page.getByRole('button', { name: 'Run without a prediction' }).click()
  await skipToAnswer(page)
  for (const width of [740, 844, 932, 1080]) {
    await page.setViewportSize({ width, height: 390 })
    const overflow = () => page.locator('footer').evaluate((one) => one.scrollWidth - one.clientWidth)
    await expect.poll(overflow, `at ${width} px`).toBe(0)
    await expect(page.getByRole('button', { name: 'Next round' })).toBeInViewport({ ratio: 1 })
    const timeline = await page.locator('.timeline-place').boundingBox()
    if (timeline) expect(timeline.width, `at ${width} px`).toBeGreaterThan(120)
  }
  await expect(page.locator('.timeline-place'), 'the widest screen has a timeline').toBeVisible()
})

test('a lecturer finds the notes and a plan, prints them, and opens a question', async ({ page }) => {
  await page.goto('/?page=lessons')
  await page.getByRole('link', { name: 'For lecturers' }).click()
  await expect(page.locator('.course-notes')).toHaveCount(LESSONS.length)
  expect(await violations(page)).toEqual([])
  const lecture = page.getByRole('link', { name: /^Lecture plan/ })
  await page.emulateMedia({ media: 'print' })
  await expect(lecture).toBeHidden()
  await expect(page.locator('.course-notes').last()).toBeVisible()
  await page.emulateMedia({ media: 'screen' })
  await lecture.click()
  await expect(page.locator('.course-plan li').last()).toContainText('47–50 min')
  expect(await violations(page)).toEqual([])
  await page.getByRole('link', { name: '2.1 Detecting a failure, question 3' }).click()
  await expect(page.locator('.lesson h2')).toHaveText('Who will mark n5 stale?')
  await page.goBack()
  await page.getByRole('link', { name: 'Open all questions as a playlist' }).click()
  await expect(page.getByRole('list', { name: /^Question 1 of \d\d$/ })).toBeVisible()
})

test('every page of the course fits a narrow phone, in both languages', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 640 })
  const pages = {
    beyond: '.course-lesson',
    practice: '.course-practice',
    teach: '.course-notes',
    lab: '.course-plan',
    glossary: '.course-glossary',
  }
  for (const [[at, content], locale] of combinations(Object.entries(pages), ['en', 'zh'])) {
    await page.goto(`/?page=lessons&at=${at}&locale=${locale}`)
    await expect(page.locator(content).first()).toBeVisible()
    const overflow = await page.locator('.content-page').evaluate((main) => main.scrollWidth - innerWidth)
    expect(overflow, `${at} in ${locale}`).toBeLessThanOrEqual(0)
  }
})
