import { showPractice } from './controls.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'

test.use({ permissions: ['clipboard-read', 'clipboard-write'] })

const button = (page: Page, name: string) => page.locator('.lesson').getByRole('button', { name })

async function openExercise(page: Page, lesson: string, step: number): Promise<void> {
  await openPage(page, `/?lesson=${lesson}&at=${step}-ask`)
  await expect(page.getByRole('heading', { name: 'Your turn' })).toBeVisible()
  await expect(page.locator('.page')).not.toHaveAttribute('data-preparing')
}

/** Lets the page find what an earlier release has stored. A reload keeps what the page has made of it. */
async function storeEarlier(page: Page, name: string, value: object): Promise<void> {
  await page.addInitScript(
    ([key, text]) => {
      if (localStorage.getItem(key) === null) localStorage.setItem(key, text)
    },
    [`gossip-playground-${name}`, JSON.stringify(value)] as const,
  )
}

async function copyAnswers(page: Page): Promise<string> {
  // Finish runs the last question for its picture. Its result changes the text, which then is no longer "Copied".
  await expect(page.locator('.page')).not.toHaveAttribute('data-preparing')
  await button(page, 'Copy my answers').click()
  await expect(button(page, 'Copied')).toBeVisible()
  return page.evaluate(() => navigator.clipboard.readText())
}

test('a skipped task is reported, and can still be done', async ({ page }) => {
  await openExercise(page, 'patience', 3)
  await expect(button(page, 'Finish')).toBeDisabled()
  await button(page, 'Skip the task').click()
  await expect(page.locator('.lesson-result')).toHaveText('You skipped the task in “Your turn”.')
  expect(await copyAnswers(page)).toMatch(/You skipped the task in “Your turn”\.$/)

  for (const name of ['‹ Back', '‹ Back', 'Continue']) await button(page, name).click()
  const status = page.locator('.your-turn > [aria-live]')
  await expect(page.locator('.chip')).toContainText('20 nodes')
  await expect(page.locator('.page')).not.toHaveAttribute('data-preparing')
  // The task is done exactly when the figure beside the slider reads 0.
  const slider = page.getByRole('slider', { name: 'Timeout', exact: true })
  const [detection, falsePositives] = [0, 1].map((at) => page.locator('.trade-off .value').nth(at))
  do {
    await expect(status).toContainText('Not done yet')
    const before = await detection.innerText()
    await slider.fill(String(Number(await slider.inputValue()) + 1000))
    await expect(detection).not.toHaveText(before)
  } while ((await falsePositives.innerText()) !== '0')
  await expect(status).toHaveText('✓ You have done the task.')
  await button(page, 'Finish').click()
  await expect(page.locator('.lesson-result')).toHaveText('You have done the task.')
  expect(await copyAnswers(page)).toMatch(/You have done the task\.$/)
})

test('a long answer is kept whole, and only the right number finishes the lesson', async ({ page }) => {
  await openExercise(page, 'rumour', 3)
  const [field, text] = [page.getByRole('textbox', { name: 'Your answer' }), 'many rounds '.repeat(60)]
  await field.focus()
  await page.keyboard.insertText(text)
  await field.press('PageUp')
  await expect(field, 'PageUp stays in the field').toBeFocused()
  await expect(field).toHaveValue(text)

  await call(page, 'step', 10)
  for (const [answer, reply] of [
    ['500', 'too high'],
    ['many', 'one number'],
    ['10', 'Correct.'],
  ]) {
    await expect(button(page, 'Finish').or(page.locator('.lesson-model'))).toHaveCount(0)
    await field.fill(answer)
    await field.press('Enter')
    await expect(page.locator('.lesson-feedback')).toContainText(reply)
  }
  await expect(page.locator('.lesson-model')).toContainText('10 rounds')
  await button(page, 'Finish').click()
  await expect(page.locator('.lesson-done')).toBeVisible()
})

test('an answer is not marked before the run shows it, and stays marked after rewinding', async ({
  page,
}) => {
  await openExercise(page, 'sampling', 5)
  const feedback = page.locator('.lesson-feedback')
  await page.getByRole('radio', { name: 'Yes' }).check()
  await button(page, 'Check').click()
  await call(page, 'step', 31)
  await expect(feedback).toContainText('Press Play.')
  await expect(button(page, 'Finish')).toHaveCount(0)
  await call(page, 'step', 1)
  await expect(feedback).toContainText('Correct.')
  await call(page, 'seek', 0)
  await expect(button(page, 'Finish')).toBeEnabled()
})

