import fc from 'fast-check'
import { expect, test, vi } from 'vitest'
import type { FailingCase } from '../../../src/experiments/grading/failing-case.ts'
import { gradeScript } from '../../../src/experiments/grading/grade.ts'
import type { LabTest } from '../../../src/experiments/grading/test-names.ts'
import { describeStory } from '../../../src/formats/describe-story.ts'
import { plantBug, TASKS } from '../../../src/lessons/tasks.ts'
import { en } from '../../../src/locales/en.ts'
import { zh } from '../../../src/locales/zh.ts'
import { LIVE, SUSPECT } from '../../../src/sim/core/members/belief.ts'
import { TIMESTAMPS } from '../../../src/sim/script/listings/timestamps.ts'
import { frameAt } from '../../../src/sim/trace/derived.ts'
import { actsOf } from '../../../src/sim/trace/queries/acts.ts'
import { slowTest, TIMEOUT_MS } from '../../support/cases.ts'
import { play, scenarioOf, traceOf } from '../../support/play.ts'
import { slowShare } from '../../support/sample.ts'
import { submission } from './submissions.ts'

vi.setConfig({ testTimeout: 4 * TIMEOUT_MS })

function failureOf(text: string, name: LabTest, seed = 1): FailingCase | undefined {
  const scenario = scenarioOf({ protocol: 'own', code: { text, declares: {} } })
  return gradeScript({ scenario, tests: [name], seed }).tests[0].failure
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
  banning: 'if (newest[id] === undefined || value > memberList[id]) take(id, value)',
}

const BODIES = {
  list: ['memberList', 'Object.entries(body)'],
  map: ['new Map(Object.entries(memberList))', 'body'],
  wrapped: ['{ list: memberList }', 'Object.entries(body.list)'],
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

test.each([
  ['compares-with-undefined', 'join', /^ignored: n0 read 30 messages .* n1\. \[150\] .* stays missing/],
  ['no-timeout', 'crash', /^kept: n1 has not dropped n5 .*\[45000\] n1 runs its last round/],
  ['overwrites', 'accuracy', /^set-back: .*n0.* n2\. \[2150\] A message from n5 turns 1750 into 0/],
  [
    'never-calls-seeds',
    'partition',
    /^never-told: Since 22 s, n1 .* from n3\. No other .* In that time, n1 reached n0 and n2\. n3 reached n4 and n5/,
  ],
  [
    'zombie',
    'crash',
    /^taken-back: n0 dropped n5 and took it back 9 times.*\[23100\] A message from n3 puts n5 back with the value 19750/,
  ],
  ['bans', 'restart', /^ignored: n3 read 22 messages .* n0\. \[50350\]/],
  ['equal-refreshes', 'crash', /^kept: n0 has not dropped n5 .* 84 messages repeated.*\[45000\]/],
])('%s fails %s with its story', (name, labTest, expected) => {
  const failure = failureOf(submission(`stories/${name}`), labTest)
  expect(told(failure)).toMatch(expected)
  expectTrueToTrace(failure)
})

test('a message that the partition stopped does not count as contact', () => {
  const failure = failureOf(script({ timeout: 2000, callsSeeds: 'Date.now() < 45000' }), 'partition')
  expect(told(failure)).toMatch(/^never-told: .* n1 reached n0 and n2\. n3 reached n4 and n5\. /)
  expectTrueToTrace(failure)
})

slowTest.each([
  [
    'a short timeout',
    { timeout: 500 },
    'accuracy',
    /^timed-out: .* 0\.\d+ s after the entry last changed.* drops n\d\.$/,
  ],
  [
    'an entry that is never updated',
    { merge: 'once' },
    'accuracy',
    /^ignored: .* kept the old value.* The entry stays \d+/,
  ],
  ['a Map', { merge: 'banning', body: 'map' }, 'restart', /^ignored: .* has \d+ for n0/],
  [
    'a wrapped list',
    { merge: 'banning', body: 'wrapped' },
    'restart',
    /^ignored: .* A message from n0 arrives\./,
  ],
  ['a list of ids', { body: 'ids', callsSeeds: false }, 'crash', /^kept: .* has changed \d+ times\. \[/],
  [
    'unread bodies',
    { body: 'wrapped', callsSeeds: false },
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
  ['unstamped', /^timed-out: .* 16 messages repeated its value/],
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

test('every moment of a story happened in the trace', () => {
  const options = fc.record({
    merge: fc.constantFrom(...Object.keys(MERGES)),
    body: fc.constantFrom(...Object.keys(BODIES)),
    timeout: fc.constantFrom(400, 1000, 2000, 4000, 1e6),
    callsSeeds: fc.boolean(),
  })
  const tests = fc.constantFrom('join', 'accuracy', 'crashes', 'loss', 'restart', 'partition', 'clocks')
  fc.assert(
    fc.property(options, tests, fc.integer({ min: 1, max: 999 }), (chosen, name, seed) => {
      const failure = failureOf(script(chosen), name, seed)
      fc.pre(failure !== undefined)
      expectTrueToTrace(failure)
    }),
    { numRuns: slowShare(100) },
  )
})

/** Checks a story against a run of its own, through the frames that the page draws. */
function expectTrueToTrace({ scenario, story, finding, position }: FailingCase): void {
  const { node, member, moments } = story
  const rounds = Math.floor(finding.tick / scenario.params.ticksPerRound) + 1
  const trace = traceOf(scenario, play(scenario, rounds))
  const acts = Array.from({ length: rounds }, (_, round) => actsOf(trace, round))
    .flat()
    .filter(({ tick }) => tick <= finding.tick)
  const entryAt = (at: number, observer = node) => {
    const { beliefs, stamps } = frameAt(trace, at)
    const index = observer * scenario.nodes + member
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
    expect(act).toMatchObject({ tick, node: isMembers ? member : node, from: moment.from ?? -1 })
    if (isMembers || kind === 'node-restarted') {
      expect(act.kind).toBe(kind === 'killed' ? 'down' : 'up')
      continue
    }
    const [before, after] = [entryAt(act.before), entryAt(act.after)]
    if (before.isListed) expect(moment.before).toBe(before.value)
    if (after.isListed) expect(moment.after).toBe(after.value)
    if (moment.offered !== null) {
      const sending = acts.find((one) => one.node === act.from && one.sent.includes(act.seq))
      const held = [sending.before, sending.after].map((at) => entryAt(at, act.from).value)
      expect(held).toContain(moment.offered)
    }
    const listing = [before.isListed, after.isListed]
    if (kind === 'dropped') expect(listing).toEqual([true, false])
    if (kind === 'put-back') expect(listing).toEqual([false, true])
    if (kind === 'changed') expect(after).not.toEqual(before)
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
  if (story.kind === 'timed-out') expect(moments.at(-1).tick - moments[0].tick).toBe(story.silentTicks)
  if (story.kind === 'never-told') {
    expect(own.filter(({ from, tick }) => from === member && tick > story.sinceTick)).toEqual([])
    expect(story.memberReached ?? []).not.toContain(node)
    const read = acts.filter(({ kind, tick }) => kind === 'deliver' && tick >= story.sinceTick)
    for (const receiver of story.nodeReached ?? [])
      expect(read.some((act) => act.from === node && act.node === receiver)).toBe(true)
  }
  for (const t of [en, zh])
    expect(JSON.stringify(describeStory(story, scenario.params, t))).not.toMatch(
      /null|undefined|Infinity|NaN/,
    )
}
