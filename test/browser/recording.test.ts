/** A run as a recording: stepping back, playing backward, acting in the past, exporting and importing. */
import { readFile } from 'node:fs/promises'
import type { Page } from '@playwright/test'
import { BufferSource, Input, WEBM } from 'mediabunny'
import { openShare } from './controls.ts'
import { beliefsOf, call, expect, linkTo, openPage, test } from './fixture.ts'

const tickOf = async (page: Page): Promise<number> => (await call(page, 'state')).tick

async function press(page: Page, key: string): Promise<void> {
  await page.locator('body').press(key)
}

test('stepping back shows the same frames as stepping forward', async ({ page }) => {
  const scenario = { params: { tFailMs: 1000 }, actions: [{ kind: 'kill', node: 4, at: 135 }] }
  await openPage(page, linkTo(scenario))
  // Round 16 has a keyframe.
  await call(page, 'step', 10)
  const digests: string[] = []
  const frames: unknown[] = []
  for (let round = 10; round < 20; round++) {
    digests.push(await call(page, 'digest'))
    frames.push(await call(page, 'frame'))
    await press(page, 'ArrowRight')
    await expect.poll(() => tickOf(page)).toBe((round + 1) * 10)
  }
  expect(await beliefsOf(page, 4), 'the rounds include a detection').toContain('stale')
  for (let round = 19; round >= 10; round--) {
    await press(page, 'ArrowLeft')
    await expect.poll(() => tickOf(page)).toBe(round * 10)
    expect(await call(page, 'digest')).toBe(digests.pop())
    expect(await call(page, 'frame')).toEqual(frames.pop())
  }
})

test('the video-editor keys play, pause and play backward', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await openPage(page)
  await call(page, 'seek', 100)
  await press(page, 'j')
  await expect.poll(() => tickOf(page)).toBeLessThan(100)
  await press(page, 'k')
  const halted = await tickOf(page)
  expect((await call(page, 'state')).playing).toBe(false)
  await press(page, 'l')
  await expect.poll(() => tickOf(page)).toBeGreaterThan(halted + 2)
  await press(page, '.')
  expect((await call(page, 'state')).playing).toBe(false)
})

test('a presenter’s remote steps rounds', async ({ page }) => {
  await openPage(page)
  await press(page, 'PageDown')
  await press(page, 'PageDown')
  await expect.poll(() => tickOf(page)).toBe(20)
  await press(page, 'PageUp')
  await expect.poll(() => tickOf(page)).toBe(10)
})

test('messages are stepped one by one, forward and back', async ({ page }) => {
  await openPage(page)
  await call(page, 'seek', 100)
  const positions: number[] = []
  for (let i = 0; i < 15; i++) {
    const before = await tickOf(page)
    await press(page, ']')
    await expect.poll(() => tickOf(page)).toBeGreaterThan(before)
    positions.push(await tickOf(page))
  }
  for (let i = 13; i >= 0; i--) {
    await press(page, '[')
    await expect.poll(() => tickOf(page)).toBe(positions[i])
  }
})

test('the run plays until the next event and stops right after it', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 20)
  await call(page, 'act', { kind: 'kill', node: 7 })
  await page.getByRole('button', { name: 'More controls' }).click()
  await page.getByLabel('Run until').selectOption('all nodes have detected a failure')
  await page.getByRole('button', { name: 'Go' }).click()
  await expect.poll(() => tickOf(page)).toBeGreaterThan(300)
  const { beliefs } = await call(page, 'frame')
  const held = beliefs.filter((_, observer) => observer !== 7).map((row) => row[7])
  expect(new Set(held)).toEqual(new Set(['stale']))
  await call(page, 'seek', (await tickOf(page)) - 1)
  const before = (await call(page, 'frame')).beliefs.map((row) => row[7])
  expect(before).toContain('live')
})

