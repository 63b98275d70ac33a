import { expect, test, vi } from 'vitest'
import { createFastEngine } from '../../../../src/sim/engine/fast/fast-engine.ts'
import type { FastProcess } from '../../../../src/sim/engine/fast/fast-host.ts'
import { createQuits } from '../../../../src/sim/engine/fast/fast-roster.ts'
import { act, at, type Scene, stage } from '../../../support/scripted-nodes.ts'

const pause = at(5, 'freeze', { forTicks: 5 })
const remember = (tick: number) => at(tick, 'restart', { memory: true })

function actLean(scene: Scene) {
  const staged = stage(scene)
  const onTransmit = vi.fn()
  const engine = createFastEngine({ ...staged, onTransmit })
  engine.run(30)
  return { ...staged, engine, sent: onTransmit.mock.calls.map(([{ seq }]) => seq) }
}

test.each<[string, Scene]>([
  ['reads before it wakes', { wakes: [4, 5], sends: [2] }],
  ['goes on with an overdue timer', { wakes: [5], sends: [3, 4, 12], actions: [pause] }],
  ['goes on as a timer is due', { wakes: [10], sends: [4, 8], actions: [pause] }],
  ['goes on a tick before a timer', { wakes: [11], sends: [4], actions: [pause] }],
  ['is frozen again', { sends: [3], actions: [pause, at(7, 'freeze', { forTicks: 1 })] }],
  ['is frozen for good', { wakes: [9], sends: [4], actions: [at(5, 'freeze')] }],
  ['is frozen while it is down', { wakes: [12], actions: [at(2, 'kill'), pause] }],
  ['starts again in a pause', { wakes: [8], sends: [3, 9], actions: [pause, at(7, 'restart')] }],
  ['starts again and forgets', { wakes: [2, 9], actions: [at(7, 'restart')] }],
  ['starts again and remembers', { wakes: [0, 9], actions: [at(1, 'kill'), at(3, 'kill'), remember(7)] }],
  ['has nothing to remember', { wakes: [9], actions: [at(0, 'kill'), remember(7)] }],
  ['misses what was sent to its last process', { sends: [2], actions: [at(3, 'restart')] }],
  ['ends by itself', { wakes: [2, 5, 6], quits: 4 }],
  ['ends by itself while nothing else happens', { wakes: [2], quits: 4 }],
  ['starts again before it would end by itself', { wakes: [2, 28], quits: 4, actions: [at(4, 'restart')] }],
])('a fast-engine node matches a traced node that %s', (_, scene) => {
  const [lean, whole] = [actLean(scene), act(scene)].map(({ deeds, engine }) => [
    deeds(),
    engine.hosts[0]?.memory(),
  ])
  expect(lean).toEqual(whole)
})

test('a fast-engine node sees no time pass while paused, and buffers its messages', () => {
  const { diary, engine } = actLean({ sends: [4, 6], actions: [at(5, 'freeze'), at(9, 'freeze')] })
  expect(diary()).toBe('4 rests')
  expect([...engine.bodies()]).toHaveLength(2)
})

test('a fast-engine node’s sequence numbers continue across restarts', () => {
  expect(
    actLean({ says: [2, 3, 8], actions: [at(0, 'kill'), at(1, 'restart'), at(5, 'restart')] }).sent,
  ).toEqual([0, 1, 2])
})

test('a fast-engine node wakes when a message sets its timer, and knows the time at the end', () => {
  const onMessage = (state: { wakeTick: number }) => {
    state.wakeTick = 7
    return []
  }
  expect(actLean({ sends: [2], protocol: { onMessage } }).diary()).toBe('3 rests, 7 wakes, 29 rests')
})

test('after restoring a checkpoint, down nodes stay down and quitting nodes quit', () => {
  const staged = act({ wakes: [28], quits: 5, actions: [at(3, 'kill', { node: 2 })] })
  const engine = createFastEngine({ ...staged, from: staged.engine.checkpoint() })
  const upBefore = (tick: number) => {
    engine.run(tick)
    return engine.hosts.map(Boolean)
  }
  expect([33, 34].map(upBefore)).toEqual([
    [true, true, false],
    [false, true, false],
  ])
})

test('each quitting node ends at its own tick', () => {
  const quits = createQuits([7, 5].map((quitTick, node) => ({ node, state: { quitTick } }) as FastProcess))
  expect([4, 5, 7].map(quits.dueAt)).toEqual([[], [1], [0, 1]])
  quits.forget(1)
  expect(quits.nextTick()).toBe(7)
})
