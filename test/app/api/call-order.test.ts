import { expect, test } from 'vitest'
import { createApi } from '../../../src/app/api/api.ts'
import { turn } from '../../support/dummy-worker.ts'
import { openPage } from '../../support/page.ts'
import { openSlowRun } from '../../support/slow-run.ts'
import { digestFromStart, scenario } from '../../support/small-run.ts'

const open = () => createApi(openPage(openSlowRun(scenario, turn).run))

test('each of several calls that were not awaited resolves when its own result can be read', async () => {
  const api = open()
  const rounds = [5, 2, 9]
  const digests = await Promise.all(rounds.map((round) => api.seek(round * 10).then(() => api.digest())))
  expect(digests).toEqual(rounds.map((round) => digestFromStart(scenario, round)))
})

test('calls keep their order, also after one that fails', async () => {
  const api = open()
  const kill = (node) => api.act({ kind: 'kill', node })
  await Promise.allSettled([
    api.load({ nodes: 8 }),
    api.step(2),
    kill(99),
    kill(7),
    kill(1),
    api.undo(),
    api.play(),
  ])
  const { tick, playing, nodes } = await api.state()
  expect([tick, playing, nodes[7].truth, nodes[1].truth]).toEqual([20, true, 'down', 'up'])
})

test('a pause cancels the seeks before it', async () => {
  const api = open()
  await api.seek(30)
  await Promise.all([api.seek(5000), api.seek(9000), api.pause()])
  expect(await api.state()).toMatchObject({ tick: 30 })
})

test.each(['state', 'play'])(
  'an edit counts the actions at the time of its call, also before %s',
  async (last) => {
    const api = open()
    await api.load({ nodes: 5, actions: [1, 2, 3].map((node) => ({ kind: 'kill', node, at: node * 10 })) })
    const [, { actions }] = await Promise.all([api.edit(0, null), api.edit(1, null), api[last]()])
    expect(actions).toMatchObject([{ node: 3 }])
  },
)
