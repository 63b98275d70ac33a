/** What a screen reader finds in the page, apart from the announcements. */
import { setSpeed, showPage, showView } from './controls.ts'
import { call, expect, linkTo, openPage, type Page, test } from './fixture.ts'
import { waitForLayout } from './frames.ts'
import { exposeText, listen, ORCA_QUEUE_LIMIT, region, watchChanges } from './speech.ts'

const roundOf = async (page: Page): Promise<number> => (await call(page, 'state')).round

/** Opens a scenario at its start, and waits for the overlays, which bring the hold and the announcements. */
async function openScenario(page: Page, scenario: object): Promise<void> {
  await openPage(page, linkTo(scenario))
  await expect(page.locator('.toast-place')).toBeAttached()
  await expect(region(page)).toBeAttached()
}

/** The event log, which comes earlier, names rounds too. */
const readout = (texts: readonly string[]) => texts.findLast((text) => /^round \d+$/.test(text))

/** Counts the texts that `before` does not have. */
function countNew(before: readonly string[], after: readonly string[]): number {
  const known = new Set(before)
  return after.filter((text) => !known.has(text)).length
}

for (const nodes of [12, 64])
  test(`playback of ${nodes} nodes changes less than one exposed text a round`, async ({ page }) => {
    // False positives keep the figures, the log and the nodes' descriptions changing.
    await openScenario(page, {
      nodes,
      params: { tFailMs: 750 },
      actions: [{ at: 50, kind: 'kill', node: 3 }],
    })
    await call(page, 'step', 20)
    // A crowd's text is written once its nodes are at rest.
    await expect(page.locator('.graph-text')).toContainText(/presumes? n3 dead|“n3 dead”/)
    await page.getByRole('combobox', { name: 'Speed' }).selectOption({ label: '4 rounds/s' })
    const read = await exposeText(page)
    await page.getByRole('button', { name: 'Play', exact: true }).click()
    // A block's first change is what holds it.
    await expect.poll(() => roundOf(page), { intervals: [50] }).toBeGreaterThan(25)

    const first = await roundOf(page)
    let [texts, round, changes] = [await read(), first, 0]
    while (round < first + 10) {
      await expect.poll(() => roundOf(page), { intervals: [50] }).toBeGreaterThan(round)
      const before = texts
      ;[texts, round] = [await read(), await roundOf(page)]
      changes += countNew(before, texts)
    }
    expect(changes / (round - first)).toBeLessThan(1)
    // What is held can still be read, and the screen has moved on.
    const held = readout(texts)
    expect(held).toMatch(/^round 2\d$/)
    expect(texts).toContainEqual(expect.stringMatching(/^n0, up since the start/))
    expect(texts).toContainEqual(expect.stringMatching(/^what n0 believes at/))
    expect(texts, 'the graph’s own text').toContainEqual(expect.stringMatching(/presumes? n3 dead|“n3 dead”/))
    await expect(page.locator('.graph-text')).toHaveCSS('opacity', '0')
    await expect(page.locator('.position b')).not.toHaveText(held as string)

    await call(page, 'pause')
    await expect.poll(async () => readout(await read())).toBe(`round ${await roundOf(page)}`)
    await expect(page.locator('.graph-text')).toHaveCSS('opacity', '1')
    expect(await read()).not.toContainEqual(texts.find((text) => text.startsWith('what n0 believes at')))
  })

for (const nodes of [12, 64])
  test(`a pause at ${nodes} nodes makes too few changes to crowd out its announcement`, async ({ page }) => {
    await openScenario(page, { nodes })
    await call(page, 'step', 10)
    await setSpeed(page, 4)
    await call(page, 'play')
    await expect.poll(() => roundOf(page)).toBeGreaterThan(20)
    const countChanges = await watchChanges(page)
    await call(page, 'pause')
    await expect(region(page)).toContainText(`round ${await roundOf(page)},`)
    await waitForLayout(page)
    const changes = await countChanges()
    expect(changes, 'each node has a new description').toBeGreaterThan(nodes)
    expect(changes).toBeLessThan(ORCA_QUEUE_LIMIT)
  })

/** An element with its shadow root, which the test keeps because a closed one cannot be reached. */
type Host = HTMLElement & { root?: ShadowRoot }

