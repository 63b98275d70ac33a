import { describe, expect, test, vi } from 'vitest'
import { createHost } from '../../../../src/sim/engine/node/host.ts'
import { type Scene, stage } from '../../../support/scripted-nodes.ts'

function open(scene: Scene = {}, records = true) {
  const staged = stage({ protocol: { names: () => true }, ...scene })
  return { ...staged, host: createHost({ ...staged, faults: staged.registry.faults, node: 0, records }) }
}

function started(scene?: Scene, records?: boolean) {
  const opened = open(scene, records)
  opened.host.start({ tick: 0, firstSeq: 4, through: 2, identity: { name: 1, address: 2 } }, null)
  return opened
}

const dueAt = (dueTick: number) => ({
  from: 1,
  to: 0,
  seq: 0,
  kind: 0,
  body: dueTick,
  bytes: 1,
  sentTick: 0,
  dueTick,
})

describe('a host', () => {
  test('has nothing to run and no state before it starts', () => {
    const { host } = open()
    expect(host.memory()).toBeNull()
    expect(() => host.members()).toThrow('node 0 has no process')
  })

  test('reports events only if recording is on', () => {
    const hasEvents = (records: boolean) =>
      started({}, records).host.open({ from: 0, until: 5 }).words.length > 0
    expect([true, false].map(hasEvents)).toEqual([true, false])
  })

  test('continues from a snapshot like the original', () => {
    const [one, other] = [started({ says: [3, 9] }), open({ says: [3, 9] })]
    one.host.open({ from: 0, until: 5 })
    for (const tick of [8, 6]) one.host.receive(dueAt(tick))
    other.host.restore(one.host.snapshot())
    expect(other.host.snapshot()).toEqual(one.host.snapshot())
    expect(other.host.bodies()).toEqual([8, 6])
    expect(other.host.open({ from: 5, until: 10 })).toEqual(one.host.open({ from: 5, until: 10 }))
    expect(other.calls.at(-1)).toMatchObject({ self: 1, advertisedNode: 2, seeds: [2] })
  })

  test.each([
    [9, 10],
    [10, 20],
  ])('restored to tick %i has its next round at tick %i', (tick, nextRoundTick) => {
    const members = vi.fn(stage({}).protocol.members)
    open({ protocol: { members } }).host.restore({ ...started().host.snapshot(), tick })
    expect(members.mock.lastCall?.[1]).toMatchObject({ tick, nextRoundTick })
  })

  test('rejects a message that was due in a past window', () => {
    const { host } = started()
    host.open({ from: 0, until: 5 })
    host.receive(dueAt(4))
    expect(() => host.open({ from: 5, until: 9 })).toThrow('is at tick 5 and cannot go back to 4')
  })

  test('refuses to drop a message that it does not have', () => {
    const edits = [{ does: 'drop', from: 1, seq: 7 }] as const
    expect(() => started().host.open({ from: 0, until: 5 }, { edits })).toThrow('has no message 7 of 1')
  })
})

test('a running host that is restored repeats its earlier reports', () => {
  const { host } = started({ says: [1] })
  host.open({ from: 0, until: 1 })
  const snapshot = structuredClone(host.snapshot())
  const first = structuredClone(host.open({ from: 1, until: 5 }))
  host.restore(snapshot)
  expect(host.open({ from: 1, until: 5 })).toEqual(first)
  expect(first.messages).toMatchObject([{ seq: 4 }])
})
