import { describe, expect, test } from 'vitest'
import { ABSENT } from '../../../../src/sim/core/members/belief.ts'
import { findProtocol } from '../../../../src/sim/core/protocol.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { TIMESTAMPS } from '../../../../src/sim/script/listings/timestamps.ts'
import { type ReplayedCall, replayCall } from '../../../../src/sim/script/replay-call.ts'
import { scriptProtocol } from '../../../../src/sim/script/script-protocol.ts'
import { findChangingStep, stepEffects } from '../../../../src/views/code/debugger/step-effects.ts'
import { isolatedNode } from '../../../support/isolated-node.ts'
import { programOf } from '../../../support/listings.ts'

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

  test('show the effects of a line: variables, state entries and the function it calls', () => {
    const outcomes = steps.map((_, at) => ({ code: codeOf(at), ...stepEffects(followed, at) }))
    const of = (code: string) => outcomes.filter((one) => one.code.startsWith(code))
    expect(of('const isNewer').map(({ localChanges }) => localChanges)).toEqual(
      [false, true, false].map((value) => [{ path: 'isNewer', value }]),
    )
    expect(of('memberList[id] =').map(({ stateChanges }) => stateChanges)).toEqual([
      [{ path: 'memberList[1]', value: 900 }],
    ])
    expect(outcomes.flatMap(({ calls }) => calls ?? [])).toEqual(['Receive'])
    expect(outcomes.filter(({ ends }) => ends).length).toBe(2)
  })

  test('lead from change to change in both directions, and stop at the last', () => {
    const changes: number[] = []
    for (let at = findChangingStep(followed, -1, 1); at !== null; at = findChangingStep(followed, at, 1))
      changes.push(at)
    expect(changes.map(codeOf)).toEqual([
      'memberList[id] = list[id]',
      'beliefs[id] = LIVE',
      'alarm = min(alarm, list[id] + tFailMs)',
    ])
    const back: number[] = []
    for (
      let at = findChangingStep(followed, steps.length, -1);
      at !== null;
      at = findChangingStep(followed, at, -1)
    )
      back.unshift(at)
    expect(back).toEqual(changes)
  })
})
