/** An embedded page offers its run again after a crash, and only then. */
import type { Frame } from '@playwright/test'
import { call, crashOnReload, expect, type Page, test } from './fixture.ts'

const FRAME = '<iframe src="/?embed=1" width="1200" height="600"></iframe>'
const element = (nodes: number) => `<gossip-playground scenario='{"nodes":${nodes}}'></gossip-playground>`

async function openHost(page: Page, body: string): Promise<void> {
  await page.route('/host', (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.goto('/host')
}

/** Returns a frame by its place in the host, once its nodes run. */
async function frameAt(page: Page, index = 0): Promise<Frame> {
  const frame = await (await page.locator('iframe').nth(index).elementHandle()).contentFrame()
  await frame.locator('.notices-stack').waitFor({ state: 'attached' })
  return frame
}

const offerIn = (frame: Frame) => frame.getByRole('alert').filter({ hasText: 'earlier run is still saved' })

const backups = (page: Page) =>
  page.evaluate(() =>
    Object.entries(sessionStorage)
      .filter(([key]) => key.includes('backup'))
      .map(([, file]) => JSON.parse(file)),
  )

/** Makes a second branch that kills `node`, and waits for its backup. Returns its digest. */
async function branchOff(frame: Frame, node: number): Promise<string> {
  await call(frame, 'step', 8)
  await call(frame, 'seek', 20)
  await call(frame, 'act', { kind: 'kill', node })
  await call(frame, 'step', 3)
  const digest = await call(frame, 'digest')
  await expect.poll(() => backups(frame.page())).toContainEqual(expect.objectContaining({ digest }))
  return digest
}

/** Waits for the frame's own backup, which is due after any offer that the frame would make. */
async function expectNoOffer(frame: Frame): Promise<void> {
  for (const rounds of [1, 1]) {
    await call(frame, 'step', rounds)
    const digest = await call(frame, 'digest')
    await expect.poll(() => backups(frame.page())).toContainEqual(expect.objectContaining({ digest }))
  }
  await expect(offerIn(frame)).toBeHidden()
}

async function expectRestored(frame: Frame, digest: string): Promise<void> {
  await offerIn(frame).getByRole('button', { name: 'Restore it' }).click()
  await expect.poll(() => call(frame, 'digest')).toBe(digest)
}

test('a frame opens its host’s run, and restores the branches on request', async ({ page }) => {
  await crashOnReload(page)
  await openHost(page, FRAME)
  const digest = await branchOff(await frameAt(page), 3)
  await page.reload()
  const frame = await frameAt(page)
  await expect(offerIn(frame)).toBeVisible()
  expect(await call(frame, 'state')).toMatchObject({ tick: 0 })
  await expectRestored(frame, digest)
  await expect(frame.getByRole('alert')).toHaveCount(0)
  await expect.poll(() => backups(page)).toMatchObject([{ digest, takes: { length: 2 } }])
})

test('an offer outlasts a second crash, until it is discarded', async ({ page }) => {
  await crashOnReload(page)
  await openHost(page, FRAME)
  const digest = await branchOff(await frameAt(page), 3)
  await page.reload()
  await expect(offerIn(await frameAt(page))).toBeVisible()
  await page.reload()
  const frame = await frameAt(page)
  await offerIn(frame).getByRole('button', { name: 'Discard it' }).click()
  await expectNoOffer(frame)
  expect(await backups(page)).not.toContainEqual(expect.objectContaining({ digest }))
})

test('of several elements, only the one that was used makes an offer', async ({ page }) => {
  await crashOnReload(page)
  await openHost(page, `<script src="/element.js"></script>${element(5)}${element(6)}`)
  const digest = await branchOff(await frameAt(page, 1), 3)
  await expect.poll(() => backups(page)).toHaveLength(2)
  await page.reload()
  await expectRestored(await frameAt(page, 1), digest)
  await expectNoOffer(await frameAt(page, 0))
})

test('frames with the same link keep their own backups, and do not offer those of running frames', async ({
  page,
}) => {
  await crashOnReload(page)
  await openHost(page, FRAME)
  const digests = [await branchOff(await frameAt(page), 3)]
  await page.evaluate((html) => document.body.insertAdjacentHTML('beforeend', html), FRAME)
  const second = await frameAt(page, 1)
  await expectNoOffer(second)
  digests.push(await branchOff(second, 4))
  await page.reload()
  const frame = await frameAt(page)
  const restored = []
  for (const _ of digests) {
    const before = await call(frame, 'digest')
    await offerIn(frame).getByRole('button', { name: 'Restore it' }).click()
    await expect.poll(async () => [before, ...restored].includes(await call(frame, 'digest'))).toBe(false)
    await expect.poll(async () => (await call(frame, 'state')).round).toBe(5)
    restored.push(await call(frame, 'digest'))
  }
  expect(restored.sort()).toEqual(digests.sort())
})

test('a frame that has reloaded itself is still known by its host’s link', async ({ page }) => {
  await openHost(page, FRAME)
  const first = await frameAt(page)
  await branchOff(first, 3)
  await crashOnReload(page)
  await Promise.all([page.waitForEvent('framenavigated'), first.evaluate(() => location.reload())])
  const digest = await branchOff(await frameAt(page), 4)
  await page.reload()
  await expectRestored(await frameAt(page), digest)
})

test('a frame that is left normally leaves no backup', async ({ page }) => {
  await openHost(page, FRAME)
  await branchOff(await frameAt(page), 3)
  await page.locator('iframe').evaluate((frame) => frame.remove())
  await expect.poll(() => backups(page)).toEqual([])
})

test('a large cluster asks before it is restored, and the offer stays if the user declines', async ({
  page,
}) => {
  await crashOnReload(page)
  await openHost(page, FRAME)
  await (await frameAt(page)).evaluate(() => {
    Worker.prototype.postMessage = () => undefined
    void window.playground.load({ nodes: 10_000 })
  })
  await expect.poll(() => backups(page)).toMatchObject([{ scenario: { nodes: 10_000 } }])
  await page.reload()
  const frame = await frameAt(page)
  await offerIn(frame).getByRole('button', { name: 'Restore it' }).click()
  await expect(frame.getByRole('button', { name: 'Open it' })).toBeVisible()
  await frame.getByRole('button', { name: 'Cancel' }).click()
  await expect(offerIn(frame)).toBeVisible()
})
