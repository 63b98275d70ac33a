/** Fills the browser's storage as each release did, and finds all of it again. The fixtures must not change. */
import { afterEach, describe, expect, test, vi } from 'vitest'
import { openPreferences } from '../../src/app/preferences.ts'
import { lesson as clock } from '../../src/features/course/lessons/clock-skew/lesson.ts'
import { answeredIn, storedAnswers } from '../../src/features/course/page/contents/answered.ts'
import { createPlaylistStore } from '../../src/features/course/page/playlist/playlist-store.ts'
import { completedLessons, TASK_PREFIX } from '../../src/features/course/page/progress.ts'
import { LESSONS } from '../../src/features/course/registry.ts'
import { plantBug, TASKS } from '../../src/features/course/tasks.ts'
import { readDraft, readOwnCode } from '../../src/session/storage/drafts.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { TIMESTAMPS } from '../../src/sim/script/listings/timestamps.ts'
import release from './release-03e52e71.json'
import RELEASES from './tasks.json'

afterEach(() => vi.unstubAllGlobals())

function fill(stored: Record<string, string>): void {
  vi.stubGlobal('localStorage', { getItem: (key: string) => stored[key] ?? null })
}

test('every release: the language and the theme', () => {
  fill({ 'gossip-playground': '{"language":"zh","theme":"dark"}' })
  vi.stubGlobal('matchMedia', () => new EventTarget())
  vi.stubGlobal('document', { documentElement: { dataset: {} } })
  expect(openPreferences().get()).toEqual({ language: 'zh', theme: 'dark' })
})

const FIRST_LESSONS = ['rumour', 'asking', 'noticing', 'patience', 'growing', 'watchman', 'pause', 'clock']
const LATER_LESSONS = ['zombies', 'suspicion', 'cost', 'healing', 'accused', 'learning']

describe.each(Object.entries(RELEASES))('release %s', (_, { listing, tasks }) => {
  test('the drafts of all tasks, of a listing and of a linked script, and the user’s protocol', () => {
    const drafts = Object.fromEntries(tasks.map((task) => [plantBug(listing, task), `// ${task.name}\n`]))
    fill({
      ...release.localStorage,
      'gossip-playground-texts': JSON.stringify({ swim: '// swim\n', ...drafts, 'linked\n': '// linked\n' }),
    })
    const found = TASKS.map((task) => readDraft(plantBug(TIMESTAMPS, task)))
    expect(found).toEqual(expect.arrayContaining(Object.values(drafts)))
    expect([readDraft('swim'), readDraft('linked\n')]).toEqual(['// swim\n', '// linked\n'])
    expect(readOwnCode()).toMatchObject(release.ownCode)
  })

  test('finished lessons and tasks still name something', () => {
    const done = [...FIRST_LESSONS, ...LATER_LESSONS, ...tasks.map(({ name }) => `challenge-text-${name}`)]
    fill({ 'gossip-playground-lessons': JSON.stringify(done) })
    const names = [...LESSONS.map(({ name }) => name), ...TASKS.map(({ name }) => TASK_PREFIX + name)]
    expect(names.filter((name) => completedLessons().has(name)).sort()).toEqual(done.sort())
  })
})

test('release c66b59cb: answers and the playlist', () => {
  const answers = [
    { guess: [2], figures: { doubters: { value: 5, unit: 'nodes' }, doubted: { value: 0, unit: 'nodes' } } },
    { guess: [65_000], figures: null },
  ]
  fill({
    'gossip-playground-answered-clock': JSON.stringify({ savedAt: 1, answers }),
    'gossip-playground-playlist': release.lessonLink,
  })
  expect(storedAnswers('clock', clock)).toEqual(answers)
  expect(answeredIn('clock')).toEqual({ count: 1, questions: 2, savedAt: 1 })
  expect(createPlaylistStore(LOCAL_REGISTRY, () => localStorage).get().playlist).toMatchObject({
    title: release.lesson.title,
    stops: { length: release.lesson.questions.length },
  })
})
