import { readFile } from 'node:fs/promises'
import { writeLink } from '../../src/session/share/link.ts'
import { violations } from './axe.ts'
import { compareTimeout } from './controls.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const captions = (page: Page) =>
  page.getByLabel(/^Caption of stop/).evaluateAll((all) => all.map((one) => (one as HTMLInputElement).value))
const tickOf = async (page: Page) => (await call(page, 'state')).tick

/** Adds a stop for each caption, a round apart. */
async function addStops(page: Page, ...texts: string[]): Promise<void> {
  for (const [at, text] of texts.entries()) {
    await call(page, 'step', 1)
    await page.keyboard.press('a')
    await expect(page.getByLabel(`Caption of stop ${at + 1}`)).toBeFocused()
    await page.keyboard.type(`${text}\n`)
  }
}

test('a lecturer builds five stops from the opening page and presents them with two keys', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1920, height: 1080 })
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openPage(page, '/')
  const used = { presses: 0, characters: 0 }
  const click = async (name: string | RegExp): Promise<void> => {
    used.presses++
    await page.getByRole('button', { name }).first().click()
  }
  const type = async (text: string): Promise<void> => {
    used.characters += text.length
    await page.keyboard.type(text)
  }
  const rounds = async (count: number): Promise<void> => {
    for (let left = count; left > 0; left--) await click('Next round')
  }
  const add = async (place: number, caption: string): Promise<void> => {
    await click('Add this moment')
    await expect(page.getByLabel(`Caption of stop ${place}`)).toBeFocused()
    await type(caption)
  }
  // The page opens a few rounds in, and this lecture begins with the join.
  await page.getByRole('button', { name: 'Rewind' }).click()
  await click('More controls')
  await add(1, 'Each node knows only itself')
  await rounds(4)
  await add(2, 'The lists fill')
  await click(/^n3\b/)
  await click('Kill n3')
  await expect.poll(() => tickOf(page)).toBe(41)
  await add(3, 'n3 crashes')
  await rounds(9)
  await add(4, '')
  await click('Edit stop 4')
  used.presses++
  await page.getByLabel('Question (optional)').click()
  await type('When will the others detect it?')
  used.presses++
  await page.getByLabel('Explanation').click()
  await type('After T_fail.')
  used.presses++
  await page.getByRole('tab', { name: 'Matrix' }).click()
  await add(5, 'All agree')
  await expect(page.getByLabel('Question (optional)'), 'a new stop closes the open one').toHaveCount(0)
  const before = await call(page, 'state')
  await click('Present')
  // At 2 s for each click and 3 characters a second, that is under two minutes.
  expect(used).toEqual({ presses: 26, characters: 104 })

  const heading = page.locator('.lesson h2')
  const expectStop = async (text: string, tick: number): Promise<void> => {
    await expect(heading).toHaveText(text)
    await expect.poll(() => call(page, 'state')).toMatchObject({ tick, playing: false })
  }
  await expect(page.locator('header')).toBeHidden()
  await expectStop('Each node knows only itself', 0)
  await page.keyboard.press('PageDown')
  await expectStop('The lists fill', 40)
  await page.keyboard.press('PageDown')
  await expectStop('n3 crashes', 41)
  // A presentation hides the header, which has the page's first heading.
  expect((await violations(page)).filter((one) => !one.startsWith('page-has-heading-one'))).toEqual([])
  await page.keyboard.press('ArrowRight')
  await expectStop('When will the others detect it?', 41)
  await expect(page.locator('.stage-caption'), 'it names the next timeout').toBeHidden()
  await page.keyboard.press('PageDown')
  await expect.poll(() => tickOf(page)).toBeGreaterThan(41)
  // A press during playback skips to its end.
  await page.keyboard.press('PageDown')
  await expectStop('When will the others detect it?', 130)
  await expect(page.locator('.lesson-why')).toHaveCount(0)
  await page.keyboard.press('PageDown')
  await expect(page.locator('.lesson-why')).toHaveText('After T_fail.')
  await page.keyboard.press('PageDown')
  await expectStop('All agree', 130)
  await expect(page.locator('#view-matrix')).toBeVisible()
  for (const key of ['PageUp', 'PageUp', 'ArrowLeft', 'PageUp']) await page.keyboard.press(key)
  await expectStop('n3 crashes', 41)

  await button(page, 'Leave the lesson').click()
  await expect(page.getByLabel('Caption of stop 5')).toHaveValue('All agree')
  await expect.poll(() => call(page, 'state')).toEqual(before)
})

