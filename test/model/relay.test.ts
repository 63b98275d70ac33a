import { expect, test } from 'vitest'
import { en } from '../../src/locales/en.ts'
import { readTracedCluster } from '../../src/model/traced/cluster.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { createLocalRun } from '../../src/sim/engine/traced/local-run.ts'
import { drawCluster, drawGraph } from '../support/graph.ts'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { hear, play, scenarioOf } from '../support/play.ts'
import { stepUntil } from '../support/steps.ts'

test('a caption says why a node relays, and does not say so of its usual gossip', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 3, params: { spread: 'relay' } }), {
    startEngine: (next) => createLocalRun(next, LOCAL_REGISTRY),
  })
  await drawAt(run, 0)
  run.player.setFollowsFocus(false)
  expect(await stepUntil(run, /learned something/)).toMatchInlineSnapshot(`
    [
      "n0 sends its list to n2. n2 takes 1 newer entry. n2 adds n0 as alive. That is news, so n2 relays it.",
      "n2 sends its list to n0. n0 takes 1 newer entry. n0 adds n2 as alive. That is news, so n0 relays it.",
      "n1 sends its list to n2. n2 takes 1 newer entry. n2 adds n1 as alive. That is news, so n2 relays it.",
      "n2 learned something from n0, so it relays its list to n1. n1 takes 2 newer entries. n1 adds n0 and n2 as alive. That is news, so n1 relays it.",
    ]
  `)
})

const ORIGINAL = { spread: 'relay', tCleanupMs: 5000 }

function openStepping(raw) {
  const run = openLocalRun(scenarioOf(raw), { startEngine: (next) => createLocalRun(next, LOCAL_REGISTRY) })
  run.player.setFollowsFocus(false)
  return run
}

test('the original system’s captions name the article’s functions', async () => {
  const run = openStepping({ nodes: 3, params: ORIGINAL })
  await drawAt(run, 0)
  expect(await stepUntil(run, /^UpdateMemberList/)).toMatchInlineSnapshot(`
    [
      "Gossip: n0 sends its list to n2. Receive merges 1 newer entry. n2 adds n0 as alive. That is news, so n2 calls UpdateMemberList.",
      "Gossip: n2 sends its list to n0. Receive merges 1 newer entry. n0 adds n2 as alive. That is news, so n0 calls UpdateMemberList.",
      "Gossip: n1 sends its list to n2. Receive merges 1 newer entry. n2 adds n1 as alive. That is news, so n2 calls UpdateMemberList.",
      "UpdateMemberList: after news from n0, n2 sends its list to n1. Receive merges 2 newer entries. n1 adds n0 and n2 as alive. That is news, so n1 calls UpdateMemberList.",
    ]
  `)
})

test('the original system’s caption of a removal names selectRandomNode', async () => {
  const params = { ...ORIGINAL, tFailMs: 1000, tCleanupMs: 1000 }
  const run = openStepping({ nodes: 3, params, actions: [{ at: 30, kind: 'kill', node: 1 }] })
  await drawAt(run, 60)
  expect((await stepUntil(run, /removed/)).at(-1)).toMatch(
    /removed\. The article leaves that to selectRandomNode\.$/,
  )
})

test('a caption says that an ignored timestamp has expired', async () => {
  const params = { ...ORIGINAL, tFailMs: 1000, tCleanupMs: 1000 }
  const run = openStepping({ nodes: 5, params, actions: [{ at: 40, kind: 'kill', node: 3 }] })
  await drawAt(run, 70)
  expect((await stepUntil(run, /ignores|expired/)).at(-1)).toMatch(/n3’s has expired|expired timestamp of n3/)
})

test('a timestamp that is ignored for being too far ahead is not called expired', async () => {
  const actions = [{ at: 40, kind: 'offset', node: 1, aheadMs: 3000 }]
  const run = openStepping({ nodes: 3, params: { maxFutureMs: 1000 }, actions })
  await drawAt(run, 50)
  expect((await stepUntil(run, /ignores/)).at(-1)).toMatch(/It has \d newer entr\w+, but n\d ignores/)
})

