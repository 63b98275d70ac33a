import { expect, test, vi } from 'vitest'
import { ABSENT } from '../../../../src/sim/core/members/belief.ts'
import { LEFT } from '../../../../src/sim/core/records/event.ts'
import { NEVER } from '../../../../src/sim/core/time/clock.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../../../src/sim/engine/traced/local-engine.ts'
import { timestamps } from '../../../../src/sim/protocols/timestamps.ts'
import { type Pen, wordsBy } from '../../../support/handwritten-trace.ts'
import { scenarioOf } from '../../../support/play.ts'
import { act, at, type Scene, stage } from '../../../support/scripted-nodes.ts'

test('a protocol that keeps waking in the same tick throws instead of looping', () => {
  const restless: typeof timestamps = {
    ...timestamps,
    onTick(state, env) {
      const outgoing = timestamps.onTick(state, env)
      if (env.self === 1 && env.tick >= 20) state.wakeTick = env.tick
      return outgoing
    },
  }
  const registry = { ...LOCAL_REGISTRY, protocols: [restless] }
  const engine = createLocalEngine({ scenario: scenarioOf({ nodes: 3 }), registry })
  expect(() => engine.run(100)).toThrow('node 1 does not let tick 20 end')
})

const pause = at(5, 'freeze', { forTicks: 5 })
const slow = at(0, 'slow', { every: 5 })
const join = at(9, 'join', { through: 2, running: true })
const remove = at(9, 'remove', { node: 2, by: 0 })

test.each<[string, Scene, string]>([
  [
    'gets the elapsed time before each handler call, and at the end',
    { wakes: [4] },
    '3 rests, 4 wakes, 29 rests',
  ],
  [
    'gets no elapsed time between consecutive ticks',
    { wakes: [1, 2, 29] },
    '1 wakes, 2 wakes, 28 rests, 29 wakes',
  ],
  ['looks at its clock when it has read', { sends: [2] }, '3 rests, 4 reads #0, 4 rests, 29 rests'],
  [
    'reads before it looks at its timers',
    { wakes: [4], sends: [2] },
    '3 rests, 4 reads #0, 4 wakes, 29 rests',
  ],
  [
    'fires overdue timers first when it resumes',
    { wakes: [5], sends: [4], actions: [pause] },
    '10 wakes, 10 reads #0, 10 rests, 29 rests',
  ],
  [
    'treats a timer that is due as it resumes as overdue',
    { wakes: [10], sends: [8], actions: [pause] },
    '10 wakes, 10 reads #0, 10 rests, 29 rests',
  ],
  [
    'only looks at its clock after a pause in which no timer ran out',
    { wakes: [11], sends: [4], actions: [pause] },
    '10 rests, 10 reads #0, 10 rests, 11 wakes, 29 rests',
  ],
  [
    'wakes once when its clock was set in a pause',
    { sends: [4], actions: [pause, at(7, 'offset')] },
    '10 wakes, 10 reads #0, 10 rests, 29 rests',
  ],
  [
    'wakes when its clock is set, and when it is set back',
    { actions: [at(7, 'offset', { forTicks: 2 })] },
    '6 rests, 7 wakes, 8 rests, 9 wakes, 29 rests',
  ],
  ['knows no time since it was first frozen', { actions: [at(5, 'freeze'), at(8, 'freeze')] }, '4 rests'],
  [
    'that is slow has only the ticks that it uses',
    { wakes: [11], sends: [10], actions: [slow] },
    '10 rests, 15 reads #0, 15 wakes, 25 rests',
  ],
  [
    'that is slow gets no elapsed time between two of its ticks',
    { wakes: [5, 6], actions: [slow] },
    '5 wakes, 10 wakes, 25 rests',
  ],
  [
    'that leaves does nothing else in that tick',
    { wakes: [9], sends: [7], actions: [at(9, 'leave')] },
    '9 leaves',
  ],
  [
    'joins before it reads, and wakes then',
    { sends: [7], actions: [join] },
    '9 joins n2, 9 reads #0, 9 wakes, 29 rests',
  ],
  ['removes a member on command, and then wakes', { actions: [remove] }, '9 removes n2, 9 wakes, 29 rests'],
  [
    'that knows no such command only wakes',
    { actions: [remove], protocol: { onRemove: undefined } },
    '9 wakes, 29 rests',
  ],
  [
    'that does not use elapsed time gets none',
    { sends: [4], actions: [pause], protocol: { elapse: undefined } },
    '10 reads #0',
  ],
  [
    'wakes no sooner for what it reads at the first tick',
    { sends: [0], params: { latencyMinTicks: 1, latencyMaxTicks: 1 } },
    '1 reads #0, 1 rests, 29 rests',
  ],
])('a process %s', (_, scene, diary) => {
  expect(act(scene).diary()).toBe(diary)
})

