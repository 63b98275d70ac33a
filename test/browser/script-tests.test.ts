import { submission } from '../features/lab/grading/submissions.ts'
import { cli } from '../support/cli.ts'
import { call, expect, openPage, test } from './fixture.ts'

test('a task fails with one case, which opens at its moment', async ({ page }) => {
  await openPage(page, '/?lesson=challenge-text-backward')
  await expect(page.getByRole('button', { name: 'Edit the code' })).toBeVisible()
  await expect(page.getByText('Close the editor')).toHaveCount(0)
  await page.getByRole('button', { name: 'Run tests' }).click()
  const failure = page.locator('.own-text-shown')
  await expect(failure).toContainText('the newest that it has seen, but is ABSENT', { timeout: 30_000 })
  const node = /(n\d) reads a list/.exec(await failure.innerText())?.[1]
  await page.getByRole('button', { name: 'Show me' }).click()
  await expect(page.locator('.step-sentence')).toContainText(`${node} reads a message`)
  await expect(page.locator('.cm-marked').first(), 'the bug').toContainText('list[id] < memberList[id]')
  await expect(page.locator(':is(.lesson, .code-bar) .prime')).toHaveText(['Run tests'])
  await page.getByRole('button', { name: 'Back to my run' }).click()
  await expect.poll(async () => (await call(page, 'state')).nodes.length).toBe(8)
})

test('a protocol of its own gets the same result as from the command', async ({ page }) => {
  const text = submission('never-detects')
  const scenario = { protocol: 'own', code: { text, declares: { messages: ['push'] } } }
  await openPage(page, `/#run=${btoa(JSON.stringify({ scenario }))}`)
  await page.getByRole('button', { name: 'Run tests' }).click()
  await expect(page.getByText('3 of 9 tests passed.')).toBeVisible({ timeout: 30_000 })
  const { scripts } = JSON.parse((await cli('grade --json -', { stdin: text })).stdout)
  await expect(page.locator('.script-failure')).toHaveText(scripts[0].reason)
  await expect(page.getByRole('row', { name: 'Messages per node' })).toContainText('4.0')
})

test('a printed lab has the whole script and the test results', async ({ page }) => {
  const text = `let memberList = {}\n${'// A long script.\n'.repeat(200)}// The end.`
  await openPage(page, '/?at=lab')
  for (const key of ['ControlOrMeta+a', 'Backspace']) await page.getByLabel('Script editor').last().press(key)
  await page.keyboard.insertText(text)
  await page.getByRole('button', { name: 'Run tests' }).click()
  const summary = page.getByText('0 of 9 tests passed.')
  await expect(summary).toBeVisible({ timeout: 30_000 })
  await page.emulateMedia({ media: 'print' })
  await expect(summary).toBeVisible()
  await expect(page.getByRole('button', { name: 'Run tests' })).toBeHidden()
  await expect(page.locator('.edit-pane .cm-line:visible')).toHaveCount(202)
  await expect(page.locator('.cm-scroller'), 'page breaks add height').toHaveCSS('overflow', 'visible')
})
