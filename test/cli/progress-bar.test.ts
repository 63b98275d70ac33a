import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { withProgress } from '../../src/cli/progress-bar.ts'
import { cli } from '../support/cli.ts'

const CLEAR = '\r\u001b[K'

beforeEach(() => void vi.useFakeTimers({ toFake: ['performance'] }))
afterEach(() => {
  vi.restoreAllMocks()
  vi.useRealTimers()
})

async function draw(isTerminal: boolean, stepMs: number) {
  const written: string[] = []
  await withProgress({ isTerminal, stderr: (text) => written.push(text) }, (onProgress) => {
    for (const done of [1, 2, 3]) {
      vi.advanceTimersByTime(stepMs)
      onProgress?.(done, 4)
    }
  })
  return written
}

test('shows the share done and the time left, then erases itself', async () => {
  expect(await draw(true, 60_000)).toEqual([
    `${CLEAR}[######------------------] 25%, about 3 min left`,
    `${CLEAR}[############------------] 50%, about 2 min left`,
    `${CLEAR}[##################------] 75%, about 60 s left`,
    CLEAR,
  ])
})

test('stays hidden for quick work, and without a terminal', async () => {
  expect(await draw(true, 100)).toEqual([])
  expect(await draw(false, 60_000)).toEqual([])
})

test.each([
  'run - --rounds 2',
  'spread --nodes 3 --trials 2',
  'stale --nodes 3 --rounds 2',
  'detect --nodes 3 --trials 20 --quiet-rounds 1',
  'rumour --nodes 3 --trials 2',
  'storm --schedules 2',
])('%s reports its progress on standard error', async (line) => {
  let now = 0
  vi.spyOn(performance, 'now').mockImplementation(() => 2000 * now++)
  const { stdout, stderr } = await cli(line, { stdin: '{}', isTerminal: true })
  expect(stderr).toMatch(/ 50%.* 100%/s)
  expect(JSON.parse(stdout)).toHaveProperty('rules')
})
