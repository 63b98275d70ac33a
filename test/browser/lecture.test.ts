/** A ten-minute lecture, given by mouse and keyboard without leaving the presentation. */
import { readFileSync } from 'node:fs'
import { expectOpening, setSpeed } from './controls.ts'
import { expect, openPage, test } from './fixture.ts'
import { illegibleTexts, watchCanvasTexts } from './legibility.ts'

test.use({ viewport: { width: 1280, height: 720 } })

test('after each action of a lecture, the caption and the figures concern that action', async ({
  page,
}, info) => {
  test.slow()
  page.setDefaultTimeout(20_000)
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true })
  const node = (index: number) => page.locator(`.graph-node[data-node="${index}"]`)
  const position = page.locator('.position')
  let frames = 0
  const saveFrame = async (name: string) => {
    await expect(page.locator('html')).toHaveAttribute('data-present', 'true')
    await expect.poll(() => illegibleTexts(page), name).toEqual([])
    await page.screenshot({ path: info.outputPath(`${String(++frames).padStart(2, '0')}-${name}.png`) })
  }
  const expectFrame = async (name: string, caption: RegExp, figures: RegExp) => {
    await expect(page.locator('.stage-caption')).toContainText(caption)
    await expect(page.locator('aside')).toContainText(figures)
    await saveFrame(name)
  }
  const round = async () => Number(/round (\d+)/.exec(await position.innerText())?.[1])
  const playRounds = async (count: number) => {
    const last = (await round()) + count
    for (let i = 0; i < count; i++) await page.keyboard.press('PageDown')
    await expect.poll(round).toBe(last)
  }
  const chooseCall = async (from: number, to: number) => {
    await node(from).click()
    await button('Call…').click()
    await page.getByRole('checkbox', { name: 'Only my calls' }).check()
    await node(to).click()
  }

  await page.emulateMedia({ reducedMotion: 'reduce' })
  await watchCanvasTexts(page)
  await openPage(page, '/')
  await expectOpening(page)
  await page.keyboard.press('p')

  await button(/^Next step/).click()
  await expectFrame('exchange', /n2 offers to swap lists with n0/, /Message from n2 to n0/)
  await playRounds(1)

  await button('Follow').click()
  await chooseCall(0, 2)
  await expectFrame('call', /n0 calls n2/, /Nodes that have n0’s next timestamp/)
  await playRounds(1)
  await chooseCall(2, 4)
  await playRounds(1)
  await expectFrame('path', /n4 got n0’s timestamp.*3 of 5/, /1 → 2 → 3/)
  await playRounds(4)

  await node(3).click()
  await button('Kill n3').click()
  await expectFrame('kill', /^n3 is down, but 4 nodes/, /0 of 4\s*presume n3 dead/)
  await playRounds(10)
  await expectFrame('detection', /^n3 is down, and 4 of 4/, /Detection time\s*1\.775\ss.*n3 dead/s)

  const timeout = page.getByRole('slider', { name: 'Timeout', exact: true })
  await timeout.press('Home')
  await timeout.press('ArrowRight')
  await expectFrame('short-timeout', /^n3 is down/, /0\.275\ss.*before: 1\.775\ss/s)
  const left = await round()
  await button('Show one').click()
  await expectFrame(
    'false-positive',
    /for .*n3.* stale/,
    /wrongly presumes n3 dead.*Age of n3.*False positives so far\s*[1-9]/s,
  )
  await button(`Back to round ${left}`).click()
  await expect.poll(round).toBe(left)
  for (let i = 0; i < 6; i++) await timeout.press('ArrowRight')
  await expectFrame('back', /^n3 is down/, /Detection time\s*1\.775\ss.*n3 dead/s)

  await button('Split').click()
  await playRounds(10)
  await expectFrame('split', /^The network is split/, /About the network\s*False positives so far\s*8/)
  await button('Heal').click()
  await expectFrame('heal', /^The network works/, /About the network\s*False positives so far\s*8/)
  await playRounds(12)
  await expectFrame(
    'healed',
    /^The network is no longer split/,
    /About the network\s*False positives so far\s*8/,
  )

  await button('Compare').click()
  await expect(button(/Timestamps vs SWIM/)).toBeInViewport({ ratio: 1 })
  await saveFrame('suggestions')
  await setSpeed(page, 8)
  await button(/Timestamps vs SWIM/).click()
  const pair = page.locator('.compare-pair[aria-busy="false"]')
  await expect(pair.getByRole('heading')).toHaveText([
    /^Timestamps .* gives up after 2\ss/,
    /^SWIM .* suspects a member for 1\.5\ss/,
  ])
  const notes = page.locator('.strip-notes')
  await expect(notes).toContainText('Cannot repeat 2 chosen calls')
  // The question replays the lecture's own crash, and pauses when the first run has detected it.
  const captions = pair.locator('.stage-caption')
  await expect(page.locator('.answer-strip')).toContainText(/It is a tie.*Timestamps1\.8\ssSWIM1\.8\ss/)
  await expect(button('Play')).toBeVisible()
  await expect(captions).toContainText([/^n3 is down/, /^n3 is down/])
  await expect(page.locator('aside')).toBeHidden()
  await setSpeed(page, 1)
  await saveFrame('comparison')
  for (const graph of await pair.locator('.graph').all()) {
    const box = await graph.boundingBox()
    expect(box?.width).toBeGreaterThan(600)
    expect(box?.height).toBeGreaterThan(340)
  }
  await pair.locator(node(1)).first().click()
  await button('Kill n1').click()
  await playRounds(12)
  await expect(captions).toContainText([/^n1 and n3 are down/, /^n1 and n3 are down/])
  await expect(pair.locator('.standing')).toContainText([/, after /, /, after /])
  await expect(notes).toContainText('Cannot repeat 2 chosen calls')
  await saveFrame('kill-in-both')
  await button('Another question').click()
  await button(/shorter timeout/).click()
  await expect(pair.getByRole('heading')).toHaveText([/^Timeout 2\ss /, /^Timeout 1\ss /])
  await saveFrame('other-comparison')
  await button('Stop comparing').click()
  await expect(page.locator('aside')).toBeVisible()

  const protocol = page.getByRole('combobox', { name: 'Protocol' })
  await protocol.selectOption({ label: 'SWIM' })
  await expect(button('Repeat my faults')).toBeInViewport({ ratio: 1 })
  await expectFrame('swim', /alive/, /./)
  await button('Repeat my faults').click()
  await expectFrame('repeated', /^n3 is down/, /0 of 4\s*presume n3 dead/)
  for (let i = 0; i < 2; i++) await page.keyboard.press('ControlOrMeta+z')
  await expect(timeout).toBeVisible()
  await expect(page.locator('.toast')).toHaveCount(0)
})

