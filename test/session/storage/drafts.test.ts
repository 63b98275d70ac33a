import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { plantBug, TASKS } from '../../../src/features/course/tasks.ts'
import { readDraft, replacedDrafts, saveDraft, settleDraft } from '../../../src/session/storage/drafts.ts'
import { TIMESTAMPS } from '../../../src/sim/script/listings/timestamps.ts'
import RELEASES from '../../published/tasks.json'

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

test('an edit made while a script was starting becomes that script’s draft', () => {
  saveDraft('first', 'second')
  saveDraft('first', 'third')
  settleDraft('own', 'first', 'second')
  expect([readDraft('first'), readDraft('second'), replacedDrafts('first')]).toEqual([null, 'third', []])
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

describe.each(TASKS)('the task $name', (task) => {
  const source = plantBug(TIMESTAMPS, task)
  const released = Object.values(RELEASES).flatMap(({ listing, tasks }) =>
    tasks.filter(({ name }) => name === task.name).map((old) => plantBug(listing, old)),
  )

  test('stores its draft under its name (if not, add its source to task-sources.ts)', () => {
    saveDraft(source, 'mine\n')
    expect(JSON.parse(kept.get(KEY) ?? '')).toEqual({ [`task:${task.name}`]: 'mine\n' })
  })

  test('offers the draft of every release, however many other drafts follow', () => {
    for (const old of released) {
      kept.set(KEY, JSON.stringify({ [old]: 'mine\n' }))
      for (let i = 0; i < 25; i++) saveDraft(`text ${i}\n`, 'other')
      expect(readDraft(source)).toBe('mine\n')
      saveDraft(source, null)
      expect(readDraft(source)).toBe(null)
    }
  })

  test('offers the newest draft of several releases first, and loses none', () => {
    kept.set(KEY, JSON.stringify(Object.fromEntries(released.map((old, at) => [old, `draft ${at}`]))))
    for (const at of [...released.keys()].reverse()) {
      expect(readDraft(source)).toBe(`draft ${at}`)
      saveDraft(source, null)
    }
  })

  test('keeps the newest edit, whether or not it has run', () => {
    saveDraft(source, 'first\n')
    settleDraft('timestamps', source, 'first\n')
    expect(readDraft(source)).toBe('first\n')
    saveDraft('first\n', 'second\n')
    expect(readDraft(source)).toBe('second\n')
    settleDraft('timestamps', 'first\n', 'second\n')
    saveDraft('second\n', 'third\n')
    saveDraft('second\n', null)
    expect(JSON.parse(kept.get(KEY) ?? '')).toEqual({ [`task:${task.name}`]: 'second\n' })
  })
})

test('tasks with the same solution keep separate drafts', () => {
  const sources = TASKS.slice(0, 2).map((task) => plantBug(TIMESTAMPS, task))
  for (const [at, source] of sources.entries()) {
    saveDraft(source, TIMESTAMPS)
    settleDraft('timestamps', source, TIMESTAMPS)
    expect(readDraft(TIMESTAMPS)).toBe(TIMESTAMPS)
    saveDraft(TIMESTAMPS, `edit ${at}`)
  }
  expect(sources.map(readDraft)).toEqual(['edit 0', 'edit 1'])
})
