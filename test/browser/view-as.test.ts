/** View as: the page shows only what one node can know, until the truth is revealed. */
import { readFile } from 'node:fs/promises'
import { writeLink } from '../../src/session/share/link.ts'
import { violations } from './axe.ts'
import { openShare } from './controls.ts'
import { call, expect, openPage, test } from './fixture.ts'

const PARAMS = { exchange: 'push-pull', tFailMs: 2000, latencyMinTicks: 4, latencyMaxTicks: 4 }
const FAULTS = [
  { kind: 'kill', node: 4 },
  { kind: 'freeze', node: 4 },
  { kind: 'partition', members: '4' },
]

const button = (page, name) => page.getByRole('button', { name, exact: true })
const caption = (page) => page.locator('.stage-caption')
const linkTo = (content) => `/${writeLink('run', JSON.stringify({ rules: 9, observer: 2, ...content }))}`

/** Returns the document's text, including what is folded or hidden, its tooltips, and its accessibility tree. */
async function readPage(page) {
  const body = page.locator('body')
  const tooltips = await page.locator('[title]').evaluateAll((all) => all.map(({ title }) => title))
  // The live region ends every second announcement with a space, and a slow page makes more of them.
  return { text: (await body.textContent()).replace(/\s/g, ''), tooltips, tree: await body.ariaSnapshot() }
}

async function savePicture(page) {
  await openShare(page, 'Picture')
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Picture (SVG)').click()])
  await page.keyboard.press('Escape')
  return readFile(await download.path(), 'utf8')
}

const nodeBoxes = (page) =>
  page.locator('.graph-node').evaluateAll((all) => all.map((node) => node.getBoundingClientRect().toJSON()))

for (const { name, scenario, faultRound, rounds, size, present } of [
  {
    name: 'timestamps',
    scenario: { nodes: 5, params: PARAMS },
    faultRound: 8,
    rounds: 11,
    size: [1366, 650],
  },
  {
    name: 'SWIM on a phone',
    scenario: { protocol: 'swim', nodes: 12 },
    faultRound: 9,
    rounds: 5,
    size: [390, 664],
  },
  {
    name: 'heartbeat counters, presented',
    scenario: { protocol: 'heartbeats', nodes: 12 },
    faultRound: 12,
    rounds: 24,
    size: [1280, 720],
    present: true,
  },
])
  test(`${name}: a crash, a pause and a cut look the same until the truth is revealed`, async ({ page }) => {
    await page.setViewportSize({ width: size[0], height: size[1] })
    const [hidden, revealed] = [[], []]
    for (const fault of FAULTS) {
      await page.goto('about:blank')
      await openPage(page, linkTo({ scenario, hideTruth: true, present }))
      await call(page, 'step', faultRound)
      // An act of this session also has an undo step, whose label must not name it.
      await call(page, 'act', fault)
      await call(page, 'step', rounds)
      await page.keyboard.press(']')
      await expect(caption(page)).toHaveAttribute('data-rule', 'observer-step')
      await expect(page.locator('[aria-live=polite].unseen')).toContainText(await caption(page).textContent())
      await page.locator('.ways').click()
      await expect(page.locator('.more-menu')).toContainText('Undo the last change')
      const shown = await readPage(page)
      await page.keyboard.press('Escape')
      hidden.push({ ...shown, picture: present ? null : await savePicture(page) })

      const boxes = await nodeBoxes(page)
      await button(page, 'Reveal the truth').click()
      await expect(page.locator('.graph-text')).toContainText(/crashed at|paused since|cut off since/)
      expect(await nodeBoxes(page), 'nothing moves').toEqual(boxes)
      revealed.push(await page.locator('.graph-text').textContent())
    }
    expect(hidden.slice(1)).toEqual([hidden[0], hidden[0]])
    expect(hidden[0].tree).toContain('Only what n2 knows')
    expect(new Set(revealed).size).toBe(3)
  })

