import { expect, test } from 'vitest'
import { createRng } from '../../../../src/sim/core/math/rng.ts'
import { NEVER } from '../../../../src/sim/core/time/clock.ts'
import { createSuspicions } from '../../../../src/sim/protocols/compact/suspicions.ts'
import {
  dueAt,
  firstDeadline,
  isNewConfirmation,
  type Suspicion,
  type Suspicions,
} from '../../../../src/sim/protocols/swim/suspicion.ts'

const BOUNDS = { confirmations: 2, minMs: 1000, maxMs: 6000 }

const suspicionOf = (member: number, ...accusers: number[]): Suspicion => ({
  member,
  bounds: BOUNDS,
  startTick: member,
  deadlineTick: 100 - member - 10 * accusers.length,
  accusers,
})

test('suspicions are unaffected as others end and begin', () => {
  const suspicions = createSuspicions(4, { row: 2 }, new Uint8Array(20))
  suspicions.clear(3)
  const accused = [1, 2, 3, 4].map((member) => suspicionOf(member, member + 10))
  for (const one of accused) suspicions.set(one.member, one)
  const confirmed = suspicionOf(3, 13, 7)
  suspicions.set(3, confirmed)
  suspicions.delete(2)
  const later = [5, 6, 7, 8, 9].map((member) => suspicionOf(member, member + 10))
  for (const one of later) suspicions.set(one.member, one)

  const expected = [accused[0], confirmed, accused[3], ...later]
  expect([1, 3, 4, 5, 6, 7, 8, 9].map(suspicions.get)).toEqual(expected)
  expect(suspicions.get(2)).toBeUndefined()
  expect(suspicions.firstDeadline()).toBe(77)
  expect(suspicions.dueAt(85)).toEqual([3, 5, 6, 7, 8, 9])
  expect([suspicions.acceptsAccuser(3, 7), suspicions.acceptsAccuser(3, 8)]).toEqual([false, true])
})

const MEMBERS = [...Array(9).keys()]

const answersOf = (suspicions: Suspicions, tick: number): string =>
  JSON.stringify([
    [suspicions.size, firstDeadline(suspicions)],
    [...suspicions.keys()],
    dueAt(suspicions, tick),
    MEMBERS.map((member) => suspicions.get(member)),
  ])

test.each([...Array(12).keys()])('columnar suspicions behave like a map (seed %i)', (seed) => {
  const { below } = createRng(seed, 0, 0, 'suspicions')
  const max = 3 - (seed % 3)
  const kinds = [max - 1, max >> 1, 0].map((confirmations) => ({ ...BOUNDS, confirmations }))
  const packed = createSuspicions(2, { row: 1 }, new Uint8Array(MEMBERS.length))
  const map = new Map<number, Suspicion>()
  packed.clear(max)
  for (let step = 0; step < 200; step++) {
    const [member, accuser, deadlineTick] = [below(MEMBERS.length), below(4), below(12)]
    const old = map.get(member)
    if (old) expect(packed.acceptsAccuser(member, accuser)).toBe(isNewConfirmation(old, accuser))
    // Suspicions come and go in waves, so that at times there are none.
    if (below(8) < (step % 70 < 45 ? 2 : 8)) expect(packed.delete(member)).toBe(map.delete(member))
    else if (old === undefined || isNewConfirmation(old, accuser)) {
      const { bounds = kinds[below(3)] ?? BOUNDS, startTick = step, accusers = [] } = old ?? {}
      const next = { member, bounds, startTick, deadlineTick, accusers: [...accusers, accuser] }
      for (const one of [packed, map]) one.set(member, next)
    }
    if (below(3) === 0) expect(answersOf(packed, deadlineTick)).toBe(answersOf(map, deadlineTick))
  }
})

test('a restarted node has no suspicions, and other nodes keep theirs', () => {
  const cursor = { row: 0 }
  const suspicions = createSuspicions(2, cursor, new Uint8Array(4))
  for (cursor.row of [0, 1]) suspicions.set(3, suspicionOf(3, 1))
  suspicions.clear(1)
  expect([suspicions.size, suspicions.firstDeadline(), suspicions.get(3)]).toEqual([0, NEVER, undefined])
  cursor.row = 0
  expect([suspicions.firstDeadline(), suspicions.get(3)]).toEqual([87, suspicionOf(3, 1)])
})
