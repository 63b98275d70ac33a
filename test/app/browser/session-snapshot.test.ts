import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { readTabSnapshot, writeTabSnapshot } from '../../../src/app/browser/session-snapshot.ts'

const here = { pathname: '/gossip/', search: '', hash: '' }

beforeEach(() => {
  const kept = new Map<string, string>()
  vi.stubGlobal('location', here)
  vi.stubGlobal('performance', { getEntriesByType: () => [{ type: 'back_forward' }] })
  vi.stubGlobal('sessionStorage', {
    getItem: (key: string) => kept.get(key) ?? null,
    setItem: (key: string, value: string) => kept.set(key, value),
  })
})
afterEach(() => void vi.unstubAllGlobals())

test('a saved session is restored on the same page only', () => {
  writeTabSnapshot({ address: '', fragment: '#run=1', file: null })
  expect(readTabSnapshot()?.fragment).toBe('#run=1')
  for (const other of [{ search: '?lesson=pause' }, { pathname: '/another/' }, { hash: '#run=2' }]) {
    vi.stubGlobal('location', { ...here, ...other })
    expect(readTabSnapshot(), JSON.stringify(other)).toBeNull()
  }
})