test('the manual’s lecture takes the presses that it states', async ({ page }) => {
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true })
  const caption = page.locator('.stage-caption')
  const manual = readFileSync('docs/lessons.md', 'utf8').split('\n')
  const stepThrough = async (idea: string, from: RegExp, to: RegExp) => {
    await expect(caption).toContainText(from)
    const presses = Number(manual.find((line) => line.startsWith(`| ${idea} |`)).split('|')[3])
    for (let press = 0; press < presses; press++) await button(/^Next step/).click()
    await expect(caption).toContainText(to)
  }
  await openPage(page, '/')
  await expectOpening(page)
  await page.keyboard.press('p')
  await button('Follow').click()
  await stepThrough('A timestamp spreads', /Following n0/, /5 of 5 have it/)
  await page.locator('.graph-node[data-node="3"]').click()
  await button('Kill n3').click()
  await stepThrough('A crash', /^n3 is down/, /so they mark it stale/)
  await page.getByRole('slider', { name: 'Timeout', exact: true }).fill('750')
  await button('Show one').click()
  await stepThrough('A false positive', /n1 marks it stale/, /n1 marks it alive/)
  await page.getByRole('combobox', { name: 'Protocol' }).selectOption({ label: 'SWIM' })
  await expect(caption).toContainText('alive by 4 of 4')
  await button(/^Break something/).click()
  await page.getByRole('radio', { name: 'Link' }).check()
  await button(/^Cut n0 – n1/).click()
  await stepThrough('An indirect probe', /is cut/, /could\. Nobody is suspected/)
  await expect(page.getByRole('checkbox', { name: 'only the fault' })).toBeChecked()
  await page.keyboard.press('ControlOrMeta+z')
  await page.locator('.graph-node[data-node="3"]').click()
  await page.locator('.actions .freeze').click()
  await stepThrough('A suspicion', /n3 is paused/, /marks it suspect/)
  await page.locator('.actions .thaw').click()
  await stepThrough('Its refutation', /^n3 is running/, /n3 refutes the suspicion/)
  await button('Show the reply').click()
  await expect(caption).toContainText('n3’s new incarnation is not in it')
  for (let round = 0; round < 4; round++) await button('Next round').click()
  await expect(caption).toContainText('n3 is listed as alive by 4 of 4')
})
