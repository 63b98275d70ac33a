import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { createSimulation } from '../../../src/library/simulation.ts'
import { unpackDiagnostic } from '../../../src/sim/core/user-code/diagnostic.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../../src/sim/engine/traced/local-engine.ts'
import { peerSampling as protocol } from '../../../src/sim/protocols/peer-sampling.ts'
import { emptyFrame } from '../../../src/sim/trace/frame.ts'
import { viewOf } from '../../../src/sim/trace/queries/overlay.ts'
import { CASES, slowTest } from '../../support/cases.ts'
import { isolatedNode } from '../../support/isolated-node.ts'
import { play, scenarioOf, traceOf } from '../../support/play.ts'

const [OFFER, REPLY] = [0, 1]

const entries = (ages: Record<number, number>) =>
  Object.entries(ages).map(([member, age]) => ({ member: Number(member), age }))
const agesOf = (view) => Object.fromEntries(view.map(({ member, age }) => [member, age]))
const membersOf = (view) => view.map(({ member }) => member).sort((a, b) => a - b)

function nodeWith(ages: Record<number, number>, params: object) {
  const node = isolatedNode(protocol, { nodes: 20, params: { viewSize: 6, ...params } })
  node.state.view = entries(ages)
  return node
}

const FULL = { 1: 1, 2: 2, 3: 3, 4: 7, 5: 8, 6: 9 }

function viewsIn(simulation) {
  return simulation
    .frame()
    .beliefs.map((row) => row.flatMap((belief, member) => (belief === 'live' ? [member] : [])))
}

function viewsAtStart(raw: object, params: object) {
  const scenario = scenarioOf({ protocol: 'peer-sampling', nodes: 10, params, ...raw })
  const frame = emptyFrame(10)
  traceOf(scenario, play(scenario, 1)).seek(frame, 1)
  return [...frame.up.keys()].map((node) => viewOf(frame, node))
}

describe('the starting overlay', () => {
  test('a ring lattice holds the nearest members on both sides', () => {
    const views = viewsAtStart({}, { viewSize: 4 })
    expect([views[0], views[5]]).toEqual([
      [1, 2, 8, 9],
      [3, 4, 6, 7],
    ])
  })

  test('in a star every node knows only n0', () =>
    expect(viewsAtStart({}, { overlay: 'star' }).slice(1)).toEqual(Array(9).fill([0])))

  test('a random one has full views that are no lattice', () => {
    const views = viewsAtStart({}, { viewSize: 4, overlay: 'random' })
    expect(views.map(({ length }) => length)).toEqual(Array(10).fill(4))
    expect(views).not.toEqual(viewsAtStart({}, { viewSize: 4 }))
  })

  test.each(['ring', 'star', 'random'])('a %s leaves out a node that joins later', (overlay) => {
    const actions = [{ at: 500, kind: 'join', node: 0, through: 3 }]
    expect(viewsAtStart({ actions }, { overlay }).flat()).not.toContain(0)
  })
})

describe('an offer', () => {
  test('is the node itself with age 0 and c/2 − 1 entries, and goes to a member of the view', () => {
    const [{ to, body }] = nodeWith(FULL, { policy: 'blind' }).tick()
    expect(body).toHaveLength(3)
    expect(body[0]).toEqual({ member: 0, age: 0 })
    expect(FULL).toMatchObject({ [to]: expect.any(Number), ...agesOf(body.slice(1)) })
  })

  test('of the healer leaves out its c/2 oldest entries', () => {
    for (let ms = 0; ms < 20; ms++) {
      const node = nodeWith(FULL, { policy: 'healer' })
      node.at(ms)
      expect(Math.max(...membersOf(node.tick()[0].body))).toBeLessThanOrEqual(3)
    }
  })

  test('is answered only in push-pull, with entries from before the merge', () => {
    const offer = entries({ 10: 0, 11: 1, 12: 1 })
    const [reply] = nodeWith(FULL, {}).hear(10, OFFER, offer)
    expect(reply).toMatchObject({ to: 10, kind: REPLY })
    expect(Math.max(...membersOf(reply.body))).toBeLessThanOrEqual(6)
    expect(nodeWith(FULL, {}).hear(10, REPLY, offer)).toEqual([])
    expect(nodeWith(FULL, { exchange: 'push' }).hear(10, OFFER, offer)).toEqual([])
  })
})

