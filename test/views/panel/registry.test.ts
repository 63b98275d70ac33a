import { expect, test } from 'vitest'
import { DECLARATIONS } from '../../../src/sim/protocols/registry.ts'
import { protocolPanel } from '../../../src/views/panel/registry.ts'

test('every panel that a protocol names exists', () => {
  const named = DECLARATIONS.flatMap(({ panel }) => panel ?? [])
  expect(named.length).toBeGreaterThan(0)
  expect(named.filter((name) => protocolPanel(name) === null)).toEqual([])
})

test('an unknown name gives no panel', () => {
  expect(protocolPanel(undefined)).toBe(null)
  expect(protocolPanel('constructor')).toBe(null)
})
