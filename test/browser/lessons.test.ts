import { URL_DEBOUNCE_MS } from '../../src/app/browser/url-sync.ts'
import type { Answer, Question } from '../../src/features/course/lesson.ts'
import { fillFigures, type QuestionText } from '../../src/features/course/lesson-text.ts'
import { LESSONS } from '../../src/features/course/registry.ts'
import { loadMessages } from '../../src/locales/index.ts'
import { scenarioOf } from '../support/play.ts'
import { atNight } from '../support/sample.ts'
import { violations } from './axe.ts'
import { showPractice, showView, switchToChinese, tapAgain } from './controls.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'
import { waitForFrames } from './frames.ts'
import { outcomeOf } from './lesson-outcome.ts'

const PRIME = '.lesson-foot .prime'
const SKIP = '.lesson-foot:has([role=status]) .quiet'

/** Tabs to an element and presses a key on it. */
async function reach(page: Page, selector: string, ...keys: readonly string[]): Promise<void> {
  await expect(page.locator(selector).first()).toBeEnabled({ timeout: 30_000 })
  const isThere = () => page.evaluate((wanted) => document.activeElement?.matches(wanted) ?? false, selector)
  for (let presses = 0; !(await isThere()); presses++) {
    expect(presses, `${selector} is in reach of the Tab key`).toBeLessThan(40)
    await page.keyboard.press('Tab')
  }
  for (const key of keys) await page.keyboard.press(key)
}

/** Enters a prediction by keyboard or by touch. Sliders and drawings get an arbitrary value. */
async function guess(page: Page, { form }: Question, answer: Answer, byTouch: boolean): Promise<void> {
  const press = async (selector: string, at: number): Promise<void> => {
    const one = page.locator(selector).nth(at)
    if (byTouch) return one.tap()
    // After a click, keys go to the page until Tab is pressed.
    await reach(page, selector)
    await one.focus()
    await page.keyboard.press('Space')
  }
  const point = async (selector: string): Promise<void> => {
    const box = await page.locator(selector).boundingBox()
    if (box === null) throw new Error(`there is no ${selector}`)
    await page.touchscreen.tap(box.x + box.width * 0.7, box.y + box.height * 0.5)
  }
  const [first = 0] = answer
  if (form.kind === 'choice') await press('.choice-guess input', first)
  else if (form.kind === 'nodes') await press('.nodes-guess button', first)
  else if (form.kind === 'order') for (const event of answer) await press('.order-guess button', event)
  else if (byTouch) await point(form.kind === 'curve' ? '.drawing' : '.number-guess input')
  else if (form.kind === 'curve') await reach(page, '.drawing', ...Array(6).fill('ArrowRight'), 'ArrowUp')
  else await reach(page, '.number-guess input', 'ArrowLeft')
}

/** Skips to the answer, unless the run has already reached it. */
async function skipRun(page: Page): Promise<void> {
  const answered = page.locator('.lesson h2.past')
  await expect(page.locator(SKIP).or(answered)).toBeVisible()
  await page.evaluate((skip) => document.querySelector<HTMLElement>(skip)?.focus(), SKIP)
  await page.keyboard.press('Enter')
  await expect(answered).toBeVisible({ timeout: 60_000 })
}

/** Returns a wrong answer, if the question can have one. */
function wrongFor({ form }: Question, answer: Answer): Answer {
  const [first = 0] = answer
  if (form.kind === 'choice') return [(first + 1) % form.choices]
  if (form.kind === 'order') return [...answer].reverse()
  return form.kind === 'nodes' ? [first === 0 ? 1 : 0] : answer
}

test('a new user reaches the first answer in three clicks, and then gets their run back @smoke', async ({
  page,
}) => {
  await openPage(page)
  await call(page, 'step', 3)
  const digest = await call(page, 'digest')
  await page.locator('.first-lesson').click()
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeHidden()
  await page.locator('.number-guess input').click()
  await page.locator(PRIME).click()
  const answer = page.locator('.lesson-happened')
  await expect(answer).toBeVisible({ timeout: 30_000 })
  const { round } = await call(page, 'state')
  expect(round).toBeGreaterThan(2)
  await expect(answer).toHaveText(`All 8 nodes knew it after ${round} rounds.`)
  const { timestamps } = await call(page, 'frame')
  expect(timestamps.map((row) => row[0]).filter((stamp) => stamp === null)).toEqual([])
  await page.getByRole('button', { name: 'Leave the lesson' }).click()
  await expect.poll(() => call(page, 'digest')).toBe(digest)
  await expect(page.locator('.branches-button')).toHaveCount(0)
})

