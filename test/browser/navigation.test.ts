import { violations } from './axe.ts'
import { openExperimentForm, showPage, skipToAnswer } from './controls.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'

const heading = (page: Page) => page.locator('.content > h2')
const current = (page: Page) => page.locator('.navigation [aria-current=page]')

/** Plays a run of the user's own, and returns a check that the playground shows it. */
async function playOwnRun(page: Page): Promise<() => Promise<void>> {
  await openPage(page)
  await call(page, 'step', 4)
  await call(page, 'act', { kind: 'kill', node: 3 })
  await call(page, 'step', 2)
  const digest = await call(page, 'digest')
  return async () => {
    await expect(current(page)).toHaveText('Playground')
    await expect(page).toHaveTitle('Gossip Playground')
    await expect(page.getByRole('button', { name: /^n3, killed/ })).toBeVisible()
    await expect.poll(() => call(page, 'digest')).toBe(digest)
    await expect.poll(async () => page.url() === (await call(page, 'link')), 'the address follows').toBe(true)
  }
}

test('Back, Forward and reload move between the pages and keep the run', async ({ page }) => {
  const expectOwnRun = await playOwnRun(page)
  for (const name of ['Lessons', 'Experiments']) {
    await page.getByRole('link', { name, exact: true }).click()
    await expect(heading(page)).toHaveText(name)
    await expect(heading(page)).toBeFocused()
    await expect(current(page)).toHaveText(name)
    await expect(page).toHaveTitle(`${name} · Gossip Playground`)
    await expect(page).toHaveURL(`/?page=${name.toLowerCase()}`)
    expect(await violations(page)).toEqual([])
  }
  await page.reload()
  await expect(heading(page)).toHaveText('Experiments')
  await page.goBack()
  await expect(heading(page)).toHaveText('Lessons')
  await page.goBack()
  await expectOwnRun()
  await expect(page.getByRole('main')).toBeFocused()
  await page.goForward()
  await expect(heading(page)).toHaveText('Lessons')
})

test('Back leaves a lesson, and Forward and reload return to its question', async ({ page }) => {
  const expectOwnRun = await playOwnRun(page)
  await showPage(page, 'lessons')
  await page.getByRole('link', { name: '2.7 Clock skew' }).click()
  await expect(page).toHaveTitle('Clock skew · Gossip Playground')
  await expect(current(page)).toHaveText('Lessons')
  await page.getByRole('button', { name: 'Run without a prediction' }).click()
  await skipToAnswer(page)
  const answer = page.locator('.lesson-happened')
  await page.goBack()
  await expect(heading(page)).toHaveText('Lessons')
  await page.goBack()
  await expectOwnRun()
  await page.goForward()
  await page.goForward()
  await expect(answer).toBeVisible()
  await page.reload()
  await expect(answer).toBeVisible()
  await expect(page).toHaveURL('/?lesson=clock&at=1-reveal')
  await showPage(page, 'playground')
  await expectOwnRun()
})

test('an unknown lesson does not trap the Back button', async ({ page }) => {
  await openPage(page, '/?page=lessons')
  await openPage(page, '/?lesson=none')
  await expect(current(page)).toHaveText('Playground')
  await page.goBack()
  await expect(heading(page)).toHaveText('Lessons')
})

test('a question is answered in one click, a point opens its run, and Back returns to the answer', async ({
  page,
}) => {
  const expectOwnRun = await playOwnRun(page)
  await showPage(page, 'experiments')
  await page.getByRole('link', { name: /^How does spread time grow/ }).click()
  const answer = page.locator('.measure-answer')
  await expect(answer).toContainText('with log n', { timeout: 60_000 })
  const text = (await answer.textContent()) ?? ''
  expect(await violations(page)).toEqual([])
  await page.locator('.measure-chart').getByRole('slider').press('Enter')
  await expect(page.locator('.stage-caption')).toContainText('1 of 8 has')
  await page.route(/sweep\.worker/, (route) => route.abort())
  await page.goBack()
  await expect(answer, 'nothing is measured again').toHaveText(text)
  await page.reload()
  await expect(answer).toHaveText(text)
  await page.goForward()
  await expect(page.locator('.stage-caption')).toContainText('1 of 8 has')
  await page.locator('.branches-button').click()
  await page.getByRole('button', { name: 'Open Branch 1' }).click()
  await page.keyboard.press('Escape')
  await expectOwnRun()
})

