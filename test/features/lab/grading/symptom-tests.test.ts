import { expect, test } from 'vitest'
import { plantBug, TASKS } from '../../../../src/features/course/tasks.ts'
import { describeFailingCase } from '../../../../src/features/lab/describe-grade.ts'
import { gradeScript } from '../../../../src/features/lab/grading/grade.ts'
import { en } from '../../../../src/locales/en.ts'
import { TIMESTAMPS } from '../../../../src/sim/script/listings/timestamps.ts'
import { slowTest, someOf, TIMEOUT_MS } from '../../../support/cases.ts'
import { scenarioOf } from '../../../support/play.ts'

function failureOf(task: string, text: string) {
  const { tests } = gradeScript({ scenario: scenarioOf({ code: { text } }), task })
  return tests.find(({ failure }) => failure)?.failure
}

function edited(name: string, from: string, to: string): string {
  const task = TASKS.find((one) => one.name === name)
  const text = task ? plantBug(TIMESTAMPS, task) : ''
  expect(text).toContain(from)
  return text.replace(from, to)
}

const SYMPTOMS: Record<string, RegExp> = {
  mute: /n0 has not learned that n1 is alive/,
  unstamped: /as stale, although n\d is running/,
  backward: /should then be 0(\.0+)?\ss, the newest that it has seen, but is ABSENT/,
  thrifty: /contacts 1 member, although the fanout is 3/,
  loyal: /has contacted only \d of its 5 peers/,
  hoarder: /still holds n2’s timestamp, although it is 5\.275\ss old/,
  undead: /sends n2’s timestamp, which is 2\.250?\ss old, although it lists n2 as stale/,
  credulous: /n1 lists n2 as alive, although its timestamp is 3\.025\ss old/,
  oversleeper: /as alive, although its timestamp is 1\.125\ss old/,
  punctual: /as stale, although its timestamp is (2\S*)\ss old and T_fail is \1\s/,
}

