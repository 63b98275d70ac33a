import * as fc from 'fast-check'
import { expect, test, vi } from 'vitest'
import { MERGE_LINE } from '../../../../scripts/docs/pictures/list.mjs'
import { plantBug, TASKS } from '../../../../src/features/course/tasks.ts'
import { describeStory, type StoryText } from '../../../../src/features/lab/describe-story.ts'
import { failureViewAt } from '../../../../src/features/lab/failure-view.ts'
import type { FailingCase } from '../../../../src/features/lab/grading/failing-case.ts'
import { gradeScript } from '../../../../src/features/lab/grading/grade.ts'
import type { LabTest } from '../../../../src/features/lab/grading/test-names.ts'
import { en } from '../../../../src/locales/en.ts'
import { zh } from '../../../../src/locales/zh.ts'
import { LIVE, SUSPECT } from '../../../../src/sim/core/members/belief.ts'
import { MAX_STEPS } from '../../../../src/sim/script/line-recorder.ts'
import { TIMESTAMPS } from '../../../../src/sim/script/listings/timestamps.ts'
import { SKELETON_SCRIPT } from '../../../../src/sim/script/templates.ts'
import { frameAt } from '../../../../src/sim/trace/derived.ts'
import { actsOf } from '../../../../src/sim/trace/queries/acts.ts'
import { slowTest, someOf, TIMEOUT_MS } from '../../../support/cases.ts'
import { gradeWithoutFigures } from '../../../support/lab-tests.ts'
import { play, scenarioOf, traceOf } from '../../../support/play.ts'
import { slowShare } from '../../../support/sample.ts'
import { submission } from './submissions.ts'

vi.setConfig({ testTimeout: 4 * TIMEOUT_MS })

function failureOf(text: string, name: LabTest, seed = 1): FailingCase | undefined {
  const scenario = scenarioOf({ protocol: 'own', code: { text, declares: {} } })
  return gradeWithoutFigures({ scenario, tests: [name], seed }).tests[0].failure
}

function taskFailure(name: string): FailingCase {
  const text = plantBug(
    TIMESTAMPS,
    TASKS.find((task) => task.name === name),
  )
  return gradeScript({ scenario: scenarioOf({ code: { text } }), task: name }).tests[0].failure
}

/** Returns the story's kind, its summary and its deciding moment. */
function told({ story, scenario }: FailingCase): string {
  const { kind, summary, moments } = describeStory(story, scenario.params, en)
  const { timeMs, text } = moments.find(({ isDeciding }) => isDeciding)
  return `${kind}: ${summary} [${timeMs}] ${text}`.replaceAll('\u00a0', ' ')
}

const MERGES = {
  newer: 'if (value > (newest[id] ?? -1)) take(id, value)',
  equal: 'if (value >= (newest[id] ?? -1)) take(id, value)',
  unlisted: 'if (value > (memberList[id] ?? -1)) take(id, value)',
  always: 'take(id, value)',
  once: 'if (memberList[id] === undefined) take(id, value)',
  restamping: 'if (value > (newest[id] ?? -1)) take(id, Date.now())',
  banning: 'if (newest[id] === undefined || value > memberList[id]) take(id, value)',
}

const BODIES = {
  list: ['memberList', 'Object.entries(body)'],
  map: ['new Map(Object.entries(memberList))', 'body'],
  wrapped: ['{ list: memberList }', 'Object.entries(body.list)'],
  text: ['JSON.stringify(memberList)', 'Object.entries(JSON.parse(body))'],
  own: ['{ [self]: memberList[self] }', 'Object.entries(body)'],
  restamped: [
    'Object.fromEntries(Object.keys(memberList).map((id) => [id, Date.now()]))',
    'Object.entries(body)',
  ],
  ids: ['Object.keys(memberList).map(Number)', 'body.map((id) => [id, Date.now()])'],
}

