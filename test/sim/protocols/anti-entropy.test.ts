import { describe, expect, test } from 'vitest'
import { ABSENT } from '../../../src/sim/core/members/belief.ts'
import { TOMBSTONE } from '../../../src/sim/core/members/node-table.ts'
import { digestOf, hear, play, scenarioOf } from '../../support/play.ts'
import { playTables } from '../../support/tables.ts'

const NODES = 6
const write = (at: number, node: number, key: string, value: number) => ({
  at,
  kind: 'write',
  node,
  key,
  value,
})
const remove = (at: number, node: number, key: string) => ({ at, kind: 'delete', node, key })
const everywhere = (...values: number[]) => Array.from({ length: NODES }, () => values)

function run(params: object, actions: readonly object[], rounds = 60) {
  const { cellsAt, chunks } = playTables({ protocol: 'anti-entropy', nodes: NODES, params, actions }, rounds)
  return { chunks, valuesAt: (tick: number) => cellsAt(tick).map((cells) => cells.slice(0, 3)) }
}

describe.each(['push', 'pull', 'push-pull', 'digest'])('with %s', (exchange) => {
  test('writes at different nodes reach every replica, and of two in one tick the higher node’s wins', () => {
    const actions = [write(20, 4, 'b', 7), write(20, 1, 'b', 8), write(25, 2, 'c', 0), write(90, 5, 'a', 3)]
    expect(run({ exchange }, actions).valuesAt(600)).toEqual(everywhere(3, 7, 0))
  })

  test('the sides of a partition differ until it heals, and then the later write wins', () => {
    const cut = { at: 150, kind: 'partition', members: '0-2', forTicks: 300 }
    const { valuesAt } = run({ exchange }, [cut, write(160, 0, 'a', 9), write(170, 5, 'a', 4)])
    expect(valuesAt(450).map(([a]) => a)).toEqual([9, 9, 9, 4, 4, 4])
    expect(valuesAt(600)).toEqual(everywhere(4, ABSENT, ABSENT))
  })

  // n5 is cut off for 5 s, from just before the delete.
  test.each([
    [3000, 1],
    [9000, ABSENT],
  ])('with tombstones kept for %i ms, a deleted key ends as %d', (tombstoneMs, value) => {
    const cut = { at: 150, kind: 'partition', members: '5', forTicks: 200 }
    const { valuesAt } = run({ exchange, tombstoneMs }, [cut, remove(160, 0, 'a')])
    expect(valuesAt(280).map(([a]) => a)).toEqual([...Array(5).fill(TOMBSTONE), 1])
    expect(valuesAt(600)).toEqual(everywhere(value, ABSENT, ABSENT))
  })
})

test('replicas that agree exchange nothing but digests, which are smaller than the entries', () => {
  const bytesLate = (exchange: string): number[] => {
    const sizes: number[] = []
    hear(run({ exchange }, [], 21).chunks, {
      send: (tick, _from, _seq, _to, _due, _kind, bytes) => tick >= 200 && sizes.push(bytes),
    })
    return sizes
  }
  expect(bytesLate('digest')).toEqual(Array(NODES).fill(16))
  expect(bytesLate('push')).toEqual(Array(NODES).fill(24))
})

test('a write at a node whose clock is behind replaces the entry that it holds', () => {
  const behind = { at: 0, kind: 'offset', node: 3, aheadMs: -60_000 }
  expect(run({}, [behind, write(200, 3, 'a', 5)]).valuesAt(600)).toEqual(everywhere(5, ABSENT, ABSENT))
})

test('a node that is down or paused takes no write, and a restarted one is repaired', () => {
  const actions = [
    { at: 100, kind: 'kill', node: 0 },
    { at: 100, kind: 'freeze', node: 1, forTicks: 50 },
    write(110, 0, 'b', 1),
    write(110, 1, 'c', 1),
    { at: 200, kind: 'restart', node: 0 },
  ]
  const { valuesAt } = run({}, actions)
  expect(valuesAt(201)[0]).toEqual([ABSENT, ABSENT, ABSENT])
  expect(valuesAt(600)).toEqual(everywhere(1, ABSENT, ABSENT))
})

test('a write is refused for an unknown key or a value out of range', () => {
  const read = (action: object) => () => scenarioOf({ protocol: 'anti-entropy', actions: [action] })
  expect(read(write(0, 0, 'd', 1))).toThrow('not-a-choice')
  expect(read(write(0, 0, 'a', -1))).toThrow('out-of-range')
})

test('a membership protocol ignores a write, as it does any command that it lacks', () => {
  const digest = (action: object) => digestOf(play(scenarioOf({ nodes: 3, actions: [action] }), 5))
  expect(digest(write(15, 1, 'a', 2))).toBe(digest({ at: 15, kind: 'remove', node: 0, by: 1 }))
})
