import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { en } from '../../../../src/locales/en.ts'
import { describeTransientEvents } from '../../../../src/model/simulated/event-feed.ts'
import { DEAD, LIVE, SUSPECT } from '../../../../src/sim/core/members/belief.ts'
import type { ClusterEvent } from '../../../../src/sim/trace/queries/cluster-event.ts'
import { groupEvents } from '../../../../src/sim/trace/queries/event-groups.ts'

/** All observers suspect a node at the same tick. */
const alarms = (...pairs: readonly (readonly [observer: number, node: number])[]): readonly ClusterEvent[] =>
  pairs.map(([observer, node]) => ({ kind: 'false-alarm', tick: 5, observer, node, to: SUSPECT }))

test('false positives of one tick keep their order', () => {
  const events = alarms([3, 1], [0, 2], [1, 2], [4, 1], [5, 2])
  expect(groupEvents(events).map((line) => line.map((item) => events.indexOf(item as ClusterEvent)))).toEqual(
    [
      [0, 3],
      [1, 2, 4],
    ],
  )
})

/** Each entry changes in turn between dead and alive, one a tick. Those in `dead` begin as dead. */
function flips(entries: readonly (readonly [observer: number, node: number])[], dead = new Set<string>()) {
  return entries.map(([observer, node], tick): ClusterEvent => {
    const wasDead = dead.delete(`${observer} ${node}`)
    if (!wasDead) dead.add(`${observer} ${node}`)
    return { kind: wasDead ? 'recovered' : 'false-alarm', tick, observer, node, to: wasDead ? LIVE : DEAD }
  })
}

const ACCUSED = (count: number) => `false positive: ${count} nodes no longer believe n9 is alive`
const CLEARED = (count: number) => `${count} nodes believe n9 is alive again`

test.each([
  ['some take it back', [0, 1, 2, 0, 1], [], [ACCUSED(3), CLEARED(2)]],
  ['all take it back, and some relapse', [0, 1, 2, 0, 1, 2, 0, 1], [], [ACCUSED(3), CLEARED(3), ACCUSED(2)]],
  ['those who relapse take it back too', [0, 1, 2, 0, 1, 2, 0, 1, 0, 1], [], [ACCUSED(3), CLEARED(3)]],
  ['it began earlier', [0, 1, 2, 0, 1, 2, 0, 1], ['0 9', '1 9', '2 9'], [CLEARED(3), ACCUSED(3), CLEARED(2)]],
])('the lines about an accusation end in the present state if %s', (_, observers, dead, sentences) => {
  const events = flips(
    observers.map((observer) => [observer, 9]),
    new Set(dead),
  )
  expect(groupEvents(events).map((line) => describeTransientEvents(line, false, en))).toEqual(sentences)
})

test('the lines hold each event once, are in order, and have the last word on each belief last', async () => {
  const entries = fc.array(fc.tuple(fc.nat(3), fc.integer({ min: 4, max: 6 })), {
    maxLength: 40,
    size: 'max',
  })
  await fc.assert(
    fc.property(entries, fc.nat(40), (changed, healTick) => {
      const events = flips(changed, new Set(['0 4', '1 4', '2 5']))
      const lines = groupEvents(events, ({ tick, node }) => node === 4 && tick < healTick)
      const lastWords = (items) => new Map(items.map((item) => [`${item.observer} ${item.node}`, item.tick]))
      const starts = lines.map(([{ tick }]) => tick)
      expect(lastWords(lines.flat())).toEqual(lastWords(events))
      expect(lines.flat().sort((a, b) => a.tick - b.tick)).toEqual(events)
      expect(starts).toEqual(starts.toSorted((a, b) => a - b))
    }),
  )
})