function script({ merge = 'newer', body = 'list', timeout = 4000, callsSeeds = true }): string {
  return `let memberList = {}, newest = {}, heard = {}
function take(id, value) { memberList[id] = newest[id] = value; heard[id] = Date.now() }
function onRound() {
  take(self, Date.now())
  for (const id in memberList) if (Date.now() - heard[id] > ${timeout}) delete memberList[id]
  const others = Object.keys(memberList).map(Number).filter((id) => id !== self)
  const peers = others.length === 0 || (${callsSeeds} && Math.random() < 0.1) ? seeds : others
  send(peers[Math.floor(Math.random() * peers.length)], 'gossip', ${BODIES[body][0]})
}
function onMessage(from, kind, body) {
  for (const [id, value] of ${BODIES[body][1]}) if (Number(id) !== self) ${MERGES[merge]}
}`
}

const STORIES = [
  ['compares-with-undefined', 'join', /^ignored: n0 read 30 messages .* n1\. \[150\] .* stays missing/],
  ['no-timeout', 'crash', /^kept: n1 has not dropped n5 .*\[45000\] n1 runs its last round/],
  ['overwrites', 'accuracy', /^set-back: .*n0.* n2\. \[2150\] A message from n5 turns 1750 into 0/],
  [
    'never-calls-seeds',
    'partition',
    /^never-told: Since 22 s, n1 .* from n3\. In that time, n1 .* reached n0 and n2\. n3 .* reached n4 and n5\. Nobody calls across/,
  ],
  [
    'zombie',
    'crash',
    /^taken-back: n0 dropped n5 and took it back 9 times.*\[23100\] A message from n3 puts n5 back in n0’s list with the value 19750\. That is no newer than the 19750 that n0 dropped, but no record of the drop keeps it out\.$/,
  ],
  ['bans', 'restart', /^ignored: n3 read 22 messages .* n0\. \[50350\]/],
  [
    'equal-refreshes',
    'crash',
    /^kept: n0 has not dropped n5 .* 84 messages repeated.* Line 17: 19750 >= 19750/,
  ],
  [
    'counter-restarts',
    'restart',
    /^never-told: n0 does not call n4\. .*\[70400\] A message from n4 has 2 for n4\. .* Line 32: .*2 <= 160 is true/,
  ],
  [
    'timeout-in-seconds',
    'join',
    /^never-told: n0 could have told n3 about n4\. .* n0 drops n4\. Line 10: 19750 - 19500 > 3 is true/,
  ],
  [
    'restamps-received',
    'crash',
    /^kept: .*\[20125\] .* has 19925 for n5, but n0 stores 20125\. Line 25: Date.now\(\) is 20125/,
  ],
]

test.each(someOf(STORIES, 1))('%s fails %s with its story', (name, labTest, expected) => {
  const failure = failureOf(submission(`stories/${name}`), labTest)
  expect(told(failure)).toMatch(expected)
  expectTrueToTrace(failure)
})

slowTest('a counter from before a crash is no news: it beats the restarted one', () => {
  const failure = failureOf(submission('stories/old-counter'), 'restart')
  expect(told(failure)).toMatch(
    /^old-value: .* n4’s old value from before the crash, 160, beats the 90 .* turns 90 into 160\. Line 30: 160 > 90 is true\.$/,
  )
  expectTrueToTrace(failure)
})

slowTest('an old counter that is never forgotten keeps the restarted one out', () => {
  const text = submission('stories/old-counter').replace('row.failed && age > 1500', 'false')
  const failure = failureOf(text, 'restart')
  expect(told(failure)).toMatch(
    /^old-value: .* 160, beats the \d+ .* entry stays 160\. Line 30: .*\d+ > 160 is false\.$/,
  )
  expectTrueToTrace(failure)
})

slowTest('a message that the partition stopped does not count as contact', () => {
  const failure = failureOf(script({ timeout: 2000, callsSeeds: 'Date.now() < 45000' }), 'partition')
  expect(told(failure)).toMatch(/^never-told: .* n1 .* reached n0 and n2\. n3 .* reached n4 and n5\. /)
  expectTrueToTrace(failure)
})

