import { describe, expect, test } from 'vitest'
import { createRng } from '../../../../src/sim/core/math/rng.ts'
import {
  type BroadcastQueue,
  emptyQueue,
  enqueue,
  takeBroadcasts,
} from '../../../../src/sim/protocols/swim/broadcast-queue.ts'

const roomy = { transmits: 3, count: Number.POSITIVE_INFINITY, bytes: 1400, overhead: 2 }

function queueOf(...news: readonly (readonly [subject: number, bytes: number])[]): BroadcastQueue<string> {
  const queue = emptyQueue<string>()
  for (const [subject, bytes] of news) enqueue(queue, subject, `${subject}/${bytes}`, bytes)
  return queue
}

describe('the broadcast queue', () => {
  test('sends the least transmitted first, then the largest, then the newest', () => {
    const queue = queueOf([1, 10], [2, 30], [3, 10])
    expect(takeBroadcasts(queue, { ...roomy, count: 1 })).toEqual(['2/30'])
    expect(takeBroadcasts(queue, { ...roomy, count: 2 })).toEqual(['3/10', '1/10'])
    enqueue(queue, 4, 'new', 5)
    expect(takeBroadcasts(queue, { ...roomy, count: 1 })).toEqual(['new'])
  })

  test('sends an update up to the retransmit limit, and at least once', () => {
    const queue = queueOf([1, 10])
    for (let i = 0; i < 3; i++) expect(takeBroadcasts(queue, roomy)).toEqual(['1/10'])
    expect(takeBroadcasts(queue, roomy)).toEqual([])
    const once = queueOf([1, 10])
    expect(takeBroadcasts(once, { ...roomy, transmits: 0 })).toEqual(['1/10'])
    expect(once.updates).toEqual([])
  })

  test('fills a message up to its byte and count limits, and keeps the rest', () => {
    const queue = queueOf([1, 50], [2, 40], [3, 9])
    expect(takeBroadcasts(queue, { ...roomy, bytes: 65 })).toEqual(['1/50', '3/9'])
    // An update that was just sent goes behind those that have waited.
    expect(takeBroadcasts(queue, { ...roomy, bytes: 65, count: 6 })).toEqual(['2/40', '3/9'])
    const many = queueOf(...Array.from({ length: 9 }, (_, i) => [i, 20] as const))
    expect(takeBroadcasts(many, { ...roomy, count: 6 })).toHaveLength(6)
  })

  test('sends everything at once only if the per-update overhead fits too', () => {
    const queue = queueOf([1, 50], [2, 40])
    expect(takeBroadcasts(queue, { ...roomy, bytes: 93 })).toEqual(['1/50'])
    expect(takeBroadcasts(queueOf([1, 50], [2, 40]), { ...roomy, bytes: 94 })).toEqual(['1/50', '2/40'])
  })

  test('drops the lowest-priority updates when it overflows', () => {
    const much = queueOf(...Array.from({ length: 1025 }, (_, subject) => [subject, 10] as const))
    expect(much.updates.length).toBe(768)
    expect(takeBroadcasts(much, { ...roomy, count: 1 })).toEqual(['1024/10'])
    expect(much.subjects.includes(0)).toBe(false)
  })

  test('replaces an update with a newer one about the same member, resetting its count', () => {
    const queue = queueOf([1, 10], [2, 10])
    takeBroadcasts(queue, roomy)
    takeBroadcasts(queue, roomy)
    enqueue(queue, 1, 'newer', 10)
    expect(takeBroadcasts(queue, roomy)).toEqual(['newer', '2/10'])
    expect(takeBroadcasts(queue, roomy)).toEqual(['newer'])
  })
})

test.each([...Array(12).keys()])(
  'a queue behaves like a list that is sorted on every read (seed %i)',
  (seed) => {
    const { below } = createRng(seed, 0, 0, 'queue')
    const queue = emptyQueue<number>()
    let list: { id: number; subject: number; bytes: number; gone: number }[] = []
    for (let id = 0; id < 250; id++) {
      const piece = { id, subject: below(2 + 2 * seed), bytes: below(6), gone: below(5) === 0 ? 1 : 0 }
      enqueue(queue, piece.subject, id, piece.bytes, piece.gone)
      list = [...list.filter(({ subject }) => subject !== piece.subject), piece]
      if (below(2) === 0) continue
      const allowance = { transmits: 2 + (seed % 4), count: below(8), bytes: below(24), overhead: below(3) }
      const expected: number[] = []
      let free = allowance.bytes
      for (const one of list.sort((a, b) => a.gone - b.gone || b.bytes - a.bytes || b.id - a.id)) {
        if (expected.length === allowance.count || one.bytes + allowance.overhead > free) continue
        free -= one.bytes + allowance.overhead
        one.gone++
        expected.push(one.id)
      }
      list = list.filter(({ gone }) => gone < allowance.transmits)
      expect(takeBroadcasts(queue, allowance).join()).toBe(expected.join())
    }
  },
)

test('a queue of 1024 updates drops nothing', () => {
  expect(
    queueOf(...Array.from({ length: 1024 }, (_, subject) => [subject, 10] as const)).updates,
  ).toHaveLength(1024)
})