describe('a merge', () => {
  test('keeps the younger of two entries, leaves out the node itself, and adds 1 to every age', () => {
    const node = nodeWith({ 1: 5, 2: 1 }, {})
    node.hear(1, REPLY, entries({ 0: 3, 1: 0, 2: 4, 3: 2 }))
    expect(agesOf(node.state.view)).toEqual({ 1: 1, 2: 2, 3: 3 })
  })

  test('of the healer drops the oldest entries, even if they have just arrived', () => {
    const node = nodeWith(FULL, { policy: 'healer' })
    node.hear(10, OFFER, entries({ 10: 0, 11: 1, 12: 30 }))
    expect(membersOf(node.state.view)).toEqual([1, 2, 3, 4, 10, 11])
  })

  test('of the swapper drops what it has just offered', () => {
    const node = nodeWith(FULL, { policy: 'swapper' })
    const [reply] = node.hear(10, OFFER, entries({ 10: 0, 11: 40 }))
    const kept = [1, 2, 3, 4, 5, 6, 10, 11].filter((member) => !membersOf(reply.body).includes(member))
    expect(membersOf(node.state.view)).toEqual(kept)
  })

  test('never leaves a view too long, or with its owner or a duplicate', async () => {
    const offer = fc.array(fc.record({ member: fc.nat(19), age: fc.nat(9) }), { maxLength: 12 })
    const params = fc.record({
      viewSize: fc.integer({ min: 2, max: 9 }),
      policy: fc.constantFrom('blind', 'healer', 'swapper'),
    })
    const property = fc.property(params, fc.array(offer), (given, offers) => {
      const node = isolatedNode(protocol, { nodes: 20, params: given })
      for (const body of offers) {
        node.hear(1, OFFER, body)
        const members = membersOf(node.state.view)
        expect(members).toHaveLength(given.viewSize)
        expect(new Set([0, ...members]).size).toBe(given.viewSize + 1)
      }
    })
    await fc.assert(property, { numRuns: CASES.plain })
  })
})

test.each(
  [null, 99, 'abc', { member: 9, age: 0 }, [null, 9, { age: 0 }, { member: 9 }, { member: 99, age: 0 }]].map(
    (body) => [body],
  ),
)('a node takes nothing from the body %j', (body) => {
  const node = nodeWith({ 1: 1 }, {})
  node.hear(1, REPLY, body)
  expect(agesOf(node.state.view)).toEqual({ 1: 2 })
})

describe('a script on node 0 that sends to node 1', () => {
  function crashesOf(body: string, members: string): string[] {
    const text = `let memberList = perMember(ABSENT)
let beliefs = perMember(UNKNOWN)
function onRound() { if (self === 0) send(1, 'offer', ${body}) }`
    const scenario = scenarioOf({ protocol: 'peer-sampling', nodes: 6, code: { text, members } })
    const engine = createLocalEngine({ scenario, registry: LOCAL_REGISTRY })
    engine.run(300)
    return engine.crashes.map(({ nodes, message }) => `${nodes} ${unpackDiagnostic(message)?.code}`)
  }

  test.each([
    '{ member: 99, age: 0 }',
    '99',
    'null',
    "'abc'",
    'perMember(0)',
    '[99]',
    '[null]',
    '[{ age: 0 }]',
    '[{ member: 2 }]',
    "[{ member: 2, age: 'x' }]",
    "[{ member: 'n1', age: 0 }]",
    '[{ member: -1, hops: 0 }]',
  ])('fails on the body %s only if the receiver is built in', (body) => {
    expect(crashesOf(body, '0')).toEqual(['0 not-entries'])
    for (const members of ['', '0-5', '0,1']) expect(crashesOf(body, members)).toEqual([])
  })

  test.each(['99', '-1', '1.5'])(
    'fails if it offers the member %s, but only to a built-in node',
    (member) => {
      const body = `[{ member: ${member}, age: 0 }]`
      expect(crashesOf(body, '0')).toEqual(['0 not-a-member'])
      for (const members of ['', '0-5', '0,1']) expect(crashesOf(body, members)).toEqual([])
    },
  )

  test.each(['[]', '[{ member: 2, age: 0, hops: 1 }]'])('may send %s to a built-in node', (body) => {
    expect(crashesOf(body, '0')).toEqual([])
  })
})

test('a flipped bit changes the age of that member’s entry, in a copy', () => {
  const body = entries({ 1: 0, 2: 1 })
  expect(protocol.garble(body, 2, 3)).toEqual(entries({ 1: 0, 2: 9 }))
  expect(protocol.garble(body, 5, 3)).toBe(body)
  expect(body).toEqual(entries({ 1: 0, 2: 1 }))
})

describe('in a run', () => {
  const simulate = (actions: object[], rounds: number) => {
    const params = { viewSize: 6, policy: 'healer' }
    const simulation = createSimulation({ protocol: 'peer-sampling', nodes: 16, params, actions })
    simulation.step(rounds)
    return simulation
  }
  const linksAcross = (simulation) =>
    viewsIn(simulation).flatMap((view, node) => view.filter((member) => member < 8 !== node < 8)).length

  test('a member is live or unknown, never suspected or removed', () => {
    const { beliefs } = simulate([{ at: 100, kind: 'kill', node: 3 }], 20).frame()
    expect(new Set(beliefs.flat())).toEqual(new Set(['live', 'unknown']))
  })

  slowTest('a restarted node finds its way back through the seeds', () => {
    const actions = [
      { at: 100, kind: 'kill', node: 9 },
      { at: 2000, kind: 'restart', node: 9 },
    ]
    expect(viewsIn(simulate(actions, 40)).flat()).not.toContain(9)
    expect(viewsIn(simulate(actions, 45)).flat()).toContain(9)
  })

  test('the healer’s sides forget each other in a long partition, until an operator joins them', () => {
    const partition = { at: 100, kind: 'partition', members: '0-7', forTicks: 2000 }
    expect(linksAcross(simulate([partition], 70))).toBe(0)
    const join = { at: 3500, kind: 'join', node: 2, through: 12, running: true }
    expect(linksAcross(simulate([partition, join], 72))).toBeGreaterThan(0)
  })
})
