import { MAP_SCENARIO } from '../support/map-script.ts'
import { digestOf, play, scenarioOf } from '../support/play.ts'
import { showView } from './controls.ts'
import { call, expect, linkTo, openPage, test } from './fixture.ts'

test.use({ maxShards: null })

test('a script with a Map gives the same digest as in Node, also on a branch in the past', async ({
  page,
}) => {
  await openPage(page, linkTo(MAP_SCENARIO))
  await call(page, 'step', 140)
  expect(await call(page, 'digest')).toBe(digestOf(play(scenarioOf(MAP_SCENARIO), 140)))
  await call(page, 'seek', 700)
  await call(page, 'act', { kind: 'kill', node: 1 })
  await call(page, 'seek', 900)
  const actions = [...MAP_SCENARIO.actions, { at: 700, kind: 'kill', node: 1 }]
  expect(await call(page, 'digest')).toBe(digestOf(play(scenarioOf({ ...MAP_SCENARIO, actions }), 90)))

  await showView(page, 'code')
  await page.getByRole('button', { name: 'Next call' }).click()
  const list = page.getByRole('row', { name: /^memberList/ }).getByRole('cell')
  await expect(list).toHaveText([/\d/, '–', /\d/, '–', /\d/])
})
