import { expect, test, vi } from 'vitest'
import { MANUAL_COPY } from '../../../../src/sim/core/records/event.ts'
import { act, at, type Scene } from '../../../support/scripted-nodes.ts'

/** Applied at tick 3 to the message that is due at tick 4, or at tick 6 if it is a stream. */
const touch = (kind: string, more: object = {}) => ({ at: 3, kind, from: 1, seq: 0, ...more })
const double = touch('duplicate', { ticks: 3 })
const flip = touch('flip', { subject: 1, bit: 3 })
const twice = `4 reads #0, 7 reads #${MANUAL_COPY}`

test.each<[string, Scene, string, string]>([
  ['that is dropped is lost at once', { actions: [touch('drop')] }, '', '3 #0 lost'],
  ['that has come is left alone', { actions: [touch('drop', { at: 5 })] }, '4 reads #0', ''],
  ['that is delivered is read at once', { actions: [touch('deliver')] }, '3 reads #0', '3 #0 moved'],
  [
    'that is delivered as it is due has not moved',
    { actions: [touch('deliver', { at: 4 })] },
    '4 reads #0',
    '',
  ],
  [
    'that is delayed is due so much later',
    { actions: [touch('delay', { ticks: 5 })] },
    '9 reads #0',
    '3 #0 moved',
  ],
  ['is doubled once at most', { actions: [double, { ...double, ticks: 4 }] }, twice, '3 copied'],
  [
    'that is a copy is not doubled',
    { actions: [double, { ...double, seq: MANUAL_COPY }] },
    twice,
    '3 copied',
  ],
  [
    'that was doubled and garbled can still be dropped',
    { actions: [double, flip, touch('drop')] },
    `7 reads #${MANUAL_COPY}`,
    '3 copied, 3 #0 garbled, 3 #0 lost',
  ],
  [
    'by a stream is neither doubled nor garbled',
    { transport: 'stream', actions: [double, flip] },
    '6 reads #0',
    '',
  ],
  [
    'to a process that has ended is lost with its copy',
    { actions: [at(3, 'restart'), double] },
    '3 starts',
    `3 n0 killed, 3 copied, 3 n0 up, 4 #0 lost, 7 #${MANUAL_COPY} lost`,
  ],
  [
    'to a frozen node is dropped without waking it',
    { wakes: [3], actions: [at(1, 'freeze', { forTicks: 8 }), touch('drop')] },
    '9 wakes',
    '1 n0 stops, 3 #0 lost, 9 n0 resumes',
  ],
])('a message %s', (_, scene, deeds, fates) => {
  const played = act({ sends: [2], ...scene })
  expect([played.deeds(), played.fates]).toEqual([deeds, fates])
})

test('a corrupted message arrives with exactly that bit flipped', () => {
  const onMessage = vi.fn(() => [])
  act({ sends: [2], actions: [flip], protocol: { onMessage } })
  expect(onMessage.mock.calls).toMatchObject([[{}, { body: [0, 8, 0] }, {}]])
})

test('a message fault applies even if a node leaves in the same tick', () => {
  expect(act({ wakes: [5], sends: [2], actions: [touch('drop'), at(3, 'leave', { node: 2 })] }).deeds()).toBe(
    '5 wakes',
  )
})

test('a new process gets no edits for messages to its predecessor', () => {
  const restart = at(3, 'restart')
  for (const actions of [
    [touch('drop'), restart],
    [restart, at(3, 'kill', { node: 1 })],
  ])
    expect(act({ sends: [2], transport: 'stream', actions }).deeds()).toBe('3 starts')
})

test('a duplicate can be dropped by its own sequence number', () => {
  expect(act({ sends: [2], actions: [double, touch('drop', { seq: MANUAL_COPY })] }).deeds()).toBe(
    '4 reads #0',
  )
})
