import { describe, expect, test } from 'vitest'
import {
  createTraffic,
  NO_LIFE,
  type Traffic,
  type UnreadMessage,
} from '../../../../src/sim/engine/traced/traffic.ts'

const row = (from: number, seq: number, to = 2, life = 1, isStream = 0): UnreadMessage => ({
  from,
  seq,
  to,
  life,
  isStream,
})

/** Three messages in flight: two are due at the same tick, and one is a stream. */
function busy(): Traffic {
  const traffic = createTraffic()
  traffic.post(7, row(0, 1, 2, 1))
  traffic.post(9, row(1, 0, 2, 1, 1))
  traffic.post(7, row(3, 8, 0, -1))
  return traffic
}
const dueBefore = (traffic: Traffic, until: number) => {
  const rows: string[] = []
  traffic.eachBefore(until, ({ from, seq, to, life }, dueTick) =>
    rows.push(`${dueTick} ${from}/${seq} ${to} ${life}`),
  )
  return rows
}

describe('in-flight messages', () => {
  test('are listed by due tick', () => {
    const traffic = busy()
    expect([...traffic.dueTicks()]).toEqual([7, 9])
    expect(dueBefore(traffic, 7)).toEqual([])
    expect(dueBefore(traffic, 9)).toEqual(['7 0/1 2 1', '7 3/8 0 -1'])
    traffic.forgetBefore(9)
    expect(dueBefore(traffic, 99)).toEqual(['9 1/0 2 1'])
  })

  test('can be removed one by one, and empty ticks disappear', () => {
    const traffic = busy()
    expect([traffic.has(3, 8), traffic.has(8, 3), traffic.take(8, 3)]).toEqual([true, false, null])
    expect(traffic.take(3, 8)).toEqual({ dueTick: 7, row: row(3, 8, 0, -1) })
    expect([traffic.has(3, 8), traffic.has(0, 1)]).toEqual([false, true])
    traffic.take(0, 1)
    expect([...traffic.dueTicks()]).toEqual([9])
  })

  test('can be removed by sender if they are streams', () => {
    const traffic = busy()
    traffic.post(12, row(1, 5, 0, 1, 1))
    traffic.post(12, row(1, 6, 0, 1))
    expect([traffic.takeStreams(0), traffic.takeStreams(1)]).toEqual([
      [],
      [row(1, 0, 2, 1, 1), row(1, 5, 0, 1, 1)],
    ])
    expect(dueBefore(traffic, 99)).toEqual(['7 0/1 2 1', '7 3/8 0 -1', '12 1/6 0 1'])
  })

  test('wait at a node that cannot read, until it reads or ends', () => {
    const traffic = createTraffic()
    expect(traffic.waiters()).toEqual([])
    for (const [from, seq, dueTick] of [
      [4, 1, 5],
      [1, 9, 6],
      [1, 2, 7],
      [4, 0, 8],
    ] as const)
      traffic.wait(row(from, seq), dueTick)
    traffic.read(2, (dueTick) => dueTick === 6)
    expect(traffic.waiters()).toEqual([2])
    expect(traffic.takeWaiting(2)).toEqual([
      { from: 1, seq: 2 },
      { from: 4, seq: 0 },
      { from: 4, seq: 1 },
    ])
    expect([traffic.waiters(), traffic.takeWaiting(2)]).toEqual([[], []])
    traffic.wait(row(4, 1), 5)
    traffic.read(2, () => true)
    expect(traffic.waiters()).toEqual([])
  })

  test('are restored from a snapshot that later changes do not affect', () => {
    const traffic = busy()
    traffic.wait(row(4, 1), 5)
    const snapshot = traffic.snapshot()
    traffic.post(7, row(9, 9))
    traffic.wait(row(5, 1), 5)
    for (let times = 0; times < 2; times++) {
      const again = createTraffic(snapshot)
      expect(dueBefore(again, 99)).toEqual(dueBefore(busy(), 99))
      again.post(7, row(9, 9))
      expect(again.takeWaiting(2)).toEqual([{ from: 4, seq: 1 }])
    }
  })
})

test('a node’s streams are dropped in sequence order, except those already lost', () => {
  const traffic = createTraffic()
  for (const [from, seq, life] of [
    [2, 3, 1],
    [0, 3, 1],
    [0, 2, NO_LIFE - 1],
    [0, 1, NO_LIFE],
  ] as const)
    traffic.post(5, { from, seq, to: 1, life, isStream: 1 })
  expect(traffic.takeStreams(0).map(({ seq }) => seq)).toEqual([1, 3])
  expect([traffic.has(2, 3), traffic.has(0, 3), traffic.has(0, 2)]).toEqual([true, false, true])
})

test('messages that wait later do not mutate the restored snapshot', () => {
  const snapshot = { pending: [], waiting: [[1, [0, 0, 4]]] } as const
  createTraffic(snapshot).wait({ from: 0, seq: 1, to: 1, life: 1, isStream: 0 }, 5)
  expect(snapshot.waiting).toEqual([[1, [0, 0, 4]]])
})
