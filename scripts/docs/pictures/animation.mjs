// Records the README's animation, in which five nodes merge a list and then detect that one of them was killed.
import { PNG } from 'pngjs'
import { encodeGif } from './gif.mjs'
import { KILL_TICK, KILLED } from './list.mjs'
import { linkTo, waitForRest } from './screenshot.mjs'

const FRAME_MS = 100
const REST_MS = 2000

/** @param {import('./screenshot.mjs').NewPage} newPage */
export async function recordAnimation(newPage) {
  const page = await newPage({ viewport: { width: 1000, height: 700 } })
  await page.clock.install()
  await page.goto(linkTo({ scenario: KILLED, tick: 60, focus: 3 }))
  await page.locator('.graph-text text').first().waitFor()
  await waitForRest(page)
  await page.clock.pauseAt(Date.now() + 1000)
  const clip = (await page.locator('.captioned').boundingBox()) ?? undefined
  const capture = async () => PNG.sync.read(await page.screenshot({ clip }))

  /** @type {import('./gif.mjs').Frame[]} */
  const frames = [{ image: await capture(), delay: REST_MS / 2 }]

  /**
   * Presses a button, records for so long on the page's own clock, and rests on the last frame.
   * @param {string} name
   * @param {number} forMs
   * @param {number} frameMs
   */
  async function record(name, forMs, frameMs) {
    await page.getByRole('button', { name, exact: true }).dispatchEvent('click')
    for (let atMs = frameMs; atMs <= forMs; atMs += frameMs) {
      // The workers compute in real time.
      await page.waitForTimeout(50)
      await page.clock.runFor(frameMs)
      const image = await capture()
      frames.push({ image, delay: atMs + frameMs > forMs ? REST_MS : frameMs })
    }
  }

  await record('Next step', 2800, FRAME_MS)
  await page.evaluate(`playground.seek(${KILL_TICK + 1})`)
  // From here on the steps keep to n3.
  const caption = page.locator('.stage-caption')
  while (!(await caption.innerText()).includes('stale')) await record('Next step', 2600, 2 * FRAME_MS)
  await record('Play', 2400, 2 * FRAME_MS)
  await page.close()
  return encodeGif(frames)
}
