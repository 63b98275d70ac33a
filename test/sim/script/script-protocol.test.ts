import { describe, expect, test } from 'vitest'
import { ABSENT, LIVE, REMOVED, STALE, UNKNOWN } from '../../../src/sim/core/members/belief.ts'
import { corruptStamp } from '../../../src/sim/engine/node/dispatch.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { createOutputReader } from '../../../src/sim/engine/traced/script-output.ts'
import { timestamps } from '../../../src/sim/protocols/timestamps.ts'
import { compileProtocol } from '../../../src/sim/script/compile-protocol.ts'
import { replayCall } from '../../../src/sim/script/replay-call.ts'
import { isolatedNode } from '../../support/isolated-node.ts'
import { MAP_SCENARIO } from '../../support/map-script.ts'
import { digestOf, play, scenarioOf } from '../../support/play.ts'

const nodeOf = (text: string) => isolatedNode(compileProtocol(text, timestamps), { nodes: 3 })

test.each([
  ['{ 0: 5, 1: 6 }', 'delete memberList[1]', LIVE],
  ["new Map([['0', 5], [1, 6]])", 'memberList.delete(1)', LIVE],
  ['[5, 6]', 'memberList[1] = ABSENT', LIVE],
  ['[5, 6], beliefs = { 0: STALE }', 'memberList.pop()', STALE],
])('the member list may be %s', (list, remove, belief) => {
  const protocol = compileProtocol(`const memberList = ${list}\nconst onRound = () => ${remove}`, timestamps)
  const node = isolatedNode(protocol, { nodes: 3 })
  node.tick()
  expect(protocol.members(structuredClone(node.state), node.env)).toEqual({
    stamps: Float64Array.of(5, ABSENT, ABSENT),
    beliefs: Uint8Array.of(belief, REMOVED, UNKNOWN),
  })
})

test('a Map in a message is shared with neither its sender nor its receiver', () => {
  const node = nodeOf(`let memberList = {}
    function onMessage(from, kind, body) { body.get(1).add(2); send(from, kind, body); body.get(1).add(3) }`)
  const body = new Map([[1, new Set([1])]])
  expect(node.hear(1, 0, body)[0]?.body).toEqual(new Map([[1, new Set([1, 2])]]))
  expect(body).toEqual(new Map([[1, new Set([1])]]))
})

test('a flipped bit reaches a timestamp in an object or a Map', () => {
  expect(corruptStamp({}, Object.freeze({ 1: 4 }), 1, 0)).toEqual({ 1: 5 })
  expect(corruptStamp({}, new Map([[1, 4]]), 1, 0)).toEqual(new Map([[1, 5]]))
})

test('Math.random() differs between the calls of one tick, and repeats in another run', () => {
  const draws = () => {
    const node = nodeOf(
      'let memberList = {}\nfunction onMessage(from, kind) { send(from, kind, Math.random()) }',
    )
    return [1, 1, 2].map((from) => node.hear(from, 0, null)[0]?.body)
  }
  expect(new Set(draws()).size).toBe(3)
  expect(draws()).toEqual(draws())
})

test('the stepper enters callbacks, and shows their variables, changes and output', () => {
  const text = `const memberList = new Map()
    function onRound() {
      let unset
      const sizes = [1, 2].map((id) =>
        memberList.set(id, 7).size)
      console.log('sizes', sizes, memberList)
    }`
  const { state, env } = nodeOf(text)
  const { steps } = replayCall(text, timestamps, { does: 'tick' }, state, env)
  expect(steps.map(({ line }) => line)).toEqual([3, 4, 5, 5, 4, 6])
  expect(steps[3]).toMatchObject({
    caller: 1,
    locals: [
      { name: 'unset', value: undefined },
      { name: 'id', value: 2 },
    ],
    changes: [{ path: 'memberList[2]', after: 7 }],
  })
  expect(steps[5]?.logged).toEqual(['sizes [1, 2] Map {1 => 7, 2 => 7}'])
})

describe('console.log', () => {
  const { code } = MAP_SCENARIO
  const scenario = scenarioOf(MAP_SCENARIO)

  test('is read up to a tick, and is no part of the digest', () => {
    const read = createOutputReader(scenario, code.text, LOCAL_REGISTRY)
    expect(read(200).lines).toEqual(
      [0, 1, 2, 4].map((node) => ({ node, tick: 130, line: 9, text: '3 expired' })),
    )
    expect(read(129).lines).toEqual([])
    const silent = scenarioOf({
      ...MAP_SCENARIO,
      code: { ...code, text: code.text.replace(/console.*/, '') },
    })
    expect(digestOf(play(silent, 20))).toBe(digestOf(play(scenario, 20)))
  })

  test('is bounded, also after going far back', () => {
    const text = 'let memberList = {}\nfunction onRound() { for (const i of range(2000)) console.log(i) }'
    const read = createOutputReader(scenario, text, LOCAL_REGISTRY)
    expect(read(20).omitted).toBe(3 * 5 * 2000 - 200)
    expect(read(0).omitted).toBe(5 * 2000 - 200)
    expect(read(0).lines.at(-1)).toEqual({ node: 4, tick: 0, line: 2, text: '1999' })
  })

  test('keeps what a node printed before it crashed, even a list that contains itself', () => {
    const text = 'let memberList = {}\nfunction onRound() { const a = []; a.push(a); console.log(a); a[1].b }'
    const { lines } = createOutputReader(scenario, text, LOCAL_REGISTRY)(30)
    expect(lines.map((line) => line.text)).toEqual(Array(5).fill(`${'['.repeat(500)}…`))
  })
})
