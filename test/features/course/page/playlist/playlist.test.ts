import { describe, expect, test } from 'vitest'
import { MAX_QUESTIONS, type QuestionJson } from '../../../../../src/features/course/lesson-file.ts'
import { startLesson } from '../../../../../src/features/course/page/lesson-session.ts'
import { readCustomLesson } from '../../../../../src/features/course/page/playlist/custom-lesson.ts'
import {
  createPlaylistStore,
  MAX_UNDO_STEPS,
  PLAYLIST_KEY,
  REPLACED_KEY,
} from '../../../../../src/features/course/page/playlist/playlist-store.ts'
import {
  captureMoment,
  completeStop,
  showMoment,
} from '../../../../../src/features/course/page/playlist/stops.ts'
import { playlistToLesson } from '../../../../../src/features/course/page/playlist/stored-playlist.ts'
import type { Run } from '../../../../../src/session/session.ts'
import { writeLink } from '../../../../../src/session/share/link.ts'
import { RULES_EDITION } from '../../../../../src/sim/core/records/digest.ts'
import { WORKER_REGISTRY } from '../../../../../src/sim/engine/browser-registry.ts'
import { openSmallRun, pictureOf } from '../../../../support/small-run.ts'

const scenario = { nodes: 3 }
const still = { scenario, asked: 20 }
const clip = { scenario, asked: 20, answered: 40 }
const form = { kind: 'nodes', right: 1 } as const

function read(...questions: object[]) {
  const lesson = readCustomLesson({ rules: RULES_EDITION, title: 'a', questions }, WORKER_REGISTRY)
  if (!lesson.ok) throw new Error(JSON.stringify(lesson.error))
  return lesson.value
}

async function settled(run: Run): Promise<void> {
  for (let turn = 0; turn < 3; turn++) {
    await new Promise((done) => setTimeout(done, 0))
    await run.revise([])
  }
}

function present(run: Run, ...questions: object[]) {
  return startLesson(run, read(...questions).lesson, { branchName: String })
}

describe('a moment', () => {
  test('plays on from the stop before it only if it continues that run', async () => {
    const { run } = openSmallRun()
    await run.player.seek(30)
    const first = captureMoment(run, undefined)
    expect([first.asked, first.answered]).toEqual([30, undefined])
    await run.inject({ kind: 'kill', node: 2 })
    await run.player.seek(80)
    expect(captureMoment(run, first)).toMatchObject({ asked: 30, answered: 80 })
    for (const previous of [{ ...first, asked: 50 }, { ...first, asked: 90 }, still])
      expect(captureMoment(run, previous)).toEqual(captureMoment(run, undefined))
  })

  test('keeps a merge and what is selected, and can be gone back to', async () => {
    const { run } = openSmallRun()
    await run.player.seek(30)
    await run.player.stepMessage(1)
    run.viewState.load({ view: 'matrix', selected: 4, caption: 'not kept' })
    const { cursorTick } = run.player.store.get()
    const { written, warnings } = read(captureMoment(run, undefined))
    const [stop] = written.questions as [QuestionJson]
    expect(Number.isInteger(cursorTick)).toBe(false)
    expect(warnings).toEqual([])
    expect(stop).toMatchObject({ asked: cursorTick, view: 'matrix' })
    expect(stop.display).toEqual({ speed: 1, stepping: 'topic', selected: 4 })
    await run.load(scenario)
    await showMoment(run, stop)
    expect(run.player.store.get().cursorTick).toBe(cursorTick)
    expect(run.viewState.get()).toMatchObject({ view: 'matrix', selected: 4 })
    expect(run.store.get().branches).toHaveLength(2)
  })
})

