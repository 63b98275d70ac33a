import { describe, expect, test } from 'vitest'
import { en } from '../../../../../src/locales/en.ts'
import { ABSENT } from '../../../../../src/sim/core/members/belief.ts'
import { findProtocol } from '../../../../../src/sim/core/protocol.ts'
import { LOCAL_REGISTRY } from '../../../../../src/sim/engine/registry.ts'
import { TIMESTAMPS } from '../../../../../src/sim/script/listings/timestamps.ts'
import { type ReplayedCall, replayCall } from '../../../../../src/sim/script/replay-call.ts'
import { scriptProtocol } from '../../../../../src/sim/script/script-protocol.ts'
import { marksOfLine } from '../../../../../src/views/code/editor/step/line-marks.ts'
import { memberChangedBy, variablesAfter } from '../../../../../src/views/code/editor/step/step-effects.ts'
import { isolatedNode } from '../../../../support/isolated-node.ts'
import { programOf } from '../../../../support/listings.ts'

const protocol = findProtocol({ protocol: 'timestamps' }, LOCAL_REGISTRY)

/** The first of three nodes hears from the second for the first time. */
function firstMessage(): ReplayedCall {
  const { state, env } = isolatedNode(scriptProtocol(programOf(TIMESTAMPS, protocol), protocol), {
    nodes: 3,
    clockMs: 1000,
  })
  const body = Float64Array.of(ABSENT, 900, ABSENT)
  const message = { from: 1, to: 0, kind: 0, body, bytes: 0, seq: 0, sentTick: 0, dueTick: 0 }
  return replayCall(TIMESTAMPS, protocol, { does: 'message', message }, state, env)
}

const followed = firstMessage()
const { steps } = followed
const codeOf = (at: number): string => TIMESTAMPS.slice(steps[at]?.start, steps[at]?.end)

describe('the steps of a call', () => {
  test('each function was called by a line that names it', () => {
    const called = steps.filter(({ caller }) => caller >= 0)
    expect(called.length).toBeGreaterThan(5)
    for (const { caller, routine } of called) expect(codeOf(caller)).toContain(`${routine}(`)
    expect(steps.find(({ caller }) => caller < 0)?.routine).toBe('onMessage')
  })

  test('are marked with the variables and entries that they set', () => {
    const source = { text: TIMESTAMPS, followed, messages: en }
    const notesOf = (code: string) =>
      steps.flatMap((_, at) => (codeOf(at).startsWith(code) ? marksOfLine(source, at)[0]?.notes : []))
    expect(notesOf('const isNewer')).toEqual(['isNewer = false', 'isNewer = true', 'isNewer = false'])
    expect(notesOf('memberList[id] =')).toEqual(['memberList[1]: ABSENT → 900'])
    expect(notesOf('beliefs[id] =')).toEqual(['beliefs[1]: UNKNOWN → LIVE'])
  })
})

describe('the highlighted member, while the focus is on n1', () => {
  test.each([
    ['memberList[2] = 1000', 2],
    ['delete memberList[2]', 2],
    ['heard.set(3, { time: 5 })', 3],
    ['heard.get(2).time++', 2],
    ['dead.add(3)', 3],
    ['memberList = { 0: 9, 1: 9 }', 1],
    ['memberList[2] = 500', 1],
    ['peers[0] = 3', 1],
  ])('after %s is n%i', (line, member) => {
    const text = `let memberList = { 0: 1, 1: 1, 2: 500 }, peers = [1, 2]
      const heard = new Map([[2, { time: 1 }]]), dead = new Set()
      function start() { ${line} }`
    const { env } = isolatedNode(protocol, { nodes: 4 })
    const call = replayCall(text, protocol, { does: 'start' }, null, env)
    const at = call.steps.findIndex(({ routine }) => routine === 'start')
    expect(memberChangedBy(call, at, 1, 4)).toBe(member)
  })
})

test.each([
  ['a callback', 'ids.forEach((id) => { const time = id * 10; memberList[id] = time })'],
  ['a callback that calls', 'ids.forEach((id) => { const time = id * 10; memberList[id] = same(time) })'],
  ['a loop', 'for (const id of ids) { const time = id * 10; memberList[id] = time }'],
])('the last line of %s shows the variables of its own pass', (_, code) => {
  const text = `let memberList = {}, ids = [1, 2]
    function same(value) { return value }
    function start() { ${code} }`
  const { env } = isolatedNode(protocol, { nodes: 3 })
  const call = replayCall(text, protocol, { does: 'start' }, null, env)
  const at = call.steps.findIndex(({ changes }) => changes[0]?.path === 'memberList[1]')
  expect(variablesAfter(call, at).locals).toEqual([
    { name: 'id', value: 1 },
    { name: 'time', value: 10 },
  ])
  expect(marksOfLine({ text, followed: call, messages: en }, at)[0]?.notes).not.toContain('id = 2')
})
