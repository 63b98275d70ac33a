import { readFileSync } from 'node:fs'
import type { Frame } from '@playwright/test'
import { plantBug, TASKS } from '../../src/features/course/tasks.ts'
import { TIMESTAMPS } from '../../src/sim/script/listings/timestamps.ts'
import { showPage, showView, skipToAnswer, switchToChinese } from './controls.ts'
import { expect, openPage, type Page, test } from './fixture.ts'

test.use({ sharesContext: false })

const editorOf = (page: Page) => page.getByRole('textbox', { name: 'Script editor' })

async function openEditor(page: Page): Promise<void> {
  await openPage(page)
  await showView(page, 'code')
  await page.getByRole('button', { name: /Edit the code|Continue editing/ }).click()
  await expect(editorOf(page)).toBeVisible()
}

async function type(page: Page, text: string): Promise<void> {
  await editorOf(page).press('ControlOrMeta+Home')
  await page.keyboard.insertText(text)
}

const setFull = (page: Page, isFull: boolean) =>
  page.evaluate((full) => {
    const prototype = Storage.prototype as Storage
    prototype.original ??= prototype.setItem
    prototype.setItem = full
      ? () => {
          throw new DOMException('full', 'QuotaExceededError')
        }
      : prototype.original
  }, isFull)

test('an editor follows another tab, and both versions are kept if it cannot', async ({ page, context }) => {
  const other = await context.newPage()
  for (const tab of [page, other]) await openEditor(tab)
  await type(page, '// first\n')
  await expect(editorOf(other)).toContainText('// first')
  await type(other, ' ')
  await openEditor(page)
  await expect(editorOf(page)).toContainText('// first')

  await setFull(other, true)
  await type(other, '// unsaved\n')
  await type(page, '// mine\n')
  await setFull(other, false)
  await type(other, ' ')
  await expect(editorOf(page)).toContainText('// unsaved')
  await expect(page.getByRole('alert')).toContainText('That version is kept')
  await page.getByRole('button', { name: 'Drafts' }).click()
  await page.getByRole('button', { name: 'Restore the replaced version' }).click()
  await expect(editorOf(page)).toContainText('// mine')
  await page.getByRole('button', { name: 'Discard it' }).click()
  await expect(other.getByRole('alert')).toHaveCount(0)
})

test('a theme from one tab and a language from another both hold', async ({ page, context }) => {
  const other = await context.newPage()
  for (const tab of [page, other]) await openPage(tab)
  await page.locator('.page-menu-button').click()
  await page.getByText('Dark', { exact: true }).click()
  await switchToChinese(other)
  await expect(page.locator('html')).toHaveAttribute('lang', /^zh/)
  await other.reload()
  await expect(other.locator('html')).toHaveAttribute('data-theme', 'dark')
})

test('with full storage the page says so, offers a download and asks before leaving', async ({ page }) => {
  await openEditor(page)
  await page.getByRole('button', { name: 'Drafts' }).click()
  await setFull(page, true)
  await type(page, '// precious\n')
  await expect(page.getByRole('alert')).toContainText('Your work is not saved')
  await expect(page.getByText('Your script stays in this browser')).toHaveCount(0)
  for (const size of [
    { width: 390, height: 844 },
    { width: 1440, height: 900 },
  ]) {
    await page.setViewportSize(size)
    const notice = await page.getByRole('alert').boundingBox()
    const header = await page.getByRole('banner').boundingBox()
    expect(notice && header && header.y - notice.y - notice.height, 'it covers nothing').toBeCloseTo(0)
  }
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Download it' }).click()
  expect(readFileSync(await (await download).path(), 'utf8')).toContain('// precious')
  await type(page, '// not in the download\n')
  const dialog = page.waitForEvent('dialog')
  await page.close({ runBeforeUnload: true })
  expect((await dialog).type()).toBe('beforeunload')
  await (await dialog).dismiss()
  await setFull(page, false)
  await type(page, ' ')
  await expect(page.getByText('Your script stays in this browser')).toBeVisible()
})

