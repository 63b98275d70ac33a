/** Information flow: following a timestamp, lanes and causal cones, and the measured and expected curves. */

import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { openShare, showView } from './controls.ts'
import { call, expect, linkTo, openPage, test } from './fixture.ts'

test('a node’s next timestamp is followed from its creation, also through a link', async ({
  page,
  browser,
}) => {
  await openPage(page)
  await call(page, 'step', 14)
  await page.locator('.graph-node').nth(3).click()
  await page.getByRole('button', { name: 'Follow its next timestamp' }).click()
  const caption = page.locator('.stage-caption')
  const panel = page.locator('.follow-panel')
  await expect(caption).toContainText('Following n3’s next timestamp. No node has it yet.')
  await call(page, 'step', 3)
  await expect(caption).toContainText('n3’s timestamp 3.50')
  await expect(caption).toContainText(/\d+ of 12 have it after 3 rounds\./)
  await expect(panel).toContainText('The spread starts at n3.')
  const { timestamps } = await call(page, 'frame')
  const holders = timestamps.flatMap((list, node) => ((list[3] ?? -1) >= 3500 ? [node] : []))
  await expect(caption).toContainText(`${holders.length} of 12`)
  const told = holders.find((node) => node !== 3) as number
  await call(page, 'select', told)
  await expect(panel).toContainText(new RegExp(`n${told} heard it from n\\d+`))
  const link = await call(page, 'link')
  const elsewhere = await browser.newContext()
  const other = await elsewhere.newPage()
  await openPage(other, link)
  await expect(other.locator('.stage-caption')).toContainText(
    `${holders.length} of 12 have it after 3 rounds.`,
  )
  await elsewhere.close()
  await page.keyboard.press('Escape')
  await call(page, 'select', 3)
  await page.keyboard.press('f')
  await expect(panel).toHaveCount(0)
})

test('the table leads to a step by keyboard, which is cleared with its run', async ({ page }) => {
  await openPage(page)
  await call(page, 'act', { kind: 'kill', node: 3, at: 63 })
  await call(page, 'step', 12)
  await showView(page, 'space-time')
  await page.getByRole('button', { name: 'Diagram options' }).click()
  await page.getByRole('button', { name: 'As a table' }).press('Enter')
  const view = page.locator('.space-time')
  await expect(view.getByRole('row', { name: /n3 killed/ })).toHaveCount(1)
  await view.getByRole('row', { name: /lost/ }).first().getByRole('button').press('Enter')
  await expect(view).toHaveAttribute('data-step-nodes', /^\d+ 3\b/)
  await expect(page.locator('.stage-caption')).toContainText('n3 is down')
  await page.getByRole('button', { name: 'As a table' }).press('Enter')
  await page.getByRole('button', { name: 'Causal cone' }).press('Enter')
  await call(page, 'load', { nodes: 3 })
  await call(page, 'step', 2)
  await expect(view).not.toHaveAttribute('data-step-nodes')
  await expect(view.locator('canvas')).toBeVisible()
  expect(await page.pageErrors()).toEqual([])
})

test('a pair is chosen by keyboard, is described in words, opens from a link and is exported', async ({
  page,
}) => {
  await openPage(page)
  await call(page, 'act', { kind: 'kill', node: 3, at: 63 })
  await call(page, 'step', 40)
  await showView(page, 'space-time')
  await page.getByRole('button', { name: 'One pair' }).press('Enter')
  await page.getByRole('button', { name: 'Diagram options' }).press('Enter')
  await page.getByRole('button', { name: 'Zoom out' }).press('Tab')
  await expect(page.getByRole('combobox', { name: 'Observer' })).toBeFocused()
  await page.keyboard.press('Home')
  const stage = page.locator('.space-time-stage')
  const description = /n3’s timestamp at n0.*n3 down.*timeout.*n0 detects the failure after/
  await expect(stage).toHaveAccessibleDescription(description)
  const link = await call(page, 'link')
  await page.getByRole('button', { name: 'One pair' }).press('Enter')
  await expect(stage).toHaveAccessibleDescription(/each node’s timestamp/)
  await openPage(page, link)
  await expect(stage).toHaveAccessibleDescription(description)
  await openShare(page, 'Picture')
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Picture (SVG)' }).click()
  expect(await readFile(await (await download).path(), 'utf8')).toContain('n0 detects the failure after')
  expect(await page.pageErrors()).toEqual([])
})

test('a plain wheel over an embedded space-time diagram scrolls the host page', async ({ page, baseURL }) => {
  await openPage(page)
  await showView(page, 'space-time')
  const { hash } = new URL(await call(page, 'link'))
  const body = `<body style="height: 300vh"><iframe width="900" height="600" src="${baseURL}?embed=1${hash}"></iframe>`
  const host = createServer((_request, response) => response.setHeader('content-type', 'text/html').end(body))
  await once(host.listen(0, '127.0.0.1'), 'listening')
  page.once('close', () => host.close())
  await page.goto(`http://127.0.0.1:${(host.address() as AddressInfo).port}`)
  await page.frameLocator('iframe').locator('.space-time-stage').hover()
  await page.mouse.wheel(0, 200)
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(0)
})

