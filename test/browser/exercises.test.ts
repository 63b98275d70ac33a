import { readFileSync } from 'node:fs'
import { violations } from './axe.ts'
import { showPractice } from './controls.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'

const WAIT = { timeout: 30_000 }

/** Returns the given cells of each row: the counter and time held, and the counter sent. */
const givenCells = (page: Page): Promise<string[][]> =>
  page
    .locator('.blank-table')
    .first()
    .locator('tbody tr')
    .evaluateAll((rows) =>
      rows.map((row) => [...row.querySelectorAll('td')].slice(0, 3).map((cell) => cell.textContent)),
    )

test('a table is merged on the graph, marked, and then merged by the run', async ({ page }) => {
  await openPage(page, '/?lesson=exercise-merge&at=7')
  const form = page.locator('.graph-view').getByRole('form', { name: 'Merge two tables' })
  await expect(form).toBeVisible(WAIT)
  const [, receiver, now = ''] = /(n\d)’s clock shows (\d+)/.exec(await form.innerText()) ?? []
  const rows = await givenCells(page)
  const fill = async (refreshesEqual: boolean): Promise<void> => {
    for (const [member, [held = '', time = '', sent = '']] of rows.entries()) {
      const isNewer = held === '–' || Number(sent) > Number(held)
      await form.getByLabel(`n${member}’s counter`).fill(isNewer ? sent : held)
      await form
        .getByLabel(`n${member}’s time`)
        .fill(isNewer || (refreshesEqual && sent === held) ? now : time)
    }
    await page.keyboard.press('Enter')
  }
  await fill(true)
  const result = page.locator('.exercise-result')
  await expect(result).toContainText('You refreshed the time for an equal counter.')
  expect(await violations(page)).toEqual([])
  await fill(false)
  await expect(result).toContainText('All 12 are right.')

  await form.getByRole('button', { name: 'Watch it happen' }).click(WAIT)
  await expect(page.getByRole('group', { name: `${receiver} after the merge` })).toContainText(
    `${now}.00`,
    WAIT,
  )
  await expect(page.locator('aside').getByLabel('n5’s time'), 'the answers stay in sight').toHaveValue(now)

  await page.getByRole('link', { name: 'Exercise worksheet' }).click()
  await expect(page.getByRole('heading', { name: 'Answer key, seed 7' })).toBeVisible(WAIT)
  expect(await givenCells(page), 'the worksheet has the same numbers').toEqual(rows)
  expect(await violations(page)).toEqual([])
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Download for Moodle' }).click()
  expect(readFileSync(await (await download).path(), 'utf8')).toContain('::Merge two tables 12 (7)::')
  await page.emulateMedia({ media: 'print' })
  await expect(page.getByRole('button', { name: 'Print' })).toBeHidden()
  await expect(page.locator('.content-back')).toBeHidden()
  await expect(page.locator('.worksheet-key')).toBeVisible()
})

test('a worksheet’s link opens the same sheet, and a seed that is only typed is not exported', async ({
  page,
}) => {
  await page.goto('/?page=worksheet&at=week-3')
  const titles = page.locator('.worksheet section > h3')
  await expect(titles).toHaveCount(9, WAIT)
  await page.getByLabel('Add the answer key').uncheck()
  await page.getByLabel('Push or pull at the end').uncheck()
  const shown = await titles.allTextContents()
  expect(shown).toHaveLength(8)
  await page.getByRole('button', { name: 'Share' }).click()
  const link = await page.getByRole('dialog').getByRole('textbox').first().inputValue()
  await page.evaluate(() => sessionStorage.clear())
  await page.goto(link)
  await expect(titles).toHaveText(shown, WAIT)
  await expect(page.locator('.worksheet-key')).toHaveCount(0)

  const outputs = [/^Print$/, /^Download for Moodle/].map((name) => page.getByRole('button', { name }))
  await page.locator('.worksheet-controls').getByRole('textbox').fill('exam')
  for (const button of outputs) await expect(button).toBeDisabled()
  await page.getByRole('button', { name: 'Use this seed' }).click()
  for (const button of outputs) await expect(button).toBeEnabled(WAIT)
  await expect(titles).toHaveText(shown)

  await titles.first().getByRole('link').click()
  await page.getByRole('link', { name: 'Exercise worksheet' }).click(WAIT)
  await expect(titles, 'another link to the worksheet has no such choices').toHaveCount(9, WAIT)
  expect(page.url()).not.toContain('without')
})