test('a held block hides its slot with a wrapper, and its copy of an editor is only text', async ({
  page,
}) => {
  await page.addInitScript(() => {
    const { attachShadow } = Element.prototype
    Element.prototype.attachShadow = function (init) {
      const root = attachShadow.call(this, init)
      Object.assign(this, { root })
      return root
    }
  })
  await openPage(page)
  await showView(page, 'code')
  const view = page.locator('#view-code')
  await expect(view.locator('[contenteditable=true]')).toBeAttached()
  const line = await view.locator('.cm-line').first().innerText()
  await page.getByRole('button', { name: 'Play', exact: true }).click()
  // The view is held at its first change.
  const changeAndRead = (element: Host): string => {
    element.title = 'changed'
    return element.root?.textContent ?? ''
  }
  await expect.poll(() => view.evaluate(changeAndRead)).toContain(line)
  const count = (selector: string) =>
    view.evaluate(({ root }: Host, wanted) => root.querySelectorAll(wanted).length, selector)
  expect(await count('[aria-hidden=true] > slot')).toBe(1)
  expect(await count('slot[aria-hidden], [contenteditable], [role=textbox]')).toBe(0)
})

test('Next round changes the exposed text only at its end', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await page.clock.install()
  await openScenario(page, { nodes: 64, actions: [{ at: 50, kind: 'kill', node: 3 }] })
  await call(page, 'step', 8)
  await expect(page.locator('.position b')).toHaveText('round 8')
  const read = await exposeText(page)
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 10_000))
  const time = page.locator('.position span')
  const letTimeMove = async () => {
    const shown = await time.innerText()
    while ((await time.innerText()) === shown) await page.clock.runFor(100)
  }
  await page.getByRole('button', { name: 'Next round', exact: true }).dispatchEvent('click')
  // A block's first change is what holds it.
  for (let moves = 0; moves < 2; moves++) await letTimeMove()
  const before = await read()
  await letTimeMove()
  await expect(page.locator('.position b')).toHaveText('round 8')
  expect(countNew(before, await read())).toBe(0)

  await page.clock.resume()
  await expect.poll(async () => readout(await read())).toBe('round 9')
  await expect.poll(async () => countNew(before, await read())).toBeGreaterThan(64)
})

test('the focused node, and a block with the focus, follow playback', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 10)
  await page.getByRole('combobox', { name: 'Speed' }).selectOption({ label: '4 rounds/s' })
  const read = await exposeText(page)
  const node = (id: number) => page.getByRole('toolbar').locator(`[data-node="${id}"]`)
  await node(0).press('Enter')
  await call(page, 'play')
  await call(page, 'act', { kind: 'kill', node: 0 })
  await expect(node(0)).toHaveAccessibleName(/^n0, killed/)
  await call(page, 'act', { kind: 'kill', node: 1 })
  await expect(page.locator('.faults-in-force')).toContainText(/n1|2/)
  await expect(node(1)).toHaveAccessibleName(/^n1, up/)
  await node(1).focus()
  await expect(node(1)).toHaveAccessibleName(/^n1, killed/)

  await node(3).press('Enter')
  const button = page.locator('.node-data button.member').nth(2)
  await button.focus()
  const before = await read()
  await expect
    .poll(async () => (await read()).filter((text) => !before.includes(text)))
    .toContainEqual(expect.stringMatching(/^Follow n2/))
})

test('during playback, the timeline keeps its scale and its keys, and a new view can be read', async ({
  page,
}) => {
  await openPage(page)
  await page.getByRole('combobox', { name: 'Speed' }).selectOption({ label: '4 rounds/s' })
  const read = await exposeText(page)
  const slider = page.getByRole('slider', { name: 'Position in the run' })
  const firstMax = await slider.getAttribute('max')
  await slider.focus()
  await call(page, 'play')
  await page.locator('#tab-matrix').dispatchEvent('click')
  await expect(slider).not.toHaveAttribute('max', firstMax as string)
  await expect.poll(read).toContainEqual(expect.stringMatching(/^n0 itself/))
  const round = await roundOf(page)
  await slider.press('Home')
  await expect.poll(() => roundOf(page), { intervals: [50] }).toBeLessThan(round)
})