test('a playlist is reordered and undone by keyboard, and survives a reload', async ({ page }) => {
  await openPage(page)
  await call(page, 'act', { kind: 'kill', node: 2 })
  await addStops(page, 'one', 'two', 'three')
  await page.getByLabel('Caption of stop 1').focus()
  await page.keyboard.press('Alt+ArrowDown')
  await page.keyboard.press('Alt+ArrowDown')
  expect(await captions(page)).toEqual(['two', 'three', 'one'])
  await expect(page.getByLabel('Caption of stop 3')).toBeFocused()
  await page.getByRole('button', { name: 'Edit stop 1' }).click()
  expect(await violations(page)).toEqual([])
  await button(page, 'Remove').click()
  expect(await captions(page)).toEqual(['three', 'one'])
  await page.keyboard.press('Control+z')
  expect(await captions(page)).toEqual(['two', 'three', 'one'])
  expect((await call(page, 'state')).nodes[2]?.truth, 'the kill was not undone').toBe('down')
  await page.reload()
  await expect.poll(() => captions(page)).toEqual(['two', 'three', 'one'])
})

test('a playlist opens from its link and from its file, beside the run, and can be edited', async ({
  page,
}) => {
  await openPage(page)
  await addStops(page, 'one', 'two')
  await button(page, 'Share playlist').click()
  const link = await page.getByRole('textbox', { name: 'Link', exact: true }).inputValue()
  await page.locator('.share-part > summary', { hasText: 'File' }).click()
  const downloading = page.waitForEvent('download')
  await button(page, 'Save as a file').click()
  const buffer = await readFile(await (await downloading).path())
  await page.keyboard.press('Escape')
  await button(page, 'Clear').click()
  await call(page, 'step', 3)
  const before = await call(page, 'state')

  await button(page, 'Share').click()
  await page
    .getByLabel('Open …')
    .setInputFiles({ name: 'playlist.json', mimeType: 'application/json', buffer })
  await expect(page.locator('.lesson h2')).toHaveText('one')
  await button(page, 'Edit as my playlist').click()
  await expect.poll(() => captions(page)).toEqual(['one', 'two'])
  await expect.poll(() => call(page, 'state')).toEqual(before)

  await page.goto('about:blank')
  await page.goto(link)
  await expect(page.locator('.lesson h2')).toHaveText('one')
  await button(page, 'Continue').click()
  await expect(page.locator('.lesson h2')).toHaveText('two')
  await expect.poll(() => tickOf(page)).toBe(20)
})

test('the run comes back after a reload in the middle of a presentation', async ({ page }) => {
  await openPage(page)
  await addStops(page, 'one')
  await call(page, 'step', 4)
  const digest = await call(page, 'digest')
  await button(page, 'Present').click()
  await expect.poll(() => tickOf(page)).toBe(10)
  await page.reload()
  await expect(page.locator('.lesson h2')).toHaveText('one')
  await button(page, 'Leave the lesson').click()
  await expect.poll(() => tickOf(page)).toBe(50)
  expect(await call(page, 'digest')).toBe(digest)
})

test('a stop shows a comparison, and the next one ends it', async ({ page }) => {
  await openPage(page)
  await call(page, 'load', { nodes: 3 })
  await addStops(page, 'alone')
  await compareTimeout(page, 1)
  await expect(page.locator('.comparison-answer')).toContainText('a crash is detected sooner')
  // At the start, the stop has nothing to play before the next one.
  await call(page, 'seek', 0)
  const nodes = page.getByRole('region', { name: 'Timeout (T_fail): 1 s' }).locator('.graph-node')
  await expect(nodes).toHaveCount(3)
  await button(page, 'Add this moment').click()
  await page.keyboard.press('Alt+ArrowUp')
  await button(page, 'Present').click()
  await expect(page.locator('.lesson-stop')).toBeAttached()
  await expect(nodes).toHaveCount(3)
  await page.keyboard.press('PageDown')
  await expect(page.locator('.lesson h2')).toHaveText('alone')
  await expect(nodes).toHaveCount(0)
  await button(page, 'Leave the lesson').click()
  await expect(nodes).toHaveCount(3)
})

test('the answer to a custom lesson survives a reload, and belongs to that lesson', async ({ page }) => {
  const form = { kind: 'number', minimum: 0, maximum: 9, right: 4 }
  const questions = [{ scenario: { nodes: 4 }, asked: 0, question: 'How many?', form }]
  const linkTo = (title: string) =>
    `/?lesson=own&at=1-reveal${writeLink('ask', JSON.stringify({ title, questions }))}`
  await page.goto(linkTo('One').replace('reveal', 'ask'))
  await page.getByRole('slider', { name: 'Your prediction' }).fill('7')
  await page.locator('.lesson-foot .prime').click()
  await expect(page.getByText('You said 7. It is too high.')).toBeVisible()
  await expect(page.getByText('The answer is 4.')).toBeVisible()
  await page.reload()
  await expect(page.getByText('You said 7')).toBeVisible()
  await page.goto('about:blank')
  await page.goto(linkTo('Another'))
  await expect(page.locator('.number-scale')).toBeVisible()
  await expect(page.getByText('You said')).toBeHidden()
})
