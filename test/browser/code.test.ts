/** The code view: stepping through the executed lines of a call by mouse and keyboard. */
import { TIMESTAMPS } from '../../src/sim/script/listings/timestamps.ts'
import { violations } from './axe.ts'
import { showView } from './controls.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'

/** Returns the 1-based number of the first line that contains a substring. */
const lineOf = (piece: string): number => TIMESTAMPS.split('\n').findIndex((line) => line.includes(piece)) + 1

async function openCode(page: Page): Promise<void> {
  await openPage(page)
  await call(page, 'step', 8)
  await showView(page, 'code')
  await expect(page.locator('.code-text [aria-current=step]'), 'a line is highlighted').toBeVisible()
}

test("stepping through a message line by line produces the node's actual member list", async ({ page }) => {
  await openCode(page)
  const caption = page.locator('.code-bar strong')
  await expect(caption).toHaveText(/^n\d+ reads a message from n\d+$/)
  const text = page.getByRole('group', { name: 'The protocol as it runs, line by line' })
  await text.focus()
  const said = page.locator('.code-step-summary')
  await expect(said).toContainText(`Line ${lineOf("kind === 'request'")}, in onMessage`)
  await expect(said).toContainText("const asks = kind === 'request'")
  await expect(said).toContainText(/asks = (true|false)/)
  const lit = page.locator('.code-text [aria-current=step]')
  for (let line = 0; line < 6 && !(await lit.innerText()).includes('for (const id of range'); line++)
    await page.keyboard.press('ArrowDown')
  await expect(said).toContainText(`Line ${lineOf('const isNewer') - 1}, in Receive`)
  await expect(said).toContainText(`Called from line ${lineOf('Receive(list)')}, in onMessage`)
  await page.keyboard.press('End')
  const node = Number(/^n(\d+)/.exec((await caption.textContent()) ?? '')?.[1])
  const cells = page.locator('.code-values tbody td:nth-child(2)')
  const { timestamps } = await call(page, 'frame')
  expect((await cells.allInnerTexts()).map((cell) => Number(cell.replace(',', '')))).toEqual(timestamps[node])
})

test('a detection opens on its verdict, and a lost message on no line', async ({ page }) => {
  await openPage(page)
  await call(page, 'load', { nodes: 5, actions: [{ at: 50, kind: 'kill', node: 2 }] })
  await call(page, 'seek', 235)
  await showView(page, 'code')
  const next = page.getByRole('button', { name: 'Next step' })
  await next.click()
  await expect(page.locator('.code-bar')).toContainText('no code runs')
  await expect(page.locator('.code')).toHaveAttribute('data-step-nodes', '0 2')
  await next.click()
  await expect(page.locator('.code-step-summary')).toContainText('beliefs[2] = STALE')
})

test('after following the first call by keyboard, the keys step from line to line', async ({ page }) => {
  await openPage(page)
  await showView(page, 'code')
  await page.getByRole('button', { name: 'Step through the first call' }).press('Enter')
  await expect(page.locator('.code-step-summary')).toContainText('Line ')
  const before = await page.locator('.code-step-summary').textContent()
  await page.keyboard.press('ArrowDown')
  await expect(page.locator('.code-step-summary')).not.toHaveText(before ?? '')
})

test('a word in the code shows its explanation on hover and by keyboard', async ({ page }) => {
  await openCode(page)
  await page.locator('.code-text').getByText('tFailMs', { exact: true }).first().hover()
  await expect(page.getByRole('tooltip')).toContainText('tFailMs = 5,000')
  await page.locator('.code-text').focus()
  await page.keyboard.press('ArrowRight')
  await page.getByText('Names on this line').click()
  await expect(page.locator('.code-line-help')).toContainText('The member list: for each member')
})