test('following another tab moves neither the focus nor the cursor, and a hidden editor catches up', async ({
  page,
  context,
}) => {
  const other = await context.newPage()
  for (const tab of [page, other]) await openEditor(tab)
  await type(page, '// one\n// two')
  await expect(editorOf(other)).toContainText('// two')
  const save = page.getByRole('button', { name: 'Save .js' })
  await save.focus()
  await type(other, '// zero\n')
  await expect(editorOf(page)).toContainText('// zero')
  await expect(save).toBeFocused()
  await editorOf(page).focus()
  // CodeMirror puts the browser's cursor back from a timer, when it notices the focus.
  await expect(page.locator('.cm-editor')).toHaveClass(/cm-focused/)
  await page.keyboard.insertText(' and a half')
  await expect(editorOf(page)).toContainText('// two and a half')
  await expect(editorOf(other)).toContainText('// two and a half')

  await showPage(page, 'lessons')
  await expect(editorOf(page)).toBeHidden()
  await type(other, '// meanwhile\n')
  await showPage(page, 'playground')
  await expect(editorOf(page)).toContainText('// meanwhile')
  await type(page, '// later\n')
  await expect(editorOf(other)).toContainText('// later// meanwhile')
})

test('a replaced version is offered only beside an editor, and stays dismissed', async ({ page }) => {
  await page.addInitScript(() =>
    localStorage.setItem('gossip-playground-replaced-texts', '[{"name":"a script","text":"// old"}]'),
  )
  await openEditor(page)
  await expect(page.getByRole('alert')).toContainText('That version is kept')
  await showPage(page, 'lessons')
  await expect(page.getByRole('alert')).toHaveCount(0)
  await showPage(page, 'playground')
  await page.getByRole('button', { name: 'Dismiss' }).click()
  await openEditor(page)
  await expect(page.getByRole('alert')).toHaveCount(0)
})

test('discarding a task’s draft does not later bring an older release’s into the editor', async ({
  page,
}) => {
  const [task] = TASKS
  const drafts = { [plantBug(TIMESTAMPS, task)]: '// older', [`task:${task.name}`]: '// newest' }
  await page.addInitScript(
    (json) => localStorage.setItem('gossip-playground-texts', json),
    JSON.stringify(drafts),
  )
  await page.goto(`/?lesson=challenge-text-${task.name}`)
  await page.getByRole('button', { name: 'Continue editing' }).click()
  await expect(editorOf(page)).toContainText('// newest')
  await page.getByRole('button', { name: 'Drafts' }).click()
  await page.getByRole('button', { name: 'Discard all changes' }).click()
  await page.locator('.page-menu-button').click()
  await page.getByText('Dark', { exact: true }).click()
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
  await expect(editorOf(page)).toContainText('let memberList')
})

const asksBeforeLeaving = (frame: Page | Frame) =>
  frame.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })))

test('unsaved answers download as text, and the page then lets the student leave', async ({ page }) => {
  await page.goto('/?lesson=rumour')
  await setFull(page, true)
  await page.getByRole('slider', { name: 'Your prediction' }).fill('7')
  await page.getByRole('button', { name: 'Run it' }).click()
  await skipToAnswer(page)
  expect(await asksBeforeLeaving(page)).toBe(true)
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Download it' }).click()
  expect(readFileSync(await (await download).path(), 'utf8')).toContain(
    '1. After how many rounds do all 8 nodes know it?\nYou said 7 rounds.\nAll 8 nodes knew it after 5 rounds.',
  )
  expect(await asksBeforeLeaving(page)).toBe(false)
})

test('without storage, an embedded lesson warns once, and holds up its host only for written text', async ({
  page,
}) => {
  await page.addInitScript(() =>
    Object.defineProperty(window, 'localStorage', {
      get() {
        throw new DOMException('blocked', 'SecurityError')
      },
    }),
  )
  await page.route('**/host.html', (route) =>
    route.fulfill({
      contentType: 'text/html',
      body: '<iframe src="/?lesson=cost&at=2-ask" width="1300" height="800"></iframe>',
    }),
  )
  await page.goto('/host.html')
  const [, frame] = page.frames()
  const click = (name: string) => frame.getByRole('button', { name }).click()
  await click('Run without a prediction')
  await skipToAnswer(frame)
  await expect(frame.getByRole('alert')).toContainText('Your work is not saved')
  await click('Dismiss')
  for (const name of ['Why?', 'Continue']) await click(name)
  expect(await asksBeforeLeaving(frame)).toBe(false)
  await frame.getByRole('textbox', { name: 'Your answer' }).fill('2')
  await click('Check')
  await expect(frame.locator('.page')).not.toHaveAttribute('data-preparing')
  await frame.evaluate(() => window.playground.step(20))
  await click('Finish')
  await expect(frame.locator('.lesson-result')).toHaveText('Your answer: 2')
  await expect(frame.getByRole('alert')).toHaveCount(0)
  expect(await asksBeforeLeaving(frame)).toBe(true)
})
