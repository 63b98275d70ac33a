import { readFileSync } from 'node:fs'
import { inProject } from '../../scripts/project.mjs'
import { measureIn } from '../../src/features/experiments/messages/measure.ts'
import { en } from '../../src/locales/en.ts'
import { RULES_EDITION } from '../../src/sim/core/records/digest.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'

const sample = (name: string): Buffer => readFileSync(inProject(`test/formats/samples/${name}.json`))
const release = JSON.parse(readFileSync(inProject('test/published/release-03e52e71.json'), 'utf8'))

/** Returns false if the page took the file. */
const dispatchDrop = (page: Page, content: Buffer | string): Promise<boolean> =>
  page.evaluate(
    (bytes) => {
      const dataTransfer = new DataTransfer()
      dataTransfer.items.add(new File([Uint8Array.from(bytes)], 'file.json'))
      return dispatchEvent(new DragEvent('drop', { dataTransfer, cancelable: true }))
    },
    [...Buffer.from(content)],
  )

/** Drops a file once the page listens for it, which is a moment after it has opened. */
const drop = (page: Page, content: Buffer | string): Promise<void> =>
  expect.poll(() => dispatchDrop(page, content)).toBe(false)

test('a file that is dropped just before the page listens for drops is opened', async ({ page }) => {
  await page.addInitScript(() => {
    const listen = window.addEventListener
    let listeners = 0
    window.addEventListener = (...args: Parameters<typeof listen>) => {
      // The first drop listener is the start script's, and the second is the page's own.
      if (args[0] === 'drop' && ++listeners === 2) {
        const dataTransfer = new DataTransfer()
        dataTransfer.items.add(new File(['{ "nodes": 7 }'], 'file.json'))
        dispatchEvent(new DragEvent('drop', { dataTransfer, cancelable: true }))
      }
      Reflect.apply(listen, window, args)
    }
  })
  await openPage(page, '/')
  await expect(page.locator('.graph-node')).toHaveCount(7)
})

test('a wrong lesson names its question and keeps the run, and one in Windows-1252 its line', async ({
  page,
}) => {
  await openPage(page)
  await call(page, 'step', 3)
  const digest = await call(page, 'digest')
  await drop(page, sample('l-third-bad'))
  await expect(page.getByRole('alert')).toContainText('In question 3, form.right: There is no answer “2”.')
  expect(await call(page, 'digest')).toBe(digest)
  await drop(page, sample('l-latin1'))
  await expect(page.getByRole('alert')).toContainText(/Line 3, column 25: .* choose UTF-8/)
  await drop(page, JSON.stringify({ ...release.lesson, author: 'A' }))
  await expect(page.locator('.lesson-head')).toContainText('A death')
  await expect(page.getByRole('alert')).toContainText('“author”, so it was ignored')
})

test('pasted JSON and playground.load take the same spellings', async ({ page }) => {
  await openPage(page)
  const digestOf = async (): Promise<string> => {
    await call(page, 'step', 15)
    return call(page, 'digest')
  }
  await call(page, 'load', JSON.parse(String(sample('s-plain'))))
  const digest = await digestOf()
  await call(page, 'load', JSON.parse(String(sample('s-caps'))))
  expect(await digestOf()).toBe(digest)
  expect(await call(page, 'act', { kind: 'Kill', node: 'n5', at: '20s' })).toEqual({
    kind: 'kill',
    node: 5,
    at: 400,
  })
  await call(page, 'load', { nodes: 3 })
  await page.evaluate(
    (text) => {
      const clipboardData = new DataTransfer()
      clipboardData.setData('text/plain', text)
      document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }))
    },
    `// from a mail\n${sample('s-n3')}`,
  )
  await expect.poll(async () => (await call(page, 'state')).nodes.length).toBe(8)
  expect(await digestOf()).toBe(digest)
})

test('results and plans open Experiments', async ({ page }) => {
  await openPage(page)
  // Half of the trials, so that only the file can have supplied them.
  const [head, block] = release.results.split('\n')
  const values = Object.fromEntries(Object.keys(JSON.parse(block).values).map((name) => [name, [17]]))
  await drop(page, `${head}\n${JSON.stringify({ ...JSON.parse(block), values })}\n`)
  await expect(page.locator('.measure')).toContainText('1 of 2')
  await drop(page, JSON.stringify({ ...release.plan, trials: '3' }))
  await expect(page.locator('.measure')).toContainText('3 runs, done.')
  await drop(page, JSON.stringify({ ...release.plan, trials: 1e6 }))
  await expect(page.getByRole('alert')).toContainText('The page measures at most 200,000 runs.')
  await expect(page.locator('.measure')).toContainText('3 runs, done.')
})

