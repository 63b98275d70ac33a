/** What a student hands in after a lesson, and how a lesson is passed on. */
import { readFile } from 'node:fs/promises'
import { writeLink } from '../../src/session/share/link.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'

test.use({ permissions: ['clipboard-read', 'clipboard-write'] })

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const slider = (page: Page) => page.getByRole('slider', { name: 'Your prediction' })

async function waitForPicture(page: Page): Promise<void> {
  await expect(page.locator('.lesson-place')).toBeVisible()
  await expect(page.locator('.page')).not.toHaveAttribute('data-preparing')
}

async function copyAnswers(page: Page): Promise<string> {
  await button(page, 'Copy my answers').click()
  await expect(button(page, 'Copied')).toBeVisible()
  return page.evaluate(() => navigator.clipboard.readText())
}

/** Runs the question, with a prediction if one is given, as far as its answer. */
async function run(page: Page, prediction?: number): Promise<void> {
  await waitForPicture(page)
  if (prediction) await slider(page).fill(String(prediction))
  await button(page, prediction ? 'Run it' : 'Run without a prediction').click()
  await expect(button(page, 'Skip to the end').or(button(page, 'Why?'))).toBeVisible()
  // The run may end by itself at any moment.
  await button(page, 'Skip to the end').evaluateAll(([skip]) => skip?.click())
  await expect(button(page, 'Why?')).toBeVisible()
}

async function press(page: Page, ...names: string[]): Promise<void> {
  for (const name of names) await button(page, name).click()
}

const ASKED = { scenario: { nodes: 5 }, asked: 10, question: 'Who?', form: { kind: 'nodes', right: 1 } }
const TEACHERS = {
  rules: 9,
  version: 1,
  title: 'Week 3',
  questions: [{ ...ASKED, display: { selected: 3 } }],
}
const linkTo = (lesson: object) => `/?lesson=own${writeLink('ask', JSON.stringify(lesson))}`

test('a finished lesson hands in its stored answers under its title, unless it is presented', async ({
  page,
}) => {
  await openPage(page, '/?lesson=asking')
  await expect(slider(page)).toBeVisible()
  await expect(button(page, 'Copy my answers')).toBeHidden()
  for (const prediction of [7, 3]) {
    await run(page, prediction)
    await press(page, 'Why?', 'Continue')
  }
  await press(page, 'Skip the task')
  await openPage(page, '/?lesson=asking')
  await expect.soft(button(page, 'Copy my answers')).toBeVisible()
  for (const _ of [1, 2]) {
    await run(page)
    await press(page, 'Why?', 'Continue')
  }
  const answers = await copyAnswers(page)
  expect(answers).toMatch(/^1\.2 Push and pull\n\n1\. .*\nYou said 7 rounds\..*\nYou said 3 rounds\./s)
  expect(answers).not.toContain('prediction')
  await press(page, '‹ Back')
  await page.reload()
  expect(await copyAnswers(page)).toBe(answers)
  await page.keyboard.press('p')
  await expect(page.locator('.lesson-ends button')).toHaveText(['‹ Back'])
})

test('the first prediction is shown and handed in beside a later one', async ({ page }) => {
  await openPage(page, '/?lesson=rumour')
  await run(page, 20)
  await press(page, '‹ Back')
  await run(page, 5)
  await page.reload()
  await expect(page.locator('.lesson')).toContainText(/You said 5.rounds\. Correct\./)
  await expect.soft(page.getByText('Your first prediction: 20 rounds.')).toBeVisible()
  await openPage(page, '/?lesson=rumour&at=3-ask')
  await waitForPicture(page)
  await call(page, 'step', 10)
  for (const [answer, reply] of [
    ['500', 'too high'],
    ['10', 'Correct.'],
  ]) {
    await page.getByRole('textbox', { name: 'Your answer' }).fill(answer)
    await press(page, 'Check')
    await expect(page.locator('.lesson-feedback')).toContainText(reply)
  }
  // The final picture is of question 2, which this student has not run.
  await press(page, 'Finish')
  const answers = await copyAnswers(page)
  expect(answers).toContain('Your first prediction: 20 rounds.\nYou said 5 rounds.')
  expect(answers).toContain('Draw the curve.\nNo answer is recorded.')
  expect(answers).toMatch(/Your first answer: 500\nYour answer: 10$/)
})

