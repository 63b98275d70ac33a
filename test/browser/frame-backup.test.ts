/** An embedded page offers a person's changes again after a crash or a reload. */
import type { Frame } from '@playwright/test'
import { skipToAnswer } from './controls.ts'
import { call, crashOnReload, expect, type Page, test } from './fixture.ts'
import { waitForFrames } from './frames.ts'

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

const offerIn = (frame: Frame) => frame.getByRole('alert').filter({ hasText: /Your last .* saved/ })

const backups = (page: Page) =>
  page.evaluate(() =>
    Object.entries(sessionStorage)
      .filter(([key]) => key.includes('backup'))
      .map(([, backup]) => JSON.parse(JSON.parse(backup).file)),
  )

const touch = (frame: Frame) => frame.getByRole('tab').first().click()

/** Makes a second branch that kills `node`, and waits for its backup. Returns its digest. */
async function branchOff(frame: Frame, node: number): Promise<string> {
  await touch(frame)
  await call(frame, 'step', 8)
  await call(frame, 'seek', 20)
  await call(frame, 'act', { kind: 'kill', node })
  await call(frame, 'step', 3)
  const digest = await call(frame, 'digest')
  await expect.poll(() => backups(frame.page())).toContainEqual(expect.objectContaining({ digest }))
  return digest
}

/** An offer would come half a second after the frame has started. */
async function expectNoOffer(frame: Frame): Promise<void> {
  await frame.evaluate(() => new Promise((resolve) => setTimeout(resolve, 1000)))
  await waitForFrames(frame, 2)
  await expect(offerIn(frame)).toBeHidden()
}

async function expectRestored(frame: Frame, digest: string): Promise<void> {
  await offerIn(frame).getByRole('button', { name: 'Restore' }).click()
  await expect.poll(() => call(frame, 'digest')).toBe(digest)
}

test('a frame opens its host’s run, and offers the branches after each crash until they are discarded', async ({
  page,
}) => {
  await crashOnReload(page)
  await openHost(page, FRAME)
  const digest = await branchOff(await frameAt(page), 3)
  await page.reload()
  const restored = await frameAt(page)
  await expect(offerIn(restored)).toBeVisible()
  expect(await call(restored, 'state')).toMatchObject({ tick: 0 })
  await expectRestored(restored, digest)
  await expect(restored.getByRole('alert')).toHaveCount(0)
  await expect.poll(() => backups(page)).toMatchObject([{ digest, takes: { length: 2 } }])

  // An offer that is left unanswered outlasts the next crash.
  await page.reload()
  await expect(offerIn(await frameAt(page))).toBeVisible()
  await page.reload()
  const frame = await frameAt(page)
  await offerIn(frame).getByRole('button', { name: 'Discard' }).click()
  await expectNoOffer(frame)
  expect(await backups(page)).not.toContainEqual(expect.objectContaining({ digest }))
})

test('of several elements, only the one that was used makes an offer', async ({ page }) => {
  await crashOnReload(page)
  await openHost(page, `<script src="/element.js"></script>${element(5)}${element(6)}`)
  const digest = await branchOff(await frameAt(page, 1), 3)
  await page.reload()
  await expectRestored(await frameAt(page, 1), digest)
  await expectNoOffer(await frameAt(page, 0))
})

test('frames with the same link keep their own backups, and do not offer those of running frames', async ({
  page,
}) => {
  await crashOnReload(page)
  await openHost(page, FRAME)
  await branchOff(await frameAt(page), 3)
  await page.evaluate((html) => document.body.insertAdjacentHTML('beforeend', html), FRAME)
  const second = await frameAt(page, 1)
  await expectNoOffer(second)
  const digest = await branchOff(second, 4)
  await page.reload()
  const frame = await frameAt(page)
  await expect(offerIn(frame)).toContainText('Your last 2 runs are saved.')
  await expectRestored(frame, digest)
  await expect(offerIn(frame)).toBeHidden()
  const killed = async () => (await backups(page)).map(({ takes }) => takes.map(({ cause }) => cause?.node))
  await expect.poll(killed).toEqual([[undefined, 3, undefined, 4]])
})

test('a frame that reloads itself restores its run unasked, and its backup stays until another is written', async ({
  page,
}) => {
  await openHost(page, FRAME)
  const first = await frameAt(page)
  const digest = await branchOff(first, 3)
  await Promise.all([page.waitForEvent('framenavigated'), first.evaluate(() => location.reload())])
  await expectNoOffer(await frameAt(page))
  await expect.poll(() => call(first, 'digest')).toBe(digest)

  // The next frame restores the backup, but cannot write its own.
  await page.reload()
  const frame = await frameAt(page)
  await frame.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('The quota has been exceeded.', 'QuotaExceededError')
    }
  })
  await expectRestored(frame, digest)
  await page.reload()
  await expectRestored(await frameAt(page), digest)
})