test('a failed challenge stops at the condition that failed, and a solved one says why it works', async ({
  page,
}) => {
  await openPage(page, '/?lesson=challenge-last')
  await expect(page.locator('.chip')).toContainText('seed 999', WAIT)
  const tick = async () => (await call(page, 'state')).tick
  const status = page.locator('.lesson-place > [aria-live]')
  await call(page, 'seek', 190)
  await page.getByRole('button', { name: 'Play', exact: true }).click()
  await expect(status).toContainText('This attempt failed. n7 heard the rumour while 3 of', WAIT)
  expect(await tick()).toBe(207)
  await call(page, 'seek', 260)
  await page.getByRole('button', { name: 'Go to that moment' }).click()
  await expect.poll(tick).toBe(207)

  await call(page, 'seek', 1)
  await call(page, 'act', { kind: 'partition', members: '7', forTicks: 320 })
  await call(page, 'step', 40)
  await expect(status).toContainText('Reached in round', WAIT)
  await expect(page.locator('.lesson-why')).toContainText('Gossip reaches the others without n7')
  const [, round] = /round (\d+)/.exec(await status.innerText())
  await call(page, 'seek', 10 * Number(round))
  await expect(page.locator('.stage-caption')).toContainText(`It took ${round} rounds`)

  await page.getByRole('button', { name: 'Start again' }).click()
  await expect.poll(tick).toBe(0)
  await call(page, 'act', { kind: 'freeze', node: 7, forTicks: 400 })
  await call(page, 'step', 35)
  await expect(page.getByText('15 of 16 have it').first(), 'the rumour is still followed').toBeVisible()
  await expect(page.locator('.stage-caption')).toContainText('the rumour. 15 of 16 have it')
})

test('a mark stands in the option that was chosen', async ({ page }) => {
  await openPage(page, '/?lesson=exercise-tradeoffs&at=s2041')
  await page.locator('.blank').getByRole('radio').first().check()
  await page.getByRole('button', { name: 'Check' }).click()
  await expect(page.locator('.blank').getByRole('img')).toHaveCount(1)
  await expect(page.locator('.choice-answer:has(:checked)').getByRole('img')).toBeVisible()
})

test('a demo that the student leaves at once does not play their own run', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 3)
  const { tick } = await call(page, 'state')
  const digest = await call(page, 'digest')
  await showPractice(page)
  await page.locator('a[href*="lesson=exercise-endgame"]').click()
  await page.getByRole('button', { name: 'Check' }).click(WAIT)
  const watch = page.getByRole('button', { name: 'Watch it happen' })
  await expect(watch).toBeEnabled(WAIT)
  // The demo must now load its run again, and the student leaves before it has.
  await call(page, 'act', { kind: 'kill', node: 1 })
  const leave = await page.getByRole('button', { name: 'Leave the exercise' }).elementHandle()
  await watch.evaluate((button: HTMLElement, other) => {
    button.click()
    ;(other as HTMLElement).click()
  }, leave)
  await expect.poll(() => call(page, 'digest')).toBe(digest)
  expect(await call(page, 'state')).toMatchObject({ tick, playing: false })
})

test('on the printed worksheet, Yes and No share a line at every width', async ({ page }) => {
  await page.goto('/?page=worksheet')
  await page.emulateMedia({ media: 'print' })
  const pairs = page.locator('.worksheet li').filter({ hasText: '☐ Yes☐ No' })
  await expect(pairs.first()).toBeVisible(WAIT)
  const split = await pairs.evaluateAll((items) =>
    (items as HTMLElement[]).flatMap((item) =>
      Array.from({ length: 100 }, (_, step) => 300 + 5 * step).filter((width) => {
        item.style.width = `${width}px`
        const tops = [...item.querySelectorAll('.worksheet-option')].map(
          (one) => one.getBoundingClientRect().top,
        )
        return tops[0] !== tops[1]
      }),
    ),
  )
  expect(split).toEqual([])
})
