import { describe, expect, test, vi } from 'vitest'
import { createRng, pickSome } from '../../../../src/sim/core/math/rng.ts'
import { findProtocol } from '../../../../src/sim/core/protocol.ts'
import type { CallId } from '../../../../src/sim/core/user-code/call-id.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { createCallReplay, followRun } from '../../../../src/sim/engine/traced/call-replay.ts'
import { createLocalEngine } from '../../../../src/sim/engine/traced/local-engine.ts'
import {
  createFollowerCalls,
  type FollowRequest,
} from '../../../../src/sim/engine/workers/follow/follow-thread.ts'
import { TIMESTAMPS } from '../../../../src/sim/script/listings/timestamps.ts'
import { scriptProtocol } from '../../../../src/sim/script/script-protocol.ts'
import { type Call, callBefore, nextCall } from '../../../../src/sim/trace/queries/handler-calls.ts'
import { share, slowTest } from '../../../support/cases.ts'
import { programOf } from '../../../support/listings.ts'
import { play, scenarioOf, traceOf } from '../../../support/play.ts'
import { at, stage } from '../../../support/scripted-nodes.ts'

const scenario = scenarioOf({
  nodes: 5,
  params: { exchange: 'push-pull', tFailMs: 1500 },
  actions: [
    { at: 33, kind: 'kill', node: 2 },
    { at: 60, kind: 'freeze', node: 3, forTicks: 25 },
    { at: 118, kind: 'restart', node: 2, memory: true },
    { at: 140, kind: 'duplicate', from: 0, seq: 20 },
  ],
})
const trace = traceOf(scenario, play(scenario, 40))

function allCalls(): readonly Call[] {
  const calls: Call[] = []
  for (let call = nextCall(trace, -1, null); call; call = nextCall(trace, call.position, null))
    calls.push(call)
  return calls
}

describe('a replayed run', () => {
  const declaration = findProtocol(scenario, LOCAL_REGISTRY)
  const protocol = scriptProtocol(programOf(TIMESTAMPS, declaration), declaration)
  const replay = createCallReplay({ ...scenario, code: { text: TIMESTAMPS, members: '' } }, LOCAL_REGISTRY)

  slowTest('reaches every call of the trace in any order, with the node’s state at the time', () => {
    const calls = allCalls()
    expect(calls.length).toBeGreaterThan(400)
    const sampled = pickSome(calls, Math.max(5, share(250)), createRng(7, 0, 0, 'calls'))
    for (const call of sampled) {
      const frame = trace.firstFrame()
      const before = callBefore(trace, call, call.node)
      trace.seek(frame, before?.position ?? 0)
      const met = replay.visit(call, (made, state, env) => {
        const from = made.does === 'message' ? made.message.from : -1
        expect([env.self, env.tick, from]).toEqual([call.node, call.tick, call.from])
        if (state === null || call.kind === 'up') return
        const { stamps } = protocol.members(state, env)
        expect([...stamps]).toEqual([...frame.stamps.subarray(call.node * 5, call.node * 5 + 5)])
      })
      // A process restarted with its full memory is not called until it wakes.
      expect(met, JSON.stringify(call)).toBe(!(call.kind === 'up' && call.tick === 118))
    }
  })

  test('reports a call that never happens, and continues', () => {
    const never: CallId = { kind: 'deliver', node: 1, tick: 50, from: 2, seq: 9999 }
    expect(replay.visit(never, () => expect.unreachable())).toBe(false)
    expect(replay.visit(allCalls()[70] as Call, () => undefined)).toBe(true)
  })

  slowTest('finds the next call that runs a line, or none within the limit', () => {
    const lineOf = (piece: string): number =>
      TIMESTAMPS.split('\n').findIndex((text) => text.includes(piece)) + 1
    const run = followRun(scenario, TIMESTAMPS, LOCAL_REGISTRY)
    const line = lineOf('memberList[id] = list[id]')
    const runsIn = (call: CallId) => run.follow(call)?.steps.some((step) => step.line === line) === true
    const calls = allCalls()
    const after = calls[200] as Call
    const found = run.find(after, line)
    expect(found && runsIn(found)).toBe(true)
    const between = calls.filter(({ tick }) => tick > after.tick && tick < (found?.tick ?? 0))
    expect(between.filter(runsIn)).toEqual([])
    expect(run.find(after, lineOf('memberList[self] = now()'))).toBeNull()
  })

  test('reaches the call that crashed a node, which the trace does not record', () => {
    const text = TIMESTAMPS.replace(
      'function onRound() {',
      'function onRound() {\n  if (self === 3 && now() > 2000) range(1)[1] += 1',
    )
    const failing = { ...scenario, code: { text, members: '' } }
    const engine = createLocalEngine({ scenario: failing, registry: LOCAL_REGISTRY })
    engine.run(400)
    const [crash] = engine.crashes
    const call: CallId = { kind: 'down', node: 3, tick: crash?.tick ?? -1, from: -1, seq: -1 }
    const followed = createFollowerCalls().follow({ scenario: failing, text, call })
    expect(followed?.diagnostic).toMatchObject({ code: 'wrong-kind', line: 11 })
    expect(followed?.steps.at(-1)).toMatchObject({ line: 11, routine: 'onRound' })
  })
})

