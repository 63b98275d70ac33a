/** The package's launch script against an independent SCORM 1.2 runtime. The page is played by the test. */
import { readFileSync } from 'node:fs'
import { runInNewContext } from 'node:vm'
import { strFromU8, unzipSync } from 'fflate'
import { Scorm12API } from 'scorm-again/scorm12'
import { expect, test } from 'vitest'
import { inProject } from '../../scripts/project.mjs'
import { coursePackage } from '../../scripts/scorm/package.ts'
import { LESSONS } from '../../src/features/course/registry.ts'

const DONE = 'gossip-playground-lessons'
const ANSWERS = 'gossip-playground-answered-'
const NAMES = LESSONS.map(({ name }) => name)

const unpack = async (...args: Parameters<typeof coursePackage>) =>
  Object.fromEntries(
    Object.entries(unzipSync(await coursePackage(...args))).map(([name, file]) => [name, strFromU8(file)]),
  )
const files = await unpack('en', {})
const script = files['course.js'] + readFileSync(inProject('scripts/scorm/lesson.js'), 'utf8')

const asStorage = (items: Map<string, string>) => ({
  ...Object.fromEntries(items),
  getItem: (key: string) => items.get(key) ?? null,
  setItem: (key: string, value: string) => items.set(key, value),
  removeItem: (key: string) => items.delete(key),
})

/** `storage` is null where the browser blocks it. */
function launch(
  search: string,
  storage: Map<string, string> | null,
  record = { core: {} },
  student = 'ada',
  tab = new Map(),
) {
  const api = new Scorm12API({ logLevel: 5 })
  api.loadFromJSON({ cmi: { ...record, core: { ...record.core, student_id: student } } })
  const errors: string[] = []
  const setValue = api.LMSSetValue
  api.LMSSetValue = (element: string, value: string) => {
    const result = setValue.call(api, element, value)
    if (result !== 'true') errors.push(element)
    return result
  }
  const frame = { src: '', contentWindow: { location: { search: '' } } }
  const notice = { textContent: '' }
  const listeners = new Map()
  runInNewContext(script, {
    window: { API: api },
    location: { search },
    document: { querySelector: (tag: string) => (tag === 'iframe' ? frame : notice) },
    localStorage: storage && asStorage(storage),
    sessionStorage: asStorage(tab),
    URLSearchParams,
    TextEncoder,
    addEventListener: (type: string, listener: unknown) => listeners.set(type, listener),
    removeEventListener() {},
    setInterval() {},
    clearInterval() {},
  })
  const port = { onmessage(_: object) {} }
  listeners.get('message')({ source: frame.contentWindow, data: 'PONG', ports: [port] })
  return {
    frame,
    notice,
    finish: (lesson: string) => port.onmessage({ data: { event: 'lesson', lesson } }),
    stop() {
      listeners.get('pagehide')()
      expect([errors, api.isTerminated()]).toEqual([[], true])
      return JSON.parse(api.renderCMIToJSONString()).cmi
    },
  }
}

test('each lesson has an entry, unless the course is one', async () => {
  const entriesOf = (manifest = '') => [...manifest.matchAll(/<item identifier="(.*?)"/g)].map(([, id]) => id)
  expect(entriesOf(files['imsmanifest.xml'])).toEqual(NAMES.map((name) => `lesson-${name}`))
  expect(entriesOf((await unpack('zh', {}, true))['imsmanifest.xml'])).toEqual(['course'])
})

test('the place and the answers come back in another browser', () => {
  const answers = JSON.stringify({ savedAt: 5, answers: [{ guess: [2], figures: {} }, null], practice: 'No' })
  const [here, there] = [new Map(), new Map()]
  const first = launch('?lesson=clock&locale=zh', here)
  first.frame.contentWindow.location.search = '?lesson=clock&locale=zh&at=2-ask'
  here.set(`${ANSWERS}clock`, answers)
  const record = first.stop()
  expect(record.core).toMatchObject({ lesson_status: 'incomplete', exit: 'suspend' })
  const second = launch('?lesson=clock&locale=zh', there, record)
  expect(second.frame.src).toBe('gossip-playground.html?lesson=clock&locale=zh&at=2-ask')
  expect(there.get(`${ANSWERS}clock`)).toBe(answers)
  expect(second.stop().core.lesson_location).toBe('lesson=clock&at=2-ask')
})

