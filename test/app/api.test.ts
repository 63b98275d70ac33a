import { expect, test } from 'vitest'
import { createApi } from '../../src/app/api/api.ts'
import { loadAllMessages } from '../../src/locales/index.ts'
import { openLocalRun } from '../support/open-run.ts'
import { scenarioOf } from '../support/play.ts'

const openApi = () => createApi(openLocalRun(scenarioOf({ nodes: 4 })), () => loadAllMessages('en'))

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
