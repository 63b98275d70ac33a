import { afterEach, expect, test, vi } from 'vitest'
import { throttledChanges } from '../../src/model/throttle.ts'
import { paintAll } from '../../src/ui/painters.ts'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { scenarioOf } from '../support/play.ts'

afterEach(() => void vi.useRealTimers())

/** Returns a run at rest, the ticks at which its panels render, and a function that draws frames. */
async function watchRun(nodes, frameMs = 25) {
  const run = openLocalRun(scenarioOf({ nodes }))
  await run.player.step(4)
  await drawAt(run, 0)
  vi.useFakeTimers({ toFake: ['performance'] })
  const rendered: number[] = []
  throttledChanges(run).watch(() => rendered.push(run.frame.tick))
  const drawFrames = (count) => {
    for (let frame = 0; frame < count; frame++) {
      vi.advanceTimersByTime(frameMs)
      run.controls.draw(frameMs, true)
      paintAll()
    }
  }
  return { run, rendered, drawFrames }
}

test.each([
  [5, 8, 80],
  // Slow frames leave less time for text.
  [5, 6, 40],
  [33, 4, 40],
])(
  '%i playing nodes render %i times in a second of %i frames, and then where they were paused',
  async (nodes, times, frames) => {
    const { run, rendered, drawFrames } = await watchRun(nodes, 1000 / frames)
    run.player.play()
    drawFrames(frames)
    expect(rendered).toHaveLength(times)
    run.player.pause()
    drawFrames(4)
    expect(rendered.at(-1)).toBe(run.player.store.get().cursorTick)
  },
)

test('a paused run renders each change without waiting for the interval, and nothing else', async () => {
  const { run, rendered, drawFrames } = await watchRun(33)
  for (const selected of [1, 2, 3]) {
    run.viewState.dispatch({ type: 'select', node: selected })
    drawFrames(2)
    expect(rendered).toHaveLength(selected)
  }
  drawFrames(40)
  expect(rendered).toHaveLength(3)
})

test('the animation of a step is throttled, and its end is shown', async () => {
  const { run, rendered, drawFrames } = await watchRun(5)
  await run.player.step(1)
  drawFrames(40)
  expect(rendered.length).toBeLessThan(8)
  expect(rendered.at(-1)).toBe(run.trace.ticksPerRound)
})