test('acting in the past keeps the previous run as a branch that can be selected again', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 20)
  await call(page, 'act', { kind: 'kill', node: 3 })
  await call(page, 'step', 30)
  const seen = await call(page, 'digest')
  await call(page, 'seek', 255)
  await call(page, 'act', { kind: 'kill', node: 5 })
  await call(page, 'seek', 500)
  expect(await call(page, 'digest')).not.toBe(seen)
  await page.getByRole('button', { name: 'Branch 2 of 2' }).click()
  await page.getByRole('button', { name: 'Open Branch 1' }).click()
  await call(page, 'seek', 500)
  expect(await call(page, 'digest')).toBe(seen)
  const states = (await call(page, 'state')).nodes.map(({ truth }) => truth)
  expect([states[3], states[5]]).toEqual(['down', 'up'])
})

test('a saved file opens elsewhere on the same frame, by button and by drop', async ({ page, browser }) => {
  await openPage(page, linkTo({ nodes: 7, seed: 99 }))
  await call(page, 'step', 12)
  await call(page, 'act', { kind: 'kill', node: 2 })
  await call(page, 'seek', 333)
  const digest = await call(page, 'digest')
  const frame = await call(page, 'frame')
  await openShare(page, 'File')
  const downloading = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Save', exact: true }).click()
  const path = await (await downloading).path()
  const elsewhere = await browser.newContext()
  const other = await elsewhere.newPage()
  await openPage(other)
  await other.getByRole('button', { name: 'Share' }).click()
  await other.locator('input[type=file]').setInputFiles(path)
  await expect.poll(() => call(other, 'digest')).toBe(digest)
  expect(await call(other, 'frame')).toEqual(frame)
  await expect(other.getByRole('alert')).toHaveCount(0)
  const text = await readFile(path, 'utf8')
  const drop = () =>
    other.evaluate((content) => {
      const data = new DataTransfer()
      data.items.add(new File([content], 'run.json', { type: 'application/json' }))
      return dispatchEvent(new DragEvent('drop', { dataTransfer: data, cancelable: true }))
    }, text)
  // The file handler loads after the first paint. An earlier drop must not navigate away to the file.
  await other.goto(page.url().split('#')[0] ?? '', { waitUntil: 'domcontentloaded' })
  expect(await drop()).toBe(false)
  await expect.poll(() => call(other, 'digest')).toBe(digest)
  await call(other, 'step', 1)
  expect(await drop()).toBe(false)
  await expect.poll(() => call(other, 'digest')).toBe(digest)
  await elsewhere.close()
})

test('a link with a wrong digest opens with a warning', async ({ page, browser }) => {
  await openPage(page)
  await call(page, 'step', 5)
  const link = new URL(await call(page, 'link'))
  const shared = JSON.parse(Buffer.from(link.hash.slice(5), 'base64url').toString())
  shared.digest = '0123456789abcdef'
  link.hash = `#run=${Buffer.from(JSON.stringify(shared)).toString('base64url')}`
  const elsewhere = await browser.newContext()
  const other = await elsewhere.newPage()
  await openPage(other, link.href)
  await expect(other.getByRole('alert')).toContainText('digest')
  expect(await call(other, 'digest')).toBe(await call(page, 'digest'))
  await elsewhere.close()
})

test('the URL tracks the run without adding history entries', async ({ page }) => {
  await openPage(page)
  const pages = await page.evaluate(() => history.length)
  for (let i = 0; i < 4; i++) await call(page, 'step', 1)
  await expect.poll(() => page.url()).toBe(await call(page, 'link'))
  await call(page, 'select', 3)
  await expect.poll(() => page.url(), 'the view state too').toBe(await call(page, 'link'))
  expect(await page.evaluate(() => history.length)).toBe(pages)
})

test('the trace and the picture are exported as files', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 8)
  await openShare(page, 'Export', 'Picture')
  const heads: Record<string, string> = {
    'Events (JSON lines)': '{"scenario"',
    'Vector clocks (ShiViz)': 'n0 {"n0":1}',
    'Member lists (CSV)': 'round,time_ms',
    'Picture (SVG)': '<svg ',
    'Picture (PNG)': '\x89PNG',
  }
  for (const [name, head] of Object.entries(heads)) {
    const downloading = page.waitForEvent('download')
    await page.getByRole('button', { name }).click()
    const content = await readFile(await (await downloading).path(), 'latin1')
    expect(content.slice(0, head.length), name).toBe(head)
    expect(content.length).toBeGreaterThan(500)
  }
})

