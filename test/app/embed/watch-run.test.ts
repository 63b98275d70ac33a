import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { Playground } from '../../../src/app/api/api.ts'
import { watchRun } from '../../../src/app/embed/watch-run.ts'
import { openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

test('rewinding and replaying emits the events again', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 5, actions: [{ at: 30, kind: 'kill', node: 2 }] }))
  const heard: object[] = []
  const api = { state: async () => ({}) } as unknown as Playground
  watchRun(run, api, (event) => heard.push(event))
  const newsAfter = async (...ticks: readonly number[]): Promise<readonly object[]> => {
    heard.length = 0
    for (const tick of ticks) await run.player.seek(tick)
    await vi.advanceTimersByTimeAsync(1000)
    return heard.filter((event) => 'news' in event)
  }
  const first = await newsAfter(300)
  expect(first).toHaveLength(1)
  expect(await newsAfter(0, 300)).toEqual(first)
})

test('a pause and its end reach the host under their published names', async () => {
  const actions = [{ at: 30, kind: 'freeze', node: 2, forTicks: 5 }]
  const run = openLocalRun(scenarioOf({ nodes: 5, actions }))
  const heard: { news?: readonly object[] }[] = []
  const api = { state: async () => ({}) } as unknown as Playground
  watchRun(run, api, (event) => heard.push(event))
  await run.player.seek(100)
  await vi.advanceTimersByTimeAsync(1000)
  const news = heard.flatMap((event) => event.news ?? [])
  expect(news).toContainEqual(expect.objectContaining({ kind: 'froze', tick: 30, node: 2 }))
  expect(news).toContainEqual({ kind: 'goes-on', tick: 35, node: 2 })
})
