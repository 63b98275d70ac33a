/** Saved pictures, videos and printed pages show what the stage shows. */
import { readFile } from 'node:fs/promises'
import { combinations } from '../support/sample.ts'
import { openShare, showView } from './controls.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'
import { waitForFrames, waitForLayout } from './frames.ts'

const LAPTOP = { width: 1366, height: 650 }
const PHONE = { width: 390, height: 664 }
const SCENARIO = { nodes: 6 }
test.use({ viewport: LAPTOP })

/** Words that only this view's drawing has, and words of its legend without their spaces. */
const PICTURES: Record<string, { drawing: string | null; legend: RegExp }> = {
  graph: { drawing: null, legend: /link:knowstheother/ },
  matrix: { drawing: 'list of', legend: /alive(stale|down)/ },
  'space-time': { drawing: 'Lines:', legend: /Purplearrows/ },
}

const squeezed = (text: string): string => text.replace(/\s/g, '')
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

async function openRun(page: Page, viewState = {}): Promise<void> {
  await openPage(page, `/#run=${btoa(JSON.stringify({ scenario: SCENARIO, ...viewState }))}`)
  await call(page, 'step', 4)
  await call(page, 'act', { kind: 'kill', node: 4 })
  await call(page, 'step', 12)
}

/** Returns the words of the whole picture, and the markup of each drawing in it. */
async function savePicture(page: Page): Promise<{ words: string; drawings: string[] }> {
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Picture (SVG)').click()])
  const svg = await readFile(await download.path(), 'utf8')
  return {
    words: squeezed(svg.replace(/<.*?>/g, '')),
    drawings: [...svg.matchAll(/<svg x=[^>]*>(.*?)<\/svg>/gs)].map(([, inner = '']) => inner),
  }
}

async function expectPictureOf(page: Page, view: string, runs: number): Promise<void> {
  const { words, drawings } = await savePicture(page)
  expect(drawings).toHaveLength(runs)
  expect(words).not.toContain('thenodeinthepanel')
  expect(words).not.toContain('thesentencewiththisnumber')
  expect(new Set(drawings).size, 'each run has its own drawing').toBe(runs)
  for (const [name, { drawing, legend }] of Object.entries(PICTURES)) {
    expect(legend.test(words), `the legend of ${name}`).toBe(name === view)
    for (const each of drawings) {
      expect(each).toMatch(/>n\d/)
      if (drawing && name !== view) expect(each).not.toContain(drawing)
      if (drawing && name === view && runs === 1) expect(each).toContain(drawing)
    }
  }
  if (view === 'graph')
    expect(/wrongly|accuses/.test(words), 'only the second run has this mark').toBe(runs === 2)
  const names = await page
    .locator('.compare-pair > section')
    .evaluateAll((all) => all.map(({ ariaLabel }) => ariaLabel))
  const labels = [...(await page.locator('.stage-caption').allTextContents()), ...names]
  expect(labels).toHaveLength(runs === 1 ? 1 : 4)
  for (const label of ['round 16', ...labels]) expect(words).toContain(squeezed(label))
}

const DEVICES = Object.entries({ phone: PHONE, laptop: LAPTOP })

for (const [[device, viewport], runs] of combinations(DEVICES, [2, 1]))
  test(`on a ${device}, every view of ${runs === 1 ? 'one run' : 'two runs'} is saved as shown, or says why not`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport)
    await openRun(page)
    if (runs === 2) await call(page, 'twin', { ...SCENARIO, params: { tFailMs: 1000 } })
    // The graph comes after the matrix, which stays mounted beside it.
    for (const view of [
      'spread',
      'code',
      'table',
      ...(runs === 2 ? ['events'] : []),
      'space-time',
      'matrix',
      'graph',
    ])
      await test.step(view, async () => {
        await showView(page, view)
        await openShare(page, 'Picture')
        if (view in PICTURES) await expectPictureOf(page, view, runs)
        else {
          await expect(page.getByRole('button', { name: /^Picture/, disabled: true })).toHaveCount(2)
          await expect(button(page, 'Picture (PNG)')).toHaveAccessibleDescription(/Print this view/)
        }
        await page.keyboard.press('Escape')
      })
  })

