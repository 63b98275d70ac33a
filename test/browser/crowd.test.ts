import { call, expect, openPage, test } from './fixture.ts'

const linkTo = (shared: object): string =>
  `/#crowd=${Buffer.from(JSON.stringify(shared)).toString('base64url')}`

test('a thousand nodes gossip in the background, and all of them detect a failure', async ({ page }) => {
  test.setTimeout(240_000)
  await openPage(page)
  // The timeout is long enough that no node is suspected while updates spread through the cluster.
  await call(page, 'load', { protocol: 'timestamps', params: { fanout: 4, tFailMs: 3000 } })
  await page.getByRole('button', { name: 'Scale' }).click()
  const dialog = page.getByRole('dialog', { name: 'Large cluster' })
  const suggested = dialog.getByRole('img', { name: '4,096 nodes, and what each believes of n2389' })
  await expect(suggested).toBeVisible({ timeout: 60_000 })
  await dialog.getByRole('combobox', { name: 'Nodes' }).selectOption('1024')
  await dialog.getByRole('button', { name: 'Start again' }).click()
  await expect(dialog.getByText('n597 is up, with no false positives.')).toBeVisible({ timeout: 60_000 })
  await dialog.getByLabel('Member', { exact: true }).fill('17')
  // A member that dies before contacting anyone would never be detected.
  await expect(dialog.getByText('n17 is up, with no false positives.', { exact: true })).toBeVisible({
    timeout: 60_000,
  })
  await dialog.getByRole('button', { name: 'Kill n17' }).click()
  await expect(dialog.getByText('n17 is down. 1,023 of 1,023 others have detected it.')).toBeVisible({
    timeout: 120_000,
  })
  await dialog.getByRole('button', { name: 'Close' }).click()
  expect((await call(page, 'state')).nodes).toHaveLength(12)
})

test('a heal that is invisible because the member is down is reported', async ({ page }) => {
  test.setTimeout(240_000)
  const actions = [
    { at: 100, kind: 'kill', node: 7 },
    { at: 110, kind: 'partition', members: '0-149', forTicks: 20 },
  ]
  await page.goto(linkTo({ scenario: { nodes: 300, actions }, member: 7, round: 15 }))
  const story = page.locator('.crowd-account')
  await expect(story).toContainText('The partition is over, but n7 no longer runs.', { timeout: 30_000 })
  await page.getByLabel('Member', { exact: true }).fill('8')
  await expect(story).toContainText('n8 is up', { timeout: 30_000 })
  await expect(story).not.toContainText('no longer runs')
})

test("a large cluster shows its protocol and a frozen member, and never shows the wrong node's list", async ({
  page,
}) => {
  test.setTimeout(240_000)
  await page.setViewportSize({ width: 390, height: 844 })
  const scenario = {
    protocol: 'swim',
    nodes: 100,
    params: { acquainted: true },
    actions: [{ at: 1, kind: 'freeze', node: 7 }],
  }
  await page.goto(linkTo({ scenario, member: 7, close: 3, round: 4 }))
  const dialog = page.getByRole('dialog', { name: 'Large cluster' })
  await expect(dialog.getByText('Round 4', { exact: true })).toBeVisible({ timeout: 60_000 })
  await expect(dialog.getByText('100 nodes run SWIM.')).toBeVisible()
  await expect(dialog.getByText(/^n7 is paused/)).toBeVisible()
  await expect(dialog.getByText('believes it is alive')).toBeInViewport()

  await dialog.getByRole('button', { name: 'Break something' }).click()
  const menu = page.getByRole('dialog', { name: 'Break something' })
  await expect(menu).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(menu).toBeHidden()
  await dialog.getByRole('button', { name: 'Resume n7' }).click()
  await expect(dialog.getByText(/^n7 is up/)).toBeVisible({ timeout: 60_000 })

  await dialog.getByRole('button', { name: 'Back' }).click()
  await expect(dialog.getByText(/Its list: /)).toBeVisible()
  await dialog.getByLabel('Node details', { exact: true }).fill('5')
  await expect(dialog.getByText(/Its list was not recorded/)).toBeVisible()
  await dialog.getByRole('button', { name: 'Close the node details' }).click()
  await expect(dialog.getByText(/Its list/)).toBeHidden()
})

test('a large cluster without a theoretical curve says how to get one, and shows it in push mode', async ({
  page,
}) => {
  test.setTimeout(240_000)
  await openPage(page)
  await call(page, 'load', { params: { exchange: 'push-pull' } })
  await page.getByRole('button', { name: 'Scale' }).click()
  const dialog = page.getByRole('dialog', { name: 'Large cluster' })
  const hint = dialog.getByText('Start again with push')
  await expect(hint).toBeVisible({ timeout: 60_000 })
  await dialog.getByRole('combobox', { name: 'Nodes' }).selectOption('1024')
  await dialog.getByRole('combobox', { name: 'Exchange' }).selectOption('push')
  await dialog.getByRole('button', { name: 'Start again' }).click()
  await expect(dialog.getByText('n597 is up, with no false positives.', { exact: true })).toBeVisible({
    timeout: 60_000,
  })
  await expect(hint).toBeHidden()
  await expect(async () => {
    await dialog.getByRole('button', { name: 'Follow its newest timestamp' }).click()
    await expect(dialog.getByText('expected by theory')).toBeVisible({ timeout: 2000 })
  }).toPass({ timeout: 60_000 })
})

test("while a round's messages are animated, the text matches the field below them", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  const scenario = { nodes: 300, actions: [{ at: 100, kind: 'kill', node: 7 }] }
  await page.goto(linkTo({ scenario, member: 7, round: 10 }))
  await expect(page.getByText('Round 10', { exact: true })).toBeVisible({ timeout: 30_000 })
  const atTakeOff = await page.locator('.crowd-aside').evaluate(
    (aside) =>
      new Promise((resolve) => {
        new MutationObserver(() => {
          if (aside.querySelector('output')?.textContent === 'Round 11')
            resolve(aside.querySelector('.crowd-says')?.textContent)
        }).observe(aside, { subtree: true, characterData: true, childList: true })
        window.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight' }))
      }),
  )
  expect(atTakeOff).toMatch(/^n7 is up/)
  await expect(page.locator('.crowd-says')).toHaveText(/^n7 is down/)
})
