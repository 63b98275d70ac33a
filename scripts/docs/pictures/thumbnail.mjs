// Takes the small pictures of the Lessons and Experiments pages. They are shapes in the theme's colours.
import { readFileSync, writeFileSync } from 'node:fs'
import { inProject } from '../../project.mjs'
import { linkTo, waitForRest } from './screenshot.mjs'
import { MOMENTS } from './thumbnail-list.mjs'
import { traceShapes } from './trace-shapes.mjs'

/** @import { Page } from '@playwright/test' */
/** @import { LessonEntry } from '../../../src/features/course/registry.ts' */
/** @import { NewPage } from './screenshot.mjs' */
/** @import { Moment } from './thumbnail-list.mjs' */

/** About the size at which a card shows a picture, in pixels. */
const [CARD_WIDTH, CARD_HEIGHT] = [230, 140]

/** The values that a shape has anyway. */
const DEFAULTS = {
  opacity: '1',
  stroke: 'none',
  'fill-opacity': '1',
  'stroke-dasharray': 'none',
  'stroke-linecap': 'butt',
  transform: 'matrix(1 0 0 1 0 0)',
}

const LESSON_FILE = 'src/app/thumbnails/lesson-thumbnails.json'
const EXPERIMENT_FILE = 'src/app/thumbnails/experiment-thumbnails.json'

// An old Node would fail on a static import of TypeScript before it reached the version check.
const { QUESTIONS } = await import('../../../src/features/experiments/page/questions.ts')
export const { LESSONS } = await import('../../../src/features/course/registry.ts')

/**
 * By name, the function that takes and saves a thumbnail, and returns its size in bytes.
 * @type {Map<string, (newPage: NewPage) => Promise<number>>}
 */
export const THUMBNAILS = new Map()
for (const lesson of LESSONS)
  THUMBNAILS.set(`lesson-${lesson.name}`, async (newPage) =>
    save(LESSON_FILE, lesson.name, await takeLesson(newPage, lesson)),
  )
THUMBNAILS.set('lesson-lab', async (newPage) => save(LESSON_FILE, 'lab', await takeLab(newPage)))
for (const { name, text } of QUESTIONS)
  THUMBNAILS.set(`experiment-${name}`, async (newPage) =>
    save(EXPERIMENT_FILE, name, await takeExperiment(newPage, text)),
  )

/**
 * Replaces one picture in a page's file. Each has a line of its own, so that a diff shows which have changed.
 * @param {string} path
 * @param {string} name
 * @param {object} picture
 */
function save(path, name, picture) {
  const pictures = { ...JSON.parse(readFileSync(inProject(path), 'utf8')), [name]: picture }
  const lines = Object.entries(pictures).map(([key, value]) => `"${key}":${JSON.stringify(value)}`)
  writeFileSync(inProject(path), `{\n${lines.join(',\n')}\n}\n`)
  return JSON.stringify(picture).length
}

/** @type {(newPage: NewPage, size: number[]) => Promise<Page>} */
const openPage = (newPage, [width = 0, height = 0]) =>
  newPage({ viewport: { width, height }, colorScheme: 'dark', reducedMotion: 'reduce' })

/**
 * @param {NewPage} newPage
 * @param {LessonEntry} lesson
 */
async function takeLesson(newPage, { name, load }) {
  const moment = MOMENTS[name]
  if (!moment) throw new Error('Choose its moment in scripts/docs/pictures/thumbnail-list.mjs.')
  const { question = 1, size = [560, 480], showsWords, crop, ...shown } = moment
  const [{ questions, practice }] = await load()
  const { scenario, viewState, askedTick } = questions[question - 1] ?? { ...practice, askedTick: 0 }
  const page = await openPage(newPage, size)
  const hide = ['tools', 'panel', 'playback']
  await page.goto(linkTo({ scenario, tick: askedTick, ...viewState, ...shown, hide }))
  await page.locator('.captioned').first().waitFor()
  await waitForRest(page)
  if (moment.view === 'spread') return takeShapes(page, 'svg.chart')
  // The other views paint on a canvas, so their shapes come from the export.
  await page.getByRole('button', { name: 'Share' }).click()
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Picture (SVG)', includeHidden: true }).dispatchEvent('click'),
  ])
  const svg = readFileSync(await download.path(), 'utf8')
  await page.goto('about:blank')
  await page.setContent(`<body style="margin: 0; width: ${/viewBox="0 0 (\S+)/.exec(svg)?.[1]}px">${svg}`)
  return takeShapes(page, 'svg[x]', moment)
}

