// `npm run readme-animation`: records docs/kill.gif, in which five nodes detect that one of them was killed.
import './node.mjs'
import { writeFileSync } from 'node:fs'
import { chromium } from '@playwright/test'
// @ts-expect-error The package has no type declarations.
import gifenc from 'gifenc'
import { PNG } from 'pngjs'
import { findBrowser } from './browser.mjs'
import { QUIET_ARGS } from './browser-args.mjs'
import { buildIfNeeded } from './build.mjs'
import { giveUp, inProject } from './project.mjs'
import { serve } from './serve.mjs'

const KILL_TICK = 70
const scenario = {
  nodes: 5,
  params: { exchange: 'push-pull', tFailMs: 1500, latencyMinTicks: 4, latencyMaxTicks: 4 },
  actions: [{ at: KILL_TICK, kind: 'kill', node: 3 }],
}
/** One healthy round tick by tick, then the countdown round by round. Each frame is a tick and a time in ms. */
const FRAMES = [
  [60, 1200],
  ...[61, 62, 63, 64, 65, 66, 67, 68].map((tick) => [tick, 450]),
  [KILL_TICK, 1000],
  ...[80, 90, 100, 110, 120].map((tick) => [tick, 1000]),
  [130, 3000],
]

if (!buildIfNeeded()) giveUp('The page could not be built. See the messages above.')
const { urls, close } = await serve({ port: 0 })
const browser = await chromium.launch({ executablePath: findBrowser(), args: QUIET_ARGS })
const page = await browser.newPage({
  viewport: { width: 1000, height: 600 },
  reducedMotion: 'reduce',
  locale: 'en',
})
const link = Buffer.from(
  JSON.stringify({ scenario, focus: 3, hide: ['header', 'tools', 'panel', 'playback'] }),
)
await page.goto(`${urls[0]}#run=${link.toString('base64url')}`)
await page.locator('.graph-text text').first().waitFor()

const gif = gifenc.GIFEncoder()
for (const [tick, delay] of FRAMES) {
  await page.evaluate(`playground.seek(${tick})`)
  // The caption and the legend are refreshed a few times a second.
  await page.waitForTimeout(600)
  const { data, width, height } = PNG.sync.read(await page.screenshot())
  const palette = gifenc.quantize(data, 64)
  gif.writeFrame(gifenc.applyPalette(data, palette), width, height, { palette, delay })
}
gif.finish()
writeFileSync(inProject('docs/kill.gif'), gif.bytes())
await browser.close()
await close()
