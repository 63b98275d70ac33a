/** The code view: stepping through the executed lines of a call by mouse and keyboard. */
import { SWIM } from '../../src/sim/script/listings/swim.ts'
import { TIMESTAMPS } from '../../src/sim/script/listings/timestamps.ts'
import { violations } from './axe.ts'
import { showPractice, showView } from './controls.ts'
import { expectInListing } from './editor.ts'
import { call, expect, linkTo, openPage, type Page, test } from './fixture.ts'

/** Returns the 1-based number of the first line that contains a substring. */
const lineOf = (piece: string): number => TIMESTAMPS.split('\n').findIndex((line) => line.includes(piece)) + 1

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const listingOf = (page: Page) => page.getByRole('textbox', { name: 'The running script' })
const markedIn = (page: Page) => page.locator('.cm-marked')
const sentenceOf = (page: Page) => page.locator('.step-sentence')
const numberOf = (page: Page, line: number) =>
  page.locator('.cm-lineNumbers').getByText(String(line), { exact: true })

/** Enough nodes for axe to see a wide table of variables. */
const MANY_NODES = 12

/** The debugger replays every node's script to reach a call, so a small cluster is much quicker. */
async function openCode(page: Page, nodes = 4): Promise<void> {
  await openPage(page, linkTo({ nodes }, { tick: 80, view: 'code' }))
  await expect(page.locator('.position b')).toHaveText('round 8')
  await expect(listingOf(page)).toBeVisible()
  await expect(markedIn(page), 'the last call').toBeInViewport()
}

/** Opens the first line of the next call, which is n0's round. */
async function openCall(page: Page): Promise<void> {
  await openCode(page)
  await button(page, 'Next call').click()
  await expect(markedIn(page)).toContainText('memberList[self] = max(now(), memberList[self])')
}

test("Next step marks a listing's line, and its last line leaves the node's actual member list", async ({
  page,
}) => {
  await openCode(page, MANY_NODES)
  await button(page, 'Next step').click()
  const sentence = sentenceOf(page)
  await expect(sentence).toContainText(/^n\d+ reads a message from n\d+\./)
  await expect(markedIn(page)).toHaveText('memberList[id] = list[id]')
  await expect(markedIn(page)).toHaveAttribute('data-note', /^memberList\[\d+\]: \w+ → \d+$/)
  const member = /\d+/.exec(await markedIn(page).getAttribute('data-note'))?.[0]
  await expect(page.getByRole('columnheader', { name: 'highlighted' })).toContainText(`n${member}`)
  await expect(sentence, 'a screen reader gets the mark').toContainText(
    `Line ${lineOf('memberList[id] = list[id]')}, memberList[id] = list[id], memberList[`,
  )
  expect(await violations(page)).toEqual([])
  await listingOf(page).press('F10')
  await expect(markedIn(page)).toHaveText('beliefs[id] = LIVE')
  await numberOf(page, lineOf('if (hasLearned')).click()
  await expect(markedIn(page)).toContainText('if (hasLearned')
  const node = Number(/^n(\d+)/.exec(await sentence.innerText())?.[1])
  const { timestamps } = await call(page, 'frame')
  const cells = page.getByRole('row', { name: /^memberList/ }).getByRole('cell')
  await expect(cells).toHaveText(timestamps[node].map(String))
})

test('a listing cannot be typed in, keeps no key from the page, and can be searched', async ({ page }) => {
  await openCode(page)
  const listing = listingOf(page)
  await expect(listing).toHaveAttribute('aria-readonly', 'true')
  const firstLine = page.locator('.cm-line').first()
  await firstLine.dblclick()
  await page.keyboard.insertText('mine')
  for (const key of ['Backspace', 'Enter']) await page.keyboard.press(key)
  await page.keyboard.press(']')
  await expect(markedIn(page), 'the key for Next step').toHaveText('memberList[id] = list[id]')
  await page.keyboard.press('ControlOrMeta+Home')
  await expect(firstLine).toHaveText(TIMESTAMPS.split('\n')[0])
  await page.keyboard.press('Tab')
  await expect(listing).not.toBeFocused()
  await firstLine.click()
  await page.keyboard.press('ControlOrMeta+f')
  await page.keyboard.type('pick seeds')
  await expect(page.getByRole('textbox', { name: 'Find' })).toHaveValue('pick seeds')
})

test('a detection opens on its verdict, and a lost message on no line', async ({ page }) => {
  await openPage(page, linkTo({ nodes: 5, actions: [{ at: 50, kind: 'kill', node: 2 }] }))
  await call(page, 'seek', 235)
  await showView(page, 'code')
  await button(page, 'Next step').click()
  await expect(sentenceOf(page)).toContainText('no code runs')
  await expect(markedIn(page)).toHaveCount(0)
  await expect(page.locator('.code')).toHaveAttribute('data-step-nodes', '0 2')
  await button(page, 'Next step').click()
  await expect(markedIn(page)).toHaveAttribute('data-note', /beliefs\[2\]: LIVE → STALE/)
})