test('the node that the teacher selected is not the student’s answer', async ({ page }) => {
  await openPage(page, linkTo(TEACHERS))
  await waitForPicture(page)
  const chosen = page.locator('.nodes-guess [aria-pressed=true]')
  await expect(page.locator('.lesson .node-list')).toContainText('n3')
  await expect(chosen).toHaveCount(0)
  await press(page, 'Run without a prediction')
  expect(await copyAnswers(page)).toBe('Week 3\n\n1. Who?\nYou made no prediction.')
  await press(page, '‹ Back')
  await page.locator('.nodes-guess').getByRole('button', { name: 'n3' }).click()
  await expect(chosen).toContainText('n3')
})

test('a tab that was left open does not bring its older prediction back', async ({ page, context }) => {
  await openPage(page, '/?lesson=rumour')
  await run(page, 20)
  const other = await context.newPage()
  await openPage(other, '/?lesson=rumour')
  await run(other, 5)
  await other.close()
  await press(page, 'Why?', 'Continue')
  await openPage(page, '/?lesson=rumour&at=3-ask')
  expect(await copyAnswers(page)).toContain('You said 5 rounds.')
})

test('neither a class’s vote nor a prediction that was not run is handed in', async ({ page }) => {
  await openPage(page, '/?lesson=rumour')
  await waitForPicture(page)
  await page.keyboard.press('p')
  await slider(page).fill('20')
  await page.locator('.lesson-foot .prime').click()
  await expect(slider(page)).toBeHidden()
  await page.reload()
  await expect(page.locator('.lesson')).toContainText(/You said 20.rounds/)
  await page.keyboard.press('p')
  await press(page, '‹ Back')
  await slider(page).fill('7')
  await openPage(page, '/?lesson=rumour&at=3-ask')
  expect(await copyAnswers(page)).not.toContain('You said')
})

test('a vote that a clicker runs is not handed in, and a student can go on alone', async ({ page }) => {
  await openPage(page, '/?lesson=rumour')
  await waitForPicture(page)
  await slider(page).fill('20')
  await slider(page).blur()
  await page.keyboard.press('PageDown')
  await expect(page.getByText('A vote is not handed in.')).toBeVisible()
  await page.reload()
  await waitForPicture(page)
  await expect(page.getByText('A vote is not handed in.')).toBeVisible()
  await expect(slider(page)).toHaveValue('20')
  await page.keyboard.press('PageDown')
  await expect(slider(page)).toBeHidden()
  await openPage(page, '/?lesson=rumour&at=3-ask')
  expect(await copyAnswers(page)).not.toContain('You said')

  await openPage(page, '/?lesson=asking')
  await waitForPicture(page)
  await slider(page).fill('7')
  await slider(page).blur()
  await page.keyboard.press('PageDown')
  await press(page, 'Answer for myself', 'Run it')
  await expect(slider(page)).toBeHidden()
  await openPage(page, '/?lesson=asking&at=3-ask')
  expect(await copyAnswers(page)).toContain('You said 7')
})

test('Share offers the open lesson from its start, and its run second', async ({ page }) => {
  const link = page.getByRole('dialog').getByRole('textbox', { name: 'Link', exact: true })
  await openPage(page)
  await press(page, 'Share')
  const buffer = Buffer.from(JSON.stringify(TEACHERS))
  await page.getByLabel('Open …').setInputFiles({ name: 'week3.json', mimeType: 'application/json', buffer })
  await waitForPicture(page)
  await page.locator('.nodes-guess').getByRole('button', { name: 'n2' }).click()
  await press(page, 'Show the answer', 'Share')
  const { origin, hash } = new URL(page.url())
  await expect(link).toHaveValue(`${origin}/?lesson=own${hash}`)
  await expect(page.getByText('this computer only')).toContainText('save a file')
  await page.locator('.share-part > summary', { hasText: 'File' }).click()
  const downloading = page.waitForEvent('download')
  await press(page, 'Save as a file')
  expect(JSON.parse(await readFile(await (await downloading).path(), 'utf8'))).toMatchObject(TEACHERS)
  await page.getByRole('radio', { name: 'Only this run' }).check()
  await expect(link).toHaveValue(/#run=/)

  await openPage(page, '/?lesson=clock&at=2-why')
  await press(page, 'Share')
  await expect(link).toHaveValue(`${origin}/?lesson=clock`)
  await expect(page.getByText('this computer only')).not.toContainText('file')
})
