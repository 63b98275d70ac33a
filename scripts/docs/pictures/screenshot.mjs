// Takes one picture of the list.
import { RULES_EDITION } from '../../../src/sim/core/records/digest.ts'
import { shrinkPng } from './shrink-png.mjs'

/** @import { BrowserContextOptions, Page } from '@playwright/test' */
/** @import { Picture, Step } from './list.mjs' */
/** @typedef {(options: BrowserContextOptions) => Promise<Page>} NewPage */

const REST_MS = 600
const MAX_ATTEMPTS = 30

/**
 * Returns the address of a run. By default, the page shows only the view and the playback bar.
 * @param {object} run
 */
export function linkTo(run) {
  const json = JSON.stringify({ rules: RULES_EDITION, hide: ['header', 'tools', 'panel'], ...run })
  return `#run=${Buffer.from(json).toString('base64url')}`
}

/**
 * Waits until the workers and the layout have stopped changing the page.
 * @param {Page} page
 */
export async function waitForRest(page) {
  let previous = ''
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    await page.waitForTimeout(REST_MS)
    const current = await page.content()
    if (
      current === previous &&
      (await page.locator('.stage-wait, .computing, [aria-busy=true]').count()) === 0
    )
      return
    previous = current
  }
  throw new Error(`The page keeps changing: ${page.url()}`)
}

/**
 * @param {Page} page
 * @param {Step} step
 */
async function perform(page, { press, click, key, type }) {
  if (press) await page.getByRole('button', { name: press }).first().click()
  if (click) await page.locator(click).first().click()
  if (key) await page.keyboard.press(key)
  if (type) await page.keyboard.insertText(type)
}

/**
 * Returns the rectangle around all elements that match a selector.
 * @param {Page} page
 * @param {string} selector
 * @param {number} margin
 */
async function boxAround(page, selector, margin) {
  const boxes = await page
    .locator(selector)
    .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()))
  if (boxes.length === 0) throw new Error(`Nothing matches ${selector}.`)
  const x = Math.min(...boxes.map((box) => box.left)) - margin
  const y = Math.min(...boxes.map((box) => box.top)) - margin
  const right = Math.max(...boxes.map((box) => box.right)) + margin
  const bottom = Math.max(...boxes.map((box) => box.bottom)) + margin
  return { x, y, width: right - x, height: bottom - y }
}

/**
 * Returns the picture as a PNG file.
 * @param {NewPage} newPage
 * @param {Picture} picture
 */
export async function takeScreenshot(
  newPage,
  { run, address = '', steps = [], shows, size = [900, 540], crop = '.captioned', margin = 0 },
) {
  const [width, height] = size
  const page = await newPage({ viewport: { width, height }, deviceScaleFactor: 1.5, reducedMotion: 'reduce' })
  await page.goto(run ? linkTo(run) : address, { waitUntil: 'networkidle' })
  for (const step of steps) {
    await waitForRest(page)
    await perform(page, step)
  }
  // A pointer that rests on a control would open its tooltip.
  await page.mouse.move(0, 0)
  await page.getByText(shows).first().waitFor({ state: 'attached' })
  await waitForRest(page)
  const bytes = await page.screenshot({ clip: await boxAround(page, crop, margin) })
  await page.close()
  return shrinkPng(bytes)
}
