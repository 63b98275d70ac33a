// `npm run pictures`: takes the manual's pictures, the README's animation and the galleries' thumbnails. Given
// names, it takes only those. `gallery` stands for all thumbnails.
import '../setup/check-node-version.mjs'
import { writeFileSync } from 'node:fs'
import { chromium } from '@playwright/test'
import { buildIfNeeded } from '../build/build-page.mjs'
import { giveUp, inProject } from '../project.mjs'
import { QUIET_ARGS } from '../testing/browser-args.mjs'
import { findBrowser } from '../testing/find-browser.mjs'
import { serve } from '../testing/serve-page.mjs'
import { recordAnimation } from './pictures/animation.mjs'
import { NAMES, PICTURES, pathOf } from './pictures/list.mjs'
import { takeScreenshot } from './pictures/screenshot.mjs'
import { THUMBNAILS } from './pictures/thumbnail.mjs'

const known = [...NAMES, ...THUMBNAILS.keys()]
const wanted = process.argv.slice(2).flatMap((name) => (name === 'gallery' ? [...THUMBNAILS.keys()] : name))
const unknown = wanted.find((name) => !known.includes(name))
if (unknown !== undefined)
  giveUp(`There is no picture called "${unknown}". Choose from: gallery, ${known.join(', ')}.`)
if (!buildIfNeeded()) giveUp('The page could not be built. See the messages above.')

const { urls, close } = await serve({ port: 0 })
// Subpixel antialiasing would give the text coloured fringes once the picture is scaled.
const browser = await chromium.launch({
  executablePath: findBrowser(),
  args: [...QUIET_ARGS, '--disable-lcd-text'],
})
/** @type {import('./pictures/screenshot.mjs').NewPage} */
const newPage = (options) =>
  browser.newPage({ baseURL: urls[0], locale: 'en', serviceWorkers: 'block', ...options })

/**
 * Saves a picture of the manual, and returns its size in bytes.
 * @param {string} name
 */
async function takeForManual(name) {
  const picture = PICTURES[name]
  const bytes = picture ? await takeScreenshot(newPage, picture) : await recordAnimation(newPage)
  writeFileSync(inProject(pathOf(name)), bytes)
  return bytes.length
}

for (const name of wanted.length > 0 ? wanted : known) {
  try {
    const size = await (THUMBNAILS.get(name)?.(newPage) ?? takeForManual(name))
    console.log(`${name}: ${Math.round(size / 1000)} kB`)
  } catch (error) {
    console.error(`${name} was not taken. ${error}`)
    process.exitCode = 1
  }
}
await browser.close()
await close()
