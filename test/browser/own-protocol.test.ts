/** Writing a protocol: the editor beside the cluster, its problems, crashes and output. */

import { runScenario } from '../../src/analysis/run.ts'
import { readFragment } from '../../src/session/share/link.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { STARTER_SCRIPT } from '../../src/sim/script/templates.ts'
import { violations } from './axe.ts'
import { showView } from './controls.ts'
import { expectInListing, openEditor } from './editor.ts'
import { call, expect, linkTo, openPage, type Page, test } from './fixture.ts'

const OFF_BY_ONE = `let memberList = perMember(ABSENT)
let beliefs = perMember(UNKNOWN)
function onRound() {
  memberList[self] = now()
  for (let i = 0; i <= nodes; i++) {
    if (memberList[i] !== ABSENT) beliefs[i] = LIVE
  }
}`

const TWO_CRASHES = `let memberList = perMember(ABSENT)
let beliefs = perMember(UNKNOWN)
function onRound() {
  if (round() === 3 && self === 1) beliefs[0] = beliefs[9]
  if (round() > 8) send(self, 'push', 0)
}`

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const problems = (page: Page) => page.locator('.code-diagnostics li')

async function openScript(page: Page, text = STARTER_SCRIPT) {
  const scenario = { protocol: 'own', nodes: 5, code: { text, declares: { messages: ['push'] } } }
  await openPage(page, linkTo(scenario))
}

async function runningCode(page: Page) {
  const shared = readFragment(new URL(await call(page, 'link')).hash, LOCAL_REGISTRY)
  return shared.ok ? shared.value.scenario.code : undefined
}

async function write(page: Page, text: string) {
  await page.locator('.cm-content').press('ControlOrMeta+a')
  await page.keyboard.insertText(text)
}

test('a laptop shows 24 lines beside the graph, and Play keeps the editor with its history', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 })
  await openScript(page)
  const editor = await openEditor(page)
  await page.keyboard.insertText('// mine\n')
  await button(page, 'Play').click()
  await expect.poll(async () => (await call(page, 'state')).playing).toBe(true)
  await call(page, 'seek', 80)
  await expect(page.locator('.cm-line').first()).toBeInViewport({ ratio: 0.99 })
  await expect(page.locator('.cm-line').nth(23)).toBeInViewport({ ratio: 0.99 })
  await expect(page.locator('#view-graph')).toBeInViewport({ ratio: 0.99 })
  await expect(page.locator('.node-list.repeated'), 'the graph has whole lists').toHaveCount(1)
  await expect(editor).toContainText('// mine')
  await editor.press('ControlOrMeta+z')
  await expect(editor).not.toContainText('// mine')
})

test('the starter detects a crash, its output follows the cursor, old errors go, and a warning stops nothing', async ({
  page,
}) => {
  await openScript(page)
  await openEditor(page)
  await call(page, 'act', { kind: 'kill', node: 2, at: 100 })
  await call(page, 'seek', 400)
  const lines = page.getByRole('region', { name: 'Output' }).getByRole('listitem')
  await expect(lines).toHaveText(Array(4).fill(/^7,\d+ msn[0134]removing 2$/))
  expect(await violations(page)).toEqual([])
  await call(page, 'seek', 200)
  await expect(lines).toHaveCount(0)

  const ready = page.getByText('Play runs your edit')
  for (const text of ['let x = 1', 'let y = z', STARTER_SCRIPT.replace("'push'", 'noGood')]) {
    await write(page, text)
    await expect(page.locator('.code-diagnostics [data-kind=error]').first()).toBeVisible()
    await expect(ready).toHaveCount(0)
  }
  await expect(problems(page)).toHaveText([/noGood/])
  await write(page, STARTER_SCRIPT.replace('onMessage', 'onMesage'))
  await expect(problems(page)).toHaveText([/onMesage is never called/])
  await expect(page.locator('.cm-lintRange-warning')).toHaveText('onMesage')
  await expect(ready).toBeVisible()
  await write(page, STARTER_SCRIPT)
  await expect(ready, 'this script is running').toHaveCount(0)
  await expect(problems(page)).toHaveCount(0)
})