test('F2 leads to the control of each prompt, or repeats the prompt, which does not move the focus by itself', async ({
  page,
}) => {
  await openPage(page, '/')
  await expect(region(page)).toContainText('Press Next step. F2 goes there.')
  // The key arrives with the overlays.
  await expect(page.locator('.toast-place')).toBeAttached()
  const heard = await listen(page)
  for (let presses = 0; presses < 2; presses++) await page.keyboard.press('F2')
  await expect.poll(heard).toEqual([expect.stringMatching(/^These nodes are servers.*Press Next step/)])
  await page.keyboard.press('Tab')
  const steps = [
    ['start', 'Next step'],
    ['merge', 'Next round'],
    ['choose', /^n4,/],
    ['kill', 'Kill n4'],
    ['wait', 'Play'],
    ['due', 'Next step'],
    ['noticed', /^12/],
    ['pick', /^n0,/],
    ['follow', 'Follow its next timestamp'],
  ] as const
  const focused = page.locator(':focus')
  for (const [step, name] of steps) {
    if (step === 'due') await setSpeed(page, 8)
    await expect(page.locator(`:root[data-guide=${step}]:not([data-next=""])`)).toBeAttached()
    await expect(page.getByRole('button', { name, exact: true }).and(focused)).toHaveCount(0)
    await page.keyboard.press('F2')
    await expect(focused).toHaveAccessibleName(name)
    await page.keyboard.press('Enter')
  }
})

test('after a dialog the nodes are new elements, which Orca needs, and the focus stays', async ({ page }) => {
  await openPage(page)
  const node = page.locator('.graph-node[data-node="2"]')
  const before = await node.elementHandle()
  await node.press('?')
  await expect(page.getByRole('dialog', { name: 'Help' })).toBeVisible()
  await page.keyboard.press('Escape')
  await expect.poll(() => before?.evaluate((element) => element.isConnected)).toBe(false)
  await expect(node).toBeFocused()
})

test('a pause says why a node believes what it does', async ({ page }) => {
  await openPage(page)
  await call(page, 'load', { nodes: 12, protocol: 'swim', actions: [{ at: 50, kind: 'kill', node: 3 }] })
  await call(page, 'step', 10)
  await expect(region(page)).toContainText(/Why n\d+ suspects n3\. .* pinged n3\./)
})

test('a lesson’s slider has no value until it is moved, and F2 goes on to the button', async ({ page }) => {
  await openPage(page, '/?lesson=rumour')
  const slider = page.getByRole('slider', { name: 'Your prediction' })
  await expect(slider).toHaveAttribute('aria-valuetext', 'none yet')
  await expect(page.locator('.toast-place')).toBeAttached()
  await page.keyboard.press('F2')
  await page.keyboard.press('ArrowRight')
  const guess = await page.locator('.guessed-number').innerText()
  await expect(slider).toHaveAttribute('aria-valuetext', guess)
  await expect(page.locator('.guessed-number')).toHaveAttribute('aria-hidden', 'true')
  await page.keyboard.press('F2')
  await expect(page.locator('.lesson-foot .prime')).toBeFocused()
})

test('each key changes the value of a lesson’s curve, which is what makes it spoken', async ({ page }) => {
  await openPage(page, '/?lesson=rumour&at=2-ask')
  const curve = page.getByRole('slider', { name: 'Your curve' })
  for (const [key, text] of [
    ['ArrowRight', 'after round 1: 1 node'],
    ['ArrowUp', 'after round 1: 2 nodes'],
    ['ArrowRight', 'after round 2: 2 nodes'],
    ['PageUp', 'after round 2: 6 nodes'],
    ['ArrowDown', 'after round 2: 5 nodes'],
  ]) {
    const before = await curve.getAttribute('aria-valuenow')
    await curve.press(key)
    await expect(curve).toHaveAttribute('aria-valuetext', text)
    await expect(curve).not.toHaveAttribute('aria-valuenow', before as string)
  }
})

test('the chooser of a comparison takes the focus when it is asked for, but not from a link', async ({
  page,
}) => {
  const question = page.locator('.compare-start li button').first()
  const link = JSON.stringify({ scenario: { nodes: 5 }, view: 'compare' })
  await openPage(page, `/#run=${Buffer.from(link).toString('base64url')}`)
  await expect(question).toBeVisible()
  await expect(question).not.toBeFocused()
  for (let presses = 0; presses < 2; presses++) await page.locator('.compare-button').press('Enter')
  await expect(question).toBeFocused()
  await page.keyboard.press('Enter')
  await page.getByRole('button', { name: 'Another question' }).press('Enter')
  await expect(question).toBeFocused()
})

