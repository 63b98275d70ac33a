// `npm run pictures`: takes the manual's pictures and records the README's animation. Given names, it takes only those.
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

const wanted = process.argv.slice(2)
const unknown = wanted.find((name) => !NAMES.includes(name))
if (unknown !== undefined)
  giveUp(`There is no picture called "${unknown}". Choose from: ${NAMES.join(', ')}.`)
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

for (const name of wanted.length > 0 ? wanted : NAMES) {
  try {
    const picture = PICTURES[name]
    const bytes = picture ? await takeScreenshot(newPage, picture) : await recordAnimation(newPage)
    writeFileSync(inProject(pathOf(name)), bytes)
    console.log(`${pathOf(name)}: ${Math.round(bytes.length / 1000)} kB`)
  } catch (error) {
    console.error(`${pathOf(name)} was not taken. ${error}`)
    process.exitCode = 1
  }
}
await browser.close()
await close()
