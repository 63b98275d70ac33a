import { expect, test } from 'vitest'
import { explicitMember, reduceTopic } from '../../../src/session/topic/topic-reducer.ts'

const NOTHING = { selected: null, focus: null, followed: null, topic: null }
const UPDATE = { member: 2, stamp: 750 }
const FOLLOWING = { focus: 2, followed: UPDATE }
const ABOUT_N3 = { focus: 3, topic: 'member' }
const N3 = { kind: 'member', member: 3 }
const NETWORK = { kind: 'network', running: [1, 2, 4] }

const select = (node) => ({ type: 'select', node })
const follow = (update) => ({ type: 'follow', update })
const highlight = (member) => ({ type: 'highlight', member })
const act = (target) => ({ type: 'act', target })
const undo = (saved) => ({ type: 'undo', saved: { ...NOTHING, ...saved } })

test.each([
  ['selecting turns to the node', ABOUT_N3, select(1), { selected: 1, topic: 'member' }],
  ['selecting keeps the network', { topic: 'network' }, select(1), { selected: 1, topic: 'network' }],
  ['selecting keeps the update', FOLLOWING, select(4), { selected: 4, followed: UPDATE }],
  ['selecting again does nothing', { selected: 1, focus: 3 }, select(1), { selected: 1, focus: 3 }],
  ['deselecting keeps the member', { selected: 1 }, select(null), { focus: 1 }],
  ['deselecting keeps another member', { ...ABOUT_N3, selected: 1 }, select(null), ABOUT_N3],
  ['deselecting keeps the update’s member', { selected: 4, followed: UPDATE }, select(null), FOLLOWING],
  ['following takes over', ABOUT_N3, follow(UPDATE), { ...FOLLOWING, topic: 'member' }],
  ['following is no action by itself', {}, follow(UPDATE), FOLLOWING],
  ['following the selected node', { selected: 2 }, follow(UPDATE), { selected: 2, followed: UPDATE }],
  ['stopping stays with the member', FOLLOWING, follow(null), { focus: 2 }],
  ['highlighting keeps the selection', { selected: 1 }, highlight(3), { selected: 1, focus: 3 }],
  ['highlighting the selected node', { selected: 1, focus: 3 }, highlight(1), { selected: 1 }],
  ['highlighting keeps the update', FOLLOWING, highlight(3), { focus: 3, followed: UPDATE }],
  ['a kill ends the following', FOLLOWING, act(N3), ABOUT_N3],
  ['a kill keeps the selection', { selected: 1 }, act(N3), { ...ABOUT_N3, selected: 1 }],
  ['a split ends the following', FOLLOWING, act(NETWORK), { focus: 2, topic: 'network' }],
  ['a split keeps a running node', { selected: 4 }, act(NETWORK), { selected: 4, topic: 'network' }],
  ['a split leaves a dead node', { selected: 3 }, act(NETWORK), { focus: 1, topic: 'network' }],
  ['a split with nobody running', ABOUT_N3, act({ ...NETWORK, running: [] }), { topic: 'network' }],
  ['a dropped message ends the following', FOLLOWING, act({ kind: 'message' }), { focus: 2 }],
  ['a call keeps the update', FOLLOWING, act({ kind: 'call' }), FOLLOWING],
  ['a call keeps the network', { topic: 'network' }, act({ kind: 'call' }), { topic: 'network' }],
  ['a call is the first topic', { selected: 1 }, act({ kind: 'call' }), { selected: 1, topic: 'member' }],
  ['undo brings the update back', ABOUT_N3, undo(FOLLOWING), FOLLOWING],
  ['undo brings the member back', FOLLOWING, undo(ABOUT_N3), ABOUT_N3],
  ['undo keeps the selection', { selected: 1 }, undo({ selected: 2 }), { selected: 1, focus: 2 }],
  [
    'loading replaces what it names',
    ABOUT_N3,
    { type: 'load', saved: { focus: 1 } },
    { focus: 1, topic: 'member' },
  ],
  ['loading another run clears all', { ...FOLLOWING, selected: 1 }, { type: 'load', saved: NOTHING }, {}],
])('%s', (_, before, event, after) => {
  expect(reduceTopic(Object.freeze({ ...NOTHING, ...before }), event)).toEqual({ ...NOTHING, ...after })
})

test('the member is the update’s, the focus or the selected node, whichever exists', () => {
  const state = { ...NOTHING, followed: UPDATE, focus: 1, selected: 0 }
  expect([3, 2, 1, 0].map((nodes) => explicitMember(state, nodes))).toEqual([2, 1, 0, null])
})
