import { expect, test } from 'vitest'
import { readCrowd, writeCrowd } from '../../../src/session/crowd/link.ts'
import { writeLink } from '../../../src/session/share/link.ts'
import { FAULTS } from '../../../src/sim/faults/registry.ts'
import { DECLARATIONS } from '../../../src/sim/protocols/registry.ts'
import { scenarioOf } from '../../support/play.ts'

const REGISTRY = { protocols: DECLARATIONS, faults: FAULTS, maximumNodes: 10_000 }

test('a large cluster’s link opens the same cluster, member and round', () => {
  const scenario = scenarioOf({ nodes: 12, actions: [{ at: 50, kind: 'partition', members: '0-5' }] })
  const shared = { view: { scenario, member: 7, close: 3, marks: [0, 4] } }
  for (const round of [9, 20_000])
    expect(readCrowd(writeCrowd({ ...shared, round }, REGISTRY), REGISTRY)).toEqual({
      ok: true,
      value: { ...shared, round },
    })
})

test('a large cluster’s link is validated', () => {
  const read = (raw: unknown) => readCrowd(writeLink('crowd', JSON.stringify(raw)), REGISTRY)
  expect(read(7)).toMatchObject({ ok: false, problem: { code: 'link-damaged' } })
  expect(read({ scenario: { nodes: 10_001 } }).ok).toBe(false)
  expect(read({ scenario: { code: { text: 'let a = 1' } } })).toMatchObject({
    problem: { code: 'unknown-parameter' },
  })
  const odd = { scenario: { nodes: 20 }, member: 20, close: -1, marks: ['x', 10, 1e9, 9], round: 1e12 }
  expect(read(odd)).toMatchObject({
    value: { view: { member: 0, close: null, marks: [0, 9, 10] }, round: 0 },
  })
})

test('a link keeps the newest marks if there are too many', () => {
  const marks = Array.from({ length: 150 }, (_, i) => 2 * i)
  const view = { scenario: scenarioOf({ nodes: 12 }), member: 7, close: null, marks }
  expect(readCrowd(writeCrowd({ view, round: 400 }, REGISTRY), REGISTRY)).toMatchObject({
    value: { view: { marks: [0, ...marks.slice(50)] } },
  })
})