describe('a stop', () => {
  test.each([
    [['', 'one', ' two ', ''], 2, { kind: 'choice', answers: ['one', 'two'], right: 1 }],
    [['one', 'two', ''], 2, undefined],
    [['one', 'one '], 0, undefined],
    [['one'], 0, undefined],
  ])('with the answers %j and the right one at %i has the form %j', (answers, right, expected) => {
    const stop = completeStop({
      ...clip,
      id: 1,
      question: ' Who? ',
      why: ' ',
      form: { kind: 'choice', answers, right },
    })
    expect(stop).toEqual({ ...clip, question: 'Who?', form: expected })
  })

  test.each([
    [{ form }, 'missing-key', 'question'],
    [{ asked: 2.5, answered: 40 }, expect.any(String), 'asked'],
    [
      { question: 'q', form: { kind: 'number', minimum: 0, maximum: 1, right: 0.0005 } },
      'too-fine',
      'form.right',
    ],
    [{ asked: -1 }, expect.any(String), 'asked'],
    [{ scene: [] }, 'not-a-text', 'scene'],
  ])('with %j is rejected', (change, code, key) => {
    expect(
      readCustomLesson({ title: 'a', questions: [{ ...still, ...change }] }, WORKER_REGISTRY),
    ).toMatchObject({
      error: { code, values: { path: `questions[0].${key}` } },
    })
  })

  test.each([
    [{ minimum: 0, maximum: 5, right: 1.5 }, 1.5, 0.001],
    [{ minimum: 0, maximum: 10, right: '0,125' }, 0.125, 0.001],
    [{ minimum: 0.25, maximum: 0.75, right: 0.5 }, 0.5, 0.001],
    [{ minimum: 0, maximum: 5000, right: '1 500' }, 1500, 1],
  ])('with the number form %j has the answer %d, in steps of %d', (numbers, right, step) => {
    const { lesson, written } = read({ ...still, question: 'q', form: { kind: 'number', ...numbers } })
    expect(written.questions[0].form).toMatchObject({ right })
    expect(lesson.questions[0].form).toMatchObject({ step, isTyped: step < 1 })
  })

  test('may stand between two ticks, also if that is written as text', () => {
    expect(read({ ...still, asked: '34.25' }).written.questions[0]?.asked).toBe(34.25)
  })

  test('reads the usual spellings in its display, and warns of what it cannot show', () => {
    const { written, warnings } = read({ ...still, display: { Speed: '0.5', focus: 'n2', selected: 7 } })
    expect(written.questions[0]?.display).toEqual({ speed: 0.5, focus: 2 })
    expect(warnings).toMatchObject([{ code: 'ignored-value', values: { name: 'selected' } }])
  })
})

describe('presenting', () => {
  test.each([
    ['a caption', still, ['reveal 20']],
    ['a caption that plays', clip, ['run 20', 'reveal 40']],
    ['a question', { ...still, question: 'q', why: 'w' }, ['ask 20', 'why 20']],
    ['a question that plays', { ...clip, question: 'q' }, ['ask 20', 'run 20', 'reveal 40']],
    ['answers', { ...still, question: 'q', form }, ['ask 20', 'reveal 20']],
    ['answers that play', { ...clip, question: 'q', form }, ['ask 20', 'run 20', 'stopped 40', 'reveal 40']],
  ])('%s takes one press for each change', async (_, stop, expected) => {
    const { run } = openSmallRun()
    // The stop before it leaves the cursor beyond its end.
    const session = present(run, { scenario, asked: 90 }, stop, still)
    session.setInClass(true)
    const seen: string[] = []
    for (let presses = 0; presses < 6; presses++) {
      await settled(run)
      const { question, phase } = session.get()
      if (question === 1) seen.push(`${phase} ${run.player.store.get().cursorTick}`)
      session.next()
    }
    expect(seen).toEqual(expected)
  })

  test.each([true, false])(
    'returns to a run that the playlist was made from (waiting: %s)',
    async (waits) => {
      const { run } = openSmallRun()
      await run.player.seek(30)
      const stop = captureMoment(run, undefined)
      await run.player.seek(70)
      const before = pictureOf(run)
      const session = present(run, stop, still)
      if (waits) {
        await settled(run)
        expect(run.player.store.get().cursorTick).toBe(30)
      }
      session.next()
      await Promise.resolve()
      await session.leave()
      await settled(run)
      expect(pictureOf(run)).toEqual({ ...before, branches: [expect.objectContaining({ name: null })] })
    },
  )
})

