/** Instances in a running cluster: in messages, restarts and the stepper. */
import { expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { timestamps } from '../../../src/sim/protocols/timestamps.ts'
import { compileProtocol } from '../../../src/sim/script/compile-protocol.ts'
import { replayCall } from '../../../src/sim/script/replay-call.ts'
import { formatScriptValue } from '../../../src/views/code/debugger/format-value.ts'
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
  expect(globals.map(({ name, value }) => `${name} = ${formatScriptValue(value, name, en)}`)).toEqual([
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
