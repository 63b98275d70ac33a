import { expect, test } from 'vitest'
import { faultReasonCode, GONE, LINK_COPY } from '../../../../src/sim/core/records/event.ts'
import { createLocalEngine } from '../../../../src/sim/engine/traced/local-engine.ts'
import { hear } from '../../../support/play.ts'
import { act, at, type Scene, stage } from '../../../support/scripted-nodes.ts'

const slow = at(0, 'slow', { every: 10 })
const kill = (tick: number) => at(tick, 'kill')
const pause = at(3, 'freeze', { forTicks: 3 })

// Unless a scene says otherwise, the message is sent at tick 2 and due at tick 4.
test.each<[string, Scene, string, string]>([
  ['is lost when its receiver ends as it is due', { actions: [kill(4)] }, '', '4 n0 killed, 4 #0 lost'],
  ['is read when its receiver ends a tick later', { actions: [kill(5)] }, '4 reads #0', '5 n0 killed'],
  [
    'to a stopped node is not delivered to a process that starts meanwhile',
    { actions: [kill(1), at(3, 'restart')] },
    '3 starts',
    '1 n0 killed, 3 n0 up, 4 #0 lost',
  ],
  [
    'is lost with a slow receiver that ends as it would read',
    { actions: [slow, kill(10)] },
    '',
    '10 n0 killed, 10 #0 lost',
  ],
  [
    'waits no more when a slow receiver has read it',
    { actions: [slow, kill(11)] },
    '10 reads #0',
    '11 n0 killed',
  ],
  [
    'is lost with a frozen receiver when that ends',
    { actions: [pause, kill(5)] },
    '',
    '3 n0 stops, 5 n0 killed, 5 #0 lost',
  ],
  [
    'that is due by the end of a pause is read then by a slow receiver, and a later one is not',
    { sends: [2, 4, 5], actions: [slow, pause, kill(9)] },
    '6 reads #0, 6 reads #1',
    '3 n0 stops, 6 n0 resumes, 9 n0 killed, 9 #2 lost',
  ],
  [
    'waits on when a pause begins as another ends',
    { actions: [pause, at(6, 'freeze'), kill(9)] },
    '',
    '3 n0 stops, 6 n0 resumes, 6 n0 stops, 9 n0 killed, 9 #0 lost',
  ],
  [
    'waits on at a slow receiver that only obeys',
    { actions: [slow, at(6, 'remove', { node: 2, by: 0 }), kill(9)] },
    '6 removes n2',
    '9 n0 killed, 9 #0 lost',
  ],
  [
    'that a link doubled is lost twice, under its own number',
    { sends: [2, 12], actions: [{ at: 10, kind: 'duplicates', percent: 100 }, kill(13)] },
    '4 reads #0',
    `13 n0 killed, 14 #1 lost, 14 #${LINK_COPY + 1} lost`,
  ],
  [
    'outlives its sender as a datagram',
    { actions: [at(3, 'leave', { node: 1 })] },
    '4 reads #0',
    '3 n1 left',
  ],
  [
    'breaks off as a stream whose sender leaves',
    { transport: 'stream', actions: [at(3, 'leave', { node: 1 })] },
    '',
    '3 n1 left, 3 #0 lost',
  ],
  [
    'breaks off as a stream whose sender starts again',
    { transport: 'stream', actions: [at(3, 'restart', { node: 1 })] },
    '',
    '3 n1 killed, 3 #0 lost, 3 n1 up',
  ],
  [
    'is lost when its receiver has ended by itself',
    { wakes: [1], quits: 3 },
    '1 wakes',
    '4 n0 quit, 4 #0 lost',
  ],
])('a message %s', (_, scene, deeds, fates) => {
  const played = act({ sends: [2], ...scene })
  expect([played.deeds(), played.fates]).toEqual([deeds, fates])
})

test('drops in one tick are recorded by sender and sequence number, each with its reason', () => {
  const delay = (from: number) => ({ at: 3, kind: 'delay', from, seq: 0, ticks: 1 })
  const actions = [at(0, 'kill', { node: 2 }), { at: 0, kind: 'cut', from: 0, to: 1 }, delay(1), delay(0)]
  const lost: number[][] = []
  hear(createLocalEngine(stage({ sends: [1, 2], says: [1, 2], actions })).run(10), {
    drop: (tick, from, seq, _, reason) => lost.push([tick, from, seq, reason]),
  })
  const cut = faultReasonCode('cut')
  expect(lost).toEqual([
    [4, 0, 0, GONE],
    [4, 0, 1, GONE],
    [4, 1, 0, cut],
    [4, 1, 1, cut],
  ])
})

test('a message to a node that has not joined is lost with its duplicate, even if the node joins meanwhile', () => {
  const actions = [{ at: 0, kind: 'duplicates', percent: 100 }, at(3, 'join', { through: 1 })]
  expect(act({ sends: [2], actions }).fates).toBe(`3 n0 up, 4 #0 lost, 4 #${LINK_COPY} lost`)
})
