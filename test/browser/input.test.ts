import { readFile } from 'node:fs/promises'
import { type LinkKind, readLink, writeLink } from '../../src/session/share/link.ts'
import { violations } from './axe.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'

const linkTo = (kind: LinkKind, content: object): string => writeLink(kind, JSON.stringify(content))

/** Wraps, quotes and ends a link as a mail reply does. */
const mailed = (link: string): string => `${link.replace(/.{30}/g, '$&%0A%3E%20')}).&utm_source=mail`

const RUN = linkTo('run', { scenario: { nodes: 7, seed: 3 }, tick: 40 })
const LESSON = linkTo('ask', {
  version: 1,
  title: 'A failure',
  questions: [
    {
      scenario: { nodes: 4 },
      asked: 10,
      answered: 20,
      question: 'Größe?',
      form: { kind: 'choice', answers: ['Yes', 'No'], right: 0 },
    },
  ],
})
const PLAN = linkTo('plan', {
  measure: 'noticing',
  across: { name: 'nodes', values: [4] },
  lines: { name: 'cluster', values: ['=1+1', 'Größe\u0001中'] },
  clusters: { '=1+1': {}, 'Größe\u0001中': {} },
  trials: 2,
})

async function saved(page: Page, name: string): Promise<string> {
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Save or share' }).click()
  await page.getByRole('button', { name }).click()
  await page.keyboard.press('Escape')
  return readFile(await (await download).path(), 'utf8')
}

test('a number field shows its reading, asks when there are two, and never guesses', async ({ page }) => {
  await openPage(page)
  await page.getByTitle('Change settings').click()
  const timeout = page.getByRole('spinbutton', { name: 'T_fail' })
  const below = page.getByRole('spinbutton', { name: 'T_cleanup' })
  const start = page.getByRole('button', { name: 'Start new run' })
  await timeout.fill('5')
  const box = await below.boundingBox()
  await timeout.fill('5000ms')
  await expect(timeout).toHaveAccessibleDescription(/^= 5\ss/)
  expect(await below.boundingBox(), 'nothing moves').toEqual(box)
  await timeout.press('ArrowUp')
  await expect(timeout).toHaveValue('5.05')
  await timeout.fill('1,5 ms')
  await expect(timeout).toHaveAccessibleDescription(/0\.0015\ss has too many decimals/)
  await timeout.fill('6.000 ms')
  await start.click()
  await expect(page.getByText('Which do you mean?')).toBeVisible()
  expect(await violations(page)).toEqual([])
  await page.getByRole('button', { name: /^6\ss/ }).click()
  await expect(timeout).toHaveValue('6')
  await page.getByLabel('Nodes', { exact: true }).fill('１６')
  await start.click()
  await expect(page.locator('.graph-node')).toHaveCount(16)
  expect(readLink(await call(page, 'link'))).toMatchObject({
    value: { scenario: { params: { tFailMs: 6000 } } },
  })
})

test('a playlist’s number is explained instead of rounded', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 3)
  await page.keyboard.press('a')
  await page.getByRole('button', { name: 'Edit stop 1' }).click()
  await page.getByLabel('Question (optional)').fill('How many?')
  await page.getByLabel('Type of answer').selectOption('number')
  const right = page.getByLabel('The right number')
  for (const text of ['2.0005', '2,0005']) {
    await right.fill(text)
    await right.blur()
    await expect(right).toHaveValue(text)
    await expect(right).toHaveAccessibleDescription(/^2\.0005 .* 0\.001/)
  }
  const end = page.getByLabel('To round')
  await end.fill('1s')
  await end.blur()
  await expect(end).toHaveValue('4')
})

test('a forwarded plan runs, and its names stay text in the exports', async ({ page }) => {
  await page.goto(`/${mailed(PLAN)}`)
  await expect(page.getByText('4 runs, done.')).toBeVisible({ timeout: 30_000 })
  const csv = await saved(page, 'Save as CSV')
  expect(csv).toMatch(/^\ufeffline,across,.*\r\n'=1\+1,4,/)
  const errors = await page.evaluate(
    async (svg) => {
      const image = new Image()
      image.src = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }))
      return image.decode().then(() => null, String)
    },
    await saved(page, 'Save as SVG'),
  )
  expect(errors, 'the picture is valid XML').toBe(null)
  await page.getByRole('button', { name: 'Change this experiment' }).click()
  const values = page.getByLabel('Values').first()
  await values.fill('８，１６')
  await expect(values).toHaveAccessibleDescription('= 8; 16')
})

test('a plan that was cut short says so', async ({ page }) => {
  await page.goto(`/${PLAN.slice(0, 90)}`)
  await expect(page.getByRole('alert')).toContainText('This link was cut short')
})

test('a forwarded lesson opens without its query, also in an open page', async ({ page }) => {
  await page.goto(`/?utm_source=chat${encodeURIComponent(LESSON)}`)
  await expect(page.locator('.lesson h2')).toHaveText('Größe?')
  await openPage(page, '/')
  await page.evaluate((hash) => location.assign(hash), `#${encodeURIComponent(LESSON.slice(1))}.`)
  await expect(page.locator('.lesson h2')).toHaveText('Größe?')
})

test('an open page takes a pasted link, and keeps its run if the link is cut short', async ({ page }) => {
  await openPage(page, `/${mailed(RUN)}`)
  await expect.poll(() => call(page, 'state')).toMatchObject({ tick: 40 })
  await expect(page.locator('.graph-node')).toHaveCount(7)
  await call(page, 'step', 1)
  // The page listens for links by the time it writes its own.
  await expect(page).not.toHaveURL(/utm_source/)
  const digest = await call(page, 'digest')
  await page.evaluate((hash) => location.assign(hash), RUN.slice(0, 30))
  await expect(page.getByRole('alert')).toContainText('This link was cut short')
  expect(await call(page, 'digest')).toBe(digest)
  await page.evaluate(
    (text) => {
      const clipboardData = new DataTransfer()
      clipboardData.setData('text/plain', text)
      document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }))
    },
    `Look at this (https://example.org/${linkTo('run', { scenario: { nodes: 5 } })}).`,
  )
  await expect(page.locator('.graph-node')).toHaveCount(5)
  await page.getByRole('button', { name: 'Undo: back to the previous run' }).click()
  await expect.poll(() => call(page, 'digest')).toBe(digest)
})