/** Reads from the events themselves what preceded each send, and which deliveries changed an entry. */
function historyOf(scenario, rounds) {
  const [functions, learned] = [new Map(), new Map()]
  let delivered = null
  hear(play(scenario, rounds), {
    wake() {
      delivered = null
    },
    deliver(_tick, from, seq) {
      delivered = `${from} ${seq}`
      learned.set(delivered, [])
    },
    learn: (_tick, _observer, member) => learned.get(delivered)?.push(member),
    send: (_tick, from, seq) => functions.set(`${from} ${seq}`, delivered ? 'UpdateMemberList' : 'Gossip'),
  })
  return { functions, learned }
}

test('a message is named by what its sender had just done, and only in the original system', async () => {
  const scenario = scenarioOf({ nodes: 5, params: ORIGINAL })
  const { functions } = historyOf(scenario, 6)
  const run = openLocalRun(scenario)
  await drawAt(run, 42)
  const messages = readTracedCluster(run, en).messages()
  const names = messages.map(({ name }) => name())
  expect(names).toEqual(messages.map(({ from, seq }) => functions.get(`${from} ${seq}`)))
  expect(names.filter((name) => name === 'Gossip')).toHaveLength(5)

  const other = openLocalRun(scenarioOf({ nodes: 5, params: { spread: 'relay' } }))
  await drawAt(other, 42)
  expect(
    new Set(
      readTracedCluster(other, en)
        .messages()
        .map(({ name }) => name()),
    ),
  ).toEqual(new Set([undefined]))
})

test.each([
  [5, 42],
  [5, 10],
  [12, 10],
  [12, 65],
])(
  'paused, %i relaying nodes at tick %i show in full just the messages that bring news',
  async (nodes, tick) => {
    const scenario = scenarioOf({ nodes, params: ORIGINAL })
    const { learned } = historyOf(scenario, 9)
    // No later round has been run, as when a lecturer steps by hand.
    const run = openLocalRun(scenario)
    await drawAt(run, tick)
    const { messages, calls, cluster, level } = (await drawGraph(run)).input
    const isShown = (member) => level === 'table' || member === cluster.focus
    const full = messages.filter(({ isRedundant }) => !isRedundant)
    for (const { rows } of full)
      expect(rows().some(({ member, isNew }) => isNew && isShown(member))).toBe(true)
    // A message that is sent later may overtake one of these, but no other message in flight brings anything.
    const teaching = cluster.messages().filter(({ from, seq }) => learned.get(`${from} ${seq}`).some(isShown))
    const receiptsOf = (some) => new Set(some.map(({ to }) => to))
    expect([...receiptsOf(full)]).toEqual(expect.arrayContaining([...receiptsOf(teaching)]))
    expect(full.length).toBeLessThan(cluster.messages().length / 2)
    expect(teaching.length).toBeGreaterThan(0)
    expect(calls.length).toBeLessThan(nodes === 5 ? 30 : 2 * nodes)
    const linksOf = (some) => new Set(some.map(({ from, to }) => `${from} ${to}`))
    expect(linksOf(messages)).toEqual(linksOf(cluster.messages()))
  },
)

test('during playback, the graph draws one call per link when relay sends too many to draw', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 12, params: { spread: 'relay' } }))
  await drawAt(run, 60)
  const { input } = drawCluster(run, { ...readTracedCluster(run, en), motion: 'playing' })
  expect(input.calls).toHaveLength(12 * 11)
  expect(input.messages.some(({ isRedundant }) => isRedundant)).toBe(false)
})

test('with relay, Next step passes over lists that bring nothing, unless its box is cleared', async () => {
  const captionsOf = async (followsFocus) => {
    const run = openStepping({ nodes: 5, params: ORIGINAL })
    run.player.setFollowsFocus(followsFocus)
    await drawAt(run, 30)
    return stepUntil(run, /^Gossip/)
  }
  const captions = await captionsOf(true)
  expect(captions.length).toBeLessThan(4)
  for (const caption of captions) expect(caption).toContain('Receive merges')
  expect((await captionsOf(false))[0]).toContain('Receive finds nothing newer')
})

test('a caption says why a restarted node misses a message', async () => {
  const actions = [
    { at: 30, kind: 'kill', node: 1 },
    { at: 50, kind: 'restart', node: 1 },
  ]
  const run = openStepping({ nodes: 3, params: ORIGINAL, actions })
  await drawAt(run, 51)
  expect((await stepUntil(run, /is lost/)).at(-1)).toMatch(
    /to n1, but the message is lost\. n1 has restarted since/,
  )
})
