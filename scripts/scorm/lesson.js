// Runs the page on a learning platform: embeds it in a frame, and keeps the student's place, answers and
// finished work on the platform through SCORM 1.2. The page has the same origin, and so the same storage.
const STATUS = 'cmi.core.lesson_status'
const SUSPEND_DATA = 'cmi.suspend_data'
const PING_EVERY_MS = 100
const SAVE_EVERY_MS = 1000
/** The limits of SCORM 1.2, in ASCII characters. */
const MAX_SUSPEND_DATA = 4096
const MAX_LOCATION = 255

/** The name that all custom lessons share. */
const CUSTOM_LESSON = 'own'

const DONE_KEY = 'gossip-playground-lessons'
const ANSWERS_PREFIX = 'gossip-playground-answered-'
/** Whose progress the browser's storage holds. */
const STUDENT_KEY = 'gossip-playground-student'
/** The answers that no platform holds, by the student who has left them in this browser. */
const SET_ASIDE_PREFIX = 'gossip-playground-set-aside-'
/** What was typed in this tab, such as the answers to an exercise. */
const TYPED_PREFIX = 'gossip-playground-typed-'

/**
 * Finds the SCORM API object on an ancestor of this window or of its opener. Returns null if there is none.
 * Cross-origin windows cannot be inspected.
 */
const findPlatform = (from) => {
  try {
    for (let here = from; here; here = here.parent) {
      if (here.API) return here.API
      if (here === here.parent) return findPlatform(here.opener)
    }
  } catch {}
  return null
}

/** Returns undefined if the storage is blocked or what it holds is damaged. */
const attempt = (work) => {
  try {
    return work()
  } catch {
    return undefined
  }
}

const namesIn = (list) => (Array.isArray(list) ? list.filter((name) => /^[\w-]+$/.test(name)) : [])
const readStored = (key) => attempt(() => JSON.parse(localStorage.getItem(key)))
const writeStored = (key, value) => attempt(() => localStorage.setItem(key, JSON.stringify(value)))

const keysIn = (storage, prefix) => Object.keys(storage).filter((key) => key.startsWith(prefix))

/** Formats a duration as SCORM's hours, minutes and seconds. */
const formatDuration = (ms) => {
  const parts = [ms / 3_600_000, (ms / 60_000) % 60, (ms / 1000) % 60]
  return parts.map((part, at) => String(Math.floor(part)).padStart(at === 0 ? 4 : 2, '0')).join(':')
}

/** Set by course.js. Each lesson has a title, and a notice that it has an entry of its own. */
const { titles, notices, onlyInBrowser } = window.course
const lessons = Object.keys(notices)
const query = new URLSearchParams(location.search)
/** The lesson of the platform's entry, or null if the entry is the whole course. */
const entry = query.get('lesson')
/** The answers that this browser last saw in this entry. */
const ACCEPTED_KEY = `gossip-playground-accepted-${entry ?? ''}`
const platform = findPlatform(window)
const frame = document.querySelector('iframe')
const began = Date.now()

/** The names of the finished lessons, challenges, tasks and exercises. */
const done = new Set()
/** By lesson: the record of its answers, as the page stores it. */
const answers = {}
/** The lesson and the position in it, as a query. */
let place = ''
/** The suspend data that the platform held at the launch. */
let launchData = ''
/** Says how to get credit for the lesson that was finished last, if that has another entry. */
let entryNotice = ''

/** Returns the progress that the platform holds now. */
const readAccepted = () => {
  const suspended = attempt(() => JSON.parse(sent.get(SUSPEND_DATA) ?? launchData))
  return { done: namesIn(suspended?.done), answers: { ...suspended?.answers } }
}

/** Adds the progress that the page has stored. Of two records of a lesson's answers, the newer wins. */
const readBrowser = () => {
  for (const name of namesIn(readStored(DONE_KEY))) done.add(name)
  for (const name of lessons) {
    const stored = readStored(ANSWERS_PREFIX + name)
    if (!Number.isFinite(stored?.savedAt)) continue
    const isNewer = stored.savedAt > (answers[name]?.savedAt ?? -1)
    const [newer, older] = isNewer ? [stored, answers[name]] : [answers[name], stored]
    // A record may lack the written answer because it did not fit, or is a spare copy. A deleted answer is empty.
    answers[name] = hasText(older) && !hasText(newer) ? withTextOf(older, newer) : newer
  }
}

/** Restores each edit that did not fit on the platform, unless another browser has changed that text since. */
const restoreUnsentEdits = () => {
  const seen = readStored(ACCEPTED_KEY)
  for (const name of lessons) {
    const stored = readStored(ANSWERS_PREFIX + name)
    if (hasText(stored) && hasText(answers[name]) && answers[name].practice === seen?.[name]?.practice)
      answers[name] = withTextOf(stored, answers[name])
  }
}