test('the keys step into the next call and back, and the whole page shows the same moment', async ({
  page,
}) => {
  await openCode(page)
  const caption = page.locator('.code-bar strong')
  const first = (await caption.textContent()) as string
  await page.locator('.code-text').focus()
  await page.keyboard.press('ArrowRight')
  await expect(caption).toHaveText('n0 wakes')
  await expect(page.getByRole('heading', { name: 'n0', exact: true }), 'the node is selected').toBeVisible()
  const lit = page.locator('.code-text [aria-current=step]')
  await expect(lit).toContainText('memberList[self] = max(now(), memberList[self])')
  await page.keyboard.press('Shift+ArrowDown')
  await expect(page.locator('.code-step-summary')).toContainText('alarm = Infinity')
  await page.keyboard.press('Home')
  await page.keyboard.press('ArrowUp')
  await expect(caption).toHaveText(first)
  await expect(page.getByRole('slider', { name: 'Step' })).toHaveAttribute(
    'aria-valuetext',
    /^step (\d+) of \1$/,
  )
})

test('clicking a line, or choosing its number by keyboard, jumps to its next execution in any call', async ({
  page,
}) => {
  await openCode(page)
  const said = page.locator('.code-step-summary')
  const caption = page.locator('.code-bar strong')
  const line = (piece: string) => page.locator(`.code-text [data-line="${lineOf(piece)}"]`)
  await line('beliefs[id] = isLive').click()
  await expect(said).toContainText(`Line ${lineOf('beliefs[id] = isLive')}, in onAlarm`)
  await expect(caption).toHaveText(/wakes$/)
  const step = page.getByRole('slider', { name: 'Step' })
  const first = Number(await step.inputValue())
  await line('beliefs[id] = isLive').click()
  await expect.poll(async () => Number(await step.inputValue()), 'for the next member').toBeGreaterThan(first)
  await page.locator('.code-text').focus()
  await page.keyboard.press('Tab')
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('Enter')
  await expect(said).toContainText(`Line ${lineOf('beliefs[id] = isLive') + 1}, in onAlarm`)
  await line('memberList[self] = now()').click()
  await expect(page.getByText(`Line ${lineOf('memberList[self] = now()')} does not run`)).toBeVisible()
  await expect(said).toContainText(`Line ${lineOf('beliefs[id] = isLive') + 1}, in onAlarm`)
})

test('the notice that a line does not run soon appears only where the search was made', async ({ page }) => {
  await openCode(page)
  const line = lineOf('memberList[self] = now()')
  const missed = page.getByText(`Line ${line} does not run`)
  const look = () => page.locator(`.code-text [data-line="${line}"]`).click()
  await look()
  await expect(missed).toBeVisible()
  await call(page, 'step', 1)
  await expect(missed, 'a round later').toBeHidden()
  await look()
  await expect(missed).toBeVisible()
  await call(page, 'act', { kind: 'kill', node: 2 })
  await expect(missed, 'in another run').toBeHidden()
  await call(page, 'play')
  await expect(page.getByRole('button', { name: 'Pause', exact: true }).first()).toBeVisible()
  await look()
  await expect(missed, 'searching for a line pauses playback').toBeVisible()
  await call(page, 'play')
  await expect(missed, 'while playback continues').toBeHidden()
})

test('the notes on the original are shown beside the script, with no axe violations', async ({ page }) => {
  await openCode(page)
  expect(await violations(page)).toEqual([])
  await page.getByRole('button', { name: 'The original' }).click()
  const block = page.locator('.code-block', { hasText: 'function selectRandomNode' })
  await expect(block.getByRole('note')).toContainText('deletes by the timestamp instead of the id')
  expect(await violations(page)).toEqual([])
  await call(page, 'load', { params: { snapshot: true } })
  await expect(page.getByText('matches only runs with these settings: Snapshot replies: off')).toBeVisible()
})