test('a caption typed in Share is on the stage and in the picture, until it is cleared', async ({ page }) => {
  await openPage(page)
  await openShare(page, 'Picture')
  const savePicture = async () => {
    const downloading = page.waitForEvent('download')
    await page.getByRole('button', { name: 'Picture (SVG)' }).click()
    return readFile(await (await downloading).path(), 'utf8')
  }
  await page.getByLabel('With a caption').pressSequentially('Who is first?')
  await expect(page.locator('.stage-head .caption')).toHaveText('Who is first?')
  expect(await savePicture()).toContain('Who is first?')
  await page.getByLabel('With a caption').clear()
  expect(await savePicture()).not.toContain('Who is first?')
})

async function recordVideo(page: Page, beforeStop?: () => Promise<void>): Promise<Buffer> {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await openPage(page)
  await page.getByRole('button', { name: 'More controls' }).click()
  await page.getByRole('button', { name: 'Record a video' }).click()
  await call(page, 'play')
  // Only the video is checked. The playback speed during encoding depends on the machine.
  await expect.poll(async () => (await call(page, 'state')).round, { timeout: 30_000 }).toBeGreaterThan(4)
  await page.keyboard.press('Escape')
  await page.getByRole('button', { name: 'recording a video' }).click()
  await beforeStop?.()
  const downloading = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Stop recording and save' }).click()
  const video = await readFile(await (await downloading).path())
  expect(video.length).toBeGreaterThan(5000)
  await expect(page.getByRole('button', { name: 'recording a video' })).toHaveCount(0)
  return video
}

test('the animation is recorded as a video that states its duration', async ({ page }) => {
  const video = new Input({ source: new BufferSource(await recordVideo(page)), formats: [WEBM] })
  const seconds = await video.getDurationFromMetadata()
  expect(seconds).toBeGreaterThan(0)
  expect(seconds).toBeCloseTo(await video.computeDuration(), 0)
})

test('a video is saved even if the worker that adds its duration fails', async ({ page }) => {
  // This worker never answers, like one whose script does not arrive.
  await page
    .context()
    .route('**/video.worker-*', (route) => route.fulfill({ contentType: 'text/javascript', body: '' }))
  // The page waits 15 s for the worker.
  const hurryTimers = () =>
    page.evaluate(() => {
      const wait = setTimeout
      window.setTimeout = (handler, ms = 0, ...args) => wait(handler, ms / 10, ...args)
    })
  const video = new Input({ source: new BufferSource(await recordVideo(page, hurryTimers)), formats: [WEBM] })
  expect(await video.getDurationFromMetadata()).toBeNull()
  expect(await video.computeDuration()).toBeGreaterThan(0)
})

test('evicted rounds are identical when they are viewed again', async ({ page }) => {
  await openPage(page, `/?budget=1${linkTo({ nodes: 24, seed: 5 })}`)
  await call(page, 'seek', 100)
  const digest = await call(page, 'digest')
  const frame = await call(page, 'frame')
  await call(page, 'seek', 6000)
  await call(page, 'seek', 100)
  expect(await call(page, 'digest')).toBe(digest)
  expect(await call(page, 'frame')).toEqual(frame)
  await call(page, 'act', { kind: 'kill', node: 3 })
  await call(page, 'step', 1)
  expect((await call(page, 'state')).nodes[3]?.truth).toBe('down')
})

test.describe('with reduced motion', () => {
  test.use({ reducedMotion: 'reduce' })

  test('a step jumps instead of animating', async ({ page }) => {
    await openPage(page)
    const position = page.locator('.position')
    const shown = await position.evaluateHandle((element) => {
      const texts = new Set<string | null>()
      const changes = { subtree: true, childList: true, characterData: true }
      new MutationObserver(() => texts.add(element.textContent)).observe(element, changes)
      return texts
    })
    await call(page, 'step', 1)
    await expect(position).toHaveText('round 1 0.25 s')
    expect(await shown.evaluate((texts) => [...texts])).toEqual([await position.textContent()])
  })
})