/** Answers to the lecture and to teachers' lessons are only in this browser, so they are kept for their student's return. */
const changeStudent = (previous, student) => {
  const keys = keysIn(localStorage, ANSWERS_PREFIX).filter(
    (key) => !lessons.includes(key.slice(ANSWERS_PREFIX.length)),
  )
  const left = Object.fromEntries(keys.map((key) => [key, readStored(key)]))
  for (const key of keys) localStorage.removeItem(key)
  if (keys.length > 0) writeStored(SET_ASIDE_PREFIX + previous, left)
  const own = readStored(SET_ASIDE_PREFIX + student) ?? {}
  localStorage.removeItem(SET_ASIDE_PREFIX + student)
  for (const [key, record] of Object.entries(own)) writeStored(key, record)
  for (const key of keysIn(sessionStorage, TYPED_PREFIX)) sessionStorage.removeItem(key)
}

/** Merges the platform's record with the browser's, and gives the result to the page. */
const resume = () => {
  launchData = String(platform.LMSGetValue(SUSPEND_DATA))
  const accepted = readAccepted()
  for (const name of accepted.done) done.add(name)
  for (const [at, name] of (objectives ?? []).entries())
    if (platform.LMSGetValue(`cmi.objectives.${at}.status`) === 'completed') done.add(name)
  if (entry !== null && isCredited()) done.add(entry)
  Object.assign(answers, accepted.answers)
  // On a shared computer, nobody gets the credit of the student before.
  const student = platform.LMSGetValue('cmi.core.student_id')
  const previous = readStored(STUDENT_KEY) ?? student
  if (previous === student) {
    restoreUnsentEdits()
    readBrowser()
  } else attempt(() => changeStudent(previous, student))
  writeStored(STUDENT_KEY, student)
  writeStored(DONE_KEY, [...done])
  for (const name of lessons) {
    if (answers[name]) writeStored(ANSWERS_PREFIX + name, answers[name])
    else attempt(() => localStorage.removeItem(ANSWERS_PREFIX + name))
  }
  const left = new URLSearchParams(platform.LMSGetValue('cmi.core.lesson_location'))
  // An entry opens its own lesson, unless the student left it in the middle of another.
  if (left.get('lesson') !== entry && done.has(left.get('lesson'))) return
  place = String(left)
  for (const [name, value] of left) query.set(name, value)
}

const isCredited = () => /completed|passed/.test(platform.LMSGetValue(STATUS))

/** Follows the page's address while it shows a lesson. A custom lesson is too long for a location. */
const readPlace = () => {
  const shown = new URLSearchParams(attempt(() => frame.contentWindow.location.search))
  const [lesson, at] = [shown.get('lesson'), shown.get('at')]
  const next = String(new URLSearchParams({ lesson, ...(at && { at }) }))
  if (lesson !== null && lesson !== CUSTOM_LESSON && next.length <= MAX_LOCATION) place = next
}

const hasText = (record) => typeof record?.practice === 'string'
const withTextOf = ({ practice, submitted, practiceVersion }, record) => ({
  ...record,
  practice,
  submitted,
  practiceVersion,
})
const withoutText = (record) =>
  hasText(record) ? { ...record, practice: undefined, submitted: undefined } : record

