import { expect, test } from 'vitest'
import { act, at, type Scene } from '../../../support/scripted-nodes.ts'

const kill = at(3, 'kill')
const freeze = at(3, 'freeze')
const join = at(6, 'join', { through: 2, running: true })
const commands = [join, at(6, 'remove', { node: 2, by: 0 }), at(6, 'leave')]
const setIdentity = at(6, 'conflict', { other: 1, running: true })

test.each<[string, Scene['actions'], string, string]>([
  [
    'who is down cannot end or pause',
    [kill, ...['kill', 'crash', 'freeze', 'thaw'].map((kind) => at(6, kind))],
    '3 n0 killed',
    '',
  ],
  ['a crash is told from a kill', [at(3, 'crash')], '3 n0 crashed', ''],
  ['who is down obeys nobody', [kill, ...commands.slice(1)], '3 n0 killed', ''],
  ['who is frozen obeys nobody', [freeze, ...commands], '3 n0 stops', ''],
  ['who is down starts in order to join', [kill, join], '3 n0 killed, 6 n0 up', '6 starts'],
  ['who is down just starts again', [kill, at(6, 'restart')], '3 n0 killed, 6 n0 up', '6 starts'],
  ['who runs is ended before it starts again', [at(6, 'restart')], '6 n0 killed, 6 n0 up', '6 starts'],
  ['who runs is ended before it poses as another', [setIdentity], '6 n0 killed, 6 n0 up', '6 starts'],
  ['who is down just starts as another', [kill, setIdentity], '3 n0 killed, 6 n0 up', '6 starts'],
  ['who remembers wakes at once', [at(6, 'restart', { memory: true })], '6 n0 killed, 6 n0 up', '6 wakes'],
  ['who is not frozen does not go on', [at(6, 'thaw')], '', ''],
  ['a pause without an end lasts until the thaw', [freeze, at(6, 'thaw')], '3 n0 stops, 6 n0 goes on', ''],
  [
    'of two pauses the later says when both end',
    [freeze, at(6, 'freeze', { forTicks: 1 })],
    '3 n0 stops, 7 n0 goes on',
    '',
  ],
  [
    'a pause may take the first tick alone',
    [at(0, 'freeze', { forTicks: 1 })],
    '0 n0 stops, 1 n0 goes on',
    '',
  ],
  ['a pause ends with its process', [at(1, 'freeze', { forTicks: 9 }), kill], '1 n0 stops, 3 n0 killed', ''],
  ['who leaves has left', [at(6, 'leave'), at(7, 'kill')], '6 n0 left', '6 leaves'],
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