test.each([
  ['?lesson=watchman', false, '?lesson=completeness&at=3-why'],
  ['?lesson=watchman', true, '?lesson=watchman'],
  ['?page=lessons', true, '?page=lessons'],
  ['?lesson=completeness', true, '?lesson=completeness&at=3-why'],
])('%s, left in a lesson (finished: %s), reopens as %s', (search, isFinished, reopened) => {
  const first = launch(search, new Map())
  first.frame.contentWindow.location.search = '?lesson=completeness&at=3-why'
  if (isFinished) first.finish('completeness')
  expect(launch(search, new Map(), first.stop()).frame.src).toBe(`gossip-playground.html${reopened}`)
})

test('a custom lesson is no objective', () => {
  const { objectives } = launch('?lesson=clock', new Map([[DONE, '["own","clock"]']])).stop()
  expect(Object.values(objectives)).toMatchObject([{ id: 'clock' }])
})

test.each([new Map(), null])('everything finished is an objective, once (storage: %o)', (storage) => {
  const first = launch('?lesson=watchman', storage)
  first.finish('watchman')
  expect(first.notice.textContent).toBe('')
  first.finish('completeness')
  expect(first.notice.textContent).toContain('Completeness and accuracy')
  const second = launch('?lesson=watchman', null, first.stop())
  second.finish('challenge-text-mute')
  const { core, objectives } = second.stop()
  expect(core.lesson_status).toBe('completed')
  expect(Object.values(objectives)).toMatchObject(
    ['watchman', 'completeness', 'challenge-text-mute'].map((id) => ({ id, status: 'completed' })),
  )
})

test('answers that only the browser holds are hidden from the next student, and return with their own', () => {
  const storage = new Map()
  const tab = new Map([['gossip-playground-typed-exercise-merge 7', '{}']])
  const keys = [`${ANSWERS}lecture`, `${ANSWERS}own-1f2e`]
  const recordOf = (guess: number) =>
    JSON.stringify({ savedAt: 1, answers: [{ guess: [guess], figures: {} }] })
  const seenBy = (student: string) => {
    launch('?lesson=clock', storage, undefined, student, tab).stop()
    return keys.map((key) => storage.get(key))
  }
  seenBy('ada')
  for (const key of keys) storage.set(key, recordOf(1))
  expect([seenBy('ada'), tab.size]).toEqual([[recordOf(1), recordOf(1)], 1])
  expect([seenBy('bob'), tab.size]).toEqual([[undefined, undefined], 0])
  storage.set(keys[0], recordOf(2))
  expect(seenBy('ada')).toEqual([recordOf(1), recordOf(1)])
  expect(seenBy('bob')).toEqual([recordOf(2), undefined])
})

test('a lesson finished in another entry or package is credited, but not to another student', () => {
  const storage = new Map([
    [DONE, '["clock"]'],
    [`${ANSWERS}clock`, '{"savedAt":1,"answers":[]}'],
  ])
  expect(launch('?lesson=clock', storage).stop().core.lesson_status).toBe('completed')
  expect(launch('?lesson=clock', storage, undefined, 'bob').stop().core.lesson_status).toBe('incomplete')
  expect([storage.get(DONE), storage.has(`${ANSWERS}clock`)]).toEqual(['[]', false])
})

