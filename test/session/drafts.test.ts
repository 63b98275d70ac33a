import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { readDraft, saveDraft, settleDraft } from '../../src/session/drafts.ts'

const KEY = 'gossip-playground-texts'
const kept = new Map<string, string>()

beforeEach(() => {
  kept.clear()
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => kept.get(key) ?? null,
    setItem: (key: string, value: string) => void kept.set(key, value),
  })
})
afterEach(() => vi.unstubAllGlobals())

test('a draft of a linked script leaves the protocol’s own draft intact', () => {
  saveDraft('timestamps', 'mine')
  saveDraft('somebody’s text', 'mine, too')
  expect([readDraft('timestamps'), readDraft('somebody’s text')]).toEqual(['mine', 'mine, too'])
})

test('the newest running version is kept as the draft', () => {
  saveDraft('timestamps', 'first')
  settleDraft('timestamps', 'timestamps', 'first')
  saveDraft('first', 'second')
  settleDraft('timestamps', 'first', 'second')
  expect([readDraft('timestamps'), readDraft('first')]).toEqual(['second', null])
})

test('running someone else’s script does not make it the user’s draft', () => {
  saveDraft('timestamps', 'mine')
  saveDraft('somebody’s text', 'mended')
  settleDraft('timestamps', 'somebody’s text', 'mended')
  expect([readDraft('timestamps'), readDraft('somebody’s text')]).toEqual(['mine', null])
})

test('the newest twenty imported drafts are kept, and all protocol drafts', () => {
  saveDraft('swim', 'mine')
  for (let i = 0; i < 25; i++) saveDraft(`text ${i}\n`, 'mine')
  expect([readDraft('text 4\n'), readDraft('text 5\n'), readDraft('swim')]).toEqual([null, 'mine', 'mine'])
})

test('each protocol’s draft is kept until it is discarded', () => {
  expect(readDraft('swim')).toBe(null)
  saveDraft('swim', 'one')
  saveDraft('phi', 'two')
  expect([readDraft('swim'), readDraft('phi')]).toEqual(['one', 'two'])
  saveDraft('swim', null)
  expect([readDraft('swim'), readDraft('phi')]).toEqual([null, 'two'])
  expect([...kept.keys()]).toEqual([KEY])
})

test('stored values that are not strings are ignored', () => {
  for (const strange of ['{"swim":7,"phi":"two"}', '7', 'no json', '["a"]', 'null']) {
    kept.set(KEY, strange)
    expect([readDraft('swim'), readDraft('toString')]).toEqual([null, null])
  }
  kept.set(KEY, '{"swim":7,"phi":"two"}')
  expect(readDraft('phi')).toBe('two')
})

test('without storage a draft stays in memory, and is stored once that works again', () => {
  const storage = localStorage
  vi.stubGlobal('localStorage', undefined)
  saveDraft('swim', 'one')
  expect(readDraft('swim')).toBe('one')
  vi.stubGlobal('localStorage', storage)
  saveDraft('phi', 'two')
  expect(JSON.parse(kept.get(KEY) ?? '')).toEqual({ swim: 'one', phi: 'two' })
})
