import { expect, test } from 'vitest'
import {
  afterRevision,
  comparisonOf,
  NO_DIFFERENCE,
  readComparison,
} from '../../../src/session/comparison/comparison.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { scenarioOf } from '../../support/play.ts'

test('invalid parts of an untrusted comparison are omitted', () => {
  const changes = [
    null,
    7,
    'fanout',
    { name: 'fanout' },
    { name: 3, value: 3 },
    { name: 'fanout', value: 3 },
    { name: 'stagger', value: true },
  ]
  const read = readComparison(
    {
      changes,
      without: {},
      also: [
        { at: 3, kind: 'none' },
        { at: 3, kind: 'kill', node: 1 },
      ],
      both: 1,
    },
    LOCAL_REGISTRY,
  )
  expect(read).toMatchObject({
    changes: [
      { name: 'fanout', value: 3 },
      { name: 'stagger', value: true },
    ],
    without: [],
    both: true,
  })
  expect(read?.also).toHaveLength(1)
})

test('an action that both runs have is edited in both', () => {
  const [killed, later] = [40, 90].map((at) => scenarioOf({ actions: [{ at, kind: 'kill', node: 1 }] }))
  if (!killed || !later) throw new Error('no scenarios')
  const [old = null] = killed.actions
  const [next = null] = later.actions
  const deed = { before: killed, after: later, edits: [{ old, next }], added: later.actions }
  const comparison = comparisonOf({ ...NO_DIFFERENCE, changes: [{ name: 'fanout', value: 3 }] })
  expect(afterRevision(comparison, deed, LOCAL_REGISTRY)).toMatchObject({ without: [], also: [] })
  const apart = afterRevision({ ...comparison, both: false }, deed, LOCAL_REGISTRY)
  expect([apart.without, apart.also]).toEqual([later.actions, killed.actions])
})

test('an untrusted comparison may hold a hundred changes', () => {
  const changes = Array.from({ length: 101 }, (_, value) => ({ name: 'seed', value }))
  expect(readComparison({ changes }, LOCAL_REGISTRY)?.changes).toEqual(changes.slice(0, 100))
})

test('an action that the comparison run omits stays omitted when edited, and new actions go to both', () => {
  const [nothing, killed, later] = [
    [],
    [{ at: 40, kind: 'kill', node: 1 }],
    [{ at: 90, kind: 'kill', node: 1 }],
  ].map((actions) => scenarioOf({ actions }))
  if (!nothing || !killed || !later) throw new Error('no scenarios')
  const [old = null] = killed.actions
  const [next = null] = later.actions
  const alone = comparisonOf({ ...NO_DIFFERENCE, without: killed.actions })
  const edited = { before: killed, after: later, edits: [{ old, next }], added: later.actions }
  expect(afterRevision(alone, edited, LOCAL_REGISTRY)).toMatchObject({ without: later.actions, also: [] })
  const added = { before: nothing, after: killed, edits: [{ old: null, next: old }], added: killed.actions }
  expect(afterRevision(comparisonOf(NO_DIFFERENCE), added, LOCAL_REGISTRY)).toMatchObject({
    without: [],
    also: [],
  })
  const removed = { before: killed, after: nothing, edits: [{ old, next: null }], added: [] }
  expect(afterRevision(comparisonOf(NO_DIFFERENCE), removed, LOCAL_REGISTRY)).toMatchObject({
    without: [],
    also: [],
  })
})