type Play = readonly [input: 'keys' | 'touch', guess: 'right' | 'wrong' | 'none']

/** How each question of these lessons is answered. Together they cover every form of guess. */
const PLAYED: Readonly<Record<string, readonly Play[]>> = {
  rumour: [
    ['keys', 'right'],
    ['keys', 'wrong'],
  ],
  noticing: [
    ['keys', 'none'],
    ['touch', 'right'],
    ['keys', 'wrong'],
  ],
  suspicion: [
    ['touch', 'right'],
    ['keys', 'wrong'],
  ],
  clock: [
    ['touch', 'right'],
    ['touch', 'wrong'],
  ],
}

// phone-lessons.test.ts checks the same texts of every lesson.
for (const { name, load } of atNight(LESSONS.filter(({ name }) => !(name in PLAYED))))
  test(`the lesson "${name}" asks its questions and reports the run's outcomes`, async ({ page }) => {
    const [{ questions }, texts] = await load()
    const words = await loadMessages('en')
    await openPage(page, `/?lesson=${name}`)
    for (const [number, question] of questions.entries()) {
      const said = texts.en.questions[number] as QuestionText
      await expect(page.locator('.lesson-place > h2')).toHaveText(said.question)
      await page.locator('.lesson-foot .quiet').click()
      await skipRun(page)
      await expect(page.locator('.lesson-happened')).toHaveText(
        fillFigures(said.happened, outcomeOf(question).figures, words),
      )
      await page.locator(PRIME).click()
      await expect(page.locator('.lesson-why')).toContainText(said.why)
      await page.locator(PRIME).click()
    }
  })

test.describe('a lesson', () => {
  test.use({ hasTouch: true })

  for (const [input, press] of [
    ['mouse', 'click'],
    ['touch', 'tap'],
  ] as const)
    test(`skips to the end of its run by ${input}`, async ({ page }) => {
      // Every frame gets the same time, so the run cannot reach its end by playing.
      await page.addInitScript(() => {
        const request = requestAnimationFrame
        window.requestAnimationFrame = (callback) => request(() => callback(0))
      })
      await openPage(page, '/?lesson=clock')
      await page.locator('.lesson-foot .quiet')[press]()
      const skip = page.getByRole('button', { name: 'Skip to the end' })
      await expect.poll(async () => (await call(page, 'state')).playing).toBe(true)
      const { tick } = await call(page, 'state')
      await waitForFrames(page, 20)
      expect(await call(page, 'state'), 'the run is paused').toMatchObject({ tick })
      const button = await skip.elementHandle()
      await skip[press]()
      await expect(page.locator('.lesson-happened')).toBeVisible({ timeout: 30_000 })
      expect((await call(page, 'state')).tick).toBeGreaterThan(tick)
      expect(
        await button?.evaluate((element) => element.isConnected),
        'the button disappears instead of becoming the one that leaves the answer',
      ).toBe(false)
    })

  for (const { name, load } of LESSONS.filter(({ name }) => name in PLAYED))
    test(`"${name}" can be completed in both languages, and reports the run's outcomes`, async ({ page }) => {
      test.setTimeout(240_000)
      const [{ questions, finalPicture, practice }, texts] = await load()
      await openPage(page, `/?lesson=${name}`)
      for (const [number, question] of questions.entries()) {
        // The later questions are asked in Chinese.
        const language = number === 0 ? 'en' : 'zh'
        const [input, kind] = PLAYED[name]?.[number] ?? ['keys', 'none']
        const byTouch = input === 'touch'
        const said = texts[language].questions[number] as QuestionText
        if (number === 1) await switchToChinese(page)
        await expect(page.locator('.lesson-place > h2')).toHaveText(said.question)
        await expect(page.locator('.lesson input, .lesson button').first()).toBeEnabled()
        if (number === 0)
          await expect
            .poll(() => violations(page), { message: 'during the question', timeout: 30_000 })
            .toEqual([])
        const { answer, figures } = outcomeOf(question)
        const go = (selector: string) =>
          byTouch ? tapAgain(page.locator(selector)) : reach(page, selector, 'Enter')
        if (kind !== 'none')
          await guess(page, question, kind === 'right' ? answer : wrongFor(question, answer), byTouch)
        await go(kind !== 'none' ? PRIME : '.lesson-foot .quiet')
        await skipRun(page)
        const words = await loadMessages(language)
        await expect(page.locator('.lesson-happened')).toHaveText(fillFigures(said.happened, figures, words))
        if (question.form.kind === 'choice' && kind === 'wrong')
          await expect(
            page.getByText(said.choices?.[wrongFor(question, answer)[0] ?? 0]?.reply ?? ''),
          ).toBeVisible()
        await go(PRIME)
        await expect(page.locator('.lesson-why')).toContainText(said.why)
        if (number === 0) expect(await violations(page), 'during the explanation').toEqual([])
        await go(PRIME)
      }
      await expect(page.locator('.page')).not.toHaveAttribute('data-preparing')
      expect(await violations(page), 'in the closing exercise').toEqual([])
      if (!practice.isOptional) await reach(page, '.lesson-foot .quiet', 'Enter')
      await expect(page.locator('.lesson-done')).toBeVisible()
      await expect(page.locator('.lesson-why')).toContainText(texts.zh.notes?.aim ?? 'no aim')
      await expect(page.getByRole('button', { name: '下一课' })).toBeVisible()
      const pictured = questions.at(finalPicture?.question ?? -1) as Question
      await expect
        .poll(() => call(page, 'state'), 'the picture that shows the lesson’s point returns')
        .toMatchObject({ tick: outcomeOf(pictured).tick })
      const { nodes, seed } = scenarioOf(pictured.scenario)
      await expect(page.locator('.chip')).toHaveText(new RegExp(`\\D${nodes} 个节点.* ${seed}$`))
    })
})

