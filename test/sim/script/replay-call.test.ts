import { describe, expect, test } from 'vitest'
import { type Env, findProtocol } from '../../../src/sim/core/protocol.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../../src/sim/engine/traced/local-engine.ts'
import { timestamps } from '../../../src/sim/protocols/timestamps.ts'
import type { ProtocolListing } from '../../../src/sim/script/listings/registry.ts'
import {
  type Invocation,
  interceptCalls,
  type ReplayedCall,
  replayCall,
} from '../../../src/sim/script/replay-call.ts'
import { type ScriptState, scriptProtocol } from '../../../src/sim/script/script-protocol.ts'
import { IS_FULL, slowShare, someOf, TIMEOUT_MS } from '../../support/cases.ts'
import { HEAD } from '../../support/diagnostics.ts'
import { isolatedNode } from '../../support/isolated-node.ts'
import { drawListingCase, PROTOCOL_LISTINGS, programOf } from '../../support/listings.ts'
import { type Globals, type HookCall, type Watched, watchCall } from './oracle.ts'

interface Both {
  readonly followed: ReplayedCall
  readonly watched: Watched
}

/**
 * Returns the script functions that a node call invokes, given its state, as the language's README specifies.
 */
function hookCallsOf(
  call: Invocation,
  { roundTick }: ScriptState,
  stored: Globals,
  env: Env,
  kinds: readonly string[],
): HookCall[] {
  if (call.does === 'message') {
    const { from, kind, body } = call.message
    return [{ name: 'onMessage', values: [from, kinds[kind], body] }]
  }
  const alarmed = env.clockMs > Number(stored.alarm ?? Infinity)
  const timed = env.monotonicMs > Number(stored.timer ?? Infinity)
  if (alarmed) stored.alarm = Infinity
  if (timed) stored.timer = Infinity
  const begins = env.tick >= roundTick
  const names = [
    ...(alarmed || !(timed || begins) ? ['onAlarm'] : []),
    ...(timed ? ['onTimer'] : []),
    ...(begins ? ['onRound'] : []),
  ]
  const isLater = alarmed || timed || begins
  return [...names.map((name) => ({ name, values: [] })), { name: 'onWake', values: [], isLater }]
}

/** The sampling interval for the messages and rounds of a fuzzed run. */
const STRIDE = IS_FULL ? 7 : 50
/** How many calls of each protocol are compared. */
const CALLS = IS_FULL ? slowShare(1000) : 10

/** Replays a sample of a fuzzed run's messages and rounds, in our interpreter and as native JavaScript. */
function followFuzzCase(listing: ProtocolListing, number: number, wanted: number): readonly Both[] {
  const protocol = findProtocol(listing, LOCAL_REGISTRY)
  const program = programOf(listing.text, protocol)
  const kinds = protocol.messageKinds.map(({ name }) => name)
  const { scenario, rounds } = drawListingCase(listing, 17, number)
  const both: Both[] = []
  let received = 0
  const listening = interceptCalls(scriptProtocol(program, protocol), (call, state, env) => {
    // One case can have many times the calls that the whole sample needs.
    if (both.length === wanted) return
    if (state === null || !['tick', 'message'].includes(call.does) || received++ % STRIDE > 0) return
    const followed = replayCall(listing.text, protocol, call, structuredClone(state), env)
    const stored = structuredClone(
      Object.fromEntries(program.names.map((name, slot) => [name, state.globals[slot]])),
    )
    const hookCalls = hookCallsOf(call, state, stored, env, kinds)
    both.push({ followed, watched: watchCall(listing.text, hookCalls, stored, env, kinds) })
  })
  const registry = { ...LOCAL_REGISTRY, protocols: [listening] }
  createLocalEngine({ scenario, registry }).run(rounds * scenario.params.ticksPerRound)
  return both
}

const recordOf = (named: readonly { readonly name: string; readonly value: unknown }[]) =>
  Object.fromEntries(named.map(({ name, value }) => [name, value]))

describe('a replayed call', () => {
  test.each(
    someOf(
      PROTOCOL_LISTINGS.map((listing) => [listing.protocol, listing] as const),
      1,
    ),
  )(
    '%s: has the same lines, values and messages as native JavaScript execution',
    (_, listing) => {
      let calls = 0
      for (let number = 0; calls < CALLS; number++)
        for (const { followed, watched } of followFuzzCase(listing, number, CALLS - calls)) {
          calls++
          const { steps, globals, isWhole, diagnostic } = followed
          expect({ isWhole, diagnostic }).toEqual({ isWhole: true, diagnostic: null })
          const lines = steps.map(({ line, locals, globals, answer }) => ({
            line,
            locals: recordOf(locals),
            stored: recordOf(globals),
            ...(answer !== undefined && { answer }),
          }))
          expect(lines).toEqual(watched.lines)
          expect(recordOf(globals)).toEqual(watched.stored)
          expect(steps.flatMap(({ sent }) => sent.map(({ to, kind, body }) => ({ to, kind, body })))).toEqual(
            watched.sent,
          )
        }
    },
    TIMEOUT_MS * 3,
  )

  test('records which step called each line’s function', () => {
    const text = `${HEAD}function start() { one(two()) }\nfunction one(a) { two() }\nfunction two() { return 3 }`
    const { env } = isolatedNode(timestamps, { nodes: 4 })
    const { steps } = replayCall(text, timestamps, { does: 'start' }, null, env)
    const callers = steps.map(({ routine, caller }) => [routine, steps[caller]?.routine])
    expect(callers).toEqual([
      ['', undefined],
      ['', undefined],
      ['start', undefined],
      ['two', 'start'],
      ['start', undefined],
      ['one', 'start'],
      ['two', 'one'],
      ['one', 'start'],
      ['start', undefined],
    ])
  })
})
