import { expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { zh } from '../../../src/locales/zh.ts'
import { describeTransientEvents } from '../../../src/model/simulated/event-feed.ts'
import { BELIEFS } from '../../../src/sim/core/members/belief.ts'
import type { MinorEvent } from '../../../src/sim/trace/queries/event-groups.ts'

test('many successive suspicions do not read as if no node were believed alive now', () => {
  const doubt = (tick: number, node: number, observer: number): MinorEvent => ({
    kind: 'false-alarm',
    tick,
    node,
    observer,
    to: BELIEFS.indexOf('stale'),
  })
  const items = [doubt(80, 1, 2), doubt(95, 3, 4)] as const
  expect(describeTransientEvents(items, false, en)).toBe(
    'false positive: 2 nodes were each suspected or marked as failed by another',
  )
  expect(describeTransientEvents(items, false, zh)).toContain('2 个节点曾被其他节点怀疑或判定失效')
})