test.each([9, 10])('whatever a process does at tick %i, its next round is the first after it', (tick) => {
  for (const action of [join, remove, at(0, 'leave'), at(0, 'offset'), at(0, 'freeze', { forTicks: 1 })]) {
    const calls = act({ wakes: [21], actions: [{ ...action, at: tick }] }).calls.slice(1)
    expect(calls.map((call) => call.nextRoundTick)).toEqual(
      calls.map((call) => call.tick - (call.tick % 10) + 10),
    )
  }
})

test('a process wakes for a command even if a message postponed its timers', () => {
  const onMessage = (state: object) => {
    Object.assign(state, { wakeTick: NEVER, sendTick: NEVER })
    return []
  }
  expect(act({ sends: [7], actions: [join], protocol: { onMessage } }).deeds()).toBe('9 joins n2, 9 wakes')
})

test('a join target becomes the seed only if the protocol has no join handler', () => {
  const seedsUnder = (protocol: Scene['protocol']) => act({ actions: [join], protocol }).calls.at(-1)?.seeds
  expect(seedsUnder({ onJoin: undefined })).toEqual([2])
  expect(seedsUnder({})).toEqual(act({}).calls[0]?.seeds)
})

test.each([
  ['onJoin', join],
  ['onRemove', remove],
  ['onLeave', at(9, 'leave')],
])('messages returned from %s are sent, with and without a trace', (call, action) => {
  for (const records of [true, false]) {
    const onTransmit = vi.fn()
    const protocol = { [call]: () => [{ to: 1, kind: 0, body: call, bytes: 1 }] }
    createLocalEngine({ ...stage({ actions: [action], protocol }), records, onTransmit }).run(20)
    expect(onTransmit.mock.calls).toMatchObject([[{ body: call, sentTick: 9 }, false]])
  }
})

test.each([-1, 0, 3, Number.NaN])('n0 of three cannot send to node %d', (to) => {
  const onLeave = () => [{ to, kind: 0, body: null, bytes: 1 }]
  expect(() => act({ actions: [at(9, 'leave')], protocol: { onLeave } })).toThrow(
    `invalid message to node ${to}`,
  )
})

test('the trace records all that a process does, replies included, from the tick it joins', () => {
  const members = () => ({ stamps: new Float64Array(3).fill(ABSENT), beliefs: new Uint8Array(3) })
  const onMessage = () => [{ to: 2, kind: 0, body: null, bytes: 8 }]
  const actions = [at(1, 'join', { through: 1 }), remove, at(9, 'leave')]
  const [chunk] = createLocalEngine(
    stage({
      sends: [6],
      actions,
      protocol: { members, onMessage, canReply: () => true, onLeave: undefined },
    }),
  ).run(10)
  const write = (pen: Pen) => {
    pen.tick(0).up(1).up(2).tick(1).up(0).tick(6).wake(1).send(0, 0, 8)
    pen.tick(8).deliver(1, 0, 0).send(2, 0, 10).tick(9).wake(0).wake(0).down(0, LEFT)
  }
  expect(chunk?.words).toEqual(wordsBy(write))
})

test('messages sent on waking for a command arrive in time', () => {
  const { onTick } = stage({}).protocol
  const greeting: typeof onTick = (state, env) => [
    ...onTick(state, env),
    { to: 0, kind: 0, body: null, bytes: 1 },
  ]
  expect(act({ actions: [{ ...remove, by: 1 }], protocol: { onTick: greeting } }).deeds()).toBe('11 reads #0')
})

test('a process paused for its first tick wakes at the second', () => {
  expect(act({ wakes: [0], actions: [at(0, 'freeze', { forTicks: 1 })] }).deeds()).toBe('1 wakes')
})