test('the script is edited by keyboard, shows diagnostics, and runs on all nodes as a branch', async ({
  page,
  browser,
}) => {
  await openCode(page)
  await page.getByRole('button', { name: 'Edit the code' }).click()
  const editor = page.getByRole('textbox', { name: 'Script editor' })
  await editor.focus()
  await page.keyboard.press('Control+Home')
  for (let line = 1; line < 10; line++) await page.keyboard.press('ArrowDown')
  await page.keyboard.press('End')
  await page.keyboard.press('Enter')
  await page.keyboard.type('if (self === 3 && now() > 2000) memberList[99] = nowhere')
  const errorButton = page.getByRole('button', { name: /^Line 11: nowhere is not defined/ })
  await expect(errorButton).toBeVisible()
  const run = page.getByRole('button', { name: 'Play', exact: true })
  expect(await violations(page)).toEqual([])
  for (let letter = 0; letter < 'nowhere'.length; letter++) await page.keyboard.press('Backspace')
  await page.keyboard.type('1')
  await expect(errorButton).toHaveCount(0)
  await page.keyboard.press('Escape')
  await page.keyboard.press('Tab')
  await expect(page.getByLabel('Run it in'), 'Escape, then Tab leaves').toBeFocused()
  await run.click()
  await expect.poll(async () => (await call(page, 'state')).playing).toBe(true)
  await call(page, 'pause')
  await call(page, 'seek', 120)
  await expect(page.getByText('n3 crashed. Line 11: memberList[99]: the list has no entry 99.')).toBeVisible()
  expect((await call(page, 'state')).nodes[3]?.truth).toBe('down')

  const link = await call(page, 'link')
  const elsewhere = await browser.newContext()
  const other = await elsewhere.newPage()
  await openPage(other, link)
  await call(other, 'seek', 120)
  expect(await call(other, 'digest'), 'a link includes the script').toBe(await call(page, 'digest'))
  await elsewhere.close()
})

test('a link with a custom script shows a notice and the script', async ({ page }) => {
  const text = TIMESTAMPS.replace('list[id] > memberList[id]', 'list[id] >= memberList[id]')
  await openPage(page, `/#run=${btoa(JSON.stringify({ scenario: { code: { text } } }))}`)
  const notice = page.getByRole('alert').filter({ hasText: 'execute a custom script' })
  await notice.getByRole('button', { name: 'Show the script' }).click()
  await expect(page.locator('.code-text')).toContainText('list[id] >= memberList[id]')
  await expect(notice).toHaveCount(0)
})

test('failures of an edited script are found in other runs, and each opens at its moment', async ({
  page,
}) => {
  const text = TIMESTAMPS.replace('age <= tFailMs', 'age <= 3 * tFailMs')
  await openPage(page, `/#run=${btoa(JSON.stringify({ scenario: { code: { text } } }))}`)
  await page.getByRole('button', { name: 'What did I break?' }).click()
  const invariant = page.getByRole('listitem').filter({ hasText: 'follows from the age of its timestamp' })
  const show = invariant.getByRole('button', { name: 'Show me' })
  await expect(show).toBeEnabled({ timeout: 50_000 })
  await show.click()
  await expect.poll(async () => (await call(page, 'state')).nodes.length).toBeLessThan(8)
  expect(await violations(page)).toEqual([])
})

test('an exercise provides a buggy script and detects when it is fixed', async ({ page }) => {
  test.setTimeout(120_000)
  await openPage(page)
  await page.getByRole('link', { name: 'Lessons' }).click()
  await page.getByRole('link', { name: /^To the millisecond/ }).click()
  await expect(page.locator('.code-text')).toContainText('age < tFailMs')
  await page.getByRole('button', { name: 'Edit the code' }).click()
  const editor = page.getByRole('textbox', { name: 'Script editor' })
  await editor.focus()
  await page.keyboard.press('Control+Home')
  for (let line = 1; line < lineOf('age <= tFailMs'); line++) await page.keyboard.press('ArrowDown')
  await page.keyboard.press('End')
  for (let letter = 0; letter < ' tFailMs'.length; letter++) await page.keyboard.press('ArrowLeft')
  await page.keyboard.type('=')
  await page.getByRole('button', { name: 'Close the editor' }).click()
  await expect(page.getByText('does not include your latest edits')).toBeVisible()
  await page.getByRole('button', { name: 'Continue editing' }).click()
  await expect(editor).toContainText('age <= tFailMs')
  const drafts = await page.evaluate(() => localStorage.getItem('gossip-playground-texts'))
  expect(Object.values(JSON.parse(drafts ?? ''))).toEqual([TIMESTAMPS])
  // The script was never run manually: the tests use the editor's contents.
  await page.getByRole('button', { name: 'Run tests' }).click()
  await expect(page.getByText('Fixed: the symptom is gone')).toBeVisible({ timeout: 90_000 })
  await page.getByRole('button', { name: 'Next task: No messages' }).click()
  await expect(page.getByRole('heading', { name: 'No messages' })).toBeVisible()
})

