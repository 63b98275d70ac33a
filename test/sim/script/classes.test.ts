/** Instances in a running cluster: in messages, restarts and the stepper. */
import { expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { timestamps } from '../../../src/sim/protocols/timestamps.ts'
import { compileProtocol } from '../../../src/sim/script/compile-protocol.ts'
import { replayCall } from '../../../src/sim/script/replay-call.ts'
import { formatAsCode } from '../../../src/views/code/editor/step/format-value.ts'
import { slowTest } from '../../support/cases.ts'
import { isolatedNode } from '../../support/isolated-node.ts'

const MEMBER = `let memberList = {}
class Member {
  static count = 0
  #beat = 0
  constructor(id) {
    this.id = id
    Member.count++
  }
  beat() {
    return ++this.#beat
  }
}
class Empty {}
let me = new Member(self)
`

const nodeOf = (text: string) => isolatedNode(compileProtocol(text, timestamps), { nodes: 3, clockMs: 500 })

test('an instance is sent as a plain object of the same size', () => {
  const node = nodeOf(
    `${MEMBER}function onRound() { send(1, 'push', [me]); send(1, 'push', [{ id: self }]) }`,
  )
  const [instance, plain] = node.tick()
  expect(instance).toStrictEqual(plain)
})

test('each node has its own static fields', () => {
  const protocol = compileProtocol(
    `${MEMBER}function onRound() { send(1, 'push', Member.count) }`,
    timestamps,
  )
  const nodes = [isolatedNode(protocol, { nodes: 3 }), isolatedNode(protocol, { nodes: 3 })]
  expect(nodes.map((node) => node.tick()[0]?.body)).toEqual([1, 1])
})

test.each([
  ['function resume() {}', 1],
  ['function resume(last) { me = last.me }', 1],
  ['function resume(last) { new Member(0); me = last.me }', 2],
])('an instance survives a restart with %s', (resume, count) => {
  const text = `${MEMBER}${resume}\nfunction onRound() { send(1, 'push', [me.beat(), me instanceof Member, me.constructor.count]) }`
  const node = nodeOf(text)
  node.tick()
  const protocol = compileProtocol(text, timestamps)
  const state = protocol.resume?.(structuredClone(node.state), node.env)
  const sent = state && protocol.onTick(state, { ...node.env, tick: state.roundTick })
  expect(sent?.[0]?.body).toEqual([2, true, count])
})

test('the stepper enters constructors and methods, and shows instances by their class', () => {
  const text = `${MEMBER}const handlers = { onRound }
function onRound() {
  me.peer = new Member(2)
  me.peer.peer = me
  me.beat()
}`
  const { state, env } = nodeOf(text)
  const { steps, globals } = structuredClone(
    replayCall(text, timestamps, { does: 'tick' }, structuredClone(state), env),
  )
  expect(steps.map(({ line, routine, caller }) => `${line} ${routine} ${caller}`)).toEqual([
    '17 onRound -1',
    '4 Member 0',
    '6 Member 0',
    '7 Member 0',
    '17 onRound -1',
    '18 onRound -1',
    '19 onRound -1',
    '10 Member.beat 6',
    '19 onRound -1',
  ])
  expect(steps.flatMap(({ changes }) => changes.map(({ path }) => path))).toEqual([
    'Member.count',
    'me.peer',
    'me.peer.peer',
    'me.#beat',
  ])
  expect(steps[7]?.locals.map(({ name }) => name)).toEqual(['this'])
  expect(globals.map(({ name, value }) => `${name} = ${formatAsCode(value, name, en)}`)).toEqual([
    'memberList = {}',
    'Member = class { count: 2 }',
    'me = Member { #beat: 1, id: 0, peer: Member { #beat: 0, id: 2, peer: Member { … } } }',
    'handlers = { onRound: function }',
  ])
})

test('printing shows an instance’s class, a failed assertion, and the start of a long line', () => {
  const text = `${MEMBER}function onRound() {
    console.log(me, Member)
    console.assert(true, 'no')
    console.assert(false, 'id', self)
    let line = 'table '
    for (const part of range(20)) line += JSON.stringify(range(500))
    console.log(line)
  }`
  const { state, env } = nodeOf(text)
  const { steps, diagnostic } = replayCall(text, timestamps, { does: 'tick' }, state, env)
  expect(diagnostic).toBeNull()
  expect(steps.flatMap(({ logged }) => logged)).toEqual([
    'Member {id: 0} class Member',
    'Assertion failed: id 0',
    expect.stringMatching(/^table \[0,1,.{489}…$/),
  ])
})

test.each(['new Date().getTime()', 'new Date().valueOf()', '+new Date()', 'Number(new Date())'])(
  '%s is the node’s clock',
  (time) => {
    const node = nodeOf(`let memberList = {}\nfunction onRound() { send(1, 'push', [${time}, Date.now()]) }`)
    expect(node.tick()[0]?.body).toEqual([500, 500])
  },
)

test('performance.now() is the monotonic clock, which setting the node’s clock does not move', () => {
  const text = `let memberList = {}\nfunction onRound() { send(1, 'push', [performance.now(), Date.now()]) }`
  const { state, env } = nodeOf(text)
  const later = { ...env, tick: state.roundTick, monotonicMs: 70, clockMs: 9000 }
  expect(compileProtocol(text, timestamps).onTick(state, later)[0]?.body).toEqual([70, 9000])
})

const SUBCLASSES = `${MEMBER}class Peer extends Member {
  heard = 0
  constructor(id) {
    super(id)
  }
  beat() {
    return super.beat() * 10
  }
}
class Timeout extends Error { name = 'Timeout' }
`

test('an instance of a subclass survives a restart', () => {
  const text = `${SUBCLASSES}me = new Peer(1)
    function resume(last) { me = last.me }
    function onRound() { send(1, 'push', [me.beat(), me instanceof Peer, me instanceof Member]) }`
  const node = nodeOf(text)
  node.tick()
  const protocol = compileProtocol(text, timestamps)
  const state = protocol.resume?.(structuredClone(node.state), node.env)
  const sent = state && protocol.onTick(state, { ...node.env, tick: state.roundTick })
  expect(sent?.[0]?.body).toEqual([20, true, true])
})

test('the stepper follows super, and shows no variable that the script does not have', () => {
  const text = `${SUBCLASSES}function onRound() { new Peer(2).beat() }`
  const { state, env } = nodeOf(text)
  const { steps } = replayCall(text, timestamps, { does: 'tick' }, state, env)
  expect(steps.map(({ line }) => line)).toEqual([25, 18, 4, 6, 7, 16, 18, 25, 21, 10, 21, 25])
  expect(steps[1]?.locals.map(({ name }) => name)).toEqual(['id'])
  expect(steps[6]?.locals.map(({ name }) => name)).toEqual(['this', 'id'])
})

test('an error is printed, shown and sent with only its fields', () => {
  const text = `${SUBCLASSES}const plain = new Error('a'), own = new Timeout('b')
    function onRound() {
      plain.name = 'Late'
      own.id = 1
      console.log(plain, own)
      send(1, 'push', [plain, own])
      send(1, 'push', [{ name: 'Late', message: 'a' }, { name: 'Timeout', message: 'b', id: 1 }])
    }`
  const { state, env } = nodeOf(text)
  const { steps, globals } = replayCall(text, timestamps, { does: 'tick' }, state, env)
  expect(steps.flatMap(({ logged }) => logged)).toEqual([
    "{name: 'Late', message: 'a'} Timeout {name: 'Timeout', message: 'b', id: 1}",
  ])
  expect(steps.flatMap(({ changes }) => changes.map(({ path }) => path))).toEqual(['plain.name', 'own.id'])
  expect(globals.slice(-2).map(({ value }) => formatAsCode(value, '', en))).toEqual([
    "{ name: 'Late', message: 'a' }",
    "Timeout { name: 'Timeout', message: 'b', id: 1 }",
  ])
  const [errors, objects] = steps.flatMap(({ sent }) => sent)
  expect(errors).toStrictEqual(objects)
})

const sentBy = (lines: string) => nodeOf(`let memberList = {}\n${lines}`).tick()[0]?.body

test.each([
  [
    'a Map that its 1,000 members refer to',
    'const all = new Map(); for (const i of range(1000)) all.set(i, new Member(all))',
    'all.get(999).link === all',
  ],
  [
    'a ring of 400 instances',
    'const all = range(400).map(() => new Member()); all.forEach((one, i) => { one.link = all[(i + 1) % 400] })',
    'all[399].link === all[0]',
  ],
  [
    'a list of functions that each use it',
    'function make() { const list = []; for (const i of range(50)) list.push(() => list); return list } const all = make()',
    'all[49]() === all',
  ],
])('%s can be kept and cloned', (_, lines, check) => {
  const text = `let memberList = {}
    class Member { constructor(link) { this.link = link } }
    ${lines}
    function onRound() { send(1, 'push', ${check}) }`
  const { state, env } = nodeOf(text)
  const protocol = compileProtocol(text, timestamps)
  const [sent] = protocol.onTick(structuredClone(state), { ...env, tick: state.roundTick })
  expect(sent?.body).toBe(true)
})

test('the methods of stored classes count towards the size of the state', () => {
  const methods = Array.from({ length: 1000 }, (_, i) => `m${i}() {}`).join(' ')
  const node = nodeOf(`let memberList = {}
    const kept = []
    function onRound() { for (const i of range(30)) kept.push(class { ${methods} }) }`)
  for (let round = 0; round < 6; round++) node.tick()
  expect(() => node.tick()).toThrow('too-large')
})

test('a variable and an instance still share an object after a restart', () => {
  const text = `class Node { list = {} }
    let node = new Node(), memberList = node.list
    function resume(last) { node = last.node; memberList = last.memberList }
    function onRound() { send(1, 'push', memberList === node.list) }`
  const { state, env } = nodeOf(text)
  const protocol = compileProtocol(text, timestamps)
  const resumed = protocol.resume?.(structuredClone(state), env)
  expect(resumed && protocol.onTick(resumed, { ...env, tick: resumed.roundTick })[0]?.body).toBe(true)
})

slowTest(
  'the stepper reports a write once, although the instances refer to their list and to each other',
  () => {
    const text = `let memberList = {}
    class Member { t = 0; all = members; last = members.at(-1) }
    const members = []
    for (const i of range(100)) members.push(new Member())
    function onRound() { for (const m of members) m.t = m.t + 1 }`
    const { state, env } = nodeOf(text)
    const { steps, globals } = replayCall(text, timestamps, { does: 'tick' }, state, env)
    expect(steps.flatMap(({ changes }) => changes.map(({ path }) => path))).toEqual(
      Array.from({ length: 100 }, (_, i) => `members[${i}].t`),
    )
    expect(formatAsCode(globals.at(-1)?.value, '', en)).toContain(
      'Member { t: 1, all: Array { … }, last: Member { … } }',
    )
  },
)

test('a logical assignment that keeps the old value calls no setter', () => {
  const lines = `let writes = 0
    class A { get one() { return 1 } get none() {} set none(value) { writes++ } }
    const a = new A()
    function onRound() { a.none &&= 2; a.none ??= 2; send(1, 'push', [a.one ??= 2, a.one ||= 2, writes]) }`
  expect(sentBy(lines)).toEqual([1, 1, 1])
})

test.each([
  ["'a' + { valueOf() { return 1 }, toString() { return 'b' } }", 'a1'],
  ["({ valueOf() { return {} }, toString() { return 'b' } }) + 'a'", 'ba'],
  ["String({ valueOf() { return 1 }, toString() { return 'b' } })", 'b'],
  [
    "[line != '', line == line + '', line < line + 'x', line >= 'y', line == 0]",
    [true, true, true, false, false],
  ],
  ['[line.startsWith(line), line.endsWith(line)]', [true, true]],
  ["(line + ' ').trim().slice(0, -2).trimEnd().length", 89_998],
])('%s is as in JavaScript', (expression, value) => {
  const lines = `function onRound() { const line = 'x'.repeat(90000); send(1, 'push', ${expression}) }`
  expect(sentBy(lines)).toEqual(value)
})

test.each([
  'Array(1000).fill(a).includes(b)',
  'Array(1000).fill(a).sort()',
  'having(Array(1000).fill(a), b)',
  'for (const i of range(1000)) if (a === b) break',
  'for (const i of range(1000)) if (b < a) break',
  'for (const i of range(1000)) switch (a) { case b: }',
])('%s pays for the length of its strings', (line) => {
  const lines = (length: number) =>
    `function onRound() { const a = 'x'.repeat(${length}), b = a + 'y'; ${line} }`
  expect(() => sentBy(lines(999))).not.toThrow()
  expect(() => sentBy(lines(99_999))).toThrow('too-many-steps')
})

test('the stepper shows a Set with its members', () => {
  expect(formatAsCode(new Set([1, 2]), '', en)).toBe('Set { 1, 2 }')
})