test('a line explains its words, a link opens at its line, and the editor marks the same one', async ({
  page,
}) => {
  await openCall(page)
  await markedIn(page).getByText('now', { exact: true }).hover()
  await expect(page.getByRole('tooltip')).toContainText('now()')
  await button(page, 'Reference').press('Enter')
  await page.getByText('Names on this line').press('Enter')
  await expect(page.locator('.code-line-help')).toContainText('The member list: for each member')

  await listingOf(page).press('F10')
  await expect(markedIn(page)).toHaveText('onAlarm()')
  const link = await call(page, 'link')
  await page.goto('about:blank')
  await openPage(page, link)
  await expect(markedIn(page)).toHaveText('onAlarm()')
  await button(page, 'Edit the code').click()
  await expect(page.locator('.edit-pane .cm-marked')).toHaveText('onAlarm()')
  await page.keyboard.type('§')
  await expect(
    page.getByRole('button', { name: new RegExp(`^Line ${lineOf('  onAlarm()')}:`) }),
    'the text cursor is on that line',
  ).toBeVisible()
})

test('a link between steps marks the first line of the last call, but not in the editor', async ({
  page,
}) => {
  for (const [tick, sentence] of [
    // A step ends here, so its deciding line is marked.
    [61.5, 'n1 reads a message from n2. Line 222,'],
    [60.25, 'n0 wakes. Line 20,'],
    [60, 'n1 reads a message from n0. Line 87,'],
  ] as const) {
    const shared = { scenario: { protocol: 'swim', nodes: 4 }, tick, rules: 8, view: 'code' }
    await page.goto('about:blank')
    await openPage(page, `/#run=${btoa(JSON.stringify(shared))}`)
    await expect(sentenceOf(page)).toContainText(sentence)
    await expect(markedIn(page).first()).toBeInViewport()
  }
  await button(page, 'Edit the code').click()
  await expect(page.locator('.edit-pane .run-inspector')).toHaveAttribute('aria-busy', 'false')
  await expect(page.locator('.edit-pane .cm-marked')).toHaveCount(0)
})

test('the arrow keys step through a node’s lines and calls, and the whole page shows the same moment', async ({
  page,
}) => {
  await openCall(page)
  const sentence = sentenceOf(page)
  await expect(sentence).toContainText('n0 wakes')
  await expect(page.getByRole('heading', { name: 'n0', exact: true }), 'the node is selected').toBeVisible()
  const { tick } = await call(page, 'state')
  await page.keyboard.press('ArrowDown')
  await expect(markedIn(page)).toHaveText('onAlarm()')
  await page.keyboard.press('ArrowRight')
  await expect(sentence).toContainText('n0 reads a message')
  await expect(markedIn(page)).toContainText('const asks')
  expect((await call(page, 'state')).tick).toBeGreaterThan(tick)
  await page.keyboard.press('ArrowUp')
  await expect(sentence).toContainText('n0 wakes')
  await expect(markedIn(page), 'the last line of the previous call').toContainText('Gossip()')
})

test('a line’s number, or Ctrl+F10, goes to its next execution, or says only there that it has none', async ({
  page,
}) => {
  await openCode(page)
  const sentence = sentenceOf(page)
  const line = lineOf('const age')
  await numberOf(page, line).click()
  await expect(sentence).toContainText(`n0 wakes. Line ${line},`)
  await expect(page.locator('.step-values')).toContainText('id = 1')
  await numberOf(page, line).click()
  await expect(page.locator('.step-values'), 'for the next member').toContainText('id = 2')
  // The key acts on the text cursor's line, so the cursor must have arrived there.
  const target = page.locator('.cm-line', { hasText: 'const limit' })
  await expect(async () => {
    await target.click({ position: { x: 8, y: 8 } })
    await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(drawn)))
    expect(
      await target.evaluate((element) => element.contains(element.getRootNode().getSelection().anchorNode)),
    ).toBe(true)
  }).toPass()
  await page.keyboard.press('Control+F10')
  await expect(sentence).toContainText(`Line ${line + 2},`)

  const startLine = lineOf('memberList[self] = now()')
  const missed = page.getByText(`Line ${startLine} does not run`)
  const look = () => numberOf(page, startLine).click()
  await look()
  await expect(sentence).toContainText(`Line ${startLine} does not run`)
  await expect(sentence).toContainText(`Line ${line + 2},`)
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

