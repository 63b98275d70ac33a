import { practiceOf } from '../../src/features/course/page/contents/outline.ts'
import { LESSONS } from '../../src/features/course/registry.ts'
import { QUESTIONS } from '../../src/features/experiments/page/questions.ts'
import { showPage, showPractice } from './controls.ts'
import { expect, openPage, test } from './fixture.ts'

const DRAWN = '.cards a .thumbnail:has(path)'

test('each gallery loads its pictures only when it is opened', async ({ page }) => {
  const loaded: string[] = []
  page.on('request', (request) => loaded.push(...(request.url().match(/\w+-thumbnails/) ?? [])))
  // Playwright blocks the service worker, and says so. By then the page has prefetched all that it will.
  const prefetched = page.waitForEvent('console', (message) => message.text().startsWith('Service Worker'))
  await openPage(page)
  await prefetched
  expect(loaded).toEqual([])
  await showPage(page, 'lessons')
  await expect(page.locator(DRAWN), 'the lab has one too').toHaveCount(LESSONS.length + 1)
  expect(loaded).toEqual(['lesson-thumbnails'])
  await showPage(page, 'experiments')
  await expect(page.locator(DRAWN)).toHaveCount(QUESTIONS.length)
})

test('a card has room for its picture before it arrives, and a click on the picture lands on the card', async ({
  page,
}) => {
  let release = (): void => undefined
  const released = new Promise<void>((resolve) => {
    release = resolve
  })
  await page.route(/lesson-thumbnails/, (route) => released.then(() => route.continue()))
  await page.goto('/?page=lessons', { waitUntil: 'commit' })
  const frame = page.locator('.thumbnail').first()
  const before = await frame.boundingBox()
  release()
  await expect(page.locator(DRAWN).first()).toBeVisible()
  expect(await frame.boundingBox()).toMatchObject({ width: before?.width, height: before?.height })

  const hits = await page
    .locator(DRAWN)
    .first()
    .evaluate((picture) => {
      picture.scrollIntoView({ block: 'center' })
      const { x, y, width, height } = picture.getBoundingClientRect()
      const hit = document.elementFromPoint(x + width / 2, y + height / 2)
      return [picture.contains(hit), picture.closest('a').contains(hit)]
    })
  expect(hits).toEqual([false, true])
})

test('a picture follows the theme that is chosen in the page', async ({ page }) => {
  await page.goto('/?page=lessons')
  const informed = page.locator('#course-rumour circle[fill="var(--follow)"]').first()
  await expect(informed).toHaveCSS('fill', 'rgb(142, 59, 142)')
  await page.locator('.page-menu-button').click()
  await page.getByText('Dark', { exact: true }).click()
  await expect(informed).toHaveCSS('fill', 'rgb(210, 138, 210)')
})

test('every term, exercise, challenge and coding task is one click from the gallery', async ({ page }) => {
  await openPage(page)
  await showPractice(page)
  await expect(page.locator('.course-terms a')).toHaveCount(LESSONS.flatMap(({ terms }) => terms).length)
  const names = await page
    .locator('.course-practice a[href*="lesson="]')
    .evaluateAll((links: HTMLAnchorElement[]) =>
      links.map(({ href }) => new URL(href).searchParams.get('lesson')),
    )
  expect(names).toEqual(LESSONS.flatMap(practiceOf).map(({ name }) => name))
})
