import { expect, test } from 'vitest'
import { ABSENT, LIVE, UNKNOWN } from '../../../../src/sim/core/members/belief.ts'
import { createNodeRecorder } from '../../../../src/sim/engine/node/node-recorder.ts'
import { readEvents } from '../../../../src/sim/trace/reader.ts'

const membersOf = (...stamps: readonly number[]) => ({
  stamps: Float64Array.from(stamps),
  beliefs: Uint8Array.from(stamps, (stamp) => (stamp === ABSENT ? UNKNOWN : LIVE)),
})
const message = { from: 0, to: 2, seq: 7, kind: 1, sentTick: 5, dueTick: 9, bytes: 40, body: null }

function eventsIn(words: Uint32Array): string[] {
  const events: string[] = []
  readEvents(words, {
    tick: (tick) => events.push(`tick ${tick}`) > 0,
    up: (_tick, node) => events.push(`up ${node}`),
    wake: (_tick, node) => events.push(`wake ${node}`),
    down: (_tick, node, reason) => events.push(`down ${node} ${reason}`),
    deliver: (_tick, from, seq, to) => events.push(`read ${from}/${seq} by ${to}`),
    learn: (_tick, observer, subject, stamp) => events.push(`${observer} learns ${subject} ${stamp}`),
    send: (_tick, _from, seq, to, due, kind, bytes, isStream) =>
      events.push(`send ${seq} to ${to} due ${due} kind ${kind} bytes ${bytes} stream ${isStream}`),
    garbled: (_tick, from, seq, to) => events.push(`garbled ${from}/${seq} to ${to}`),
  })
  return events
}

test('a node’s recorder opens each tick once, and marks streams and corrupted messages', () => {
  const record = createNodeRecorder(0, 3)
  record.began(5, membersOf(100, ABSENT, ABSENT))
  record.sent({ ...message, transport: 'datagram' }, false)
  record.sent({ ...message, seq: 8, transport: 'stream' }, true)
  record.read(6, { ...message, from: 1, seq: 3, transport: 'datagram' }, membersOf(100, 250, ABSENT))
  record.woke(6, membersOf(200, 250, ABSENT))
  expect(eventsIn(record.take())).toEqual([
    'tick 5',
    'up 0',
    '0 learns 0 100',
    'send 7 to 2 due 9 kind 1 bytes 40 stream false',
    'send 8 to 2 due 9 kind 1 bytes 40 stream true',
    'garbled 0/8 to 2',
    'tick 6',
    'read 1/3 by 0',
    '0 learns 1 250',
    'wake 0',
    '0 learns 0 200',
  ])
})

test('a restarted recorder reports only what the trace does not have', () => {
  const record = createNodeRecorder(0, 3)
  record.began(5, membersOf(100, ABSENT, ABSENT))
  record.restart(membersOf(100, 250, ABSENT))
  record.woke(5, membersOf(100, 250, 300))
  expect(eventsIn(record.take())).toEqual(['tick 5', 'wake 0', '0 learns 2 300'])
  record.woke(5, membersOf(100, 250, 300))
  expect(eventsIn(record.take())).toEqual(['tick 5', 'wake 0'])
})
