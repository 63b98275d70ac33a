import { expect, test } from 'vitest'
import { act, at, type Scene } from '../../../support/scripted-nodes.ts'

const kill = at(3, 'kill')
const freeze = at(3, 'freeze')
const join = at(6, 'join', { through: 2, running: true })
const commands = [join, at(6, 'remove', { node: 2, by: 0 }), at(6, 'leave')]
const setIdentity = at(6, 'conflict', { other: 1, running: true })

test.each<[string, Scene['actions'], string, string]>([
  [
    'a stopped node cannot end or pause',
    [kill, ...['kill', 'crash', 'freeze', 'thaw'].map((kind) => at(6, kind))],
    '3 n0 killed',
    '',
  ],
  ['a crash is distinguished from a kill', [at(3, 'crash')], '3 n0 crashed', ''],
  ['a stopped node ignores commands', [kill, ...commands.slice(1)], '3 n0 killed', ''],
  ['a paused node ignores commands', [freeze, ...commands], '3 n0 stops', ''],
  ['a stopped node starts in order to join', [kill, join], '3 n0 killed, 6 n0 up', '6 starts'],
  ['a stopped node just restarts', [kill, at(6, 'restart')], '3 n0 killed, 6 n0 up', '6 starts'],
  ['a running node is stopped before it restarts', [at(6, 'restart')], '6 n0 killed, 6 n0 up', '6 starts'],
  [
    'a running node is stopped before it takes another identity',
    [setIdentity],
    '6 n0 killed, 6 n0 up',
    '6 starts',
  ],
  [
    'a stopped node just starts under another identity',
    [kill, setIdentity],
    '3 n0 killed, 6 n0 up',
    '6 starts',
  ],
  [
    'a node that keeps its state wakes at once',
    [at(6, 'restart', { memory: true })],
    '6 n0 killed, 6 n0 up',
    '6 wakes',
  ],
  ['a node that is not paused does not resume', [at(6, 'thaw')], '', ''],
  ['a pause without an end lasts until the thaw', [freeze, at(6, 'thaw')], '3 n0 stops, 6 n0 resumes', ''],
  [
    'two overlapping pauses end with the later one',
    [freeze, at(6, 'freeze', { forTicks: 1 })],
    '3 n0 stops, 7 n0 resumes',
    '',
  ],
  [
    'a pause may take the first tick alone',
    [at(0, 'freeze', { forTicks: 1 })],
    '0 n0 stops, 1 n0 resumes',
    '',
  ],
  ['a pause ends with its process', [at(1, 'freeze', { forTicks: 9 }), kill], '1 n0 stops, 3 n0 killed', ''],
  ['a node that leaves is recorded as having left', [at(6, 'leave'), at(7, 'kill')], '6 n0 left', '6 leaves'],
])('%s', (_, actions, fates, deeds) => {
  const played = act({ actions })
  expect([played.fates, played.deeds()]).toEqual([fates, deeds])
})

test.each([
  ['name', true, { self: 1, advertisedNode: 0 }],
  ['address', true, { self: 0, advertisedNode: 1 }],
  ['name', false, { self: 0, advertisedNode: 0 }],
])('a copied %s survives a restart if members identify themselves: %s', (shared, names, who) => {
  const { calls } = act({
    actions: [{ ...setIdentity, shared }, at(9, 'restart')],
    protocol: { names: () => names },
  })
  expect(calls.at(-1)).toMatchObject(who)
})

test('a node that starts by joining knows only the member it joins through', () => {
  expect(act({ actions: [kill, join] }).calls.at(-1)?.seeds).toEqual([2])
})