test('a race is spoken and F2 repeats it, but after its experiment only the lesson is spoken', async ({
  page,
}) => {
  await openPage(page)
  await page.locator('.compare-button').click()
  await page.getByRole('button', { name: /^What does a shorter timeout change/ }).click()
  await expect(region(page)).toContainText('What does a shorter timeout change?')
  const speed = page.getByRole('combobox', { name: 'Speed' })
  await speed.selectOption({ label: '4 rounds/s' })
  await expect(region(page)).toContainText('a crash is detected sooner')
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible()
  await expect(region(page)).toContainText(/^round \d+/)
  const heard = await listen(page)
  for (let presses = 0; presses < 2; presses++) await page.keyboard.press('F2')
  await expect
    .poll(async () => (await heard()).at(-1))
    .toMatch(/What does a shorter timeout change\? With Timeout 2.5\ss, a crash is detected sooner/)

  await page.getByRole('button', { name: 'Measure over many runs' }).click()
  await showPage(page, 'lessons')
  const spoken = await page.evaluateHandle(() => {
    const texts = new Set<string>()
    new MutationObserver(() => {
      for (const element of document.querySelectorAll('.unseen[aria-live], [role=alert]'))
        if (element.checkVisibility({ visibilityProperty: true })) texts.add(element.textContent.trim())
    }).observe(document.body, { subtree: true, childList: true, characterData: true, attributes: true })
    return texts
  })
  await page.locator('.cards a[href*="lesson=rumour"]').first().click()
  await expect(region(page)).toContainText('1 of 8 has the rumour')
  expect(await spoken.evaluate((texts) => [...texts].filter(Boolean))).toEqual([
    expect.stringContaining('1 of 8 has the rumour'),
  ])
})

test('an experiment’s chart is named after its axis, the sentences of its answer are apart, and F2 goes to them', async ({
  page,
}) => {
  const plan = {
    measure: 'calm',
    across: { name: 'nodes', values: [6] },
    lines: { name: 'tFailMs', values: [500, 3000] },
    trials: 3,
  }
  await openPage(page, `#plan=${Buffer.from(JSON.stringify(plan)).toString('base64url')}`)
  await expect(page.getByText('6 runs, done.')).toBeVisible({ timeout: 60_000 })
  await expect(page.locator('.measure-chart .chart')).toHaveAccessibleName(
    /^False positives .*\. Timeout \(T_fail\)$/,
  )

  const paragraphs = await page.locator('.measure-finding').allTextContents()
  expect(paragraphs.length).toBeGreaterThan(1)
  const client = await page.context().newCDPSession(page)
  const { nodes } = await client.send('Accessibility.getFullAXTree')
  const exposed = nodes.map(({ name }) => name?.value)
  for (const paragraph of paragraphs) expect(exposed).toContain(`${paragraph.trim()} `)

  await page.keyboard.press('F2')
  await expect(page.locator('.measure-answer')).toBeFocused()
})

test('a select that appears or changes reports no selection until it gets the focus', async ({ page }) => {
  await openPage(page)
  await expect(page.locator('.toast-place')).toBeAttached()
  const [speed, filter] = [page.locator('select.speed'), page.locator('.event-filter select')]
  await expect(speed.locator('option:checked')).not.toHaveAttribute('aria-selected')
  await page.keyboard.press('+')
  // The log gets its filter with the fourth line.
  await call(page, 'step', 10)
  for (const node of [1, 2, 3, 4]) await call(page, 'act', { kind: 'kill', node })
  await call(page, 'step', 1)
  for (const select of [speed, filter]) {
    await expect(select.locator('option:checked')).toHaveAttribute('aria-selected', 'false')
    await select.focus()
    await expect(select.locator('option:checked')).not.toHaveAttribute('aria-selected')
  }
})

test('the hidden playground announces nothing', async ({ page }) => {
  await openPage(page, '/?page=experiments')
  await call(page, 'step', 1)
  await expect(region(page)).toBeHidden()
  await page
    .getByRole('link', { name: /^(Gossip )?Playground$/ })
    .first()
    .click()
  await expect(region(page)).toContainText('round')
})
