import { readFile } from 'node:fs/promises'
import { ALL_FORMATS, BufferSource, Input } from 'mediabunny'
import { openShare } from './controls.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'

test.use({ maxShards: null })

const SCENARIO = {
  nodes: 3,
  params: { tFailMs: 500, tCleanupMs: 5000 },
  actions: [{ at: 20, kind: 'kill', node: 1 }],
}

/** Opens the form for rounds 2 to 6 at 8 rounds a second, during which n1 goes stale. */
async function openForm(page: Page) {
  await openPage(page, `/#run=${btoa(JSON.stringify({ scenario: SCENARIO, tick: 10 }))}`)
  await expect.poll(async () => (await call(page, 'state')).tick).toBe(10)
  // This waits for the nodes' own workers, which the tests count.
  await call(page, 'step', 0)
  await openShare(page, 'Animation')
  await page.getByLabel('From round').fill('2')
  await page.getByLabel('To round').fill('6')
  await page.getByLabel('Played at').selectOption('8')
  return page.locator('.share-animation p[aria-live]')
}

async function save(page: Page, format: string): Promise<Buffer> {
  const downloading = page.waitForEvent('download')
  await page.getByRole('button', { name: `Save as ${format}` }).click()
  const download = await downloading
  expect(download.suggestedFilename()).toBe(`gossip-seed-7-rounds-2-6.${format.toLowerCase()}`)
  return readFile(await download.path())
}

test('a GIF shows the rounds, and leaves the run and its workers as they were', async ({ page }) => {
  await openForm(page)
  const [before, workers] = [await call(page, 'state'), page.workers().length]
  const frames = await page.evaluate(
    async (base64) => {
      const data = Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0))
      const decoder = new ImageDecoder({ data, type: 'image/gif' })
      await Promise.all([decoder.completed, decoder.tracks.ready])
      const context = new OffscreenCanvas(1280, 720).getContext('2d', {
        willReadFrequently: true,
      }) as OffscreenCanvasRenderingContext2D
      const found = []
      for (let frameIndex = 0; frameIndex < (decoder.tracks.selectedTrack?.frameCount ?? 0); frameIndex++) {
        const { image } = await decoder.decode({ frameIndex })
        context.clearRect(0, 0, 1280, 720)
        context.drawImage(image, 0, 0)
        const pixels = new Uint32Array(context.getImageData(0, 0, 1280, 720).data.buffer)
        // A verdict's dark fill, as an RGBA word. The legend's sample alone has fewer pixels.
        const hasStale = pixels.filter((pixel) => pixel === 0xff52463b).length > 1500
        found.push({
          ms: Number(image.duration) / 1000,
          width: image.displayWidth,
          hasStale,
          paper: pixels[0],
        })
        image.close()
      }
      return found
    },
    (await save(page, 'GIF')).toString('base64'),
  )
  expect(frames.map(({ ms }) => ms)).toEqual([...Array.from({ length: 10 }, () => 50), 2000])
  expect(frames[0].hasStale).toBe(false)
  expect(frames.at(-1)).toMatchObject({ width: 1280, hasStale: true, paper: frames[0]?.paper })
  expect(await call(page, 'state')).toEqual(before)
  await expect.poll(() => page.workers().length).toBeLessThanOrEqual(workers)
})

test('an MP4 has H.264 in full HD, or the page says that this browser cannot encode it', async ({ page }) => {
  const status = await openForm(page)
  const canEncode = await page.evaluate(async () => {
    const { supported } = await VideoEncoder.isConfigSupported({
      codec: 'avc1.640028',
      width: 1920,
      height: 1080,
    })
    return supported
  })
  if (!canEncode) {
    await page.getByRole('button', { name: 'Save as MP4' }).click()
    await expect(status).toContainText('cannot encode MP4')
    return
  }
  const input = new Input({ formats: ALL_FORMATS, source: new BufferSource(await save(page, 'MP4')) })
  const track = await input.getPrimaryVideoTrack()
  expect([track?.codec, track?.displayWidth, track?.displayHeight]).toEqual(['avc', 1920, 1080])
  expect(await input.computeDuration()).toBeCloseTo(2.5)
})

test('an animation has limits, can be cancelled, and explains a missing encoder', async ({ page }) => {
  await page.context().route('**/video.worker-*', async (route) => {
    const response = await route.fetch()
    await route.fulfill({ response, body: `delete self.VideoEncoder;${await response.text()}` })
  })
  const status = await openForm(page)
  const workers = page.workers().length
  await page.getByRole('button', { name: 'Save as MP4' }).click()
  await expect(status).toContainText('Save a GIF instead')
  const gif = page.getByRole('button', { name: 'Save as GIF' })
  for (const [to, message] of [
    ['2', 'later than the first'],
    ['500', 'at most 60 s'],
  ] as const) {
    await page.getByLabel('To round').fill(to)
    await expect(status).toContainText(message)
    await expect(gif).toBeDisabled()
  }
  await page.getByLabel('To round').fill('400')
  await gif.click()
  await expect(page.getByRole('progressbar', { name: 'Progress of the animation' })).toHaveAttribute(
    'value',
    /^0\./,
  )
  await page.getByRole('button', { name: 'Cancel' }).click()
  await expect(gif).toBeEnabled()
  await expect.poll(() => page.workers().length).toBeLessThanOrEqual(workers)
})
