/** The editor and the run: the marked line, playing an edit, and the undo history. */
import { submission } from '../features/lab/grading/submissions.ts'
import { violations } from './axe.ts'
import { showPractice } from './controls.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const editorOf = (page: Page) => page.locator('.cm-content')
const stateOf = (page: Page) => call(page, 'state')

async function openLab(page: Page, text: string) {
  await openPage(page, '/?at=lab')
  await editorOf(page).press('ControlOrMeta+a')
  await page.keyboard.insertText(text)
}

test('Show me marks the deciding line, keys go line by line, and an edit runs without the test’s faults', async ({
  page,
}) => {
  test.setTimeout(120_000)
  await page.setViewportSize({ width: 1366, height: 650 })
  await openLab(page, submission('stories/zombie').replace('time > memberList', 'time >= memberList'))
  await button(page, 'Run tests').click()
  await button(page, 'Failed crash').click({ timeout: 40_000 })
  await button(page, 'Show me').click()
  const marked = page.locator('.cm-marked')
  await expect(marked).toHaveAttribute('data-note', /^\d+ >= \d+ is true$/)
  await expect(page.locator('.step-sentence')).toContainText(/\d+ >= \d+ is true/)
  await expect(page.locator('.step-sentence strong'), 'no other line is cited').toHaveCount(0)
  const table = page.locator('.step-table')
  await expect(table.getByRole('rowheader')).toHaveText(['member', 'memberList', 'lastHeard', 'body'])
  await expect(table.getByRole('columnheader', { name: 'highlighted' })).toContainText('n5')
  for (const part of [marked.first(), table, page.locator('#view-graph')])
    await expect(part).toBeInViewport({ ratio: 0.99 })
  expect(await violations(page)).toEqual([])

  const lastHeard = table.locator('td.focus-member').nth(1)
  const heardBefore = await lastHeard.innerText()
  await editorOf(page).press('F10')
  await expect(marked).toHaveText('memberList[id] = time')
  await button(page, 'Next line (F10)').click()
  await expect(marked).toContainText('lastHeard[id]')
  await expect(lastHeard).not.toHaveText(heardBefore)
  await page.keyboard.press('ArrowUp')
  await expect(marked).toHaveText('memberList[id] = time')

  await editorOf(page).press('ControlOrMeta+End')
  await page.keyboard.insertText('// mine')
  await expect(page.locator('[data-note], .cm-marked')).toHaveCount(0)
  await button(page, 'Next round').click()
  await expect.poll(async () => (await stateOf(page)).tick).toBe(10)
  await expect(editorOf(page)).toContainText('// mine')
  await call(page, 'seek', 900)
  expect((await stateOf(page)).nodes.map(({ truth }) => truth)).toEqual(Array(6).fill('up'))
})

test('an edit with an error stops the buttons and keys, but not a program', async ({ page }) => {
  await openLab(page, 'let memberList = nowhere')
  for (const name of ['Play', 'Next round', 'Next step']) await button(page, name).click()
  for (const key of [' ', 'ArrowRight', ']']) await page.keyboard.press(key)
  await expect(page.getByRole('alert')).toContainText('Your edit cannot run')
  expect(await stateOf(page)).toMatchObject({ tick: 0, playing: false })
  await call(page, 'step', 2)
  expect((await stateOf(page)).tick).toBe(20)

  await editorOf(page).press('ControlOrMeta+a')
  await page.keyboard.insertText('let memberList = {}\nfunction onRound() { console.log("edited") }')
  await page.locator('main').focus()
  await page.keyboard.press('ArrowRight')
  await expect(page.getByRole('region', { name: 'Output' })).toContainText('edited')
  await expect.poll(async () => (await stateOf(page)).tick).toBe(10)
})

test('the undo history outlasts closing the editor, a lesson and Start over', async ({ page }) => {
  await openLab(page, 'let memberList = {} // mine')
  const reopenLab = async () => {
    await page.getByRole('link', { name: 'Lessons' }).first().click()
    await page.getByRole('link', { name: 'Lab: write your own gossip' }).click()
    await expect(editorOf(page)).toHaveText('let memberList = {} // mine')
  }
  await button(page, 'Close the editor').click()
  await showPractice(page)
  await page.getByRole('link', { name: /^Only old updates/ }).click()
  await button(page, 'Edit the code').click()
  await editorOf(page).pressSequentially('// task')
  await reopenLab()
  await button(page, 'Start over').click()
  await reopenLab()
  await editorOf(page).press('ControlOrMeta+z')
  await expect(editorOf(page)).toContainText('// Every node runs')
})