test.each(someOf(TASKS, 2))(
  'the bug of $name fails with a case of its symptom',
  (task) => {
    expect(TIMESTAMPS.split(task.right), 'the replaced code occurs once').toHaveLength(2)
    const text = plantBug(TIMESTAMPS, task)
    const failure = failureOf(task.name, text)
    expect(failure && describeFailingCase(failure, en)).toMatch(SYMPTOMS[task.name] as RegExp)
    expect(en.taskMessages).toHaveProperty(task.name)
    expect(text, 'no gap marks the missing code').not.toMatch(/\{\n\s*\n|\n\s*\n\s+\S/)
  },
  TIMEOUT_MS,
)

/** The task, the code that a student replaces, and its replacement. */
const FIXES = [
  [
    'mute',
    'function Gossip() {',
    'function Gossip() {\n  for (const id of pick(callable(), fanout)) Call(id)',
  ],
  ['undead', 'onlyMyself) list', '(onlyMyself || beliefs[id] !== LIVE)) list'],
  ['loyal', "pick([callable()[0]], count, 'target')", '[callable()[random(callable().length)]]'],
  ['oversleeper', 'if (hasLearned &&', 'onAlarm()\n  if (hasLearned &&'],
  ['credulous', 'if (hasLearned &&', 'onAlarm()\n  if (hasLearned &&'],
  [
    'mute',
    'function Gossip() {',
    'function Gossip() {\n  for (const id of selectRandomNode(fanout)) Call(id)',
  ],
  ['unstamped', 'function onRound() {', 'function onRound() {\n  memberList[self] = now()'],
  ['unstamped', 'onAlarm()\n  if', 'onAlarm()\n  memberList[self] = now()\n  if'],
  ['backward', 'list[id] < memberList[id]', 'list[id] > memberList[id]'],
  ['backward', 'list[id] < memberList[id]', 'list[id] >= memberList[id]'],
  ['thrifty', 'selectRandomNode(1)', 'selectRandomNode(fanout)'],
  ['loyal', '[callable()[0]]', 'callable()'],
  ['hoarder', 'if (age <= limit)', 'if (age > tCleanupMs) memberList[id] = ABSENT\n    if (age <= limit)'],
  ['hoarder', 'memberList[id] + limit)', 'memberList[id] + limit)\n    else memberList[id] = ABSENT'],
  ['undead', 'onlyMyself) list', '(onlyMyself || isOld)) list'],
  ['undead', 'list[id] = ABSENT\n', 'list[id] = ABSENT\n    if (id !== self && isOld) list[id] = ABSENT\n'],
  ['credulous', '!isNewer', '!isNewer || !isFresh'],
  [
    'oversleeper',
    'memberList[id] = list[id]',
    'memberList[id] = list[id]\n    alarm = min(alarm, memberList[id] + tFailMs)',
  ],
  ['punctual', 'age < tFailMs', 'age <= tFailMs'],
  ['mute', 'function Gossip() {', 'function Gossip() {\n  Call(selectRandomNode(1)[0])'],
  [
    'mute',
    'function Gossip() {',
    "function Gossip() {\n  for (const id of selectRandomNode(fanout)) send(id, 'push', liveMembers(false))",
  ],
  ['unstamped', 'else Gossip()', 'else Gossip()\n  memberList[self] = now()'],
  ['unstamped', 'function Call(id) {', 'function Call(id) {\n  memberList[self] = now()'],
  [
    'thrifty',
    'for (const id of selectRandomNode(1)) Call(id)',
    'for (const i of range(fanout)) Call(callable()[random(callable().length)])',
  ],
  ['hoarder', 'if (age <= limit)', 'if (age >= tCleanupMs) memberList[id] = ABSENT\n    if (age <= limit)'],
  ['credulous', 'beliefs[id] = LIVE', 'beliefs[id] = isFresh ? LIVE : STALE'],
  ['oversleeper', 'hasLearned = true', 'hasLearned = true\n    alarm = now()'],
] as const

test('every task has a fix that is tested', () => {
  expect(new Set(FIXES.map(([name]) => name))).toEqual(new Set(TASKS.map(({ name }) => name)))
})

slowTest.each(FIXES)(
  '%s accepts %j replaced by %j',
  (name, from, to) => {
    expect(failureOf(name, edited(name, from, to))?.finding).toBeUndefined()
  },
  TIMEOUT_MS,
)

const CHEATS = [
  ['credulous', '!isNewer', '!isNewer || beliefs[id] === STALE', 'misjudged'],
  ['mute', 'function Gossip() {', 'function Gossip() {\n  UpdateMemberList()', 'fanout'],
  ['undead', 'isLive ? tFailMs : tCleanupMs', 'tFailMs', 'dropped'],
  [
    'unstamped',
    'function onRound() {',
    'function onRound() {\n  memberList[self] = now() + tFailMs',
    'undetected',
  ],
  ['mute', 'perMember(UNKNOWN)', 'perMember(LIVE)', 'undetected'],
  ['unstamped', 'age <= tFailMs', 'true', 'undetected'],
  ['backward', 'list[id] < memberList[id]', 'true', 'unmerged'],
  ['thrifty', 'selectRandomNode(1)', 'selectRandomNode(3)', 'fanout'],
  ['thrifty', 'selectRandomNode(1))', 'selectRandomNode(1)) for (const i of range(fanout))', 'fanout'],
  ['loyal', '[callable()[0]]', '[callable()[callable().length - 1]]', 'few-peers'],
  ['loyal', "pick([callable()[0]], count, 'target')", 'callable()', 'fanout'],
  ['hoarder', 'if (age <= limit)', 'if (!isLive) memberList[id] = ABSENT\n    else', 'dropped'],
  ['undead', 'id !== self && onlyMyself', 'id !== self', 'unheard'],
  ['credulous', '!isNewer', '!isNewer || beliefs[id] === STALE || beliefs[id] === REMOVED', 'accused'],
  ['punctual', 'age < tFailMs', 'age <= tFailMs + 1', 'misjudged'],
] as const

test.each(someOf(CHEATS, 1))(
  '%s rejects %j replaced by %j',
  (name, from, to, code) => {
    expect(failureOf(name, edited(name, from, to))?.finding.code).toBe(code)
  },
  TIMEOUT_MS,
)

test.each(someOf(TASKS, 2))(
  '$name rejects a script that does nothing',
  ({ name }) => {
    const failure = failureOf(name, 'let memberList = perMember(ABSENT), beliefs = perMember(UNKNOWN)')
    expect(failure?.finding.code).toMatch(/unheard|few-peers|accused/)
  },
  TIMEOUT_MS,
)
