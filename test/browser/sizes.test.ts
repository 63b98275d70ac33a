/** One script, unchanged, from five nodes to ten thousand. */

import { atNight } from '../support/sample.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'

test.use({ maxShards: null })

/** Long enough that nobody is suspected by mistake, and that the test ends before the killed node is. */
const PARAMS = { exchange: 'push-pull', fanout: 2, tFailMs: 60_000 }
const SLOW = { timeout: 90_000 }

const downIn = async (page: Page): Promise<number[]> =>
  (await call(page, 'state')).nodes.flatMap(({ id, truth }) => (truth === 'down' ? [id] : []))
const stampsOf = (page: Page, subject: number) =>
  page.evaluate(async (member) => (await window.playground.frame({ subject: member })).timestamps, subject)
const newest = (stamps: readonly (number | null)[]): number => Math.max(...stamps.map(Number))
const showsRound = (page: Page, round: number) =>
  expect(page.locator('.position b')).toHaveText(`round ${round}`, SLOW)

test('the largest cluster runs, and a node of it can be killed', async ({ page }) => {
  await openPage(page)
  await call(page, 'load', { nodes: 10_000, params: PARAMS })
  await call(page, 'step', 3)
  await call(page, 'act', { kind: 'kill', node: 3 })
  await call(page, 'seek', 50)
  await showsRound(page, 5)
  const stamps = await stampsOf(page, 3)
  expect([stamps.length, stamps[3], newest(stamps)]).toEqual([10_000, null, 500])
})

// A worker for each node, several nodes in each worker, and a large cluster.
for (const nodes of [5, 65, 300, ...atNight([64, 256, 4096, 10_000])])
  test(`${nodes} nodes: load, step, kill, step back, act in the past, undo, redo, share and reload`, async ({
    page,
    context,
  }) => {
    test.setTimeout(300_000)
    await openPage(page)
    await call(page, 'load', { nodes, params: PARAMS })
    expect((await call(page, 'state')).nodes).toHaveLength(nodes)

    await call(page, 'step', 2)
    await page.getByRole('button', { name: 'Next round' }).click()
    await showsRound(page, 3)
    expect(newest(await stampsOf(page, 3)), 'n3 stamped itself when the third round began').toBe(500)

    await call(page, 'select', 3)
    await page.keyboard.press('Delete')
    await expect.poll(() => downIn(page), SLOW).toEqual([3])
    await call(page, 'seek', 50)
    const afterKill = await stampsOf(page, 3)
    expect([afterKill.length, afterKill[3], newest(afterKill)]).toEqual([nodes, null, 500])

    for (const round of [4, 3, 2]) {
      await page.getByRole('button', { name: 'Back one round' }).click()
      await showsRound(page, round)
    }
    expect(await downIn(page)).toEqual([])

    await call(page, 'act', { kind: 'kill', node: 4 })
    await call(page, 'seek', 50)
    const afterPast = await stampsOf(page, 4)
    expect([await downIn(page), newest(afterPast)]).toEqual([[3, 4], 250])

    await page.getByRole('button', { name: /^Undo: .*n4/ }).click()
    await showsRound(page, 2)
    await call(page, 'seek', 50)
    expect([await downIn(page), await stampsOf(page, 3)]).toEqual([[3], afterKill])

    await expect(page.getByRole('button', { name: /^Redo: .*n4/ })).toBeVisible()
    await page.keyboard.press('Control+Shift+z')
    await expect.poll(() => downIn(page), SLOW).toEqual([3, 4])
    const expectSameRun = async (other: Page): Promise<void> => {
      await showsRound(other, 5)
      expect([await downIn(other), await stampsOf(other, 4)]).toEqual([[3, 4], afterPast])
      await expect(other.getByRole('alert')).toHaveCount(0)
    }
    await expectSameRun(page)

    const link = await call(page, 'link')
    await page.reload()
    await expectSameRun(page)
    await expect(
      page.getByRole('button', { name: /2 of 2/ }).first(),
      'the other branch is kept',
    ).toBeVisible()
    await page.close()

    const reader = await context.newPage()
    await reader.goto(link)
    // A link that needs much memory asks first.
    const consent = reader.getByRole('button', { name: 'Open it' })
    await expect(consent.or(reader.getByText('round 5', { exact: true })).first()).toBeVisible(SLOW)
    if (await consent.isVisible()) await consent.click()
    await expectSameRun(reader)
  })