/** Returns JSON in ASCII, which has the same length whether a platform counts characters or bytes. */
const toAsciiJson = (value) =>
  JSON.stringify(value).replace(/[^ -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)

/** Escapes new text. Release 1.1.0 did not, and its answers stay as they are, since they might no longer fit. */
const serialize = (progress) => {
  let data = toAsciiJson(progress)
  for (const { practice } of Object.values(progress.answers).filter(hasText)) {
    const unescaped = JSON.stringify(practice)
    if (launchData.includes(unescaped)) data = data.replace(toAsciiJson(practice), () => unescaped)
  }
  return data
}

const utf8Length = (text) => new TextEncoder().encode(text).length

/** Counts bytes, unless the platform has shown that it counts characters. */
const fits = (data) =>
  (utf8Length(launchData) > MAX_SUSPEND_DATA ? data.length : utf8Length(data)) <= MAX_SUSPEND_DATA

/** Whether the student relies on this entry to store a lesson's answers. It has only spare copies of the rest. */
const belongsHere = (name, accepted) =>
  entry === null || name === entry || answers[name]?.savedAt >= began || hasText(accepted[name])

/**
 * Returns what the platform has accepted, and as much new progress as fits: finished work, the entry's own lesson,
 * and then the most recent others. Only spare copies of predictions give way to it.
 */
const suspendData = () => {
  const accepted = readAccepted()
  const isNeeded = (name) => belongsHere(name, accepted.answers)
  const needed = Object.entries(accepted.answers).filter(([name]) => isNeeded(name))
  let kept = { done: accepted.done, answers: Object.fromEntries(needed) }
  const keepIfFits = (change) => {
    if (fits(serialize({ ...kept, ...change }))) kept = { ...kept, ...change }
  }
  const keepRecord = (name, record) => keepIfFits({ answers: { ...kept.answers, [name]: record } })
  const keepPredictions = (name) => {
    const [old, next] = [kept.answers[name], answers[name]]
    keepRecord(name, hasText(old) ? { ...old, answers: next.answers } : withoutText(next))
  }
  keepIfFits({ done: [...done] })
  const recent = Object.keys(answers).sort((a, b) => answers[b]?.savedAt - answers[a]?.savedAt)
  const own = recent.filter((name) => name === entry)
  const others = recent.filter((name) => name !== entry)
  for (const names of [own, others]) {
    // Those that the platform holds come before new ones.
    for (const name of names.filter((name) => accepted.answers[name])) keepPredictions(name)
    for (const name of names) keepPredictions(name)
    for (const name of names.filter(isNeeded)) keepRecord(name, answers[name])
  }
  return serialize(kept)
}

/** The values that the platform has been given. */
const sent = new Map()
/** The ids of the platform's objectives, by index. Null if it has none: they are optional in SCORM 1.2. */
let objectives = null
let isCommitted = true

const send = (element, value) => {
  if (sent.get(element) === value) return
  if (String(platform.LMSSetValue(element, value)) !== 'true') return
  sent.set(element, value)
  isCommitted = false
}

const showNotices = (accepted) => {
  const isStored = (name) => JSON.stringify(accepted[name]) === JSON.stringify(answers[name])
  const missing = lessons.filter((name) => answers[name] && belongsHere(name, accepted) && !isStored(name))
  const warning = missing.length > 0 ? onlyInBrowser + missing.map((name) => titles[name]).join(' · ') : ''
  const text = `${entryNotice} ${warning}`.trim()
  const status = document.querySelector('p')
  // A screen reader would announce the same text again.
  if (status.textContent !== text) status.textContent = text
}

/** Commits every change at once, since a closing tab may get nothing more through. */
const save = () => {
  readBrowser()
  readPlace()
  const required = entry === null ? lessons : [entry]
  const finished = required.filter((name) => done.has(name)).length
  // A completed entry stays completed when it is reopened.
  if (!isCredited()) send(STATUS, finished === required.length ? 'completed' : 'incomplete')
  if (entry === null) send('cmi.core.score.raw', String(Math.floor((100 * finished) / required.length)))
  for (const name of done) {
    if (objectives === null || name === CUSTOM_LESSON) continue
    if (!objectives.includes(name)) send(`cmi.objectives.${objectives.push(name) - 1}.id`, name)
    send(`cmi.objectives.${objectives.indexOf(name)}.status`, 'completed')
  }
  send('cmi.core.lesson_location', place)
  send(SUSPEND_DATA, suspendData())
  // Without this, the platform may discard all of the above at the next launch.
  send('cmi.core.exit', 'suspend')
  if (!isCommitted) isCommitted = String(platform.LMSCommit('')) === 'true'
  const accepted = readAccepted().answers
  writeStored(ACCEPTED_KEY, accepted)
  showNotices(accepted)
}

const onEvent = ({ data: { event, lesson } }) => {
  if (event !== 'lesson' || !platform) return
  done.add(lesson)
  // SCORM gives an entry no way to complete another.
  const isOther = entry !== null && lesson !== entry && lessons.includes(lesson)
  entryNotice = isOther ? notices[lesson] : ''
  save()
}

if (platform) {
  platform.LMSInitialize('')
  const count = String(platform.LMSGetValue('cmi.objectives._count'))
  if (/^\d+$/.test(count))
    objectives = Array.from({ length: Number(count) }, (_, at) =>
      platform.LMSGetValue(`cmi.objectives.${at}.id`),
    )
  resume()
  save()
  const saving = setInterval(save, SAVE_EVERY_MS)
  addEventListener('pagehide', () => {
    clearInterval(saving)
    send('cmi.core.session_time', formatDuration(Date.now() - began))
    save()
    platform.LMSFinish('')
  })
}

frame.src = `gossip-playground.html?${query}`
// Poll until the page has loaded. It replies to every ping, but one reply is enough.
const asking = setInterval(() => frame.contentWindow.postMessage('PING', '*'), PING_EVERY_MS)
addEventListener('message', function meet({ source, data, ports: [port] }) {
  if (source !== frame.contentWindow || data !== 'PONG') return
  clearInterval(asking)
  removeEventListener('message', meet)
  port.onmessage = onEvent
})