test('a lesson shows no picture until it has the one that its text describes', async ({ page }) => {
  let letIn = (): void => undefined
  const isLetIn = new Promise<void>((resolve) => {
    letIn = resolve
  })
  await page.route('**/*.worker-*.js', (route) => isLetIn.then(() => route.continue()))
  await page.goto('/?lesson=rumour')
  await expect(page.locator('.lesson h2')).toBeVisible()
  await expect(page.locator('.captioned')).toHaveCSS('opacity', '0')
  letIn()
  await expect(page.locator('.captioned')).toHaveCSS('opacity', '1')
  await expect(page.locator('.graph-text').getByText('started it')).toHaveCount(1)
})

test('a step by message in a lesson shows the whole merge in the panel', async ({ page }) => {
  await openPage(page, '/?lesson=patience&at=3-ask')
  await expect(page.locator('.your-turn')).toBeVisible()
  await expect(page.locator('.page')).not.toHaveAttribute('data-preparing')
  await showView(page, 'graph')
  // The steps keep to the killed node, which merges nothing.
  await page.getByRole('button', { name: 'Next step' }).click()
  await page.getByRole('checkbox', { name: 'only n3' }).click()
  // The captions of the first three steps are about verdicts.
  for (let step = 0; step < 4; step++) await page.getByRole('button', { name: 'Next step' }).click()
  await expect(page.locator('.caption-words').first()).toContainText('newer entr')
  await expect(page.locator('.lesson .merge-table')).toBeInViewport()
})

test('a question is printed from the notes for lecturers', async ({ page }) => {
  await page.addInitScript(() => {
    window.print = () => {
      document.body.dataset.printed = `${document.querySelectorAll('.graph-node').length} nodes`
    }
  })
  await page.goto('/?page=lessons&at=teach')
  const print = page.getByRole('button', { name: 'Print a worksheet' })
  await print.nth(1).click()
  await expect(page.locator('body')).toHaveAttribute('data-printed', '64 nodes')
  await expect(print).toHaveCount(0)
})

const FORMS = [
  { form: 'number', address: '/?lesson=rumour&at=1-reveal' },
  { form: 'curve', address: '/?lesson=rumour&at=2-reveal' },
]

for (const { form, address } of FORMS)
  test(`the layout does not shift when more runs arrive after a guess of the form "${form}"`, async ({
    page,
  }) => {
    let letIn = (): void => undefined
    const isLetIn = new Promise<void>((resolve) => {
      letIn = resolve
    })
    await page.route('**/trial.worker-*.js', async (route) => {
      await isLetIn
      await route.continue()
    })
    await openPage(page, address)
    await expect(page.locator('.lesson-happened')).toBeVisible({ timeout: 30_000 })
    // Line breaks depend on the width, so the lesson is measured at many widths.
    const heights = () =>
      page.locator('.lesson-place').evaluate((place) =>
        Array.from({ length: 60 }, (_, by) => {
          place.style.width = `${260 + 3 * by}px`
          const { height } = place.getBoundingClientRect()
          place.style.width = ''
          return height
        }),
      )
    const others = page.locator('.number-scale .other, .curve-guess .faint')
    await expect(others).toHaveCount(0)
    const before = await heights()
    letIn()
    await expect.poll(() => others.count(), { timeout: 30_000 }).toBeGreaterThan(9)
    expect(await heights()).toEqual(before)
  })

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, locale: 'zh-CN' })

  test('a curve is drawn with a finger, and the run draws over it', async ({ page }) => {
    await page.goto('/?lesson=rumour&at=2-ask')
    await page.locator(PRIME).tap()
    const field = page.locator('.drawing')
    await field.scrollIntoViewIfNeeded()
    const box = await field.boundingBox()
    if (box === null) throw new Error('there is nothing to draw on')
    await page.touchscreen.tap(box.x + box.width * 0.6, box.y + box.height * 0.3)
    await expect(page.locator('.guess')).toBeVisible()
    await page.locator(PRIME).tap()
    await skipRun(page)
    await expect(page.locator('.lesson-happened')).toHaveText(/^\d+\u00a0轮后，64\u00a0个节点全都知道了。$/, {
      timeout: 30_000,
    })
    await expect(page.locator('.measured')).toBeVisible()
    const wide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)
    expect(wide).toBeLessThanOrEqual(0)
    expect(await violations(page)).toEqual([])
  })
})

