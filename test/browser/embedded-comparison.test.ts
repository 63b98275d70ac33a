/** A comparison in the frames that Share → Embed and course pages commonly have. */
import { writeLink } from '../../src/session/share/link.ts'
import { expect, openPage, test } from './fixture.ts'

const RACE = {
  rules: 9,
  scenario: { nodes: 12, actions: [{ at: 80, kind: 'kill', node: 3 }] },
  tick: 100,
  view: 'compare',
  twin: { changes: [{ name: 'fanout', value: 2 }] },
}

for (const query of ['?embed=1', '?embed=1&hide=panel'])
  test(`with ${query}, the graph has room for its nodes’ names, and the answer is in view`, async ({
    page,
  }) => {
    await openPage(page, `/${query}${writeLink('run', JSON.stringify(RACE))}`)
    const answer = page.locator('.comparison-answer').filter({ visible: true })
    await expect(answer).toContainText('n3 has crashed')
    for (const [width, height] of [
      [800, 496],
      [640, 480],
      [640, 640],
      [360, 640],
    ]) {
      await page.setViewportSize({ width, height })
      const picture = page.locator('.compared-view').first()
      await expect
        .poll(async () => (await picture.boundingBox()).height, `${width}×${height}`)
        .toBeGreaterThan(200)
      await expect(picture).toBeInViewport({ ratio: 0.85 })
      await expect(answer).toBeInViewport({ ratio: 0.5 })
    }
  })
