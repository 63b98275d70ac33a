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
