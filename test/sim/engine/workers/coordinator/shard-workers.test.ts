import { expect, test } from 'vitest'
import { createPortRelay } from '../../../../../src/sim/engine/workers/coordinator/shard-workers.ts'
import { callersIn, packWork, unpackWork } from '../../../../../src/sim/engine/workers/shard/packing.ts'

const work = { window: 7, expect: 3, from: 20, until: 30, starts: [], opens: [{ node: 4 }, { node: 5 }] }

/** Shards 8 and 9 have connected to 1, and 8 has connected to 2. */
function dialled() {
  const posted: unknown[] = []
  const ends = [0, 1, 2].map(() => new MessageChannel().port1)
  const dials = createPortRelay((shard, message, along = []) => {
    const summary = 'type' in message ? message : { work: unpackWork(message), callers: callersIn(message) }
    posted.push({ shard, ...summary, ends: along.map((end) => ends.indexOf(end)) })
  })
  for (const [i, end] of ends.entries()) dials.add(i === 1 ? 9 : 8, i === 2 ? 2 : 1, end)
  return { dials, posted }
}

test('new ports travel once, with the next order to their target shard', () => {
  const { dials, posted } = dialled()
  dials.post(1, packWork(work))
  dials.post(1, packWork(work))
  expect(posted).toEqual([
    { shard: 1, work, callers: [8, 9], ends: [0, 1] },
    { shard: 1, work, callers: [], ends: [] },
  ])
})

test('all shards get their ports before one is told to end, so that they can reply', () => {
  const { dials, posted } = dialled()
  dials.post(8, { type: 'end', nodes: [8], peers: [1, 2] })
  dials.flush()
  expect(posted).toEqual([
    { shard: 1, type: 'dialled', callers: [8, 9], ends: [0, 1] },
    { shard: 2, type: 'dialled', callers: [8], ends: [2] },
    { shard: 8, type: 'end', nodes: [8], peers: [1, 2], ends: [] },
  ])
})
