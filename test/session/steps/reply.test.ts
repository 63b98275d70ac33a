/** Show the reply leads to the reply of the request that is shown, and Back undoes each step. */
import { expect, test } from 'vitest'
import { stepAtCursor } from '../../../src/model/simulated/current-step.ts'
import { replyTo } from '../../../src/session/steps/reply.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

const placeOf = (run) => {
  const { cursorTick, lastMove } = run.player.store.get()
  return { cursorTick, isStep: lastMove === 'message' }
}

test.for([
  ['timestamps', { params: { exchange: 'push-pull' } }],
  ['SWIM', { protocol: 'swim' }],
  ['a lossy network', { params: { exchange: 'push-pull' }, actions: [{ at: 0, kind: 'loss', percent: 40 }] }],
])('each reply arrives or is lost where its request leads, with %s', async ([, raw]) => {
  const run = openLocalRun(scenarioOf({ nodes: 5, ...raw }))
  await drawAt(run, 4 * run.trace.ticksPerRound)
  let replies = 0
  for (let steps = 0; steps < 25; steps++) {
    await run.player.stepMessage(1)
    const step = stepAtCursor(run)
    const reply = replyTo(run, step)
    if (!reply) continue
    replies++
    const [request, place] = [step.happenings[0], placeOf(run)]
    await run.player.showArrival(reply)
    expect(stepAtCursor(run).happenings).toContainEqual(
      expect.objectContaining({ from: request.node, node: request.from, seq: reply.seq }),
    )
    await run.player.stepMessage(-1)
    expect(placeOf(run)).toEqual(place)
  }
  expect(replies).toBeGreaterThan(3)
})

test('steps back retrace the steps taken, to the moment before the first', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 5 }))
  await drawAt(run, 47)
  const places = []
  for (let steps = 0; steps < 4; steps++) {
    places.unshift(placeOf(run))
    await run.player.stepMessage(1)
  }
  for (const place of places) {
    await run.player.stepMessage(-1)
    expect(placeOf(run)).toEqual(place)
  }
  await run.player.stepMessage(-1)
  expect(placeOf(run).cursorTick).toBeLessThan(47)
})