test.describe(() => {
  test.use({ maxShards: null })

  test('a computed kind is shown by its name, and the workers agree with one thread', async ({ page }) => {
    await openScript(page, STARTER_SCRIPT.replace("'push'", "'hello ' + self % 2"))
    await call(page, 'seek', 40)
    const { scenario, digest } = readFragment(new URL(await call(page, 'link')).hash, LOCAL_REGISTRY).value
    expect(digest).toBe(runScenario(scenario, 4).digest)
    await button(page, 'Next step').click()
    await expect(page.locator('main')).toContainText(/hello [01]/)
  })
})

test('the first crash pauses the run and marks its line, in the editor and the Code view', async ({
  page,
}) => {
  await openScript(page)
  await openEditor(page)
  await write(page, OFF_BY_ONE)
  await button(page, 'Play').click()
  await expect(problems(page)).toHaveText([/crashed\. Line 6: .*no entry 5/])
  await expect(page.locator('.cm-line:has(.cm-crash)')).toContainText('!== ABSENT')
  expect((await call(page, 'state')).playing).toBe(false)
  await button(page, 'Show the crash').click()
  await expect(page.locator('.cm-marked')).toContainText('!== ABSENT')
  await expect(page.locator('.step-values')).toContainText('i = 5')
  await showView(page, 'code')
  await expect(page.locator('.code .cm-marked')).toContainText('!== ABSENT')
  await expect(page.locator('.code .code-diagnostics')).toContainText('no entry 5')
  await expect(page.getByRole('alert')).toHaveCount(0)
})

test('a jump ahead reports the first crash, unless an action has prevented it', async ({ page }) => {
  await openScript(page, TWO_CRASHES)
  await call(page, 'seek', 200)
  await expect(page.getByRole('alert')).toContainText('n1 crashed. Line 4')
  await button(page, 'Show the crash').click()
  await expect(page.locator('.cm-marked')).toContainText('beliefs[9]')
  await button(page, 'Play').first().click()
  await expect.poll(async () => (await call(page, 'state')).tick, 'Play goes on').toBeGreaterThan(45)
  await call(page, 'seek', 5)
  await call(page, 'act', { kind: 'kill', node: 1 })
  await call(page, 'seek', 200)
  await expect(problems(page).first()).toContainText('crashed. Line 5')
})

test('a program’s playback goes on past a crash', async ({ page }) => {
  await openScript(page, TWO_CRASHES)
  await call(page, 'play')
  await expect.poll(async () => (await call(page, 'state')).tick).toBeGreaterThan(45)
})

test('text that is pasted while the tests start stays', async ({ page }) => {
  await openPage(page, '/?lesson=challenge-text-backward')
  await expectInListing(page, 'list[id] < memberList[id]')
  await button(page, 'Edit the code').click()
  const editor = page.locator('.cm-content')
  await expect(editor).toBeFocused()
  await page.keyboard.insertText('// tested\n')
  // Both in one task, so that the workers cannot start in between.
  await button(page, 'Run tests').evaluate(
    async (runTests: HTMLElement, content) => {
      runTests.click()
      for (let turn = 0; turn < 50; turn++) await Promise.resolve()
      const clipboardData = new DataTransfer()
      clipboardData.setData('text/plain', '// pasted\n')
      content?.dispatchEvent(new ClipboardEvent('paste', { clipboardData }))
    },
    await editor.elementHandle(),
  )
  await call(page, 'step', 1)
  expect((await runningCode(page))?.text).toMatch(/^\/\/ tested\nlet/)
  await expect(editor).toContainText('// tested// pasted')
  await expect(page.getByText('another tab')).toHaveCount(0)
})

test('starting a protocol of one’s own opens the editor', async ({ page }) => {
  await openPage(page)
  await page.getByTitle('Change settings').click()
  await page.getByRole('dialog').getByRole('combobox', { name: 'Protocol' }).selectOption('My own protocol')
  await button(page, 'Start new run').click()
  await expect(page.locator('.cm-content')).toContainText('function onRound')
  await expect(page.getByRole('alert')).toHaveCount(0)
})