test('the course as one entry scores its lessons, and keeps the newest answers that fit', () => {
  const storage = new Map()
  const first = launch('?page=lessons', storage)
  for (const name of NAMES.slice(1)) first.finish(name)
  for (const [savedAt, name] of NAMES.entries())
    storage.set(ANSWERS + name, JSON.stringify({ savedAt, answers: [{ guess: Array(200).fill(1) }] }))
  const record = first.stop()
  const score = { raw: String(Math.floor(100 - 100 / NAMES.length)) }
  expect(record.core).toMatchObject({ lesson_status: 'incomplete', score })
  expect(record.suspend_data.length).toBeLessThanOrEqual(4096)
  expect(Object.keys(JSON.parse(record.suspend_data).answers)[0]).toBe(NAMES.at(-1))
  const second = launch('?page=lessons', new Map(), record)
  second.finish('rumour')
  expect(second.stop().core).toMatchObject({ lesson_status: 'completed', score: { raw: '100' } })
})

test.each(['', 'null', '{', '{"done":7,"answers":{"clock":null}}'])('damaged data is ignored: %s', (data) => {
  const record = { core: { lesson_status: 'passed' }, suspend_data: data }
  expect(launch('?lesson=clock', new Map([[DONE, data]]), record).stop().core.lesson_status).toBe('passed')
})

test('the notice holds in another browser: the entry in which a lesson was finished comes first', () => {
  const first = launch('?lesson=watchman', new Map())
  first.finish('completeness')
  expect(first.notice.textContent).toContain('In another browser, first open the entry that you are in now.')
  const other = new Map()
  const status = () => launch('?lesson=completeness', other).stop().core.lesson_status
  expect(status()).toBe('incomplete')
  launch('?lesson=watchman', other, first.stop()).stop()
  expect(status()).toBe('completed')
})

const written = (practice?: string, savedAt = 1) => ({ savedAt, answers: [{ guess: [2] }], practice })
const storageWith = (records: object) =>
  new Map(Object.entries(records).map(([name, record]) => [ANSWERS + name, JSON.stringify(record)]))

test('an answer in any script is sent as ASCII, and comes back whole', () => {
  const clock = written('时钟 "é"\n🙂'.repeat(50))
  const first = launch('?lesson=clock', storageWith({ clock }))
  const record = first.stop()
  expect(record.suspend_data).toMatch(/^[ -~]{1,4096}$/)
  expect(first.notice.textContent).toBe('')
  const there = new Map()
  launch('?lesson=clock', there, record).stop()
  expect(JSON.parse(there.get(`${ANSWERS}clock`))).toEqual(clock)
})

/** Release 1.1.0 did not escape its data. */
const unescaped = (answers: object) => ({ core: {}, suspend_data: JSON.stringify({ done: [], answers }) })

test.each([
  { clock: written('钟'.repeat(800)) },
  { clock: written(`$&"${'钟'.repeat(500)}`), completeness: written('全'.repeat(3000), 2) },
])('what release 1.1.0 stored stays on the platform (%#)', (answers) => {
  for (const search of ['?lesson=clock', '?page=lessons']) {
    const storage = new Map()
    const { notice, stop } = launch(search, storage, unescaped(answers))
    expect(stop().suspend_data).toBe(unescaped(answers).suspend_data)
    expect(JSON.parse(storage.get(`${ANSWERS}clock`))).toEqual(answers.clock)
    expect(notice.textContent).toBe('')
  }
})

test('new text pushes no accepted answer out, and must fit in bytes', () => {
  const completeness = written('全'.repeat(800))
  const storage = storageWith({ clock: written('钟'.repeat(400), 2) })
  const { notice, stop } = launch('?lesson=clock', storage, unescaped({ completeness }))
  expect(JSON.parse(stop().suspend_data).answers).toEqual({ completeness, clock: written(undefined, 2) })
  expect(notice.textContent).toContain('only in this browser')
})

test('an edit that does not fit leaves the accepted text on the platform, and stays in its browser', () => {
  const [old, edited] = ['钟'.repeat(800), '时'.repeat(801)]
  const here = storageWith({ clock: written(edited, 2) })
  const first = launch('?lesson=clock', here, unescaped({ clock: written(old) }))
  const record = first.stop()
  expect(JSON.parse(record.suspend_data).answers.clock).toEqual(written(old))
  expect(first.notice.textContent).toContain('only in this browser')
  const later = launch('?lesson=clock', storageWith({ clock: written(old, 3) }), record).stop()
  launch('?lesson=clock', here, later).stop()
  expect(JSON.parse(here.get(`${ANSWERS}clock`))).toEqual(written(edited, 3))
})