test('a reload of the host keeps a change that was made just before it', async ({ page }) => {
  await openHost(page, FRAME)
  const frame = await frameAt(page)
  // Once the frame has written its URL and has no more timers, only leaving it can save a change.
  await expect.poll(() => frame.url()).toContain('#run=')
  await frame.evaluate(() => {
    window.setTimeout = () => 0
  })
  await touch(frame)
  await call(frame, 'act', { kind: 'kill', node: 3 })
  await call(frame, 'step', 2)
  const digest = await call(frame, 'digest')
  expect(await backups(page)).toEqual([])
  await page.reload()
  await expectRestored(await frameAt(page), digest)
})

test('an element keeps the changes to its second scenario through a change of theme', async ({ page }) => {
  await openHost(page, `<script src="/element.js"></script>${element(5)}`)
  const playground = page.locator('gossip-playground')
  await playground.evaluate((one) => Object.assign(one, { scenario: { nodes: 6 } }).state())
  const digest = await branchOff(await frameAt(page), 3)
  await playground.evaluate((one) => one.setAttribute('theme', 'dark'))
  await expectRestored(await frameAt(page), digest)
})

test('nothing is offered to someone who only watched what a program did', async ({ page }) => {
  await openHost(page, FRAME)
  const frame = await frameAt(page)
  await call(frame, 'act', { kind: 'kill', node: 3 })
  await frame.getByRole('button', { name: 'Next round' }).click()
  await frame.getByRole('button', { name: 'Next step' }).click()
  await frame.getByRole('button', { name: /^Play/ }).click()
  await frame.getByRole('tab', { name: 'Matrix' }).click()
  await page.reload()
  await expectNoOffer(await frameAt(page))
  expect(await backups(page)).toEqual([])
})

test('a large cluster asks before it is restored, and the offer stays if the user declines', async ({
  page,
}) => {
  await crashOnReload(page)
  await openHost(page, FRAME)
  const first = await frameAt(page)
  await touch(first)
  await first.evaluate(() => {
    Worker.prototype.postMessage = () => undefined
    void window.playground.load({ nodes: 10_000 })
  })
  await expect.poll(() => backups(page)).toMatchObject([{ scenario: { nodes: 10_000 } }])
  await page.reload()
  const frame = await frameAt(page)
  await offerIn(frame).getByRole('button', { name: 'Restore' }).click()
  await expect(frame.getByRole('button', { name: 'Open it' })).toBeVisible()
  await frame.getByRole('button', { name: 'Cancel' }).click()
  await expect(offerIn(frame)).toBeVisible()
})

test('a restore keeps the frame’s own controls and language', async ({ page }) => {
  await crashOnReload(page)
  await openHost(page, FRAME + FRAME.replace('embed=1', 'embed=1&hide=playback&locale=zh'))
  const digest = await branchOff(await frameAt(page, 1), 3)
  await page.reload()
  await expect((await frameAt(page, 1)).getByRole('alert')).toBeVisible()
  const frame = await frameAt(page)
  await expectRestored(frame, digest)
  await expect(frame.getByRole('button', { name: /^Play/ })).toBeVisible()
  await expect((await frameAt(page, 1)).getByRole('alert'), 'the other frame’s offer').toHaveCount(0)
})

test.describe('in a lesson', () => {
  const LESSON = FRAME.replace('embed=1', 'embed=1&lesson=rumour')

  test('an untouched frame keeps no backup', async ({ page }) => {
    await openHost(page, LESSON)
    const frame = await frameAt(page)
    await expect(frame.locator('.number-guess input')).toBeVisible()
    await page.reload()
    expect(await backups(page)).toEqual([])
  })

  test('a restore returns to the question that was open', async ({ page }) => {
    await crashOnReload(page)
    await openHost(page, LESSON)
    const first = await frameAt(page)
    await first.locator('.number-guess input').click()
    const next = first.locator('.lesson-foot .prime')
    await next.click()
    await skipToAnswer(first)
    await expect(async () => {
      if (!first.url().includes('at=2-ask')) await next.click({ timeout: 1000 })
      expect(first.url()).toContain('at=2-ask')
    }).toPass()
    await expect
      .poll(() => backups(page))
      .toMatchObject([{ takes: [{}, {}, { name: expect.stringContaining('(2)') }] }])
    const question = await first.locator('.lesson h2').innerText()
    const [{ takes }] = await backups(page)
    await page.reload()
    const frame = await frameAt(page)
    await offerIn(frame).getByRole('button', { name: 'Restore' }).click()
    await expect(frame.locator('.lesson h2')).toHaveText(question)
    const names = (branches) => branches.map(({ name }) => name)
    await expect
      .poll(async () => (await backups(page)).map((one) => names(one.takes)))
      .toEqual([names(takes)])
  })
})

test('a frame answers its host even if the browser denies it a channel', async ({ page }) => {
  await page.addInitScript(() => {
    window.BroadcastChannel = class {
      constructor() {
        throw new DOMException('The operation is insecure.', 'SecurityError')
      }
    }
  })
  await openHost(page, `<script src="/element.js"></script>${element(5)}`)
  const state = await page.locator('gossip-playground').evaluate((playground) => playground.state())
  expect(state.nodes).toHaveLength(5)
})