test('the space-time diagram zooms, pans, follows the cursor again, and has an equivalent table', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await openPage(page, linkTo({ nodes: 60 }))
  await call(page, 'step', 12)
  await page.getByRole('tab', { name: 'Space–time' }).first().click()
  await page.getByRole('button', { name: 'Diagram options' }).click()
  const withCursor = page.getByRole('button', { name: 'Follow the cursor' })
  await expect(withCursor).toHaveAttribute('aria-pressed', 'true')
  await page.getByRole('button', { name: 'Zoom in' }).click()
  await expect(withCursor).toHaveAttribute('aria-pressed', 'false')
  const stage = page.locator('.space-time-stage')
  const viewState = async (): Promise<string> => (await stage.screenshot()).toString('base64')
  const before = await viewState()
  await stage.hover()
  await page.mouse.wheel(0, 300)
  await expect.poll(viewState).not.toBe(before)
  await page.getByRole('button', { name: 'Show all lanes' }).click()
  await withCursor.click()
  await page.getByRole('button', { name: 'As a table' }).click()
  await page.getByRole('button', { name: 'All messages' }).click()
  const rows = page.locator('.space-time-table tbody tr')
  await expect(rows).toHaveCount(120)
  await rows.last().getByRole('button').click()
  await expect(page.locator('.space-time')).toHaveAttribute('data-step-nodes', /\d/)
})

for (const view of ['matrix', 'space-time'])
  test(`the ${view} view is repainted in the light theme before a dark page is printed`, async ({ page }) => {
    await page.emulateMedia({ colorScheme: 'dark', reducedMotion: 'reduce' })
    await openPage(page)
    await call(page, 'step', 6)
    await showView(page, view)
    const canvas = page.locator(`#view-${view} canvas`)
    await page.emulateMedia({ colorScheme: 'light' })
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'light')
    const pixels = () => canvas.evaluate((element: HTMLCanvasElement) => element.toDataURL())
    await canvas.screenshot()
    const light = await pixels()
    await page.emulateMedia({ colorScheme: 'dark' })
    await expect.poll(async () => (await pixels()) === light).toBe(false)
    await canvas.evaluate((element: HTMLCanvasElement) =>
      addEventListener('beforeprint', () => {
        element.dataset.printed = element.toDataURL()
      }),
    )
    await (await page.context().newCDPSession(page)).send('Page.printToPDF')
    expect((await canvas.getAttribute('data-printed')) === light).toBe(true)
  })

test('the spread view draws the theoretical band where one is known, and gives the same in numbers', async ({
  page,
}) => {
  await openPage(page)
  await call(page, 'step', 14)
  await showView(page, 'spread')
  await page.getByRole('button', { name: 'Follow n0’s next timestamp' }).click()
  await call(page, 'step', 3)
  const spread = page.locator('.spread')
  await expect(spread.locator('.theory .band')).toHaveCount(1)
  await expect(spread).toContainText('Markov chain')
  const { timestamps } = await call(page, 'frame')
  const have = timestamps.filter((list) => (list[0] ?? -1) >= 3500).length
  await expect(spread).toContainText(`After 3 rounds, ${have} of 12 had it.`)
  await spread.getByText('As a table').first().click()
  const row = spread.locator('table').first().locator('tbody tr').nth(3)
  await expect(row.locator('td').first()).toHaveText(String(have))
  await call(page, 'load', { nodes: 12, params: { stagger: true } })
  await call(page, 'step', 14)
  await call(page, 'follow', 0, 3000)
  await call(page, 'step', 4)
  await expect(spread).toContainText('No theory curve: it assumes that all nodes start their rounds together')
  await expect(spread.locator('.theory .band')).toHaveCount(0)
})

for (const [device, size] of [
  ['phone', { width: 390, height: 844 }],
  ['laptop', { width: 1440, height: 900 }],
] as const)
  test(`neither view is clipped on a ${device}`, async ({ page }) => {
    await page.setViewportSize(size)
    await openPage(page)
    await call(page, 'step', 14)
    await call(page, 'follow', 2, 3000)
    for (const name of ['space-time', 'spread']) {
      await showView(page, name)
      await call(page, 'step', 2)
      const wide = await page.evaluate(
        () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
      )
      expect(wide, `${name} makes the page wider`).toBeLessThanOrEqual(0)
      const pane = page.locator(`.${name}`)
      // On a phone it slides into place.
      await expect
        .poll(async () => {
          const box = await pane.boundingBox()
          return box !== null && box.x >= 0 && box.x + box.width <= size.width + 1
        }, `${name} leaves the page`)
        .toBe(true)
    }
  })
