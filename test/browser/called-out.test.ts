/** What a class calls out during a presentation. */
import { expectOpening } from './controls.ts'
import { call, expect, openPage, test } from './fixture.ts'

test.use({ viewport: { width: 1280, height: 720 } })

const button = (page, name) => page.getByRole('button', { name, exact: true })

async function actionsOf(page) {
  const [, payload] = (await call(page, 'link')).split('#run=')
  return JSON.parse(Buffer.from(payload, 'base64url').toString()).scenario.actions
}

async function kill(page, node) {
  await page.locator(`.graph-node[data-node="${node}"]`).click()
  await button(page, `Kill n${node}`).click()
  await expect(button(page, `Restart n${node}`)).toBeVisible()
}

async function presentOpening(page) {
  await openPage(page, '/')
  await expectOpening(page)
  await page.keyboard.press('p')
}

test('kill two at once, go back and kill another one', async ({ page }) => {
  await presentOpening(page)
  for (let round = 0; round < 2; round++) await button(page, 'Next round').click()
  await kill(page, 1)
  await kill(page, 3)
  const [first, second] = await actionsOf(page)
  expect(second.at).toBe(first.at)

  for (let round = 0; round < 2; round++) await page.keyboard.press('PageUp')
  await expect(button(page, '2 to come')).toBeVisible()
  await kill(page, 4)
  await button(page, '1 fault and 2 to come').click()
  const coming = page.getByRole('list', { name: 'Still to come' })
  await expect(coming.getByRole('listitem')).toHaveText([/^Kill n1, round/, /^Kill n3, round/])
  await button(page, 'Remove them').click()
  await expect(page.locator('.faults-in-force')).not.toContainText('to come')
  expect(await actionsOf(page)).toEqual([{ at: first.at - 10, kind: 'kill', node: 4 }])
})

test('the panel says which nodes are seed nodes, and its buttons stay in place', async ({ page }) => {
  await presentOpening(page)
  const places = []
  for (const [node, text] of [
    [2, 'n2seed'],
    [3, 'n3'],
  ]) {
    await page.locator(`.graph-node[data-node="${node}"]`).click()
    await expect(page.locator('.presenter-actions hgroup')).toHaveText(text)
    places.push(await button(page, `Kill n${node}`).boundingBox())
  }
  expect(places[1]).toEqual(places[0])
})

test('the menu of faults gives the outcome away only outside a presentation', async ({ page }) => {
  await presentOpening(page)
  const [menu, outcome] = [page.getByRole('dialog'), 'only from its silence']
  await page.keyboard.press('x')
  await expect(menu).toContainText('Kill n')
  await expect(menu).not.toContainText(outcome)
  await page.keyboard.press('Escape')
  await page.keyboard.press('p')
  await page.keyboard.press('x')
  await expect(menu).toContainText(outcome)
})

test('the result stays in view below long sentences, and a list of verdicts leaves room for it', async ({
  page,
}) => {
  const params = { exchange: 'push-pull', tFailMs: 2000, latencyMinTicks: 4, latencyMaxTicks: 4 }
  const clockAndKill = [
    { at: 60, kind: 'offset', node: 2 },
    { at: 100, kind: 'kill', node: 2 },
  ]
  for (const [topic, actions] of [
    ['member', clockAndKill],
    ['network', [{ at: 60, kind: 'partition', members: '2' }]],
  ]) {
    const link = { scenario: { nodes: 12, params, actions }, tick: 160, present: true, selected: 2, topic }
    await openPage(page, `/?${topic}#run=${btoa(JSON.stringify(link))}`)
    await expect(page.locator('.position')).toContainText('round 16')
    await expect(page.locator('.trade-off .value')).toBeInViewport({ ratio: 1 })
  }
})
