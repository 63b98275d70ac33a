import { expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { stepsOf } from '../../../src/session/steps/steps.ts'
import { graphScene } from '../../../src/views/graph/scene.ts'
import { drawGraph, labelsOf, viewportOf } from '../../support/graph.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

test('a card that has no room for all changed rows keeps the focus member’s', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 12, params: { tFailMs: 5000 } }))
  await drawAt(run, 200)
  const { tick, after } = [14, 15, 16]
    .flatMap((round) => stepsOf(run, round, null))
    .map(({ happenings }) => happenings[0])
    .find(({ learned }) => learned.length > 6 && learned.includes(11))
  await run.player.showStep({ tick, position: after, node: 11 })
  run.player.draw(0, false)
  const viewport = viewportOf({ area: { width: 352, height: 364 } })
  const { input } = await drawGraph(run, {}, en, { viewport })
  const { shapes } = graphScene(input).groups.find(({ kind }) => kind === 'merge message')
  expect(shapes.map(({ text }) => text)).toContain('n11')
})

test('a presented card of UpdateMemberList lands beside its receiver’s list, row by row', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 5, params: { spread: 'relay', tCleanupMs: 5000 } }))
  run.viewState.set({ present: true })
  await drawAt(run, 50)
  const tools = [
    { x: 10, y: 6, width: 215, height: 54 },
    { x: 638, y: 6, width: 288, height: 54 },
  ]
  const viewport = { ...viewportOf({ area: { width: 937, height: 489 }, textScale: 4 / 3 }), tools }
  const headings = new Set()
  for (const { happenings } of stepsOf(run, 3, null)) {
    const [{ kind, tick, after, node }] = happenings
    if (kind !== 'deliver' || happenings.length > 1) continue
    await run.player.showStep({ tick, position: after, node })
    run.player.draw(0, false)
    const { groups } = (await drawGraph(run, {}, en, { viewport })).scene
    const [card, list] = ['merge message', 'merge receiver'].map(
      (wanted) => groups.find((group) => group.kind === wanted).shapes,
    )
    const lastRowOf = (shapes) => labelsOf(shapes).findLast(({ text }) => /^\d\.\d\d$/.test(text))
    expect(lastRowOf(card).y).toBeCloseTo(lastRowOf(list).y, -0.5)
    expect(lastRowOf(card).x).toBeLessThan(lastRowOf(list).x)
    headings.add(labelsOf(card)[0].text)
  }
  // Beside n3, only a heading in two lines leaves it room.
  expect(headings).toEqual(new Set(['Gossip', 'UpdateMemberList', 'Update']))
})