/**
 * The lab's picture is the code that it opens with.
 * @param {NewPage} newPage
 */
async function takeLab(newPage) {
  const page = await openPage(newPage, [1366, 480])
  await page.goto('?at=lab')
  await page.locator('.cm-line span').first().waitFor()
  await waitForRest(page)
  await page.locator('.cm-gutters').evaluate((gutters) => gutters.remove())
  return takeShapes(page, '.cm-scroller', { showsWords: true, crop: [0, 0.24, 0.85, 0.76] })
}

/**
 * @param {NewPage} newPage
 * @param {string} plan
 */
async function takeExperiment(newPage, plan) {
  const page = await openPage(newPage, [480, 800])
  await page.goto(`#plan=${Buffer.from(plan).toString('base64url')}`)
  // A hint stands in for the answer until all runs are done.
  await page.locator('.measure-answer:not(:has(.hint))').waitFor({ timeout: 300_000 })
  await waitForRest(page)
  return takeShapes(page, 'svg.chart')
}

/**
 * Returns the picture of an element, as `Thumbnail` in src/app/thumbnail.tsx draws it, and closes the page.
 * @param {Page} page
 * @param {string} selector
 * @param {Moment} [moment]
 */
async function takeShapes(page, selector, { showsWords = false, crop = [0, 0, 1, 1] } = {}) {
  const { box, shapes } = await page.locator(selector).first().evaluate(traceShapes, showsWords)
  await page.close()
  const [x, y, width, height] = box
  const [left, top, across, down] = crop
  const viewBox = [x + left * width, y + top * height, across * width, down * height]
  const pixel = Math.max((across * width) / CARD_WIDTH, (down * height) / CARD_HEIGHT)
  const variables = darkVariables()
  /** @type {(name: string, value: string) => string} */
  const converted = (name, value) => {
    // Lines shrink less than the picture, or they would fade on the card.
    if (name === 'stroke-width')
      return rounded(`${Math.max(Number(value), Math.min(0.8 * Number(value), 1.7) * pixel)}`)
    if (!value.startsWith('rgb')) return name.endsWith('opacity') ? value.slice(0, 4) : rounded(value)
    const variable = variables.get(value)
    if (!variable) throw new Error(`${value} is not a colour of the theme.`)
    return `var(${variable})`
  }
  /** @param {Record<string, string>} shape */
  const attributesOf = (shape) =>
    Object.entries(shape)
      .filter(([name, value]) => value !== '' && value !== Reflect.get(DEFAULTS, name))
      .filter(([name]) => shape.stroke !== 'none' || !name.startsWith('stroke'))
      .map(([name, value]) => [
        name.replace(/-(.)/, (_, letter) => letter.toUpperCase()),
        converted(name, value),
      ])
  return {
    viewBox: rounded(viewBox.join(' ')),
    shapes: shapes.map((shape) => Object.fromEntries(attributesOf(shape))),
  }
}

/** @param {string} text */
const rounded = (text) => text.replace(/\d+\.\d+/g, (number) => `${Number(Number(number).toFixed(1))}`)

/** Maps each colour of the dark theme to its variable. In the light theme, more roles share a colour. */
function darkVariables() {
  const [, dark = ''] = readFileSync(inProject('src/app/theme.css'), 'utf8').split(/data-theme="\w+"/)
  const colours = [...dark.matchAll(/(--[\w-]+): #(\w{6});/g)]
  return new Map(
    colours.reverse().map(([, name, hex = '']) => [`rgb(${[...Buffer.from(hex, 'hex')].join(', ')})`, name]),
  )
}