test('a student who gives up on a wrong yes or no keeps it, and gets the right one', async ({ page }) => {
  await openExercise(page, 'clock', 3)
  await call(page, 'step', 40)
  await page.getByRole('radio', { name: 'Yes' }).check()
  await button(page, 'Check').click()
  await expect(page.locator('.lesson-feedback')).toContainText(/That is not right\..*Watch n3’s counter/)
  await button(page, 'Skip the task').click()
  await expect(page.locator('.lesson-result')).toHaveText('Your answer: Yes')
  await expect(page.locator('.lesson-model')).toContainText('No.')
})

test('a free answer is followed by the model answer', async ({ page }) => {
  await openExercise(page, 'topology', 3)
  await page.getByRole('textbox', { name: 'Your answer' }).fill('At the bridge')
  await expect(page.locator('.lesson-model')).toHaveCount(0)
  await button(page, 'Show the answer').click()
  await expect(page.locator('.lesson-model')).toContainText('It waits at n15')
  await expect(button(page, 'Finish')).toBeEnabled()
})

test('a yes or no that an earlier release stored as free text is kept, and finishes the lesson', async ({
  page,
}) => {
  await storeEarlier(page, 'answered-clock', { savedAt: 1, answers: [null, null], practice: 'I doubt it' })
  await openExercise(page, 'clock', 3)
  await expect(page.getByRole('textbox', { name: 'Your answer' })).toHaveValue('I doubt it')
  await expect(page.locator('.lesson').getByRole('radio')).toHaveCount(0)
  for (const name of ['Show the answer', 'Finish']) await button(page, name).click()
  await expect(page.locator('.lesson-result')).toHaveText('Your answer: I doubt it')
  expect(await copyAnswers(page)).toMatch(/I doubt it$/)
})

test('a skip outlasts a reload', async ({ page }) => {
  await openExercise(page, 'rumour', 3)
  await button(page, 'Skip the task').click()
  await openExercise(page, 'rumour', 3)
  expect(await copyAnswers(page)).toMatch(/You skipped the task in “Your turn”\.$/)
})

test('a task is done by the student’s actions', async ({ page }) => {
  await openExercise(page, 'watchman', 3)
  await call(page, 'step', 25)
  await expect(button(page, 'Finish')).toBeDisabled()
  await call(page, 'act', { kind: 'restart', node: 0 })
  await call(page, 'step', 1)
  await expect(button(page, 'Finish')).toBeEnabled()
  await expect(page.locator('.lesson-model')).toContainText('No node detects it.')
})

test('a written answer outlasts a reload, and is handed in', async ({ page }) => {
  await openExercise(page, 'rumour', 3)
  await expect(button(page, 'Check')).toBeDisabled()
  const field = page.getByRole('textbox', { name: 'Your answer' })
  await field.pressSequentially('9 rounds, perhaps')
  await page.reload()
  await expect(field).toHaveValue('9 rounds, perhaps')
  await expect(page.locator('.page')).not.toHaveAttribute('data-preparing')
  await call(page, 'step', 10)
  await button(page, 'Check').click()
  await button(page, 'Finish').click()
  await expect(page.locator('.lesson-result')).toHaveText('Your answer: 9 rounds, perhaps')
  expect(await copyAnswers(page)).toMatch(/Your answer: 9 rounds, perhaps$/)
})

test('a lesson that an earlier release stored as finished stays so, and is not called skipped', async ({
  page,
}) => {
  await storeEarlier(page, 'lessons', ['rumour'])
  await openExercise(page, 'rumour', 3)
  expect(await copyAnswers(page)).toMatch(/Your turn\n.*\nNo answer is recorded\.$/)
  await call(page, 'step', 10)
  await page.getByRole('textbox', { name: 'Your answer' }).fill('500')
  await button(page, 'Check').click()
  await expect(page.locator('.lesson-feedback')).toContainText('too high')
  await page.getByRole('link', { name: 'Lessons' }).click()
  await expect(page.locator('.course-lesson').first().locator('small').first()).toContainText('done')
})

test('an answer to an earlier version of a question is shown with the result, and copied', async ({
  page,
}) => {
  await storeEarlier(page, 'answered-learning', {
    savedAt: 1,
    answers: [null, { guess: [0], figures: null }],
  })
  const note = /earlier version of the question.*You said/s
  await page.goto('/?lesson=learning&at=2-reveal')
  await expect(page.locator('.lesson')).toContainText(note)
  await openExercise(page, 'learning', 3)
  expect(await copyAnswers(page)).toMatch(note)
})

test('the slider finds the pause, and the answer to the task before it is kept', async ({ page }) => {
  await storeEarlier(page, 'answered-pause', {
    savedAt: 1,
    answers: [null],
    practice: 'no',
    practiceVersion: 2,
  })
  await openExercise(page, 'pause', 2)
  await expect(button(page, 'Finish')).toBeDisabled()
  await page.getByRole('slider', { name: 'Pause' }).fill('6000')
  await expect(page.getByText('Move the slider back')).toBeVisible()
  await expect(button(page, 'Finish')).toBeDisabled()
  await page.getByRole('slider', { name: 'Pause' }).fill('3000')
  await button(page, 'Finish').click()
  expect(await copyAnswers(page)).toMatch(/You have done the task\.\n.*only 2 seconds.*\nYour answer: No$/)
})

