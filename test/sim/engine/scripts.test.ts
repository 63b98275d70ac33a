/** Nodes that run a script from the scenario, in workers and on one thread. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import type { Scenario } from '../../../src/sim/core/scenario.ts'
import { unpackDiagnostic } from '../../../src/sim/core/user-code/diagnostic.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../../src/sim/engine/traced/local-engine.ts'
import { createWorkerEngine } from '../../../src/sim/engine/workers/worker-engine.ts'
import { protocolListingOf } from '../../../src/sim/script/listings/registry.ts'
import { submission } from '../../features/lab/grading/submissions.ts'
import { IS_FULL, someOf } from '../../support/cases.ts'
import { MAP_SCENARIO } from '../../support/map-script.ts'
import { digestOf, endTick, play, scenarioOf } from '../../support/play.ts'
import { stubWorkers } from '../../support/threads.ts'

const ROUNDS = IS_FULL ? 30 : 20
const text = protocolListingOf('timestamps')?.text ?? ''
const scripted = (changed: string, rest: object = {}): Scenario =>
  scenarioOf({
    nodes: 6,
    seed: 3,
    params: { fanout: 2 },
    code: { text: changed },
    actions: [
      { at: 41, kind: 'kill', node: 2 },
      { at: 60, kind: 'restart', node: 2, memory: true },
      { at: 150, kind: 'restart', node: 4, memory: true },
    ],
    ...rest,
  })
const plain = ({ code: _, ...rest }: Scenario): Scenario => rest

let stub: ReturnType<typeof stubWorkers>
beforeEach(() => {
  stub = stubWorkers()
})
afterEach(() => stub.end())

/** A script that fails at the start of a round, on some nodes and from a given round on. */
const broken = (condition: string): string =>
  text.replace(
    'function onRound() {',
    `let round = 0\nfunction onRound() {\n  round++\n  if (${condition}) range(1)[1] += 1`,
  )

async function inThreads(scenario: Scenario) {
  const crashes: object[] = []
  const engine = createWorkerEngine(scenario, {
    crashed: (crash) => crashes.push(crash),
    failed: (message) => crashes.push({ message }),
  })
  const chunks = [
    ...(await engine.advance(7)),
    ...(await engine.advance(12)),
    ...(await engine.advance(ROUNDS)),
  ]
  return { engine, chunks, crashes }
}

function onOneThread(scenario: Scenario) {
  const engine = createLocalEngine({ scenario, registry: LOCAL_REGISTRY })
  return { chunks: engine.run(endTick(scenario, ROUNDS)), crashes: engine.crashes }
}

const LINKED_INSTANCES = `class Link { constructor(ring) { this.ring = ring } }
const ring = []
for (const i of range(30)) ring.push(new Link(ring))
ring.forEach((link, i) => { link.next = ring[(i + 1) % ring.length] })
let memberList = {}, turn = ring[0]
function onRound() {
  turn = turn.next
  memberList[self] = turn.ring.indexOf(turn)
  send((self + 1) % nodes, 'push', memberList[self])
}
function onMessage(from, kind, body) { memberList[from] = body }`

describe('scripted nodes', () => {
  test.each([
    ['a Map', MAP_SCENARIO],
    ['classes', { ...MAP_SCENARIO, code: { text: submission('node-class'), declares: {} } }],
    ['a ring of instances', { ...MAP_SCENARIO, code: { text: LINKED_INSTANCES, declares: {} } }],
  ])('with %s give one digest in workers, on one thread and from a checkpoint', async (_, written) => {
    const scenario = scenarioOf(written)
    const { chunks, crashes } = await inThreads(scenario)
    expect(crashes).toEqual([])
    const engine = createLocalEngine({ scenario, registry: LOCAL_REGISTRY })
    engine.run(endTick(scenario, 10))
    const from = engine.checkpoint()
    expect(digestOf(engine.run(endTick(scenario, ROUNDS)))).toBe(digestOf(chunks))
    const rewound = createLocalEngine({ scenario, registry: LOCAL_REGISTRY, from })
    expect(digestOf(rewound.run(endTick(scenario, ROUNDS)))).toBe(digestOf(chunks))
  })

  test('run the script instead of the protocol', async () => {
    const changed = scripted(text.replace('pick(callable(), count', 'pick(callable(), 1'))
    const { chunks, crashes } = await inThreads(changed)
    expect(crashes).toEqual([])
    expect(digestOf(chunks)).toBe(digestOf(play(changed, ROUNDS)))
    expect(digestOf(chunks)).toBe(
      digestOf(play({ ...plain(changed), params: { ...changed.params, fanout: 1 } }, ROUNDS)),
    )
    expect(digestOf(chunks)).not.toBe(digestOf(play(plain(changed), ROUNDS)))
  })

  test('can be part of a cluster whose other nodes run the protocol', async () => {
    const mixed = scripted(text, { code: { text, members: '0,3-4' } })
    const { chunks, crashes } = await inThreads(mixed)
    expect(crashes).toEqual([])
    expect(digestOf(chunks)).toBe(digestOf(play(plain(mixed), ROUNDS)))
    const silent = text.replace('return found.length', 'return []\n  return found.length')
    const sent = onOneThread(scripted(silent, { code: { text: silent, members: '0,3-4' } }))
    expect(digestOf(sent.chunks)).not.toBe(digestOf(chunks))
  })

  const endings = [
    ['later', broken('round > 9 && self !== 1')],
    ['in its first round', broken('self === 4')],
    ['when it starts', text.replace('function start() {', 'function start() {\n  if (self > 3) nodes[1]')],
    ['when it restarts with its state', `${text}\nfunction resume() { nodes[1] }`],
    ['before it starts, for it is none', 'let memberList = 3 +'],
  ] as const

  test.each(someOf(endings, 1))(
    'crash where the script fails %s while the others continue, in workers and on one thread alike',
    async (_, failing) => {
      const scenario = scripted(failing)
      const there = await inThreads(scenario)
      const here = onOneThread(scenario)
      expect(here.crashes.length).toBeGreaterThan(0)
      const brief = (crashes: readonly object[]) =>
        crashes.map((crash) => {
          const { message, ...rest } = crash as { readonly message: string }
          return { ...rest, diagnostic: unpackDiagnostic(message) }
        })
      expect(brief(there.crashes)).toEqual(brief(here.crashes))
      expect(there.chunks).toEqual(here.chunks)
      expect(await there.engine.replay(3, 15)).toEqual(here.chunks.slice(3, 15))
    },
  )
})