test('the schemas are served with the page', async ({ request }) => {
  for (const kind of ['scenario', 'plan', 'lesson', 'incident'])
    expect(await (await request.get(`/schemas/${kind}.json`)).json()).toMatchObject({
      title: `Gossip Playground ${kind}`,
    })
})

test('every way of opening bare ticks under a φ preset warns, unless the file names its edition', async ({
  page,
}) => {
  const stored = (name: string): string => readFileSync(inProject(`test/published/stored/${name}`), 'utf8')
  const [scenario, lesson] = [stored('scenario-bare-ticks.json'), stored('lesson-bare-ticks.json')]
  const warning = page.getByRole('alert').filter({ hasText: '"rules": 6' })
  await openPage(page)
  for (const open of [
    () => drop(page, scenario),
    () => call(page, 'twin', scenario),
    () => call(page, 'load', scenario),
  ]) {
    await call(page, 'load', { rules: 6, ...JSON.parse(scenario) })
    await expect(warning).toHaveCount(0)
    await open()
    await expect(warning).toContainText(/read as 2\ss.*was 20\ss/)
  }
  await call(page, 'load', {})
  await drop(page, lesson)
  await expect(warning).toContainText(/“asked” is read as 2.01\ss.*was 20.1\ss/)
  await drop(page, JSON.stringify({ ...JSON.parse(lesson), title: 'named', rules: 6 }))
  await expect(page.locator('.lesson-head')).toContainText('named')
  await expect(warning).toHaveCount(0)

  const results = stored('results-edition-6.jsonl')
  await drop(page, results)
  await expect(page.getByText('measured before some rules were corrected')).toBeVisible()
  await expect(page.locator('.measure-results')).toContainText(/Cassandra24\.40\ss/)
  await expect(warning).toHaveCount(0)
  await page.getByRole('button', { name: 'Run again' }).click()
  await page.getByRole('button', { name: 'Keep them' }).click()
  await expect(page.locator('.measure-results')).toContainText(/Cassandra24\.40\ss/)
  const plan = JSON.stringify({ ...JSON.parse(results.split('\n')[0]), trials: 1 })
  await page.evaluate((hash) => location.assign(hash), `#plan=${Buffer.from(plan).toString('base64url')}`)
  await expect(warning).toContainText(/read as 10\sms.*was 300\sms/)
})

const UNFINISHED_SWEEP = readFileSync(inProject('test/support/unfinished-sweep-1.2.0.jsonl'), 'utf8')

test('an unfinished sweep of 1.2.0 opens with all its runs, which the corrected SWIM cannot add to', async ({
  page,
}) => {
  await openPage(page)
  await drop(page, UNFINISHED_SWEEP)
  await expect(page.locator('.measure-count progress')).toHaveAttribute('value', '15')
  await expect(page.getByRole('button', { name: 'Continue' })).toBeDisabled()
  await expect(page.getByRole('button', { name: measureIn(en).rerun })).toBeVisible()
})

test('an unfinished sweep of this edition continues with its runs, which gain the newer outcomes', async ({
  page,
}) => {
  const results = UNFINISHED_SWEEP.replaceAll('"rules":7,"cell"', `"rules":${RULES_EDITION},"cell"`)
  const notice = page.getByText('“First detected” is now called “First suspected or presumed dead”')
  await openPage(page)
  await drop(page, results)
  await expect(notice).toBeVisible()
  await page.getByRole('button', { name: 'Continue' }).click()
  expect(Number(await page.locator('.measure-count progress').getAttribute('value'))).toBeGreaterThanOrEqual(
    15,
  )
  await expect(notice).toHaveCount(0)
  await page.reload()
  const kept = await page.evaluate(() => sessionStorage.getItem('gossip-playground-measured'))
  const [before, after] = [results, kept].map((text) => JSON.parse(text.split('\n')[1]).values)
  expect(after).toMatchObject(before)
  expect(after.allDetected).toHaveLength(10)
})

test('a screen reader hears of a dropped scenario once its nodes have started', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 2)
  const spoken = page.locator('p.unseen[aria-live=polite][aria-atomic]').filter({ hasText: /round \d/i })
  await expect(spoken).toContainText(/round 2/i)
  await drop(page, '{"nodes":7}')
  await expect(spoken).toContainText(/round 0/i)
  await expect(spoken).not.toContainText('Starting')
})
