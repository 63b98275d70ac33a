import { describe, expect, test, vi } from 'vitest'
import { scheduleOf } from '../../../../src/sim/core/actions/schedule.ts'
import type { Message } from '../../../../src/sim/core/protocol.ts'
import { createFastHost } from '../../../../src/sim/engine/fast/fast-host.ts'
import { act, type Scene, stage } from '../../../support/scripted-nodes.ts'

function open(scene: Scene = {}) {
  const { scenario, registry, protocol, ...rest } = stage(scene)
  const record = {
    began: vi.fn(),
    read: vi.fn(),
    woke: vi.fn(),
    left: vi.fn(),
    sent: vi.fn(),
    take: vi.fn(),
    restart: vi.fn(),
  }
  const [post, onTransmit] = [vi.fn(), vi.fn()]
  const planUnder = (actions: readonly object[]) => scheduleOf(stage({ actions }).scenario, registry.faults)
  const host = createFastHost({
    schedule: scheduleOf(scenario, registry.faults),
    protocol,
    post,
    onTransmit,
    recordOf: () => record,
  })
  return { ...rest, host, record, post, onTransmit, planUnder }
}

const message = { seq: 0 } as Message

describe('a fast-engine process', () => {
  test('sees each tick once, and once more if it read a message in it', () => {
    const { host, diary } = open()
    const process = host.start(0)
    host.elapse(process, 0)
    for (const tick of [4, 4, 5]) host.read(process, message, tick)
    for (const tick of [5, 5, 4]) host.elapse(process, tick)
    host.read(process, message, 6)
    host.wake(process, 6)
    host.elapse(process, 6)
    expect(diary()).toBe('3 rests, 4 reads #0, 4 reads #0, 4 rests, 5 reads #0, 5 rests, 6 reads #0, 6 wakes')
  })

  test('may begin a round as it starts, and afterwards only after the current tick', () => {
    const { host, calls, record } = open()
    const process = host.start(0, undefined, { tick: 10, nextSeq: 0, memory: null })
    for (const tick of [19, 20]) host.wake(process, tick)
    expect(calls.map(({ nextRoundTick }) => nextRoundTick)).toEqual([10, 20, 30])
    expect([record.began.mock.calls, record.woke.mock.calls]).toMatchObject([
      [[10, {}]],
      [
        [19, {}],
        [20, {}],
      ],
    ])
  })

  test('has its own seeds, name and time, whichever process ran before', () => {
    const { host, calls } = open()
    const [one, other] = [host.start(0), host.start(1)]
    host.wake(one, 3)
    host.wake(other, 7)
    expect(calls.map(({ seeds }) => seeds)).toEqual([one.seeds, one.seeds])
    expect([...host.members(one).stamps]).toEqual([0, 3, 0])
    expect(host.summarize(other, 1).stamp).toBe(7)
  })

  test('keeps its identity when restored from a snapshot', () => {
    const { host, calls, record, post } = open({ says: [12] })
    const state = { wakeTick: 12, sendTick: 12 }
    const process = host.start(0, {
      tick: 9,
      state,
      inbox: [],
      nextSeq: 5,
      seeds: [2],
      identity: { name: 1 },
    })
    expect(record.restart.mock.calls).toMatchObject([[{ stamps: Float64Array.of(1, 9, 0) }]])
    expect(record.began).not.toHaveBeenCalled()
    host.wake(process, 12)
    expect(calls).toMatchObject([{ does: 'wakes', self: 1, seeds: [2] }])
    expect(post.mock.calls).toMatchObject([[{ from: 0, seq: 5 }]])
  })

  test('sends under the current schedule, and lost messages only reach the listener', () => {
    const { host, post, onTransmit, record, planUnder } = open({ says: [2, 4] })
    const process = host.start(0)
    host.follow(planUnder([{ at: 3, kind: 'loss', percent: 100 }]))
    for (const tick of [2, 4]) host.wake(process, tick)
    expect(onTransmit.mock.calls).toMatchObject([
      [{ seq: 0 }, false],
      [{ seq: 1 }, true],
    ])
    expect([post.mock.calls.length, record.sent.mock.calls.length]).toEqual([1, 2])
  })
})

test('a fast-engine process without timers starts with its seeds, reads and replies', () => {
  const onMessage = () => [{ to: 2, kind: 0, body: null, bytes: 1 }]
  const { host, record, post } = open({ protocol: { elapse: undefined, onMessage } })
  const process = host.start(0)
  host.read(process, message, 4)
  expect(process).toMatchObject({ identity: null, seeds: act({}).calls[0]?.seeds })
  expect([record.read.mock.calls, post.mock.calls]).toMatchObject([
    [[4, message, {}]],
    [[{ to: 2, sentTick: 4 }]],
  ])
})

test.each([
  [9, 10],
  [10, 20],
])(
  'a fast-engine process from a snapshot of tick %i has its next round at tick %i',
  (tick, nextRoundTick) => {
    const members = vi.fn(stage({}).protocol.members)
    const state = { wakeTick: 12, sendTick: 12 }
    open({ protocol: { members } }).host.start(0, {
      tick,
      state,
      inbox: [],
      nextSeq: 0,
      seeds: [],
      identity: {},
    })
    expect(members.mock.lastCall?.[1]).toMatchObject({ tick, nextRoundTick })
  },
)