describe('the editor', () => {
  function open(stored = new Map<string, string>()) {
    const storage = {
      getItem: (key: string) => stored.get(key) ?? null,
      setItem: (key: string, value: string) => void stored.set(key, value),
    }
    const store = createPlaylistStore(WORKER_REGISTRY, () => storage)
    return { store, stored, scenes: () => store.get().playlist.stops.map(({ scene }) => scene) }
  }

  test('undoes typing as one step, and reopens what it has stored', () => {
    const { store, stored, scenes } = open()
    for (const scene of ['a', 'b']) store.add({ ...still, scene })
    const id = store.get().added as number
    for (const scene of ['bc', 'bcd']) store.edit(id, { scene })
    store.move(id, -1)
    store.move(id, -1)
    store.open(null)
    for (const expected of [
      ['bcd', 'a'],
      ['a', 'bcd'],
      ['a', 'b'],
    ]) {
      store.undo()
      expect(scenes()).toEqual(expected)
    }
    store.redo()
    expect(open(stored).scenes()).toEqual(['a', 'bcd'])
    expect(open(stored).store.get().playlist.title).toBe('')
  })

  test('reopens a title without a stop, also after it was replaced', () => {
    const { store, stored } = open()
    store.rename('Week ')
    expect(open(stored).store.get()).toMatchObject({ error: null, playlist: { title: 'Week ', stops: [] } })
    store.open(read(still).written)
    const reopened = open(stored).store
    reopened.undo()
    expect(reopened.get().playlist.title).toBe('Week ')
  })

  test.each([
    { question: 'Who? ', form: { kind: 'choice', answers: ['', 'one'], right: 0 } },
    { question: 'Who?', form: { kind: 'choice', answers: ['one', '', 'two'], right: 2 } },
    { question: 'How many?', form: { kind: 'number', minimum: 0, maximum: 10, right: Number.NaN } },
    { scene: 'The question is being rewritten', form },
  ])('reopens the unfinished stop %j as it was typed', (typed) => {
    const { store, stored } = open()
    store.add(still)
    store.add({ ...still, ...typed })
    expect(open(stored).store.get()).toMatchObject({ error: null, playlist: { stops: [still, typed] } })
  })

  test('brings back replaced and cleared playlists after a reload', () => {
    const { store, stored } = open()
    store.add({ ...still, scene: 'mine' })
    store.open(read({ ...still, scene: 'theirs' }).written)
    store.open(null)
    const reopened = open(stored)
    for (const expected of ['theirs', 'mine']) {
      reopened.store.undo()
      expect(reopened.scenes()).toEqual([expected])
    }
  })

  test('keeps the playlist that an undo replaces', () => {
    const { store, stored } = open()
    store.add({ ...still, scene: 'mine' })
    store.open(read({ ...still, scene: 'theirs' }).written)
    store.add({ ...still, scene: 'more' })
    const second = open(stored)
    second.store.undo()
    expect(second.scenes()).toEqual(['mine'])
    const third = open(stored)
    third.store.undo()
    expect(third.scenes()).toEqual(['theirs', 'more'])
  })

  test('keeps a stored playlist that it cannot read', () => {
    const { store, stored } = open(new Map([[PLAYLIST_KEY, '#ask=eyJ0']]))
    store.add(still)
    store.add(still)
    expect(stored.get(REPLACED_KEY)).toBe('#ask=eyJ0')
    expect(open(stored).store.get()).toMatchObject({ error: null, past: [], playlist: { stops: [{}, {}] } })
  })

  test('overwrites nothing that it has no room to keep, and goes on saying so', () => {
    const { store, stored } = open()
    store.add({ ...still, scene: 'mine' })
    const set = stored.set.bind(stored)
    stored.set = (key, value) => {
      if (key === REPLACED_KEY) throw new Error('full')
      return set(key, value)
    }
    store.open(read(still).written)
    store.add(still)
    store.add({ ...still, asked: -1 })
    expect(store.get()).toMatchObject({ isStored: false, error: { code: expect.any(String) } })
    expect(open(stored).scenes()).toEqual(['mine'])
  })

  test('takes another tab’s edits as one undo step, and does not redo over them', () => {
    const { store, stored, scenes } = open()
    for (const scene of ['a', 'b']) store.add({ ...still, scene })
    store.undo()
    const other = open(stored)
    for (const scene of ['c', 'd']) {
      other.store.add({ ...still, scene })
      store.reload()
    }
    store.redo()
    expect(open(stored).scenes()).toEqual(['a', 'c', 'd'])
    store.undo()
    expect(scenes()).toEqual(['a'])
  })

  test('bounds its history', () => {
    const { store } = open()
    store.add(still)
    for (let step = 0; step < MAX_UNDO_STEPS; step++) {
      store.rename(`${step}`)
      store.edit(store.get().playlist.stops[0].id, { scene: `${step}` })
    }
    expect(store.get().past).toHaveLength(MAX_UNDO_STEPS)
  })

  test('keeps all of a lesson that was written as a file', () => {
    const { store } = open()
    const order = { kind: 'order', events: ['a', 'b'], right: [1, 0] }
    const { written } = read({
      ...still,
      answered: { news: 'declared', node: 1 },
      question: 'q',
      form: order,
      source: 's',
    })
    store.open(written)
    expect(playlistToLesson(store.get().playlist)).toEqual(written)
  })

  test('refuses a stop too many, and keeps the others', () => {
    const { store, stored, scenes } = open()
    store.open(read(...Array.from({ length: MAX_QUESTIONS }, () => still)).written)
    store.add(still)
    expect(store.get().error?.code).toBe('wrong-length')
    expect([scenes().length, open(stored).scenes().length]).toEqual([MAX_QUESTIONS, MAX_QUESTIONS])
  })

  test('keeps the defaults of the rules edition that stored it', () => {
    const stop = { scenario: { protocol: 'phi', params: { carrier: 'direct' } }, asked: 0 }
    const link = writeLink('ask', JSON.stringify({ rules: 4, title: 'a', questions: [stop] }))
    const { store } = open(new Map([[PLAYLIST_KEY, link]]))
    expect(store.get().playlist.stops[0]?.scenario).toMatchObject({ params: { monitors: 0 } })
  })

  test('says so if the stored playlist is damaged, or storage is refused', () => {
    expect(open(new Map([[PLAYLIST_KEY, '#ask=eyJ0']])).store.get().error?.code).toBe('link-cut-short')
    const store = createPlaylistStore(WORKER_REGISTRY, () => {
      throw new Error('denied')
    })
    store.add(still)
    expect(store.get()).toMatchObject({ isStored: false, playlist: { stops: [still] } })
  })
})

