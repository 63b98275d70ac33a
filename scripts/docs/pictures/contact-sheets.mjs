// Draws a lesson on contact sheets, so that a reader can check each text against its picture.
import { mkdirSync, writeFileSync } from 'node:fs'
import { inProject } from '../../project.mjs'
import { waitForRest } from './screenshot.mjs'

/** @import { Page } from '@playwright/test' */
/** @import { LessonEntry } from '../../../src/features/course/registry.ts' */
/** @import { NewPage } from './screenshot.mjs' */
/** @typedef {{ label: string, png: Buffer, text: string }} Shot */

export const SHEET_FOLDER = '.cache/sheets'

const LAPTOP = { width: 1366, height: 650 }
const PHONE = { width: 390, height: 664 }
const INPUTS = '.choice-answer, .nodes-guess button:enabled, .number-guess input, .drawing'
const NEXT = '.lesson-foot .prime'

/**
 * Takes the lesson as a student does. Saves one sheet for each question, and one for the closing task and the summary.
 * Returns their size in bytes.
 * @param {NewPage} newPage
 * @param {LessonEntry} lesson
 * @param {{ locale: string, phone: boolean }} options
 */
export async function takeSheets(newPage, { name, load }, { locale, phone }) {
  const [{ questions }] = await load()
  const viewport = phone ? PHONE : LAPTOP
  const page = await newPage({ viewport, locale, hasTouch: phone, reducedMotion: 'reduce' })
  /** @type {Shot[][]} */
  const sheets = []
  await page.goto(`?lesson=${name}`)
  for (const [at, { form }] of questions.entries()) {
    if (at > 0) await page.locator(NEXT).click()
    sheets.push(await takeQuestion(page, form.kind === 'order', phone))
  }
  await page.goto(`?lesson=${name}&at=${questions.length + 1}-ask`)
  const task = await shoot(page, 'task')
  await page.locator('.your-turn .lesson-foot .quiet').last().click()
  sheets.push([task, await shoot(page, 'summary')])
  await page.close()

  const folder = inProject(`${SHEET_FOLDER}/${locale}${phone ? '-phone' : ''}`)
  mkdirSync(folder, { recursive: true })
  let size = 0
  for (const [at, shots] of sheets.entries()) {
    const title = `${name}-${at < questions.length ? at + 1 : 'task'}`
    const png = await drawSheet(newPage, title, shots, viewport.width)
    writeFileSync(`${folder}/${title}.png`, png)
    size += png.length
  }
  return size
}

/**
 * Answers the open question with the last choice or the middle of the scale, and goes on to its explanation.
 * @param {Page} page
 * @param {boolean} isOrder
 * @param {boolean} isPhone
 */
async function takeQuestion(page, isOrder, isPhone) {
  const shots = []
  await page.locator('.lesson-scene').waitFor()
  // A phone shows the scene and the question one after the other.
  if (isPhone) {
    shots.push(await shoot(page, 'scene'))
    await page.locator(NEXT).click()
  }
  shots.push(await shoot(page, 'prediction'))
  const inputs = page.locator(INPUTS)
  for (const input of isOrder ? await inputs.all() : [inputs.last()]) await input.click()
  await page.locator(NEXT).click()
  const skip = page.locator('.lesson-foot:has([role=status]) .quiet')
  const result = page.locator('.lesson-happened')
  await skip.or(result).waitFor()
  // A short run may have ended already.
  await skip.evaluateAll(([button]) => button?.click())
  await result.waitFor({ timeout: 120_000 })
  if (isPhone) shots.push(await shoot(page, 'answer'))
  await page.locator(NEXT).click()
  return [...shots, await shoot(page, 'explanation')]
}

/** @type {(page: Page, label: string) => Promise<Shot>} */
async function shoot(page, label) {
  await page.locator('.page:not([data-preparing]) .lesson-place').waitFor({ timeout: 120_000 })
  // A pointer that rests on a control would open its tooltip.
  await page.mouse.move(0, 0)
  await waitForRest(page)
  // The panel may scroll, so its text is written out too.
  const texts = await page.locator('.lesson-place').locator('h2, p').allInnerTexts()
  return { label, png: await page.screenshot(), text: texts.filter(Boolean).join(' · ') }
}

/** @type {(newPage: NewPage, title: string, shots: Shot[], width: number) => Promise<Buffer>} */
async function drawSheet(newPage, title, shots, width) {
  const columns = width < LAPTOP.width ? shots.length : 1
  const page = await newPage({ viewport: { width: columns * (width + 8), height: 100 } })
  const figures = shots.map(
    ({ label, png }) => `<figure style="margin: 4px; width: ${width}px">
      <b>${title}: ${label}</b>
      <img style="display: block; outline: 1px solid" src="data:image/png;base64,${png.toString('base64')}">
      <figcaption></figcaption>
    </figure>`,
  )
  await page.setContent(
    `<body style="margin: 0; display: flex; flex-wrap: wrap; font: 13px sans-serif">${figures.join('')}`,
  )
  await page.locator('figcaption').evaluateAll(
    (captions, texts) => {
      for (const [at, caption] of captions.entries()) caption.textContent = texts[at] ?? ''
    },
    shots.map(({ text }) => text),
  )
  const png = await page.screenshot({ fullPage: true })
  await page.close()
  return png
}