test('a lesson leads on to its challenge, which a kill and a long pause solve', async ({ page }) => {
  await openPage(page, '/?lesson=zombies&at=2-why')
  for (const name of ['Continue', 'Outlast the tombstone']) await button(page, name).click()
  await expect(page.locator('.position b')).toHaveText('round 10')
  const card = page.getByRole('form', { name: 'Actions' })
  await card.getByLabel('Node').selectOption('n3')
  await card.getByRole('button', { name: 'Kill n3' }).click()
  await card.getByRole('radio', { name: 'Pause' }).check()
  await card.getByLabel('Duration').fill('30')
  await card.getByRole('button', { name: 'Pause process n1' }).click()
  await expect(card.getByRole('button', { name: /^Resume/ })).toBeVisible()
  await call(page, 'step', 28)
  await page.getByRole('button', { name: 'Play', exact: true }).click()
  await expect(page.locator('.page')).toHaveAttribute('data-view', 'space-time', { timeout: 30_000 })
  const [round] = (await page.locator('.lesson-happened').innerText()).match(/round \d+/)
  await expect(page.locator('.position b')).toHaveText(round)
  expect(await page.evaluate(() => localStorage.getItem('gossip-playground-lessons'))).toBe(
    '["zombies","challenge-undead"]',
  )
})

test('fault options do not carry over to the next challenge', async ({ page }) => {
  const clock = page.locator('.fault-list li', { hasText: /clock/i }).first()
  await openPage(page, '/?lesson=challenge-buried')
  await expect(page.locator('.position b')).toHaveText('round 20')
  await page.getByRole('button', { name: 'Break something' }).click()
  await clock.getByRole('button').last().click()
  const field = page.getByRole('dialog').locator('input').first()
  await field.fill('-6')
  await field.press('Enter')
  await expect(page.locator('.lesson')).toContainText('is still alive in 11 of 11 lists')
  await showPractice(page)
  await page.getByRole('link', { name: 'One timestamp, two verdicts' }).click()
  await expect(page.locator('.position b')).toHaveText('round 20')
  await page.getByRole('button', { name: 'Break something' }).click()
  await expect(clock.locator('.name'), 'the usual 6 s would win').toHaveText(/clock 1\ss ahead$/)
})

test('a challenge opens from the course, and a slider on its card solves it', async ({ page }) => {
  const link = page.getByRole('link', { name: /A lossy network$/ })
  await page.goto('/?page=lessons')
  await expect(page.locator('#course-patience').getByRole('link').last()).toHaveText(
    /not solved yet.*A lossy network/,
  )
  await link.click()
  await expect(page.locator('.faults-in-force')).toContainText(/20\s% loss/)
  await expect(page.getByRole('form', { name: 'Actions' })).toHaveCount(0)
  await page.locator('.challenge').getByRole('slider', { name: 'Timeout' }).press('End')
  await expect(page.locator('.challenge').getByRole('slider', { name: 'Timeout' })).toHaveValue('5000')
  await call(page, 'step', 100)
  await expect(page.locator('.lesson-why')).toContainText('A real crash takes up to 5.0 s to detect')
  await page.getByRole('link', { name: 'Lessons' }).click()
  await expect(link).toContainText('done')
})

test('an attempt outlasts a reload, and the course opens the challenge afresh', async ({ page }) => {
  const [card, position] = [page.getByRole('form', { name: 'Actions' }), page.locator('.position b')]
  await openPage(page, '/?lesson=challenge-buried')
  await card.getByLabel('Ahead by').fill('-6')
  await card.getByRole('button', { name: /behind$/ }).click()
  await expect(card).toContainText('Only one action is allowed.')
  await call(page, 'seek', 250)
  await page.reload()
  await expect(card).toContainText('Only one action is allowed.')
  await expect(position).toHaveText('round 25')
  await call(page, 'step', 40)
  await expect(page.locator('.lesson-why')).toBeVisible()
  await page.reload()
  await expect(page.locator('.lesson-why')).toBeVisible()
  await page.getByRole('link', { name: 'Lessons' }).click()
  await page.getByRole('link', { name: /A timestamp that stands still$/ }).click()
  await expect(card).toContainText('Apply an action')
  await expect(position).toHaveText('round 20')
  // A link to another challenge, opened in the same tab, is no reload.
  await call(page, 'step', 3)
  await openPage(page, '/?lesson=challenge-parted')
  await expect(card).toBeVisible()
  await expect(page.locator('.control-bar select')).toHaveValue('swim')
})