test('a race is saved with both runs and its result, in every format', async ({ page }) => {
  await openRun(page, { caption: 'Who wins?' })
  await call(page, 'twin', {
    ...SCENARIO,
    params: { tFailMs: 1000 },
    actions: [{ at: 40, kind: 'kill', node: 4 }],
  })
  await expect(page.locator('.standing').last()).toContainText('first, after')
  const shown = await page
    .locator('.caption, .comparison-answer, .comparison-panel dd, .standing')
    .allTextContents()
  expect(shown).toHaveLength(8)
  // Each frame of an export begins with the presenter's caption. The page itself writes no text on a canvas here.
  await page.evaluate(() => {
    const { fillText } = CanvasRenderingContext2D.prototype
    CanvasRenderingContext2D.prototype.fillText = function (text, ...rest) {
      window.lastFrame = text === 'Who wins?' ? text : window.lastFrame + text
      fillText.call(this, text, ...rest)
    }
  })
  const expectRace = (words: string, format: string): void => {
    for (const text of shown.flatMap((each) => each.split(/ (?=\d+ false positive)/)))
      expect(squeezed(words), format).toContain(squeezed(text))
    expect(squeezed(words).match(/round16·/g), `${format} has a caption for each run`).toHaveLength(2)
  }
  const expectSaved = async (name: string): Promise<void> => {
    await Promise.all([page.waitForEvent('download'), button(page, name).click()])
    expectRace(await page.evaluate(() => window.lastFrame), name)
    await page.evaluate(() => delete window.lastFrame)
  }

  await openShare(page, 'Picture', 'Animation', 'Export')
  await page.getByLabel('From round').fill('15')
  await page.getByLabel('Played at').selectOption('8')
  await expectSaved('Save as GIF')
  await expectSaved('Picture (PNG)')
  expectRace((await savePicture(page)).words, 'SVG')
  const [events] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('group', { name: 'Timeout 1 s' }).getByRole('button', { name: 'JSON lines' }).click(),
  ])
  expect(await readFile(await events.path(), 'utf8')).toContain('"tFailMs":1000')

  await page.keyboard.press('Escape')
  await button(page, 'More controls').click()
  await button(page, 'Record a video').click()
  if (!(await button(page, 'Stop recording and save').isVisible()))
    await button(page, 'More controls').click()
  await expectSaved('Stop recording and save')
})

test('a race is saved with the level of detail of the stage, and explains rings only if it has any', async ({
  page,
}) => {
  const BUBBLE = squeezed('Each of these presumes n2 dead')
  const RINGS = squeezed('Messages with a ring')
  await page.setViewportSize({ width: 1280, height: 800 })
  const crash = { nodes: 5, params: { tFailMs: 2000 }, actions: [{ at: 80, kind: 'kill', node: 2 }] }
  await openPage(page, `/#run=${btoa(JSON.stringify({ scenario: crash }))}`)
  await call(page, 'twin', { ...crash, params: { tFailMs: 2500 } })
  await call(page, 'step', 20)
  await expect(page.getByText('Each of these presumes n2 dead')).toHaveCount(2)
  await page.evaluate(() => {
    const { fillText } = CanvasRenderingContext2D.prototype
    CanvasRenderingContext2D.prototype.fillText = function (text, ...rest) {
      window.written += text
      fillText.call(this, text, ...rest)
    }
  })
  const wordsOf = async (name: string): Promise<string> => {
    await page.evaluate(() => {
      window.written = ''
    })
    await Promise.all([page.waitForEvent('download'), button(page, name).click()])
    return squeezed(await page.evaluate(() => window.written))
  }
  await openShare(page, 'Picture', 'Animation')
  await page.getByLabel('From round').fill('19')
  await page.getByLabel('Played at').selectOption('8')
  const stills = [(await savePicture(page)).words, await wordsOf('Picture (PNG)')]
  for (const words of stills) expect(words).not.toContain(RINGS)
  for (const words of [...stills, await wordsOf('Save as GIF')]) {
    expect(words).toContain(BUBBLE)
    expect(words).not.toContain('self')
  }

  await page.goto('about:blank')
  await openRun(page)
  await call(page, 'twin', { ...SCENARIO, params: { fanout: 3 } })
  await call(page, 'seek', 21)
  await openShare(page, 'Picture')
  expect((await savePicture(page)).words).toContain(RINGS)
})