test('the view links to the exercises, and an invalid script gets a diagnostic, not a test run', async ({
  page,
}) => {
  await openCode(page)
  await page.getByRole('button', { name: 'Ten small tasks' }).click()
  const tasks = page.getByRole('list', { name: 'Find the bug in the code' })
  await expect(tasks.getByRole('listitem')).toHaveCount(10)
  await tasks.getByRole('link', { name: /^Only old updates/ }).click()
  await expect(page.locator('.code-text')).toContainText('list[id] < memberList[id]', { timeout: 20_000 })
  await page.getByRole('button', { name: 'Edit the code' }).click()
  await expect(page.getByRole('textbox', { name: 'Script editor' })).toBeFocused()
  await page.keyboard.type('nowhere ')
  await page.getByRole('button', { name: 'Run tests' }).click()
  await expect(page.getByRole('alert').filter({ hasText: 'Your script cannot run yet.' })).toContainText(
    'Line 1',
  )
  const here = page.locator('.cm-lineNumbers .cm-activeLineGutter')
  // On a busy machine, keys that follow the focus at once can be lost.
  await expect(async () => {
    await page.getByRole('textbox', { name: 'Script editor' }).press('Control+Home')
    for (let line = 1; line < 9; line++) await page.keyboard.press('ArrowDown')
    await expect(here).toHaveText('9', { timeout: 2000 })
  }).toPass()
  await page.getByRole('link', { name: 'Lessons' }).first().click()
  await page.getByRole('link', { name: /^Fanout has no effect/ }).click()
  await expect(page.getByRole('heading', { name: 'Fanout has no effect' })).toBeVisible({ timeout: 20_000 })
  await page.getByRole('button', { name: 'Edit the code' }).click()
  await expect(here, 'the next exercise does not open at the previous error').toHaveText('1')
})

test('on a laptop an exercise leaves room for the code and its explanation', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 })
  await openPage(page, '/?lesson=challenge-text-backward')
  const change = page.getByRole('button', { name: 'Edit the code' })
  await expect(change).toBeVisible()
  await page.getByRole('button', { name: 'Step through the first call' }).click()
  await expect(page.locator('.code-values')).toBeInViewport({ ratio: 0.9 })
  await change.click()
  await expect(page.getByRole('button', { name: 'Output' })).toBeInViewport({ ratio: 1 })
  const lines = await page.locator('.code-editor').boundingBox()
  expect(lines?.height).toBeGreaterThan(400)
})

test('the editor opens at the line that was being followed', async ({ page }) => {
  await openCode(page)
  const said = await page.locator('.code-step-summary').textContent()
  const line = /Line (\d+)/.exec(said ?? '')?.[1]
  await page.getByRole('button', { name: 'Edit the code' }).click()
  await expect(page.getByRole('textbox', { name: 'Script editor' })).toBeFocused()
  await page.keyboard.type('§')
  await expect(page.getByRole('button', { name: new RegExp(`^Line ${line}:`) })).toBeVisible()
})