test('in a presentation a clicker drives the lesson, and the answer stays hidden until requested', async ({
  page,
}) => {
  await openPage(page, '/?lesson=watchman')
  await expect(page.locator('.lesson h2')).toBeVisible()
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('p')
  await expect(page.locator('.lesson-hands'), 'arrows lead a lesson only when presented').toBeVisible()
  for (const selector of ['.lesson-foot [role=status]', '.lesson-foot p:not([role])', '.lesson-happened']) {
    await page.keyboard.press('PageDown')
    await expect(page.locator(selector)).toBeVisible({ timeout: 60_000 })
    const isAsked = selector === '.lesson-foot p:not([role])'
    // The timeline must not give away the answer. A presented question has none, so look outside the presentation.
    await expect(page.locator('.timeline')).toBeHidden()
    await page.keyboard.press('p')
    await expect(page.locator('.timeline')).toBeVisible()
    const marks = page.locator('.timeline-mark')
    await expect(page.locator('.marks')).toHaveCSS('visibility', isAsked ? 'hidden' : 'visible')
    if (isAsked) {
      await expect(marks.first()).toBeAttached()
      await expect(marks.filter({ visible: true })).toHaveCount(0)
    } else if (selector === '.lesson-happened') await expect(marks.first()).toBeVisible()
    await page.keyboard.press('p')
  }
  const { tick } = await call(page, 'state')
  await page.keyboard.press('PageDown')
  await expect(page.locator('.lesson-why')).toBeVisible()
  expect(await call(page, 'state'), 'the clicker advances only the lesson').toMatchObject({ tick })
  await page.keyboard.press('PageDown')
  await expect(page.locator('.lesson-hands')).toBeVisible()
  await expect(page.locator('.share'), 'still in presentation mode').toBeHidden()
})

test('a lesson loads from a file and leads to a challenge, which is graded by the run', async ({ page }) => {
  // By now the previous run's URL would have been written, had the lesson not taken over.
  await page.route('**/assets/lessons-*.js', async (route) => {
    await page.clock.runFor(2 * URL_DEBOUNCE_MS)
    await route.continue()
  })
  await page.clock.install()
  await openPage(page)
  const lesson = {
    version: 1,
    title: 'A failure',
    questions: [
      {
        scenario: { nodes: 4, actions: [{ at: 100, kind: 'kill', node: 2 }] },
        asked: 101,
        answered: { news: 'all-noticed', node: 2 },
        question: 'Will all notice it?',
        form: { kind: 'choice', answers: ['Yes', 'No'], right: 0 },
      },
    ],
  }
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  const files = page.locator('input[type=file]')
  await files.waitFor({ state: 'attached' })
  await call(page, 'step', 3)
  const digest = await call(page, 'digest')
  await files.setInputFiles({
    name: 'lesson.json',
    mimeType: 'application/json',
    buffer: Buffer.from(JSON.stringify(lesson)),
  })
  await expect(page.locator('.lesson h2')).toHaveText('Will all notice it?')
  await page.getByText('Yes', { exact: true }).click()
  await page.locator(PRIME).click()
  await skipRun(page)
  await page.getByRole('button', { name: 'Continue' }).click({ timeout: 30_000 })
  await page.getByRole('button', { name: 'Finish' }).click()
  await page.getByRole('button', { name: 'Next lesson' }).waitFor()

  await showPractice(page)
  await page.getByRole('link', { name: 'One slow node' }).click()
  await expect(page.getByRole('heading', { name: 'One slow node' })).toBeVisible()
  await expect(page.locator('.chip'), 'its run has begun').toContainText('SWIM')
  await expect.poll(async () => (await call(page, 'state')).tick).toBe(1000)
  await call(page, 'act', { kind: 'latency', to: '3', minTicks: 100, maxTicks: 100 })
  await call(page, 'step', 20)
  const standing = page.locator('.lesson-place > [aria-live]')
  await expect(standing).toHaveText(/^Reached in round \d+, with 1 action\.$/, { timeout: 30_000 })
  const [, round] = /round (\d+)/.exec((await standing.textContent()) ?? '') ?? []
  await expect(page.getByRole('button', { name: `Goal: ${round}` })).toBeVisible()
  await expect(page.getByText(/5 without Lifeguard\. With it, [0-4],/)).toBeVisible()
  await expect(page.locator('.page'), 'the evidence compares it with Lifeguard').toHaveAttribute(
    'data-comparing',
  )
  await expect(page.locator('.compare-pair > section').first()).toHaveAccessibleName(/without Lifeguard/)
  await page.getByRole('button', { name: 'Leave the challenge' }).click()
  await expect.poll(() => call(page, 'digest'), 'the original run is restored').toBe(digest)
})