test('playback pauses and its keys are off while another page shows', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 3)
  await call(page, 'play')
  await showPage(page, 'lessons')
  await expect(heading(page)).toBeFocused()
  expect(await call(page, 'state')).toMatchObject({ playing: false })
  // A step of no rounds runs after every command before it.
  await call(page, 'step', 0)
  const before = await call(page, 'state')
  for (const key of ['Space', 'ArrowRight', 'r', 'x', '?']) await page.keyboard.press(key)
  await expect(page.getByRole('dialog')).toHaveAccessibleName('Help')
  await call(page, 'step', 0)
  expect(await call(page, 'state')).toEqual(before)
})

test('an embedded page has a way back without its header, and adds nothing to the history', async ({
  page,
}) => {
  await page.route('**/host', (route) =>
    route.fulfill({
      contentType: 'text/html',
      body: '<link rel="icon" href="data:,"><iframe src="/?embed=1&page=lessons" width="1200" height="700"></iframe>',
    }),
  )
  await page.goto('/host')
  const frame = page.frameLocator('iframe')
  const entries = await page.evaluate(() => history.length)
  await frame.getByRole('link', { name: '‹ Playground' }).click()
  await expect(frame.locator('.graph-node').first()).toBeVisible()
  await expect(frame.locator('header')).toBeHidden()
  expect(await page.evaluate(() => history.length)).toBe(entries)
})

test('one dialog shares an experiment and a custom question', async ({ page }) => {
  await playOwnRun(page)
  const link = page.getByRole('dialog').getByRole('textbox', { name: 'Link', exact: true })
  await openExperimentForm(page)
  await page.getByLabel('Values').fill('3 4')
  await page.locator('.measure-form .prime').click()
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await expect(link).toHaveValue(/\/#plan=/)
  await expect(link).toHaveValue(page.url())
  await page.keyboard.press('Escape')
  await showPage(page, 'lessons')
  await page.getByRole('link', { name: 'For lecturers' }).click()
  await page.getByRole('link', { name: 'Make a playlist' }).click()
  await page.getByRole('button', { name: 'Add this moment' }).click()
  await page.getByRole('button', { name: 'Edit stop 1' }).click()
  await page.getByLabel('Question (optional)').fill('Who failed?')
  await page.getByLabel('Type of answer').selectOption('nodes')
  await page.getByRole('button', { name: 'Share playlist' }).click()
  await expect(page.getByLabel('Embed code')).toHaveValue(/lesson=own&amp;embed=1#ask=/)
  await page.goto(await link.inputValue())
  await expect(page.locator('.lesson h2')).toHaveText('Who failed?')
})

for (const locale of ['en', 'zh'])
  test(`the whole navigation is in the header, or in a phone’s menu (${locale})`, async ({ page }) => {
    await openPage(page, `/?locale=${locale}`)
    for (const width of [320, 390, 704, 705, 800, 992, 993, 1100, 1920]) {
      await page.setViewportSize({ width, height: 800 })
      const links = page.locator('.navigation > *')
      const isInMenu = width <= 704
      await expect(page.locator('.page-menu .navigation')).toHaveCount(Number(isInMenu))
      if (isInMenu) await page.locator('.page-menu-button').click()
      await expect(links).toHaveCount(3)
      for (const control of [...(await links.all()), page.locator('.page-menu-button')])
        await expect(control, `at ${width} px`).toBeInViewport({ ratio: 1 })
      if (isInMenu) {
        await page.keyboard.press('Escape')
        continue
      }
      const [last, share] = [await links.last().boundingBox(), await page.locator('.share').boundingBox()]
      const isClear = last && share && (last.x + last.width <= share.x || last.y + last.height <= share.y)
      expect(isClear, `at ${width} px`).toBe(true)
    }
  })