const named = (kind: CallId['kind'], node: number, tick: number, from = -1, seq = -1): CallId => ({
  kind,
  node,
  tick,
  from,
  seq,
})

describe('a replay of a few calls', () => {
  const open = () => {
    const actions = [
      at(7, 'remove', { node: 2, by: 0 }),
      at(12, 'restart'),
      at(14, 'restart', { memory: true }),
    ]
    const staged = stage({
      wakes: [4, 9, 10, 159, 160, 165, 320, 325],
      sends: [2],
      actions,
      protocol: { resume: (memory) => memory },
      hasText: true,
    })
    const replay = createCallReplay(staged.scenario, staged.registry)
    const shown = (name: CallId) => {
      const seen: string[] = []
      expect(replay.visit(name, ({ does }, _, { tick }) => seen.push(`${tick} ${does}`))).toBe(
        seen.length > 0,
      )
      return seen
    }
    return { ...staged, replay, shown }
  }
  const read = named('deliver', 0, 4, 1, 0)

  test('visits the first call that matches the whole id, on every request', () => {
    const { shown } = open()
    for (const other of [{ kind: 'wake' as const }, { node: 1 }, { tick: 3 }, { from: 2 }, { seq: 1 }])
      expect(shown({ ...read, ...other })).toEqual([])
    expect(
      [read, read, named('wake', 0, 7), named('up', 0, 12), named('up', 0, 14), named('up', 1, 0)].map(shown),
    ).toEqual([['4 message'], ['4 message'], ['7 remove'], ['12 start'], ['14 resume'], ['0 start']])
  })

  test('visits all calls of a node up to the end of the round in which it crashed', () => {
    expect(open().shown(named('down', 0, 2))).toEqual(['4 message', '4 tick', '7 remove', '7 tick', '9 tick'])
  })

  test('finds the next call, in the same tick or a later one, but not at the limit', () => {
    const { replay } = open()
    const next = (after: CallId, limit = 20) => replay.find(after, limit, () => true)
    const order = [
      named('up', 0, 0),
      named('up', 1, 0),
      named('up', 2, 0),
      named('wake', 1, 2),
      read,
      named('wake', 0, 4),
      named('wake', 0, 7),
    ]
    expect(order.slice(0, -1).map((call) => next(call))).toEqual(order.slice(1))
    expect([9, 10].map((limit) => next(named('wake', 2, 8), limit))).toEqual([null, named('wake', 0, 9)])
  })

  test('stops at the call it finds, and does not report later ones', () => {
    const { replay, calls, shown } = open()
    replay.find(read, 20, (_call, _state, { tick }) => tick > 7)
    expect(calls.at(-1)?.tick).toBe(9)
    const never = vi.fn(() => false)
    replay.find(named('wake', 0, 10), 11, never)
    replay.visit(named('down', 0, 20), never)
    replay.find(named('wake', 0, 160), 161, never)
    shown(named('wake', 0, 320))
    expect(never).not.toHaveBeenCalled()
  })

  test.each([
    [165, '160 wakes, 165 wakes'],
    [325, '320 wakes, 325 wakes'],
    [326, ''],
  ])('gets from tick 326 to tick %i by replaying at most sixteen rounds', (tick, again) => {
    const { shown, calls, deeds } = open()
    for (const first of [4, 325]) shown(named('wake', 0, first))
    calls.length = 0
    shown(named('wake', 0, tick))
    expect(deeds()).toBe(again)
  })
})

test('the thread uses each request’s own script, and searches a hundred rounds for a line', () => {
  const { follow } = createFollowerCalls()
  const ask = (round: number, order: Partial<FollowRequest>) => {
    const text = TIMESTAMPS.replace(
      'function onRound() {',
      `function onRound() {\n  if (now() >= ${250 * round})\n    alarm = 0`,
    )
    const answer = follow({ scenario: scenarioOf({ nodes: 1 }), text, call: named('up', 0, 0), ...order })
    return answer === null ? null : answer.call.tick
  }
  expect([99, 100].map((round) => ask(round, { line: 12 }))).toEqual([990, null])
  expect([10, 11].map((tick) => ask(100, { call: named('wake', 0, tick) }))).toEqual([10, null])
})
