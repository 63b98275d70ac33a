import { expect, test } from 'vitest'
import { SUSPECT } from '../../../../src/sim/core/members/belief.ts'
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