test('a lesson that is finished when the entry is full keeps its credit', () => {
  const room = 4096 - unescaped({ clock: written('') }).suspend_data.length
  const full = unescaped({ clock: written('a'.repeat(room)) })
  const first = launch('?page=lessons', new Map(), full)
  first.finish('clock')
  const there = new Map()
  expect(launch('?page=lessons', there, first.stop()).stop().suspend_data).toBe(full.suspend_data)
  expect(there.get(DONE)).toBe('["clock"]')
})

test('the notice goes once the answer fits', () => {
  const storage = storageWith({ clock: written('钟'.repeat(700)) })
  const { notice, stop } = launch('?lesson=clock', storage)
  expect(notice.textContent).toContain('only in this browser')
  storage.set(`${ANSWERS}clock`, JSON.stringify(written('钟', 2)))
  stop()
  expect(notice.textContent).toBe('')
})

test("late in the course, an entry still has room for its own lesson's answer", () => {
  const others = NAMES.map((name) => [name, { savedAt: 9, answers: [{ guess: Array(200).fill(1) }] }])
  const clock = written('钟'.repeat(300))
  const { notice, stop } = launch('?lesson=clock', storageWith({ ...Object.fromEntries(others), clock }))
  expect(JSON.parse(stop().suspend_data).answers.clock).toEqual(clock)
  expect(notice.textContent).toBe('')
})

test('an answer that is only in this browser survives later work in another', () => {
  const text = '钟'.repeat(700)
  const here = storageWith({ clock: written(text) })
  const record = launch('?lesson=clock', storageWith({ clock: written(undefined, 2) })).stop()
  launch('?lesson=clock', here, record).stop()
  expect(JSON.parse(here.get(`${ANSWERS}clock`))).toEqual(written(text, 2))
})

test('a spare copy in another entry erases neither the accepted answer nor an edit that did not fit', () => {
  const here = storageWith({ clock: written('short') })
  let clock = launch('?lesson=clock', here).stop()
  const long = 'x'.repeat(5000)
  here.set(`${ANSWERS}clock`, JSON.stringify(written(long, 2)))
  clock = launch('?lesson=clock', here, clock).stop()
  const watchman = launch('?lesson=watchman', here).stop()

  const there = new Map()
  launch('?lesson=watchman', there, watchman).stop()
  clock = launch('?lesson=clock', there, clock).stop()
  expect(JSON.parse(clock.suspend_data).answers.clock.practice).toBe('short')
  launch('?lesson=clock', here, clock).stop()
  expect(JSON.parse(here.get(`${ANSWERS}clock`)).practice).toBe(long)
})

test('a first answer travels with the text that replaced it, and a long one pushes out no prediction', () => {
  const changed = { ...written('No'), submitted: 'Yes' }
  const there = new Map()
  launch('?lesson=clock', there, launch('?lesson=clock', storageWith({ clock: changed })).stop()).stop()
  expect(JSON.parse(there.get(`${ANSWERS}clock`))).toEqual(changed)

  const long = launch('?lesson=clock', storageWith({ clock: { ...changed, submitted: 'x'.repeat(5000) } }))
  expect(JSON.parse(long.stop().suspend_data).answers.clock).toEqual(written(undefined))
  expect(long.notice.textContent).toContain('Clock skew')
})

test('the result of a slider task comes back together with the answer to the task that it replaced', () => {
  const before = launch('?lesson=pause', storageWith({ pause: written('no') })).stop()
  const after = launch(
    '?lesson=pause',
    storageWith({ pause: { ...written(undefined, 2), found: true } }),
    before,
  ).stop()
  const there = new Map()
  launch('?lesson=pause', there, after).stop()
  expect(JSON.parse(there.get(`${ANSWERS}pause`))).toEqual({ ...written('no', 2), found: true })
})