test('a picture says whose beliefs it shows', async ({ page }) => {
  await openRun(page, { observer: 1 })
  await expect(page.locator('.stage-caption')).toHaveText('n1 has not detected this: n4 has crashed.')
  await openShare(page, 'Picture')
  const { words } = await savePicture(page)
  expect(words).toContain(squeezed('n1’s view and the truth'))
  expect(words).toContain(squeezed('n1 has not detected this: n4 has crashed.'))
})

test('two views are saved side by side', async ({ page }) => {
  await openRun(page, { view: 'space-time', beside: 'matrix' })
  await openShare(page, 'Picture')
  const { drawings } = await savePicture(page)
  expect(drawings).toEqual([expect.stringContaining('Lines:'), expect.stringContaining('list of')])
})

test('the printed graph is one canvas, which has the arrows', async ({ page }) => {
  await openRun(page)
  // While the crash is the topic, this round's calls are all faded.
  await call(page, 'select', 0)
  await waitForLayout(page)
  const darkness = await page.evaluate(() => {
    const arrows = document.querySelector('.graph-canvas') as HTMLCanvasElement
    const { width, height } = arrows
    const pixelsOf = (canvas: HTMLCanvasElement): Uint8ClampedArray => {
      const context = new OffscreenCanvas(width, height).getContext('2d') as OffscreenCanvasRenderingContext2D
      context.drawImage(canvas, 0, 0, width, height)
      return context.getImageData(0, 0, width, height).data
    }
    dispatchEvent(new Event('beforeprint'))
    const shown = pixelsOf(arrows)
    const printed = pixelsOf(document.querySelector('.printed-picture') as HTMLCanvasElement)
    const underArrows = printed.filter(
      (_, i) => i % 4 === 0 && Number(shown[i]) < 100 && Number(shown[i + 3]) > 200,
    )
    return underArrows.filter((red) => red < 160).length / underArrows.length
  })
  expect(darkness).toBeGreaterThan(0.8)
  await page.emulateMedia({ media: 'print' })
  await expect(page.locator('.stage canvas:visible')).toHaveClass(['printed-picture'])
})

test('Spread prints whole on one page and has no video, and a printed table keeps its columns', async ({
  page,
}) => {
  await openRun(page, { view: 'spread' })
  await expect(page.locator('.spread .chart').last()).toBeVisible()
  await button(page, 'More controls').click()
  await expect(page.getByText('A video needs')).toBeVisible()
  await page.keyboard.press('Escape')
  const pdf = await page.pdf({
    format: 'A4',
    margin: { top: '1cm', right: '1cm', bottom: '1cm', left: '1cm' },
  })
  expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(1)

  await page.emulateMedia({ media: 'print' })
  await waitForFrames(page, 2)
  // As on paper, the charts get no chance to render again at the new width.
  const overhang = await page.locator('.spread').evaluate((spread) => {
    spread.style.width = '19cm'
    const ends = [...spread.querySelectorAll('.tick.x')].map((tick) => tick.getBoundingClientRect().right)
    return ends.map((end) => end - spread.getBoundingClientRect().right)
  })
  expect(overhang.length).toBeGreaterThan(5)
  expect(Math.max(...overhang)).toBeLessThanOrEqual(0)

  await page.emulateMedia({ media: 'screen' })
  await showView(page, 'table')
  await page.emulateMedia({ media: 'print' })
  const cells = (row: number) => page.locator('.nodes tr').nth(row).locator('> :visible')
  await expect(cells(1).first()).toBeVisible()
  await expect(cells(0)).toHaveCount(await cells(1).count())
})