slowTest.each([
  [
    'a short timeout',
    { timeout: 500 },
    'accuracy',
    /^timed-out: .* had not changed for 0\.\d+ s.* drops n\d\. Line 5: /,
  ],
  [
    'an entry that is never updated',
    { merge: 'once' },
    'accuracy',
    /^ignored: .* kept the old value.* entry stays \d+/,
  ],
  ['a Map', { merge: 'banning', body: 'map' }, 'restart', /^ignored: .* has \d+ for n0/],
  [
    'a wrapped list',
    { merge: 'banning', body: 'wrapped' },
    'restart',
    /^ignored: .* A message from n0 has \d+ for n0\./,
  ],
  ['a list of ids', { body: 'ids', callsSeeds: false }, 'crash', /^kept: .* has changed \d+ times\. \[/],
  [
    'unread bodies',
    { body: 'text', callsSeeds: false },
    'partition',
    /^never-told: .* no message from n\d\. In that time/,
  ],
])('the story of %s says only what is known', (_, options, labTest, expected) => {
  const failure = failureOf(script(options), labTest)
  expect(told(failure)).toMatch(expected)
  expectTrueToTrace(failure)
})

test.each([
  ['mute', /^never-told: Since the start, n0 has read no message from n1\. .* n0 sent nothing/],
  ['unstamped', /^timed-out: n\d never sends a new value for itself/],
  ['backward', /^ignored: n1 read 1 message /],
  ['credulous', /^taken-back: n1 dropped n2, and then took it back/],
])('the task %s has a story too', (name, expected) => {
  const failure = taskFailure(name)
  expect(told(failure)).toMatch(expected)
  expectTrueToTrace(failure)
})

test('a failure that is about no entry has no story, but opens on the call that sent', () => {
  const { story, position, scenario, finding } = taskFailure('thrifty')
  const round = Math.floor(finding.tick / scenario.params.ticksPerRound)
  const acts = actsOf(traceOf(scenario, play(scenario, round + 1)), round)
  expect(story).toBeNull()
  expect(acts.find(({ after }) => after === position)).toMatchObject({
    node: finding.node,
    sent: [expect.anything()],
  })
})

/** Fills `memberList` once a round, from instances that it sends as records. */
const WITH_CLASS = `class Member {
  constructor(id, beat) { this.id = id; this.beat = beat; this.heard = Date.now() }
}
const members = []
let memberList = {}
const find = (id) => members.find((m) => m.id === id)
function onRound() {
  const now = Date.now()
  if (!find(self)) members.push(new Member(self, now))
  find(self).beat = find(self).heard = now
  const alive = members.filter((m) => m.id === self || now - m.heard <= 4000)
  memberList = {}
  for (const m of alive) memberList[m.id] = m.beat
  const pool = [...alive.map((m) => m.id), ...seeds].filter((id) => id !== self)
  const peer = pool[Math.floor(Math.random() * pool.length)]
  send(peer, 'gossip', { rows: alive.map((m) => ({ id: m.id, beat: m.beat })) })
}
function onMessage(from, kind, body) {
  const now = Date.now()
  if (kind !== 'gossip') return
  for (const row of body.rows) {
    const m = find(row.id)
    if (!m) members.push(new Member(row.id, row.beat))
    else if (row.beat > m.beat) {
      m.beat = row.beat
      m.heard = now
    }
  }
}`

slowTest.each([
  ['an equal value that counts as news', 'row.beat > m.beat', 'row.beat >= m.beat', 'crash', 24],
  ['a value that the receiver makes up', 'm.beat = row.beat', 'm.beat = now', 'crash', 25],
  ['a value that the sender makes up', 'beat: m.beat }', 'beat: now }', 'crash', 16],
  ['a timer that any message resets', 'm.heard = now\n    }', '}\n    if (m) m.heard = now', 'crash', 27],
  [
    'a timer that each round resets',
    'find(self).heard = now',
    'now\n  for (const m of members) m.heard = now',
    'crash',
    11,
  ],
  ['a value that the sender makes up, in a long statement', 'beat: m.beat }', '\nbeat: now }', 'crash', 16],
  ['a timeout that is too long', '4000', '400000', 'crash', 11],
  ['an age that is computed backwards', 'now - m.heard', 'm.heard - now', 'crash', 11],
  ['a timeout in seconds', '4000', '4', 'join', 11],
  ['a misspelt kind', "peer, 'gossip'", "peer, 'Gossip'", 'join', 20],
])('%s is blamed on its line', (_, sound, faulty, labTest, line) => {
  const failure = failureOf(WITH_CLASS.replace(sound, faulty), labTest)
  expect(failure.story.line?.line).toBe(line)
  expectTrueToTrace(failure)
})

slowTest.each([
  ['no timeout', 'now - m.heard <= 4000', 'true', 'crash', /has not dropped n5 .* before the check\.$/],
  ['no growing age', 'now - m.heard <= 4000', '(m.missed ?? 0) <= 6', 'crash', /the age of n5 does not grow/],
  [
    'no reply',
    "peer, 'gossip', { rows: alive.map((m) => ({ id: m.id, beat: m.beat })) }",
    "peer, 'pull'",
    'join',
    /n0 read 30 messages from n1, but never replied/,
  ],
  ['no heartbeat', 'find(self).beat = ', '', 'accuracy', /never sends a new value for itself/],
  [
    'no other members',
    'rows: alive',
    'rows: [find(self)]',
    'join',
    /lists n\d, but left it out .* The last named only n\d\./,
  ],
  ['no own entry', 'rows: alive', 'rows: alive.slice(1)', 'join', /n1 left itself out of 30 messages to n0/],
  [
    'no random peer',
    'Math.random() * pool.length',
    'pool.length - 1',
    'join',
    /lists n\d, but since the start it has sent only to n\d\./,
  ],
  [
    'no gossip in most rounds',
    '  send(',
    '  if (round() % 20 === 0) send(',
    'join',
    /sent \d messages and reached/,
  ],
  ['no reset of the timer', '      m.heard = now\n', '', 'accuracy', /did not restart the timeout/],
])(
  'with %s, the story says what did not happen and blames no line',
  (_, sound, faulty, labTest, expected) => {
    const failure = failureOf(WITH_CLASS.replace(sound, faulty), labTest)
    expect(told(failure)).toMatch(expected)
    expect(failure.story.line).toBeNull()
    expectTrueToTrace(failure)
  },
)

/** Stores every newer value in its own records, but never renews their time. */
const FORGETS_THE_TIME = submission('stories/forgets-the-time')

slowTest('a value that came just before the drop is not called ignored', () => {
  const failure = failureOf(FORGETS_THE_TIME, 'accuracy')
  const { moments } = describeStory(failure.story, failure.scenario.params, en)
  expect(told(failure)).toBe(
    'timed-out: n0 dropped n1 when the entry had not changed for 0.25 s. [5250] n0 drops n1.',
  )
  expect(moments.map(({ text }) => text)).toEqual(['n0 turns 16 into 18.', 'n0 drops n1.'])
  expect(failure.story).toMatchObject({ line: null, cause: null })
  expectTrueToTrace(failure)
})

slowTest.each([
  ['each round', FORGETS_THE_TIME],
  [
    'each second',
    FORGETS_THE_TIME.replace(/memberList = \{\}\n {2}for .*/, (copy) => `if (myBeat % 4 === 1) { ${copy} }`),
  ],
])('a script that copies its records %s is never said to keep an old value', (_, text) => {
  for (const seed of [1, 2, 3]) {
    const failure = failureOf(text, 'accuracy', seed)
    expect(failure.story).toMatchObject({ kind: 'timed-out', line: null, cause: null })
    expectTrueToTrace(failure)
  }
})

slowTest.each([
  ['accuracy', 5000, 28],
  ['accuracy', 600, 28],
  ['join', 5000, undefined],
])(
  'in %s, with a timeout of %i ms, records that ignore a value keep their story',
  (labTest, timeout, line) => {
    const text = FORGETS_THE_TIME.replace('!old || beat > old.beat', '!old').replace('5000', String(timeout))
    const failure = failureOf(text, labTest)
    expect(told(failure)).toMatch(/^ignored: .* kept the old value/)
    expect(failure.story.line?.line).toBe(line)
    expectTrueToTrace(failure)
  },
)

/** Drops members after 5 ms. */
const HANDSHAKE = submission('stories/handshake')
/** Never renews a record's timer. */
const RECORD_TABLE = submission('stories/record-table')
const RECORD_LIST = submission('stories/record-list')
const PARALLEL_LISTS = submission('stories/parallel-lists')
const PATIENT_HANDSHAKE = HANDSHAKE.replace('= 5;', '= 5000;')
const NUMERIC_STATUS = RECORD_TABLE.replaceAll("'up'", '0').replaceAll("'down'", '2')

slowTest.each([
  ['a test of the kind', HANDSHAKE, 'join'],
  ['a test for another kind', HANDSHAKE.replace('} else {', '} if (kind == BEAT) {'), 'join'],
  ['a copy after a timeout', RECORD_TABLE, 'join'],
  ['a copy that compares numbers', NUMERIC_STATUS, 'join'],
  ['a copy after a message', RECORD_TABLE.replace('FAIL_AFTER = 16', 'FAIL_AFTER = 1'), 'join'],
  ['a test of another member’s record', RECORD_LIST.replace('e.updated = ticks', ''), 'join'],
  [
    'a copy that stamps the time',
    RECORD_TABLE.replace('= 16', '= 1000').replace('] = table[name].beat', '] = Date.now()'),
    'crash',
  ],
  ['a copy from parallel lists', PARALLEL_LISTS.replace('failed[i] = false', ''), 'partition'],
  [
    'a write to parallel lists',
    PARALLEL_LISTS.replace('delete memberList[ids[i]]', 'delete memberList[i]'),
    'crash',
  ],
  [
    'a write to parallel lists in an object',
    PARALLEL_LISTS.replace('delete memberList[ids[i]]', 'delete memberList[i]')
      .replace(/(?<![.\w])(ids|counts|last_heard|failed)(?=[.[])/g, 'state.$1')
      .replace(
        /let ids = .*\[false\]/s,
        'let state = { ids: [self], counts: [0], last_heard: [0], failed: [false] }',
      ),
    'crash',
  ],
  [
    'a timeout beside parallel lists',
    PARALLEL_LISTS.replace('] > counts', '] >= counts').replace(
      'const peers',
      'refresh_view()\n  const peers',
    ),
    'crash',
  ],
  ['a timeout that has run out', submission('stories/never-deletes'), 'crash'],
])('%s is not blamed', (_, text, labTest) => {
  expect(failureOf(text, labTest).story.line).toBeNull()
})

slowTest.each([
  ['a reversed test of age', PATIENT_HANDSHAKE.replace('time < DROP', 'time > DROP'), 'join', 40],
  ['a long timeout', HANDSHAKE.replace('= 5;', '= 500000;'), 'crash', 51],
  ['a reversed merge', RECORD_TABLE.replace('beat > table', 'beat < table'), 'join', 38],
  ['a reversed test of status', RECORD_TABLE.replace("== 'down'", "!= 'down'"), 'join', 36],
  ['a refusal by rank', submission('no-refutation'), 'join', 26],
])('in a script with its own records, %s keeps its line', (_, text, labTest, line) => {
  expect(failureOf(text, labTest).story.line?.line).toBe(line)
})

slowTest.each([
  ['deletes the wrong key', PATIENT_HANDSHAKE.replace('memberList[entries[i].id]', 'memberList[i]')],
  ['compares only a status', NUMERIC_STATUS.replace('  check_failures()\n', '')],
])('nothing is said of the timeout of a script that %s', (_, text) => {
  const story = told(failureOf(text, 'crash'))
  expect(story).toMatch(/has not dropped n5/)
  expect(story).not.toMatch(/timeout|line/i)
})

slowTest('a drop without a comparison keeps its line if nothing is copied', () => {
  const text = SKELETON_SCRIPT.replace(/\/\/ TODO.*/, MERGE_LINE).replace(
    '  Gossip()',
    '  for (const id in memberList) if (Date.now() - memberList[id]) delete memberList[id]\n  Gossip()',
  )
  expect(failureOf(text, 'join').story.line?.line).toBe(8)
})

/** Answers each push, and remembers the last value of each member that it has dropped. */
const PUSH_PULL = `const memberList = {}, heard = {}, dropped = {}
function entries() {
  return Object.keys(memberList).map((id) => [Number(id), memberList[id]])
}
function onRound() {
  memberList[self] = heard[self] = Date.now()
  for (const id in memberList) {
    if (Date.now() - heard[id] <= 4000) continue
    dropped[id] = memberList[id]
    delete memberList[id]
  }
  const peers = [...Object.keys(memberList).map(Number), ...seeds].filter((id) => id !== self)
  if (peers.length > 0) send(peers[Math.floor(Math.random() * peers.length)], 'push', entries())
}
function onMessage(from, kind, body) {
  for (let i = 0; i < body.length; i++) {
    const [id, value] = body[i]
    if (id in dropped && value <= dropped[id]) continue
    if (id === self || (id in memberList && value <= memberList[id])) continue
    heard[id] = Date.now()
    memberList[id] = value
  }
  if (kind === 'push') send(from, 'reply', entries())
}`

slowTest.each([
  ['no record of a drop', 'dropped[id] = memberList[id]', '', 'taken-back', undefined],
  ['a record that lets an equal value pass', '<= dropped', '< dropped', 'taken-back', 18],
  ['a reply with the time of its own call', 'id), memberList[id]]', 'id), Date.now()]', 'kept', 3],
  ['a message with the times of arrival', 'id), memberList[id]]', 'id), heard[id]]', 'kept', 3],
  [
    'an entry that takes the time of arrival',
    'memberList[id] = value',
    'memberList[id] = Date.now()',
    'kept',
    21,
  ],
])('with %s, no correct line is blamed', (_, sound, faulty, kind, line) => {
  const failure = failureOf(PUSH_PULL.replace(sound, faulty), 'crash')
  expect([failure.story.kind, failure.story.cause, failure.story.line?.line]).toEqual([kind, null, line])
  expectTrueToTrace(failure)
})

slowTest.each([
  ['restart', 'T_CLEANUP = 64'],
  ['crash', 'T_CLEANUP = 32'],
])('in %s, an old value is followed to the node that sent it after a drop', (labTest, cleanup) => {
  const failure = failureOf(submission('stories/sends-dropped').replace('T_CLEANUP = 64', cleanup), labTest)
  expect(told(failure)).toMatch(
    /n\d had dropped n\d, but still sent its entry\. So the old value \d+ came back/,
  )
  for (const { position } of failure.story.moments)
    expect(failureViewAt(failure, position).step.step).toBeGreaterThan(MAX_STEPS)
  expectTrueToTrace(failure)
})

slowTest(
  'a round that restarts each timer on the monotonic clock is blamed, whatever the wall clock says',
  () => {
    const text = PUSH_PULL.replace(
      'if (Date.now() - heard',
      'heard[id] = Date.now()\n    if (Date.now() - heard',
    ).replaceAll('Date.now()', 'performance.now()')
    expect(failureOf(text, 'clocks').story).toMatchObject({ kind: 'kept', line: { line: 8 } })
  },
)

slowTest('a number that never changes is no cause if its messages renew the entry', () => {
  const text = `const memberList = {}
function onRound() {
  memberList[self] = Date.now()
  for (const id in memberList) if (Date.now() - memberList[id] > 3) delete memberList[id]
  for (let id = 0; id < nodes; id++) if (id !== self) send(id, 'beat', [{ id: self, generation: 1 }])
}
function onMessage(from) { memberList[from] = Date.now() }`
  expect(failureOf(text, 'join').story).toMatchObject({ kind: 'timed-out', cause: null, line: { line: 4 } })
})

/** Cases whose stories lead to another node, so that even a small sample has some. */
const HOPS = [
  [{ merge: 'newer', body: 'list', timeout: 3, callsSeeds: true }, 'join', 1],
  [{ merge: 'newer', body: 'own', timeout: 4000, callsSeeds: true }, 'join', 3],
]

slowTest('every moment of a story happened in the trace', async () => {
  const options = fc.record({
    merge: fc.constantFrom(...Object.keys(MERGES)),
    body: fc.constantFrom(...Object.keys(BODIES)),
    timeout: fc.constantFrom(400, 1000, 2000, 4000, 1e6),
    callsSeeds: fc.boolean(),
  })
  const tests = fc.constantFrom('join', 'accuracy', 'crashes', 'loss', 'restart', 'partition', 'clocks')
  await fc.assert(
    fc.property(options, tests, fc.integer({ min: 1, max: 999 }), (chosen, name, seed) => {
      const failure = failureOf(script(chosen), name, seed)
      fc.pre(failure !== undefined)
      expectTrueToTrace(failure)
      if (HOPS.some(([hop]) => hop === chosen)) expect(failure.story.cause).not.toBeNull()
    }),
    { numRuns: HOPS.length + slowShare(100), examples: HOPS },
  )
})

/** A script's own expression may well be `undefined`. */
function wordsOf({ summary, moments }: StoryText): string {
  return [summary, ...moments.map(({ text }) => text.replace(/(Line \d+:|第 \d+ 行：).*/, ''))].join(' ')
}

/** Checks a story against a run of its own, through the frames that the page draws. */
function expectTrueToTrace({ scenario, story, finding, position }: FailingCase): void {
  const { node, member, moments } = story
  const rounds = Math.floor(finding.tick / scenario.params.ticksPerRound) + 1
  const trace = traceOf(scenario, play(scenario, rounds))
  const acts = Array.from({ length: rounds }, (_, round) => actsOf(trace, round))
    .flat()
    .filter(({ tick }) => tick <= finding.tick)
  const entryAt = (at: number, observer: number, about: number) => {
    const { beliefs, stamps } = frameAt(trace, at)
    const index = observer * scenario.nodes + about
    return { isListed: [LIVE, SUSPECT].includes(beliefs[index]), value: stamps[index] }
  }
  const own = acts.filter((act) => act.node === node && act.kind !== 'drop')
  const laterChanges = (at: number) =>
    own
      .filter(({ after }) => after > at)
      .flatMap(({ changes, after }) =>
        changes.filter((one) => one.member === member).map((one) => ({ ...one, at: after })),
      )

  expect(position).toBe(moments[story.deciding].position)
  expect(moments.map(({ tick }) => tick)).toEqual(moments.map(({ tick }) => tick).sort((a, b) => a - b))
  for (const moment of moments) {
    const { kind, tick } = moment
    if (kind === 'split' || kind === 'healed') {
      const [{ at, forTicks }] = scenario.actions.filter((action) => action.kind === 'partition')
      expect(tick).toBe(kind === 'split' ? at : at + forTicks)
      continue
    }
    const act = acts.find(({ after }) => after === moment.position)
    const isMembers = kind === 'killed' || kind === 'restarted'
    expect(act).toMatchObject({
      tick,
      node: isMembers ? moment.member : moment.node,
      from: moment.from ?? -1,
    })
    if (isMembers || kind === 'node-restarted') {
      expect(act.kind).toBe(kind === 'killed' ? 'down' : 'up')
      continue
    }
    const [before, after] = [act.before, act.after].map((at) => entryAt(at, moment.node, moment.member))
    if (before.isListed) expect(moment.before).toBe(before.value)
    if (after.isListed) expect(moment.after).toBe(after.value)
    if (kind === 'sent') {
      const fates = acts.filter((one) => one.from === act.node && act.sent.includes(one.seq))
      expect(act.sent).not.toEqual([])
      if (fates.length === act.sent.length) expect(fates.map((one) => one.node)).toContain(moment.to)
    } else if (moment.offered !== null) {
      const sending = acts.find((one) => one.node === act.from && one.sent.includes(act.seq))
      const held = [sending.before, sending.after].map((at) => entryAt(at, act.from, moment.member).value)
      expect(held).toContain(moment.offered)
    }
    const listing = [before.isListed, after.isListed]
    if (kind === 'dropped') expect(listing).toEqual([true, false])
    if (kind === 'put-back') expect(listing).toEqual([false, true])
    if (kind === 'changed') expect(after).not.toEqual(before)
    if (kind === 'restamped') expect(after.value).toBeGreaterThan(moment.offered)
    if (kind === 'not-listed') expect(after.isListed).toBe(false)
    if (kind === 'repeated') expect([moment.offered, after]).toEqual([before.value, before])
    if (kind === 'ignored') expect(after.isListed ? after : before.isListed).toEqual(after.isListed && before)
    if (kind === 'last-sent') expect(own.findLast(({ sent }) => sent.length > 0)).toBe(act)
    if (kind === 'last-round') expect(own.findLast((one) => one.kind === 'wake')).toBe(act)
  }

  const death = moments.find(({ kind }) => kind === 'killed')?.position
  const drops = () => laterChanges(death).filter(({ from }) => from === LIVE)
  if (story.kind === 'kept') expect(drops()).toEqual([])
  if (story.kind === 'taken-back')
    expect(laterChanges(drops()[0].at).filter(({ to }) => to === LIVE)).toHaveLength(story.times)
  if (story.kind === 'set-back') expect(moments[0].after).toBeLessThan(moments[0].before)
  if (story.kind === 'timed-out' && !story.cause)
    expect(moments.at(-1).tick - moments[0].tick).toBe(story.silentTicks)
  if (story.kind === 'never-told') {
    expect(own.filter(({ from, tick }) => from === member && tick > story.sinceTick)).toEqual([])
    expect(story.ofMember.reached).not.toContain(node)
    const read = acts.filter(({ kind, tick }) => kind === 'deliver' && tick >= story.sinceTick)
    for (const receiver of story.ofNode.reached)
      expect(read.some((act) => act.from === node && act.node === receiver)).toBe(true)
  }
  const { cause } = story
  if (cause) {
    const deciding = moments[story.deciding]
    const callsNode = acts.filter(
      (act) => act.kind === 'deliver' && act.from === cause.node && act.node === node,
    )
    if (cause.kind !== 'sent-dropped') expect(cause.node).not.toBe(node)
    expect([node, member]).toContain(cause.member)
    expect(deciding).toMatchObject({ node: cause.node, member: cause.member })
    const { isListed } = entryAt(deciding.position, cause.node, cause.member)
    if (['left-out', 'never-called', 'same-value', 'sent-dropped'].includes(cause.kind))
      expect(story.line).toBeNull()
    else expect(story.line).not.toBeNull()
    if (cause.kind === 'timed-out' || cause.kind === 'sent-dropped') expect(isListed).toBe(false)
    if (cause.kind === 'left-out') expect(callsNode.length).toBeGreaterThanOrEqual(cause.messages)
    if (cause.kind === 'never-called') expect(isListed).toBe(true)
    // It does not call the node, though a message that was on its way may still arrive.
    if (cause.member === node && cause.kind !== 'sent-dropped') {
      const since = cause.kind === 'never-called' ? cause.sinceTick : deciding.tick
      expect(callsNode.filter(({ tick }) => tick > since + 2 * scenario.params.ticksPerRound)).toEqual([])
    }
  }
  if (story.line) expect(scenario.code.text.split('\n')[story.line.line - 1]).toMatch(/\S/)
  for (const t of [en, zh])
    expect(wordsOf(describeStory(story, scenario.params, t))).not.toMatch(
      /null|undefined|Infinity|NaN|n\d+\s\d/,
    )
}