test("a wrong script is tested, its divergence is shown, and the user's run can be restored", async ({
  page,
}) => {
  test.setTimeout(120_000)
  const text = TIMESTAMPS.replace('list[id] > memberList[id]', 'list[id] < memberList[id]')
  const shared = JSON.stringify({ scenario: { nodes: 8, code: { text } }, view: 'code' })
  await openPage(page, `/#run=${Buffer.from(shared).toString('base64url')}`)
  const judge = page.getByRole('button', { name: 'What did I break?' })
  await judge.click()
  const show = page.getByRole('button', { name: 'Show me' }).first()
  await expect(show).toBeEnabled({ timeout: 90_000 })
  await expect(judge, 'the tests can be run again').toBeEnabled()
  const smallest = page.locator('.own-text-smallest')
  await expect(smallest).toContainText('The smallest failing run has 2 nodes and no faults.')
  await expect(smallest.getByRole('row', { name: 'n0 lists n1 as' }).getByRole('cell')).toHaveText([
    'alive',
    'unknown',
  ])
  await show.click()
  await expect(page.getByText(/The first difference is in round \d+/)).toContainText(
    'Next with the built-in protocol: n0 hears of n1.',
  )
  await expect(page.locator('.code-bar strong'), 'the responsible call').toContainText('n0 reads a message')
  const said = page.locator('.code-step-summary')
  await expect(said, 'the responsible line').toContainText(`Line ${lineOf('const isNewer')}, in Receive`)
  await expect(said).toContainText('isNewer = ')
  const nodes = async () => (await call(page, 'state')).nodes.length
  const back = page.getByRole('button', { name: 'Back to my run' })
  await back.click()
  await expect.poll(nodes).toBe(8)
  await show.click()
  await expect(back).toBeVisible()
  expect(await nodes()).not.toBe(8)
  await judge.click()
  await expect.poll(nodes, 'running the tests restores the original run').toBe(8)
  await expect(back).toHaveCount(0)
})

test('a custom protocol has its own messages, settings and form, and persists in the browser', async ({
  page,
}) => {
  await openCode(page)
  await page.getByRole('button', { name: 'Edit the code' }).click()
  await page.getByRole('button', { name: 'Drafts' }).click()
  await page.getByRole('button', { name: 'Create my own protocol' }).click()
  await expect(page.locator('.cm-content')).toContainText('// Every node runs')
  await page.getByRole('button', { name: 'Drafts' }).click()
  await page.getByRole('button', { name: 'Start from an empty script' }).click()
  await page.getByRole('button', { name: 'Script settings' }).click()
  await page.getByRole('button', { name: 'Add a setting' }).click()
  await page.getByLabel('Name of the setting').fill('2 friends')
  await expect(page.getByText('“2 friends” is not a valid name')).toBeVisible()
  await page.getByRole('button', { name: 'Next round' }).click()
  await expect(page.getByRole('alert')).toContainText('Your edit cannot run')
  await page.getByLabel('Name of the setting').fill('friends')
  await page.getByRole('textbox', { name: 'Script editor' }).focus()
  await page.keyboard.press('Control+End')
  await page.keyboard.press('ArrowUp')
  await page.keyboard.press('ArrowUp')
  await page.keyboard.press('End')
  await page.keyboard.type('\nmemberList[from] = 1\nfor (const id of pick(seeds, friends)) send(id, ')
  await page.keyboard.type("'hello', body)")
  expect(await violations(page)).toEqual([])
  await page.getByRole('button', { name: 'Next round' }).click()
  await page.getByRole('button', { name: 'Close the editor' }).click()
  await showView(page, 'code')
  await expect(page.locator('.code-text')).toContainText('pick(seeds, friends)')
  await page.getByTitle('Change settings').click()
  await page.getByRole('spinbutton', { name: 'friends' }).fill('3')
  await page.getByRole('button', { name: 'Start new run' }).click()
  await expect(page.getByRole('dialog')).toHaveCount(0)
  await expect(page.locator('.code-text'), 'changing a setting keeps the script').toContainText('friends')

  await openPage(page)
  await page.getByTitle('Change settings').click()
  await page.getByRole('dialog').getByRole('combobox', { name: 'Protocol' }).selectOption('My own protocol')
  await expect(page.getByRole('spinbutton', { name: 'friends' })).toHaveValue('3')
})
