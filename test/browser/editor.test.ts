/** The script editor: indentation, undo, completion, diagnostics, search and drafts. */
import { violations } from './axe.ts'
import { showView, switchToChinese } from './controls.ts'
import { openEditor } from './editor.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'

const lines = (page: Page) => page.locator('.cm-line').allTextContents()

/** Opens the editor with all of its text selected, so that typing replaces it. */
async function startTyping(page: Page) {
  await openPage(page)
  const editor = await openEditor(page)
  await page.keyboard.press('ControlOrMeta+a')
  return editor
}

test('the editor is loaded only when code is opened', async ({ page }) => {
  const requests: string[] = []
  page.on('request', (request) => requests.push(request.url()))
  const editorScripts = () => requests.filter((url) => /\/editor-.*\.js$/.test(url))
  await openPage(page)
  await showView(page, 'matrix')
  await page.waitForLoadState('networkidle')
  expect(editorScripts()).toEqual([])
  await showView(page, 'code')
  await page.getByRole('button', { name: 'Edit the code' }).click()
  await expect(page.getByRole('textbox', { name: 'Script editor' })).toBeFocused()
  expect(editorScripts()).toHaveLength(1)
})

test('the editor indents, keeps its keys from the page, lets the focus leave, and accepts no suggestion on Enter', async ({
  page,
}) => {
  const editor = await startTyping(page)
  await page.keyboard.type('function check() {\nif (self > 1) {\nreturn\n}\n}')
  const typed = ['function check() {', '  if (self > 1) {', '    return', '  }', '}']
  expect(await lines(page)).toEqual(typed)
  await editor.click()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.press('Tab')
  expect(await lines(page)).toEqual(typed.map((line) => `  ${line}`))
  await page.keyboard.press('Shift+Tab')
  expect(await lines(page)).toEqual(typed)
  await page.keyboard.press('ArrowRight')
  await page.keyboard.type(' ran')
  expect(await call(page, 'state')).toMatchObject({ tick: 0, playing: false })

  await expect(page.getByRole('listbox', { name: 'Suggestions' })).toBeVisible()
  await page.keyboard.press('Escape')
  await page.clock.setFixedTime(Date.now() + 60_000)
  await page.keyboard.press('Tab')
  await expect(editor, 'one Escape is enough, however long ago').not.toBeFocused()
  await page.keyboard.press('Shift+Tab')
  await expect(editor).toBeFocused()

  await editor.click()
  await page.keyboard.press('ControlOrMeta+a')
  for (const line of ['body.value', 'body.ts']) {
    await page.keyboard.type(line)
    await expect(page.getByRole('listbox', { name: 'Suggestions' })).toBeVisible()
    // A list that has only just opened ignores the keys.
    await page.clock.setFixedTime((await page.evaluate(() => Date.now())) + 1000)
    await page.keyboard.press('Enter')
  }
  expect(await lines(page), 'Enter never accepts a suggestion').toEqual(['body.value', 'body.ts', ''])
})

for (const viewport of [
  { width: 1366, height: 650 },
  { width: 390, height: 664 },
])
  test(`a completion’s help leaves the last line visible at ${viewport.width} px`, async ({ page }) => {
    await page.setViewportSize(viewport)
    await startTyping(page)
    await page.keyboard.insertText(`${'\n'.repeat(60)}let memberList = `)
    await page.keyboard.type('perM')
    const help = page.locator('.cm-tooltip-above > .cm-completionInfo')
    await expect(help).toBeInViewport({ ratio: 1 })
    await expect(async () => {
      const [box, line] = [await help.boundingBox(), await page.locator('.cm-activeLine').boundingBox()]
      expect(box.y + box.height).toBeLessThanOrEqual(line.y + 3)
    }).toPass()
  })

