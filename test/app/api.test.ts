import { expect, test } from 'vitest'
import { createApi } from '../../src/app/api/api.ts'
import { openLocalRun } from '../support/open-run.ts'
import { openPage } from '../support/page.ts'
import { scenarioOf } from '../support/play.ts'

const openApi = () => createApi(openPage(openLocalRun(scenarioOf({ nodes: 4 }))))

test.each([
  ['step', 3],
  ['seek', 30],
])('an action follows a call of %s that was not awaited', async (method, argument) => {
  const api = openApi()
  void api[method](argument)
  expect(await api.act({ kind: 'kill', node: 1 })).toMatchObject({ at: 30 })
})

test('an invalid argument rejects the call', async () => {
  const api = openApi()
  for (const method of ['step', 'seek', 'select', 'follow', 'act'])
    await expect(api[method]('many')).rejects.toThrow()
})

test('calls that wait for the file reader keep their order and their arguments', async () => {
  const api = openApi()
  const action = { kind: 'kill', node: 1 }
  void api.load({ nodes: 6 })
  void api.step(2)
  const first = api.act(action)
  action.node = 5
  expect(await Promise.all([first, api.act(action)])).toMatchObject([{ at: 20, node: 1 }, { node: 5 }])
})
