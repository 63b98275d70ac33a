// `npm run readme-animation`: records docs/kill.gif, in which five nodes merge a list and then detect that one of them was killed.
// It also takes the manual's pictures of Matrix and Space–time, from the same run.
import '../setup/check-node-version.mjs'
import { writeFileSync } from 'node:fs'
import { chromium } from '@playwright/test'
// @ts-expect-error The package has no type declarations.
import gifenc from 'gifenc'
import { PNG } from 'pngjs'
import { buildIfNeeded } from '../build/build-page.mjs'
import { giveUp, inProject } from '../project.mjs'
import { QUIET_ARGS } from '../testing/browser-args.mjs'
import { findBrowser } from '../testing/find-browser.mjs'
import { serve } from '../testing/serve-page.mjs'

const KILL_TICK = 70
const scenario = {
  nodes: 5,
  params: { exchange: 'push-pull', tFailMs: 1500, latencyMinTicks: 4, latencyMaxTicks: 4 },
  actions: [{ at: KILL_TICK, kind: 'kill', node: 3 }],
}
const FRAME_MS = 100

if (!buildIfNeeded()) giveUp('The page could not be built. See the messages above.')
const { urls, close } = await serve({ port: 0 })
const browser = await chromium.launch({ executablePath: findBrowser(), args: QUIET_ARGS })

/**
 * Opens the run in a page that shows only the picture and the playback bar.
 * @param {{ tick: number, view?: string }} state
 * @param {{ width: number, height: number }} viewport
 */
async function open(state, viewport) {
  const page = await browser.newPage({ viewport, locale: 'en' })
  const link = JSON.stringify({ scenario, focus: 3, hide: ['header', 'tools', 'panel'], ...state })
  await page.clock.install()
  await page.goto(`${urls[0]}#run=${Buffer.from(link).toString('base64url')}`)
  return page
}

/**
 * Saves a view with its caption, at the first step after a tick.
 * @param {string} view
 * @param {number} tick
 */
async function savePicture(view, tick) {
  const page = await open({ view, tick }, { width: 900, height: 540 })
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.locator(`#view-${view} canvas`).first().waitFor()
  await page.getByRole('button', { name: 'Next step', exact: true }).click()
  await page.waitForTimeout(2000)
  await page.locator('.captioned').screenshot({ path: inProject(`docs/${view}.png`) })
  await page.close()
}
await savePicture('matrix', 60)
await savePicture('space-time', 119)

const page = await open({ tick: 60 }, { width: 1000, height: 700 })
await page.locator('.graph-text text').first().waitFor()

await page.waitForTimeout(2000)
await page.clock.pauseAt(Date.now() + 1000)

const gif = gifenc.GIFEncoder()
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
    const clip = (await page.locator('.captioned').boundingBox()) ?? undefined
    const { data, width, height } = PNG.sync.read(await page.screenshot({ ...(clip && { clip }) }))
    const palette = gifenc.quantize(data, 32)
    const delay = atMs + frameMs > forMs ? 2000 : frameMs
    gif.writeFrame(gifenc.applyPalette(data, palette), width, height, { palette, delay })
  }
}
await record('Next step', 2800, FRAME_MS)
await page.evaluate(`playground.seek(${KILL_TICK + 1})`)
// From here on the steps keep to n3.
const caption = page.locator('.stage-caption')
while (!(await caption.innerText()).includes('stale')) await record('Next step', 2600, 2 * FRAME_MS)
await record('Play', 2400, 2 * FRAME_MS)
gif.finish()
writeFileSync(inProject('docs/kill.gif'), gif.bytes())
await browser.close()
await close()