// test/features/course/page/question-card.test.tsx checks the verdicts and the replies.
for (const [lesson, said] of [
  ['cost', '32'],
  ['rumour', '7'],
])
  test(`in "${lesson}", a number that is just too high is marked clear of the answer`, async ({ page }) => {
    await page.goto(`/?lesson=${lesson}`)
    await page.getByRole('slider', { name: 'Your prediction' }).fill(said)
    await page.locator(PRIME).click()
    await skipRun(page)
    await expect(page.locator('.guessed-number')).toContainText(`You said ${said} `)
    const truth = await page.locator('.truth-mark').boundingBox()
    const guessed = await page.locator('.guess-mark').boundingBox()
    expect(guessed?.x).toBeGreaterThan((truth?.x ?? 0) + (truth?.width ?? 0))
  })

test('a wrong order marks the misplaced events, and names the first mistake', async ({ page }) => {
  const [{ questions }, { en }] = await LESSONS.find(({ name }) => name === 'suspicion').load()
  const [first, second, third, ...rest] = outcomeOf(questions[0]).answer
  const { events } = en.questions[0]
  await page.goto('/?lesson=suspicion')
  for (const event of [first, third, second, ...rest])
    await page.locator('.order-guess button').nth(event).click()
  await page.locator(PRIME).click()
  await skipRun(page)
  await expect(page.locator('.order-guess em')).toHaveText([
    'you: 1',
    '✗ you: 3',
    '✗ you: 2',
    'you: 4',
    'you: 5',
  ])
  await expect(page.locator('.lesson-reply')).toHaveText(
    `In fact, “${events[second]}” comes before “${events[third]}”.`,
  )
})

test('a question in which chance plays no part mentions neither seeds nor other runs', async ({ page }) => {
  await page.goto('/?lesson=cost&at=1-reveal')
  await expect(page.locator('.truth-mark')).toBeVisible({ timeout: 30_000 })
  await expect(page.locator('.lesson-others')).toHaveCount(0)
  await expect(page.locator('.chip .summary')).toBeHidden()
})

test('a second run ends beside the first, on one scale, and a phone switches between them', async ({
  page,
}) => {
  await page.goto('/?lesson=patience&at=2-reveal')
  const charts = page.locator('.compare-pair .spread-part:first-child')
  await expect(charts).toContainText(['wrongly stale: 10%', 'wrongly stale: 53%'], { timeout: 60_000 })
  const ticksOf = (side: number) => charts.nth(side).locator('.tick').allTextContents()
  await expect(async () => expect(await ticksOf(0)).toEqual(await ticksOf(1))).toPass()
  expect(await violations(page)).toEqual([])

  await page.setViewportSize({ width: 390, height: 664 })
  await expect(charts.first()).toBeHidden()
  await page.getByRole('button', { name: 'Nodes: 10' }).click()
  await expect(charts.first()).toBeInViewport({ ratio: 0.99 })
  await expect(charts.last()).toBeHidden()
})

for (const [address, where] of [
  ['patience&at=1-why', 'beside a share'],
  ['learning&at=3-ask', 'beside a chart’s counts'],
])
  test(`the panel does not count false positives ${where}`, async ({ page }) => {
    await page.goto(`/?lesson=${address}`)
    await expect(page.locator('.page[data-step=practice]')).not.toHaveAttribute('data-preparing')
    await expect(page.locator('.trade-off')).toBeAttached()
    await expect(page.locator('.trade-off')).toBeHidden()
  })