test('the notes on the original lead to their functions, with no axe violations', async ({ page }) => {
  await openCode(page, MANY_NODES)
  expect(await violations(page)).toEqual([])
  await button(page, 'The original').click()
  const note = page.getByRole('note').filter({ has: button(page, 'selectRandomNode') })
  await expect(note).toContainText('deletes by the timestamp instead of the id')
  await note.getByRole('button').click()
  await expect(page.locator('.cm-line', { hasText: 'function selectRandomNode' })).toBeInViewport()
  expect(await violations(page)).toEqual([])
  await call(page, 'load', { params: { snapshot: true } })
  await expect(page.getByText('matches only runs with these settings: Snapshot replies: off')).toBeVisible()
})

test('a printed listing has all its lines', async ({ page }) => {
  await openPage(page, linkTo({ protocol: 'swim' }, { view: 'code' }))
  await expect(listingOf(page)).toBeVisible()
  await page.emulateMedia({ media: 'print' })
  await expect(page.locator('.cm-line')).toHaveCount(SWIM.split('\n').length)
  const hidden = await page.locator('.cm-scroller').evaluate((box) => box.scrollHeight - box.clientHeight)
  expect(hidden).toBe(0)
})

test('the script is edited by keyboard, shows diagnostics, and runs on all nodes as a branch', async ({
  page,
  browser,
}) => {
  await openCode(page, MANY_NODES)
  await page.getByRole('button', { name: 'Edit the code' }).click()
  const editor = page.getByRole('textbox', { name: 'Script editor' })
  await editor.focus()
  await page.keyboard.press('Control+Home')
  for (let line = 1; line < 10; line++) await page.keyboard.press('ArrowDown')
  await page.keyboard.press('End')
  await page.keyboard.press('Enter')
  await page.keyboard.insertText('if (self === 3 && now() > 2000) memberList[99] = ')
  await page.keyboard.type('nowhere')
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
  await openPage(page, '/?lesson=challenge-text-punctual')
  await expect(listingOf(page)).toContainText('age < tFailMs')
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
  await expect(page.getByRole('heading', { name: 'Only old updates' })).toBeVisible({ timeout: 20_000 })
  await expectInListing(page, 'list[id] < memberList[id]')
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
    // The edited first line may wrap, so start from its end.
    await page.keyboard.press('End')
    await page.keyboard.press('End')
    for (let line = 1; line < 9; line++) await page.keyboard.press('ArrowDown')
    await expect(here).toHaveText('9', { timeout: 2000 })
  }).toPass()
  await showPractice(page)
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
  await button(page, 'Next call').click()
  await expect(page.locator('.step-table')).toBeInViewport({ ratio: 0.9 })
  await change.click()
  await expect(page.getByRole('button', { name: 'Output' })).toBeInViewport({ ratio: 1 })
  const lines = await page.locator('.code-editor').boundingBox()
  expect(lines?.height).toBeGreaterThan(400)
})

test("a link's wrong script is pointed out and tested, its divergence is shown, and the user's run can be restored", async ({
  page,
}) => {
  test.setTimeout(120_000)
  const text = TIMESTAMPS.replace('list[id] > memberList[id]', 'list[id] < memberList[id]')
  const shared = JSON.stringify({ scenario: { nodes: 8, code: { text } } })
  await openPage(page, `/#run=${Buffer.from(shared).toString('base64url')}`)
  const notice = page.getByRole('alert').filter({ hasText: 'execute a custom script' })
  await notice.getByRole('button', { name: 'Show the script' }).click()
  await expectInListing(page, 'list[id] < memberList[id]')
  await expect(notice).toHaveCount(0)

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
  await expect(sentenceOf(page), 'the responsible call').toContainText('n0 reads a message')
  await expect(markedIn(page).first(), 'the responsible line').toContainText('const isNewer')
  await expect(markedIn(page).first()).toHaveAttribute('data-note', /isNewer = /)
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
  await openCode(page, MANY_NODES)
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
  await page.keyboard.insertText(
    "\nmemberList[from] = 1\nfor (const id of pick(seeds, friends)) send(id, 'hello', body)",
  )
  expect(await violations(page)).toEqual([])
  await page.getByRole('button', { name: 'Next round' }).click()
  await page.getByRole('button', { name: 'Close the editor' }).click()
  await showView(page, 'code')
  await expect(listingOf(page)).toContainText('pick(seeds, friends)')
  await page.getByTitle('Change settings').click()
  await page.getByRole('spinbutton', { name: 'friends' }).fill('3')
  await page.getByRole('button', { name: 'Start new run' }).click()
  await expect(page.getByRole('dialog')).toHaveCount(0)
  await expect(listingOf(page), 'changing a setting keeps the script').toContainText('friends')

  await openPage(page)
  await page.getByTitle('Change settings').click()
  await page.getByRole('dialog').getByRole('combobox', { name: 'Protocol' }).selectOption('My own protocol')
  await expect(page.getByRole('spinbutton', { name: 'friends' })).toHaveValue('3')
})
