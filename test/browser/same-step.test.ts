/** Every view shows the stage's step. */

import { PROTOCOLS } from '../../src/sim/protocols/registry.ts'
import { ONE_OF_EACH_KIND } from '../support/every-protocol.ts'
import { IS_NIGHTLY } from '../support/sample.ts'
import { showView, VIEW_NAMES } from './controls.ts'
import { call, expect, linkTo, openPage, test } from './fixture.ts'
import { waitForLayout } from './frames.ts'

/** The nodes that a view highlights. */
async function nodesIn(page, view) {
  const panel = page.locator(`#view-${view}`)
  const text =
    view === 'table'
      ? (await panel.locator('[aria-current="step"] th').allTextContents()).join()
      : await panel.locator('[data-step-nodes]').getAttribute('data-step-nodes')
  return [...new Set(text.match(/\d+/g))].sort()
}

for (const { name, holds } of PROTOCOLS.filter(({ name }) => IS_NIGHTLY || ONE_OF_EACH_KIND.includes(name)))
  test(`every view shows the same steps of ${name}`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' })
    await openPage(page, linkTo({ protocol: name, nodes: 5 }))
    const caption = page.locator('.stage-caption')
    const views = VIEW_NAMES.filter((view) => view !== 'matrix' || holds.kind !== 'table')
    const expected = []
    // The first pass fetches the messages' contents, on which a caption can depend.
    for (const view of ['graph', ...views]) {
      await showView(page, view)
      await call(page, 'seek', 0)
      await call(page, 'step', 1)
      for (const step of [0, 1]) {
        const before = await caption.textContent()
        await page.locator('footer').getByRole('button', { name: 'Next step' }).click()
        if (view === 'graph') {
          await expect(caption).not.toHaveText(before)
          await waitForLayout(page)
          const box = await page.locator('.caption-row').boundingBox()
          expected[step] = { text: await caption.textContent(), nodes: await nodesIn(page, view), box }
          continue
        }
        const { text, nodes, box } = expected[step]
        await expect(caption, view).toHaveText(text)
        expect(await page.locator('.caption-row').boundingBox(), view).toEqual(box)
        expect(text).toMatch(new RegExp(`n[${nodes.join('')}]`))
        // Spread has only charts of the whole cluster.
        if (view !== 'spread') await expect.poll(() => nodesIn(page, view), view).toEqual(nodes)
      }
    }
  })

for (const [protocol, tick, last] of [
  ['timestamps', 260, /stale/],
  ['swim', 100, /suspect/],
])
  test(`every view shows the same losses and timeouts of ${protocol}`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' })
    await openPage(page, linkTo({ protocol, nodes: 5, actions: [{ at: 80, kind: 'kill', node: 3 }] }))
    await call(page, 'seek', tick)
    const caption = page.locator('.stage-caption')
    let text = await caption.textContent()
    for (let steps = 0; steps < 15 && !last.test(text); steps++) {
      await page.locator('footer').getByRole('button', { name: 'Next step' }).click()
      await expect(caption).not.toHaveText(text)
      await waitForLayout(page)
      // A caption can grow while the message's contents are being fetched.
      await expect(async () => {
        await showView(page, 'graph')
        text = await caption.textContent()
        // The graph also lights the silent member, and the nodes of a probe's earlier messages.
        const involved = await nodesIn(page, 'graph')
        await showView(page, 'matrix')
        expect(await caption.textContent()).toBe(text)
        const actors = await nodesIn(page, 'matrix')
        expect(involved).toEqual(expect.arrayContaining(actors))
        await showView(page, 'space-time')
        expect(await nodesIn(page, 'space-time')).toEqual(actors)
        expect(await caption.textContent()).toBe(text)
      }).toPass({ timeout: 20_000 })
      await showView(page, 'graph')
    }
    expect(text).toMatch(last)
  })