test('a class guesses at a secret fault', async ({ page }) => {
  await openPage(page, linkTo({ scenario: { nodes: 5, params: PARAMS }, tick: 80, observer: null }))
  await page.locator('.graph-node').nth(2).click()
  await button(page, 'View as n2').click()
  await expect(page.getByRole('complementary')).toContainText('Its clock says 2 s.')
  await button(page, 'Break something in secret').click()
  await expect(caption(page)).toHaveText('Something has just happened, and nobody has told n2.')
  await call(page, 'step', 12)
  await expect(caption(page)).toHaveText(/^n2 presumes n[0134] dead: the latest timestamp is/)
  const [victim] = /n[0134]/.exec(await caption(page).textContent())
  expect(await violations(page)).toEqual([])

  // Whatever would give the secret away says so.
  await expect(page.getByRole('slider', { name: 'Loss' })).toHaveCount(0)
  for (const act of [() => page.locator('.chip').click({ force: true }), () => page.keyboard.press('n')]) {
    await act()
    await expect(page.getByRole('alert')).toContainText('Reveal the truth first.')
    await page.getByRole('alert').getByRole('button').click()
  }

  await page.reload()
  await expect(caption(page)).toHaveText(/^n2 presumes/)
  await button(page, 'Reveal the truth').click()
  await expect(caption(page)).toHaveText(new RegExp(`^n2 is (right|wrong): ${victim} `))
  await expect(page.locator('.revealed-faults li')).toContainText(victim)
  expect(await violations(page)).toEqual([])
  await button(page, 'Hide the truth').click()
  await expect(page.locator('.revealed-faults')).toHaveCount(0)
  await button(page, 'Show all nodes').click()
  await expect(page.getByRole('tab', { name: 'Matrix' })).toBeEnabled()
  await expect(page.locator('.view-as-bar')).toHaveCount(0)
})

test('an animation and a step’s picture say what the page says', async ({ page }) => {
  const scenario = { nodes: 5, params: PARAMS, actions: [{ at: 80, ...FAULTS[1] }] }
  await openPage(page, linkTo({ scenario, tick: 170, hideTruth: true }))
  await expect(caption(page)).toHaveText(/^n2 presumes n4 dead/)
  const text = await caption(page).textContent()
  await page.evaluate(() => {
    const { fillText } = CanvasRenderingContext2D.prototype
    window.painted = ''
    CanvasRenderingContext2D.prototype.fillText = function (words, ...rest) {
      window.painted += ` ${words}`
      fillText.call(this, words, ...rest)
    }
  })
  await openShare(page, 'Animation')
  await page.getByLabel('From round').fill('16')
  await page.getByLabel('Played at').selectOption('8')
  await Promise.all([page.waitForEvent('download'), button(page, 'Save as GIF').click()])
  const painted = await page.evaluate(() => window.painted)
  expect(painted).toContain(text)
  expect(painted).not.toMatch(/paused (since|for)|only paused|wrong/)
  await page.keyboard.press('Escape')

  // The step lies between two ticks, at a point that depends on how many steps the other nodes have there.
  await page.keyboard.press(']')
  await expect(caption(page)).toHaveAttribute('data-rule', 'observer-step')
  await expect(page.locator('.position span')).toHaveText('4.25 s')
  expect(await savePicture(page)).toMatch(/round 17 · 4\.25\ss/)
})

test('a playlist’s stop keeps the truth hidden, and a stored observer opens revealed', async ({ page }) => {
  const scenario = { nodes: 5, params: PARAMS, actions: [{ at: 80, ...FAULTS[1] }] }
  await openPage(page, linkTo({ scenario, tick: 170 }))
  await expect(caption(page)).toHaveText('n2 is wrong: n4 is paused, not crashed.')
  await button(page, 'Hide the truth').click()
  await page.keyboard.press('a')
  await page.getByRole('button', { name: 'Present', exact: true }).click()
  await expect(page.locator('.lesson')).toBeVisible()
  await expect(caption(page)).toHaveText(/^n2 presumes n4 dead/)
  await expect(page.getByRole('complementary')).toContainText('n2’s member list')
  await page.locator('.graph-node').nth(4).click()
  await expect(page.locator('.graph-node').nth(4)).toHaveAttribute('aria-pressed', 'true')
  expect(await page.locator('body').textContent()).not.toMatch(
    /paused (since|for)|wrongly|Resume|n4’s member list/,
  )
})