test.each([{}, { question: 'Who?', form }])(
  'a stop that adds a fault to the run before it never goes back to the empty cluster: %o',
  async (asks) => {
    const { run } = openSmallRun()
    const killed = { ...scenario, actions: [{ at: 25, kind: 'kill', node: 1 }] }
    const session = present(run, still, { ...clip, ...asks, scenario: killed })
    await settled(run)
    const ticks = new Set<number>()
    run.player.store.watch(() => ticks.add(run.player.store.get().cursorTick))
    session.next()
    if ('question' in asks) await settled(run).then(session.next)
    await expect.poll(() => run.player.store.get().playing).toBe(true)
    expect(run.store.get().scenario.actions).toHaveLength(1)
    expect(Math.min(...ticks)).toBe(20)
  },
)

test.each([
  [7, 'restart', 'corrected-rules'],
  [7, 'kill', undefined],
  [8, 'restart', undefined],
])('a SWIM playlist stored under edition %i, with a %s, opens whole and reports %s', (rules, kind, code) => {
  const actions = [
    { at: 200, kind: 'kill', node: 3 },
    { at: 700, kind, node: kind === 'kill' ? 2 : 3 },
  ]
  const questions = [{ scenario: { protocol: 'swim', nodes: 5, actions }, asked: 1000, scene: 'A caption' }]
  const link = writeLink('ask', JSON.stringify({ rules, version: 1, title: 'a', questions }))
  const storage = { getItem: (key) => (key === PLAYLIST_KEY ? link : null), setItem() {} }
  const store = createPlaylistStore(WORKER_REGISTRY, () => storage)
  expect(store.get().playlist.stops).toMatchObject(questions)
  expect(store.get().error?.code).toBe(code)
  store.add(still)
  expect(store.get().error?.code, 'the key that adds a stop may be what opens the editor').toBe(code)
  store.open(null)
  expect(store.get().error).toBeNull()
})
