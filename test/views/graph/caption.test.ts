import { describe, expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { messagesInFlight } from '../../../src/model/simulated/messages-in-flight.ts'
import { readTracedCluster } from '../../../src/model/traced/cluster.ts'
import { openRun } from '../../../src/session/session.ts'
import { DEAD, LIVE, REMOVED, STALE, SUSPECT, UNKNOWN } from '../../../src/sim/core/members/belief.ts'
import { detectsFailures } from '../../../src/sim/core/protocol.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { createLocalRun } from '../../../src/sim/engine/traced/local-run.ts'
import { someOf } from '../../support/cases.ts'
import { drawGraph, textsOf } from '../../support/graph.ts'
import { drawAt } from '../../support/open-run.ts'

async function opening(nodes = 12) {
  const run = openRun('', {
    registry: WORKER_REGISTRY,
    startEngine: (next) => createLocalRun(next, WORKER_REGISTRY),
  })
  await run.load({ ...run.store.get().scenario, nodes })
  return run
}

describe('a round of the opening run', () => {
  test('reads as pick, send, merge, reply, each for long enough to be read', async () => {
    const run = await opening()
    await drawAt(run, 80)
    await run.player.nextRound()
    const phases = []
    while (run.shownTick < 90) {
      const { phase } = readTracedCluster(run, en).caption()
      if (phases.at(-1)?.phase !== phase) phases.push({ phase, ms: 0 })
      phases.at(-1).ms += 20
      run.player.draw(20, true)
    }
    const told = phases.filter(({ phase }) => phase !== null)
    expect(told.map(({ phase }) => phase)).toEqual(['pick', 'send', 'merge', 'reply', 'merge'])
    expect(Math.min(...told.map(({ ms }) => ms))).toBeGreaterThanOrEqual(700)
  })

  test('ends with its replies delivered', async () => {
    const run = await opening()
    for (let round = 1; round <= 20; round++) {
      await drawAt(run, 10 * round - 3)
      expect(messagesInFlight(run)).toHaveLength(12)
      await drawAt(run, 10 * round)
      expect(messagesInFlight(run)).toEqual([])
    }
  })

  test('that is requested twice skips to the second', async () => {
    const run = await opening()
    await run.player.nextRound()
    await run.player.nextRound()
    run.player.draw(20, true)
    expect(Math.floor(run.shownTick)).toBe(10)
  })

  test('can be paused with messages in flight, and a fault there starts no new branch', async () => {
    const run = await opening()
    await drawAt(run, 80)
    await run.player.nextRound()
    while (run.shownTick < 81.5) run.player.draw(20, true)
    run.player.pause()
    for (let frame = 0; frame < 100; frame++) run.player.draw(20, true)
    expect(run.shownTick).toBe(82)
    expect(messagesInFlight(run)).toHaveLength(12)
    await run.act({ kind: 'kill', node: 3 })
    expect(run.store.get().scenario.actions).toEqual([{ at: 82, kind: 'kill', node: 3 }])
    expect(run.store.get().branches).toHaveLength(1)
  })

  test('continues with its next message when that is requested midway', async () => {
    const run = await opening()
    await drawAt(run, 80)
    await run.player.nextRound()
    run.player.draw(20, true)
    await run.player.stepMessage(1)
    expect(Math.floor(run.player.store.get().cursorTick)).toBe(84)
  })
})

describe('a step by message', () => {
  test('shows sender, message and receiver, and stepping back reverses it', async () => {
    const run = await opening(5)
    await drawAt(run, 80)
    const step = async (way) => {
      await run.player.stepMessage(way)
      run.player.draw(0, false)
      const { groups } = (await drawGraph(run)).scene
      const columns = groups
        .filter(({ kind }) => /^merge (sender|receiver|message)/.test(kind))
        .map(({ shapes }) => textsOf(shapes).join(' '))
      return [...columns, readTracedCluster(run, en).caption().text]
    }
    const first = await step(1)
    expect(first).toEqual([
      'timestamp time left n0 1.50 n1 2.00 self n2 1.75 n3 1.75 n4 1.50',
      'timestamp time left n0 2.00 self n1 1.50 → 2.00 n2 1.75 n3 1.50 → 1.75 n4 1.75',
      'request n0 1.50 n1 2.00 n2 1.75 n3 1.75 n4 1.50',
      'n1 offers to swap lists with n0. n0 takes 2 newer entries. The reply is on its way.',
    ])
    const stamps = run.frame.stamps.slice()
    expect(await step(1)).not.toEqual(first)
    expect(await step(-1)).toEqual(first)
    expect(run.frame.stamps).toEqual(stamps)
    await drawAt(run, 90)
    expect((await drawGraph(run)).input.cluster.merge).toBeNull()
  })

  test('names the senders of a dead member’s last timestamp', async () => {
    const run = await opening(5)
    const params = { exchange: 'push-pull', tFailMs: 1500, latencyMinTicks: 4, latencyMaxTicks: 4 }
    await run.load({ nodes: 5, params, actions: [{ at: 70, kind: 'kill', node: 3 }] })
    await drawAt(run, 71)
    const captions = []
    for (let steps = 0; steps < 4; steps++) {
      await run.player.stepMessage(1)
      run.player.draw(0, false)
      captions.push((await drawGraph(run)).input.cluster.caption().text)
    }
    expect(captions).toContain('n1 and n2 receive a newer timestamp for n3 from n0 and n4.')
  })

  test('to a node that is down says that the message is lost', async () => {
    const run = await opening(5)
    await run.act({ at: 82, kind: 'kill', node: 0 })
    await drawAt(run, 80)
    await run.player.stepMessage(1)
    expect(readTracedCluster(run, en).caption().text).toBe('n1 offers to swap lists with n0, but n0 is down.')
  })
})

test('after a kill the caption says who still lists the member, and then who presumes it dead', async () => {
  const run = await opening()
  await run.act({ at: 80, kind: 'kill', node: 3 })
  await drawAt(run, 130)
  expect(readTracedCluster(run, en).caption().text).toBe('n3 is down, but 11 nodes still list it as alive.')
  await drawAt(run, 160)
  expect(readTracedCluster(run, en).caption().text).toBe(
    'n3 is down, and 11 of 11 nodes presume it dead. All at once: they compare the same timestamp with equal clocks.',
  )
})

test('a pull request with newer entries is not called a merge', async () => {
  const run = await opening()
  await run.load({ nodes: 5, params: { exchange: 'pull' } })
  await drawAt(run, 80)
  const captions = []
  for (let i = 0; i < 10; i++) {
    await run.player.stepMessage(1)
    await drawGraph(run)
    captions.push(readTracedCluster(run, en).caption().text)
  }
  expect(captions).toContainEqual(
    expect.stringMatching(
      /for its list\. It has .* newer entr(y|ies), but n\d ignores (it|them)\. The reply/,
    ),
  )
})

test('a counter that starts again after a restart has not spread', async () => {
  const run = await opening()
  await run.load({ protocol: 'heartbeats', nodes: 6 })
  await run.act({ at: 200, kind: 'kill', node: 3 })
  await run.act({ at: 210, kind: 'restart', node: 3 })
  await drawAt(run, 220)
  expect(readTracedCluster(run, en).caption().text).toMatch(
    /^5 of 5 other nodes hold a higher value than n3’s own/,
  )
})

test('a node that has left, or has yet to join, is not called down', async () => {
  const run = await opening(5)
  await run.act({ at: 80, kind: 'leave', node: 3 })
  await drawAt(run, 90)
  expect(readTracedCluster(run, en).caption().text).toMatch(/^n3 has left/)
  await run.load({ nodes: 6, actions: [{ at: 200, kind: 'join', node: 5, through: 0 }] })
  run.viewState.dispatch({ type: 'highlight', member: 5 })
  await drawAt(run, 90)
  expect(readTracedCluster(run, en).caption().text).toBe('n5 has not joined yet.')
})

describe.each(someOf(WORKER_REGISTRY.protocols.filter(detectsFailures), 3).map(({ name }) => name))(
  'under %s',
  (protocol) => {
    test('every number in the caption is in the frame, from the start to a detected kill', async () => {
      const run = await opening()
      const params = protocol === 'redis' ? { nodeTimeoutMs: 2000 } : {}
      await run.load({ protocol, nodes: 6, params, actions: [{ at: 150, kind: 'kill', node: 3 }] })
      run.viewState.dispatch({ type: 'highlight', member: 3 })
      const others = [0, 1, 2, 4, 5]
      const count = (...beliefs: number[]) =>
        others.filter((node) => beliefs.includes(run.frame.beliefs[node * 6 + 3] as number)).length
      const held = () => others.map((node) => run.frame.stamps[node * 6 + 3] as number)
      const unit = run.protocol.stamp === 'timestamp' ? 1000 : 1
      const sentences: [RegExp, () => number[]][] = [
        [/^n3 is listed as alive by (\d) of 5/, () => [count(LIVE)]],
        [/^n3 is running, but is no longer listed as alive by (\d) of 5/, () => [5 - count(LIVE, UNKNOWN)]],
        [
          /others hold ([\d.]+) to ([\d.]+)\.$/,
          () => [Math.min(...held()) / unit, Math.max(...held()) / unit],
        ],
        [/others hold ([\d.]+)\.$/, () => [...new Set(held())].map((stamp) => stamp / unit)],
        [/^n3 is down, and (\d) nodes? suspects? it, but (\d) still/, () => [count(SUSPECT), count(LIVE)]],
        [/^n3 is down, but (\d) nodes? still/, () => [count(LIVE)]],
        [/^n3 is down, and (\d) of 5 nodes suspects? it\.$/, () => [count(SUSPECT, DEAD)]],
        [
          /(\d) of 5 nodes suspects? it, while (\d) presumes? it dead\.$/,
          () => [count(SUSPECT), count(DEAD)],
        ],
        [
          /^n3 is down, and (\d) of 5 nodes presumes? it dead\.(?: All at once.*)?$/,
          () => [count(STALE, DEAD, REMOVED)],
        ],
        [/^n3 is down, and (5) of 5 nodes have removed its entry\.$/, () => [count(REMOVED)]],
        [
          /^n3 is down, and ([1-4]) of 5 nodes ha\w+ removed its entry\. The rest presume it dead\.$/,
          () => [count(REMOVED)],
        ],
      ]
      for (let tick = 5; tick < 600; tick += 5) {
        await drawAt(run, tick)
        const { text } = readTracedCluster(run, en).caption()
        const [pattern, expected] = sentences.find(([one]) => one.test(text)) ?? []
        expect(pattern, text).toBeDefined()
        expect(pattern?.exec(text)?.slice(1).map(Number), text).toEqual(expected?.())
      }
      expect(count(STALE, DEAD, REMOVED)).toBe(5)
      expect(readTracedCluster(run, en).caption().text).toMatch(/(presume it dead|removed its entry)\.$/)
    })
  },
)

test('the caption counts those that suspect a dead node while others still list it as alive', async () => {
  const run = await opening()
  await run.load({ protocol: 'swim', nodes: 12, actions: [{ at: 200, kind: 'kill', node: 3 }] })
  await drawAt(run, 255)
  expect(readTracedCluster(run, en).caption().text).toBe(
    'n3 is down, and 7 nodes suspect it, but 4 still list it as alive.',
  )
})

test('during a partition the caption is about the split', async () => {
  const run = await opening()
  await run.act({ at: 80, kind: 'partition', members: '0-3', forTicks: 200 })
  const captionAt = async (tick: number): Promise<string> => {
    await drawAt(run, tick)
    return readTracedCluster(run, en).caption().text
  }
  expect(await captionAt(90)).toBe(
    'The network is split 4 + 8, but each side still lists the other as alive.',
  )
  expect(await captionAt(150)).toMatch(/, and \d+ of 64 entries across it still say “alive”\.$/)
  expect(await captionAt(250)).toMatch(/, and each side wrongly presumes the other dead\.$/)
  expect(await captionAt(400)).not.toContain('split')
})

test('the key speaks of nodes that have stopped spreading a rumour only once one has', async () => {
  const run = await opening()
  await run.load({ protocol: 'rumour', nodes: 8, params: { k: 1 } })
  const keyAt = async (tick: number): Promise<string> => {
    await drawAt(run, tick)
    return (await drawGraph(run)).input.cluster.metric.shadeKey
  }
  expect(await keyAt(5)).toBe(en.picture.shades.informed)
  expect(await keyAt(200)).toBe(en.picture.shades.rumour)
})
