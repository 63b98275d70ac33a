/** The lab, from its two entrances to the file that a student hands in. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { writeLink } from '../../src/session/share/link.ts'
import { STARTER_SCRIPT } from '../../src/sim/script/templates.ts'
import { submission } from '../features/lab/grading/submissions.ts'
import { cli } from '../support/cli.ts'
import { violations } from './axe.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })

test('the skeleton fails the first test, and an edit survives the way back from the failing run', async ({
  page,
}) => {
  await openPage(page)
  await page.getByRole('link', { name: 'Lessons' }).click()
  await page.getByRole('link', { name: 'Lab: write your own gossip' }).click()
  const editor = page.locator('.cm-content')
  await expect(editor).toContainText('function Receive')
  await button(page, 'Run tests').click()
  await expect(page.getByText('0 of 9 tests passed.')).toBeVisible()
  await expect(page.locator('.own-text-shown')).toContainText(/hint.*Every node must learn.*Lesson 1/)
  expect(await violations(page)).toEqual([])
  await button(page, 'Show me').click()
  await expect(page.locator('.story-moments [aria-current=step]')).toContainText('entry stays missing')

  await editor.focus()
  await page.keyboard.insertText('// mine\n')
  await expect(page.locator('.script-summary')).toContainText('Out of date')
  await button(page, 'Back to my run').click()
  await expect(button(page, 'Back to my run')).toHaveCount(0)
  await expect(editor).toContainText('// mine')

  await button(page, 'Share').click()
  await expect(page.getByRole('dialog')).toContainText('Your latest edits have not run')
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    button(page, 'Save the edited script').click(),
  ])
  expect(file.suggestedFilename()).toBe('gossip.js')
  expect(readFileSync(await file.path(), 'utf8')).toMatch(/^\/\/ mine\n\/\/ Every node/)
})

test('a failure and its story fit a laptop, and stay through a lesson and a reload', async ({ page }) => {
  test.setTimeout(120_000)
  await page.setViewportSize({ width: 1366, height: 650 })
  const scenario = { protocol: 'own', nodes: 6, code: { text: submission('stories/zombie'), declares: {} } }
  await openPage(page, `/${writeLink('run', JSON.stringify({ scenario }))}`)
  await button(page, 'Run tests').click()
  await expect(page.getByText(/of 9 tests passed/)).toBeVisible({ timeout: 60_000 })
  await button(page, 'Failed crash').click()
  await button(page, 'Show me').click()
  const expectFailureInView = async () => {
    await expect(page.locator('.story-moments [aria-current=step]')).toContainText('n3 puts n5 back')
    await expect(page.locator('[data-rule=single-step]')).toContainText('n3 sends “gossip” to n0')
    await expect(page.locator('.step-table')).toBeVisible()
    await expect(page.locator('.cm-marked, .step-sentence strong')).toHaveCount(0)
    await expect(page.locator('.cm-editor')).toBeVisible()
    for (const part of [
      page.locator('.script-tests'),
      page.locator('.story-moments'),
      page.locator('.story-actions summary'),
      button(page, 'Back to my run'),
    ])
      await expect(part).toBeInViewport({ ratio: 1 })
  }
  await expectFailureInView()
  await page.getByRole('link', { name: /Lesson .* Zombies/ }).click()
  await expect(page.locator('.lesson')).toBeVisible()
  await page.goBack()
  await expectFailureInView()
  await page.reload()
  await expectFailureInView()
  await expect(page.getByRole('button', { name: /1 fault/ })).toBeVisible()
  await button(page, 'Back to my run').click()
  await expect(button(page, 'Show me')).toBeVisible()
  await expect(page.getByRole('button', { name: /1 fault/ })).toHaveCount(0)
})

test('on a phone, Show me has the story and the marked line in view together', async ({ page }) => {
  test.setTimeout(120_000)
  await page.setViewportSize({ width: 390, height: 664 })
  const text = submission('stories/compares-with-undefined')
  const scenario = { protocol: 'own', nodes: 6, code: { text, declares: {} } }
  await openPage(page, `/${writeLink('run', JSON.stringify({ scenario }))}`)
  await button(page, 'Run tests').click()
  await expect(page.getByText(/of 9 tests passed/)).toBeVisible({ timeout: 60_000 })
  await button(page, 'Failed join').click()
  await button(page, 'Show me').click()
  const marked = page.locator('.cm-marked').first()
  await expect(marked).toContainText('time > memberList[id]')
  for (const part of [marked, page.locator('.story-summary'), page.locator('.story-moments')]) {
    await expect(part).toBeInViewport({ ratio: 0.99 })
    const [box, bar] = [await part.boundingBox(), await page.locator('footer').boundingBox()]
    expect(box.y + box.height, 'above the playback bar').toBeLessThanOrEqual(bar.y)
  }
  expect(await violations(page)).toEqual([])
})

test('a file of grade --failures opens with its test, reason and story', async ({ page }) => {
  const folder = test.info().outputPath('failed')
  const args = ['grade', '--json', '--tests', 'restart', '--seed', '7', '--failures', folder, '-']
  const { stdout } = await cli(args, { stdin: submission('stories/bans') })
  const [{ reason, story }] = JSON.parse(stdout).scripts[0].tests
  await openPage(page)
  await button(page, 'Share').click()
  await page.locator('dialog[open] input[type=file]').setInputFiles(join(folder, readdirSync(folder)[0]))
  await expect(page.locator('.script-failure')).toHaveText(reason, { timeout: 30_000 })
  await expect(page.locator('.script-tests')).toContainText('restart')
  await expect(page.locator('.story-summary')).toHaveText(story.summary)
  await expect(page.locator('.story-moments span')).toHaveText(story.moments.map(({ text }) => text))
  await expect(page.locator('.story-moments [data-deciding] [aria-current=step]')).toBeVisible()
  await expect(page.locator('.notice')).toHaveCount(0)
})

test('Drafts keeps a script that was replaced, also after a reload', async ({ page }) => {
  await openPage(page)
  await page.getByRole('combobox', { name: 'Protocol' }).selectOption('Write your own…')
  const editor = page.locator('.cm-content')
  await editor.press('ControlOrMeta+a')
  await page.keyboard.insertText('// mine')
  await button(page, 'Drafts').click()
  await button(page, 'Start from an empty script').click()
  await openPage(page, '/?at=lab')
  await expect(editor).toContainText('function onRound')
  await button(page, 'Drafts').click()
  await button(page, /^Restore the script of .*1 line/).click()
  await expect(editor).toHaveText('// mine')
})

test('a new setting outlasts a reload, and Play runs it although the editor is closed', async ({ page }) => {
  await openPage(page, '/?at=lab')
  await button(page, 'Script settings').click()
  await button(page, 'Add a setting').click()
  await page.getByLabel('Name of the setting').fill('friends')
  await button(page, 'Close the editor').click()
  await expect.poll(() => page.url()).toContain('#run=')
  await page.reload()
  await expect(button(page, 'Open the editor')).toBeVisible()
  await button(page, 'Next round').click()
  await page.getByTitle('Change settings').click()
  await expect(page.getByRole('spinbutton', { name: 'friends' })).toBeVisible()
})

test('a .js file opens in the editor, and its numbers are shown as it stores them', async ({ page }) => {
  await openPage(page)
  await button(page, 'Share').click()
  const buffer = Buffer.from(submission('seconds').replaceAll('\n', '\r\n'))
  await page
    .locator('dialog[open] input[type=file]')
    .setInputFiles({ name: 'mine.js', mimeType: 'text/javascript', buffer })
  await expect(page.locator('.cm-content')).toContainText('const TIMEOUT = 5 ')
  await button(page, 'Play').click()
  await expect.poll(async () => (await call(page, 'state')).playing).toBe(true)
  await call(page, 'pause')
  await call(page, 'seek', 150)
  await expect(page.locator('.node-list')).toContainText(/value.*n1\s*[23]\s*alive/)
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Save .js').click()])
  expect(readFileSync(await file.path(), 'utf8')).toBe(submission('seconds'))
})

test('a .js file in a code page opens, unless that is outside its comments', async ({ page }) => {
  await openPage(page)
  const open = async (line: string) => {
    await button(page, 'Share').click()
    await page.locator('dialog[open] input[type=file]').setInputFiles({
      name: 'mine.js',
      mimeType: 'text/javascript',
      buffer: Buffer.from(`let memberList = []\n${line}`, 'latin1'),
    })
  }
  await open('let unit = "Größe"')
  await expect(page.getByRole('alert').first()).toContainText(/Line 2, column 15: .* choose UTF-8/)
  await open('// Größe')
  await expect(page.locator('.cm-content')).toContainText('// Gr\ufffd\ufffde')
})

test('a stored protocol keeps its kind of number until the user or a file changes it', async ({ page }) => {
  const scenario = { protocol: 'own', nodes: 3, code: { text: STARTER_SCRIPT, declares: {} } }
  await openPage(page, `/${writeLink('run', JSON.stringify({ scenario }))}`)
  await button(page, 'Open the editor').click()
  await button(page, 'Script settings').click()
  const holds = page.getByLabel('The member list holds')
  await expect(holds.locator('option:checked')).toHaveText('timestamps in ms')
  await holds.selectOption('heartbeat counters')
  await button(page, 'Play').click()
  await expect(page.locator('.node-list')).toContainText('heartbeat')
  const buffer = Buffer.from(submission('seconds'))
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: 'mine.js', mimeType: 'text/javascript', buffer })
  await expect(holds.locator('option:checked')).toHaveText('any numbers')
})

test('an experiment’s link follows the value that a script stored in its round', async ({ page }) => {
  const scenario = {
    protocol: 'own',
    nodes: 3,
    code: { text: STARTER_SCRIPT, declares: { stamp: 'number' } },
  }
  const followed = { member: 1, stamp: 0, next: true, round: 3 }
  await openPage(page, `/${writeLink('run', JSON.stringify({ scenario, tick: 31, followed }))}`)
  await expect(page.locator('aside')).toContainText('value 750')
})