test('the editor completes and explains built-in names, and marks errors in place', async ({ page }) => {
  await startTyping(page)
  await page.keyboard.type('let memberList = perM')
  await expect(page.getByRole('option', { name: 'perMember', selected: true })).toBeVisible()
  await expect(page.locator('.cm-completionInfo')).toContainText(
    'A list with the same number for each member.',
  )
  expect(await violations(page)).toEqual([])
  await page.keyboard.press('Tab')
  await page.keyboard.type('(0)\nlet beliefs = memberList')
  await expect(page.getByRole('option', { name: 'memberList', selected: true })).toBeVisible()
  await page.keyboard.press('Enter')
  expect(await lines(page), 'Enter after a whole name starts a line').toEqual([
    'let memberList = perMember(0)',
    'let beliefs = memberList',
    '',
  ])

  await page.keyboard.type('let last = ABSNT ')
  const error = page.locator('.cm-lintRange-error')
  await expect(error).toHaveText('ABSNT')
  await page.locator('.cm-content').getByText('perMember').hover()
  await expect(page.locator('.cm-help')).toContainText('perMember(value)')
  await page.mouse.move(0, 0)
  await error.hover()
  await expect(page.locator('.cm-diagnostic')).toContainText('Did you mean ABSENT?')
  await page.keyboard.press('F8')
  await page.keyboard.type('0')
  await expect(error).toHaveCount(0)
  await expect(page.getByText('Play runs your edit')).toBeVisible()
})

test('search and replace are translated, and can be undone', async ({ page }) => {
  const editor = await startTyping(page)
  await page.keyboard.type('// one two one')
  await switchToChinese(page)
  await page.locator('.cm-content').press('ControlOrMeta+f')
  await expect(page.getByRole('textbox', { name: '查找' })).toBeFocused()
  await page.keyboard.type('one')
  await expect(page.locator('.cm-searchMatch')).toHaveCount(2)
  await expect(page.locator('.cm-search')).not.toContainText(/[a-z]/i)
  expect(await violations(page)).toEqual([])
  await page.getByRole('textbox', { name: '替换为' }).pressSequentially('six')
  await page.getByRole('button', { name: '全部替换' }).click()
  await expect(editor).toHaveText('// six two six')
  await page.keyboard.press('Escape')
  await expect(page.getByRole('textbox', { name: '代码编辑器' })).toBeFocused()
  await page.keyboard.press('ControlOrMeta+z')
  await expect(editor).toHaveText('// one two one')
})

test('an input method replaces the selection, and a pasted scenario or link is only text', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-write'])
  const editor = await startTyping(page)
  const session = await context.newCDPSession(page)
  for (const text of ['x', 'xin'])
    await session.send('Input.imeSetComposition', {
      text,
      selectionStart: text.length,
      selectionEnd: text.length,
    })
  await session.send('Input.insertText', { text: '心跳' })
  await expect(editor).toHaveText('心跳')

  const { nodes } = await call(page, 'state')
  for (const text of [
    '{"nodes":3}',
    `${new URL(page.url()).origin}/#run=${btoa('{"scenario":{"nodes":3}}')}`,
  ]) {
    await page.evaluate((copied) => navigator.clipboard.writeText(copied), text)
    await page.keyboard.press('ControlOrMeta+a')
    await page.keyboard.press('ControlOrMeta+v')
    await expect(editor).toHaveText(text)
  }
  await call(page, 'step', 1)
  expect((await call(page, 'state')).nodes).toHaveLength(nodes.length)
})

test('the editor and its draft survive a reload, and discarding the draft can be undone', async ({
  page,
}) => {
  const editor = await startTyping(page)
  await page.keyboard.type('// mine')
  await page.reload()
  await expect(editor).toHaveText('// mine')
  await page.getByRole('button', { name: 'Drafts' }).click()
  await page.getByRole('button', { name: 'Discard all changes' }).click()
  await expect(editor).toContainText('memberList')
  await page.keyboard.press('ControlOrMeta+z')
  await expect(editor).toHaveText('// mine')
  await page.getByRole('button', { name: 'Close the editor' }).click()
  await page.reload()
  await expect(page.locator('.code')).toBeVisible()
  await expect(page.locator('.edit-pane')).toHaveCount(0)
  await expect(await openEditor(page)).toHaveText('// mine')
})
