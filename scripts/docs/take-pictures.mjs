// `npm run pictures`: takes the manual's pictures, the README's animation and the galleries' thumbnails. Given
// names, it takes only those. `gallery` stands for all thumbnails, and `sheets` for the lessons' contact sheets.
import '../setup/check-node-version.mjs'
import { writeFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { chromium } from '@playwright/test'
import { buildIfNeeded } from '../build/build-page.mjs'
import { giveUp, inProject } from '../project.mjs'
import { QUIET_ARGS } from '../testing/browser-args.mjs'
import { findBrowser } from '../testing/find-browser.mjs'
import { serve } from '../testing/serve-page.mjs'
import { recordAnimation } from './pictures/animation.mjs'
import { SHEET_FOLDER, takeSheets } from './pictures/contact-sheets.mjs'
import { NAMES, PICTURES, pathOf } from './pictures/list.mjs'
import { takeScreenshot } from './pictures/screenshot.mjs'
import { LESSONS, THUMBNAILS } from './pictures/thumbnail.mjs'

const { values: sheetOptions, positionals } = readArguments()
const SHEETS = new Map(LESSONS.map((lesson) => [`sheet-${lesson.name}`, lesson]))
const GROUPS = new Map([
  ['gallery', [...THUMBNAILS.keys()]],
  ['sheets', [...SHEETS.keys()]],
])
const committed = [...NAMES, ...THUMBNAILS.keys()]
const known = [...GROUPS.keys(), ...committed, ...SHEETS.keys()]
const wanted = positionals.flatMap((name) => GROUPS.get(name) ?? name)
const unknown = wanted.find((name) => !known.includes(name))
if (unknown !== undefined)
  giveUp(`There is no picture called "${unknown}". Choose from: ${known.join(', ')}.`)
if (!['en', 'zh'].includes(sheetOptions.locale)) giveUp('--locale takes en or zh.')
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

/** @param {string} name */
function take(name) {
  const lesson = SHEETS.get(name)
  if (lesson) return takeSheets(newPage, lesson, sheetOptions)
  return THUMBNAILS.get(name)?.(newPage) ?? takeForManual(name)
}

function readArguments() {
  try {
    return parseArgs({
      allowPositionals: true,
      options: { locale: { type: 'string', default: 'en' }, phone: { type: 'boolean', default: false } },
    })
  } catch {
    return giveUp('The only options are --locale and --phone, for the contact sheets.')
  }
}

for (const name of wanted.length > 0 ? wanted : committed) {
  try {
    const size = await take(name)
    console.log(`${name}: ${Math.round(size / 1000)} kB`)
  } catch (error) {
    console.error(`${name} was not taken. ${error}`)
    process.exitCode = 1
  }
}
if (wanted.some((name) => SHEETS.has(name))) console.log(`The contact sheets are in ${SHEET_FOLDER}.`)
await browser.close()
await close()
