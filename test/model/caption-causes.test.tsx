/** The caption and the panel speak of every failure, and name the cause that is at work. */

import { range } from 'd3'
import { describe, expect, test } from 'vitest'
import { en } from '../../src/locales/en.ts'
import { zh } from '../../src/locales/zh.ts'
import { readMemberLists } from '../../src/model/lists/rows.ts'
import { readCluster } from '../../src/model/read.ts'
import { latestDetection } from '../../src/model/trade-off.ts'
import { readWhy } from '../../src/model/why/sentences.ts'
import { ORIGINAL_SYSTEM } from '../../src/session/original-system.ts'
import { isFailed } from '../../src/sim/core/members/belief.ts'
import { ClusterSummary } from '../../src/views/panel/cluster-summary.tsx'
import { MemberList } from '../../src/views/panel/member-list.tsx'
import { drawGraph, textsOf } from '../support/graph.ts'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { FIGURES, PROPERTIES } from '../support/page-text/failures.tsx'
import { markupOf, plain } from '../support/page-text/render.tsx'
import { scenarioOf } from '../support/play.ts'

const params = { exchange: 'push-pull', tFailMs: 2000, latencyMinTicks: 4, latencyMaxTicks: 4 }
const kills = (at, ...nodes) => nodes.map((node) => ({ at, kind: 'kill', node }))
const restart = (at, node) => ({ at, kind: 'restart', node })
const offset = (aheadMs, node = 2) => ({ at: 100, kind: 'offset', node, aheadMs })
const drift = (ppt) => ({ at: 100, kind: 'drift', node: 2, ppt })
const under = (protocol) => ({ protocol, params: {} })

/** The last action's node is the topic, as it is after a click. */
function open(actions, raw = {}, focus = actions.at(-1)?.node) {
  const scenario = scenarioOf({ nodes: 5, params, actions, ...raw })
  return openLocalRun(scenario, { viewState: focus === undefined ? {} : { focus, topic: 'member' } })
}

async function captionAt(run, tick, t = en) {
  await drawAt(run, tick)
  return plain(readCluster(run, t).caption().text)
}

async function storyOf(run, fromTick, toTick) {
  const captions = new Set<string>()
  for (let tick = fromTick; tick < toTick; tick += 5) captions.add(await captionAt(run, tick))
  return [...captions].join('\n')
}

const AT_ONCE = 'All at once: they compare the same timestamp with equal clocks.'

describe('several failures', () => {
  const staggered = [...kills(100, 1), ...kills(130, 3)]
  const withPause = [...kills(100, 1), { at: 100, kind: 'freeze', node: 3 }]

  test.each([
    [kills(100, 1, 3), 120, 'n1 and n3 are down, but 3 nodes still list them as alive.'],
    [kills(100, 1, 3), 300, 'n1 and n3 are down, and 3 of 3 nodes have removed them.'],
    [
      kills(100, 1, 3),
      180,
      'n1 and n3 are down, and 3 of 3 nodes presume them dead. All at once: same timestamps, equal clocks.',
    ],
    [staggered, 180, 'n1 and n3 are down, but 3 nodes still list n3 as alive.'],
    [staggered, 210, 'n1 and n3 are down, and 3 of 3 nodes presume them dead.'],
    [withPause, 120, 'n1 is down and n3 is paused, but 3 running nodes still list them as alive.'],
    [withPause, 300, 'n1 is down and n3 is only paused, but 3 of 3 running nodes have removed them.'],
    [kills(100, 0, 1, 2, 3), 120, '4 nodes (n0, n1, n3, …) are down, but n4 still lists them as alive.'],
    // n4 starts again after n1's crash, so it never knows n1.
    [
      [...kills(100, 1, 4), restart(300, 4), ...kills(400, 3)],
      480,
      'n1 and n3 are down, and no running node lists them as alive.',
    ],
    [
      [{ at: 100, kind: 'leave', node: 1 }, ...kills(100, 3)],
      120,
      'n3 is down, but 3 nodes still list it as alive.',
    ],
  ])('after %j, the caption at tick %i', async (actions, tick, caption) => {
    expect(await captionAt(open(actions), tick)).toBe(caption)
  })

  test('SWIM’s nodes suspect one member before the other', async () => {
    const story = await storyOf(open(kills(200, 5, 7), { ...under('swim'), nodes: 12 }), 201, 460)
    expect(story).toContain('n5 and n7 are down, but 10 nodes still list at least one as alive.')
    expect(story).toContain('n5 and n7 are down, and 10 of 10 nodes suspect them.')
    expect(story).toMatch(/n5 and n7 are down, and 10 of 10 nodes presume them dead\.$/)
  })

  test('Chinese counts and names them too', async () => {
    expect(await captionAt(open(kills(100, 3, 4, 5, 6, 11), { nodes: 12 }), 120, zh)).toBe(
      'n3、n4、n11 等 5 个节点已宕机，但 7 个节点仍认为它们存活。',
    )
  })

  test.each([
    [kills(100, 1, 3), 5, 120, 'Detection so far | 0 of 3 | presume n3 dead | same for n1'],
    [
      kills(100, 1, 3),
      5,
      200,
      'Detection time | 1.775 s | from the crash until all presumed n3 dead | same for n1',
    ],
    [staggered, 5, 180, 'Detection so far | 0 of 3 | presume n3 dead | n1: 1.775 s'],
    [
      kills(100, 3, 4, 5, 6, 7, 8, 9, 10, 11),
      12,
      200,
      'Detection time | 1.525 s | from the crash until all presumed n11 dead | 8 other crashes: up to 1.775 s',
    ],
  ])('after %j among %i nodes, the figure at tick %i', async (actions, nodes, tick, figure) => {
    const run = open(actions, { nodes })
    await drawAt(run, tick)
    expect(FIGURES.says(run, en).join(' | ').split(' | False positives')[0]).toBe(figure)
  })

  test('completeness counts the other crashes', async () => {
    const run = open(kills(100, 1, 3))
    await drawAt(run, 120)
    expect(PROPERTIES.says(run, en)[1]).toMatch(/^n1 went down .* 1 more crash is not detected by all\.$/)
  })
})

describe('a wrong clock', () => {
  const AHEAD = 'n2’s clock is 6 s ahead, so the others’ timestamps look older to it.'

  test.each([
    [[offset(6000)], 120, `${AHEAD} It has removed 4 of 4 running peers.`],
    [
      [offset(6000), ...kills(130, 2)],
      300,
      'n2 is down, but 4 nodes still list it as alive. n2’s clock was 6 s ahead, so its timestamp expires late.',
    ],
    [
      [offset(-3000)],
      200,
      'n2’s clock is 3 s behind, so it has no newer timestamp to send. 4 of 4 running peers wrongly presume it dead.',
    ],
    [
      [offset(-3000), ...kills(130, 3)],
      220,
      'n3 is down, but 1 node still lists it as alive. n2’s clock is 3 s behind, so its timeouts end late.',
    ],
    [
      [drift(500)],
      341,
      'n2’s clock is 3 s ahead, so the others’ timestamps look older to it. It has removed 4 of 4 running peers.',
    ],
  ])('after %j, the caption at tick %i', async (actions, tick, caption) => {
    expect(await captionAt(open(actions), tick)).toBe(caption)
  })

  test('is named in a link that chooses no member', async () => {
    const run = openLocalRun(scenarioOf({ nodes: 5, params, actions: [offset(6000)] }))
    expect(await captionAt(run, 120)).toBe(`${AHEAD} It has removed 4 of 4 running peers.`)
  })

  test('is named where its timestamps are rejected', async () => {
    const run = open([offset(6000)], { params: { ...params, maxFutureMs: 1000 } })
    expect(await captionAt(run, 200)).toMatch(
      /^n2’s clock is 6 s ahead, so the others reject its timestamps\. 4 of 4/,
    )
  })

  test('is named where it drifts enough to cut a heartbeat’s timeout short', async () => {
    expect(await storyOf(open([drift(10_000)], under('heartbeats')), 101, 200)).toContain(
      'n2’s clock runs fast, so its timeouts end early. It wrongly presumes',
    )
  })

  test.each([
    ['heartbeat counters', [offset(6000), ...kills(150, 2)], under('heartbeats')],
    ['a harmless drift of heartbeat counters', [drift(100)], under('heartbeats')],
    ['SWIM', [offset(-3000), ...kills(150, 2)], under('swim')],
    ['a node that never wrote a timestamp with it', [offset(6000), ...kills(100, 2)], {}],
    ['clocks that are all wrong in the same way', [0, 1, 2, 3, 4].map((node) => offset(500, node)), {}],
  ])('is not blamed with %s', async (_, actions, raw) => {
    expect(await storyOf(open(actions, raw), 101, 400)).not.toMatch(
      /’s clock(?!.*, but these timeouts do not)/,
    )
  })

  test.each(['heartbeats', 'swim', 'phi'])('is said not to matter under %s', async (protocol) => {
    expect(await captionAt(open([offset(6000)], under(protocol)), 120)).toMatch(
      / n2’s clock is 6 s ahead, but these timeouts do not use the time of day\.$/,
    )
  })

  test.each([
    ['redis', offset(100)],
    ['heartbeats', drift(100)],
  ])('is not called harmless under %s after %j', async (protocol, action) => {
    expect(await storyOf(open([action], under(protocol)), 101, 200)).not.toContain('time of day')
  })
})

describe('seed nodes that are all down', () => {
  const ALL_DOWN =
    'n3 knows only its seed nodes n0, n1, and n2, which are all down. So it cannot find the nodes that are running.'
  const joins = { at: 100, kind: 'join', node: 5, through: 0 }

  test.each([{}, under('heartbeats'), under('swim')])('strand a restarted node under %j', async (raw) => {
    expect(await captionAt(open([...kills(100, 0, 1, 2, 3), restart(400, 3)], raw), 700)).toBe(ALL_DOWN)
  })

  test('strand a newcomer, whichever node is the topic', async () => {
    expect(await captionAt(open([...kills(100, 0), joins], { nodes: 6 }), 120)).toBe(
      'n5 knows only its seed node n0, which is down. So it cannot find the nodes that are running.',
    )
    expect(await captionAt(open([joins, ...kills(100, 0)], { nodes: 6 }), 120)).toBe(
      'n0 is down, but 4 nodes still list it as alive. n5 knows only its seed node, which is down.',
    )
  })

  test('leave the last survivor with nobody', async () => {
    expect(await captionAt(open(kills(100, 0, 1, 2, 3)), 200)).toBe(
      '4 nodes (n0, n1, n3, …) are down, and n4 presumes them dead. n4 has nobody left, and its seed nodes are all down.',
    )
  })

  test.each([
    ['one of them runs', [...kills(100, 0, 1, 3), restart(400, 3)], {}],
    ['the others still call the node', [...kills(100, 0, 1, 2), restart(120, 3)], {}],
    ['the node is a seed node of the others', [...kills(100, 0, 1, 2, 3), restart(400, 0)], {}],
    ['every node knows all addresses', [...kills(100, 0, 1, 2, 3), restart(400, 3)], under('all-to-all')],
  ])('are not blamed if %s', async (_, actions, raw) => {
    const { at } = actions.at(-1)
    expect(await storyOf(open(actions, raw), at + 1, at + 100)).not.toContain('knows only')
  })
})

describe('a kill before anyone knows the node', () => {
  test('is never detected, and the caption’s advice works', async () => {
    const run = open([...kills(0, 3), restart(400, 3), ...kills(440, 3)], ORIGINAL_SYSTEM)
    expect(await storyOf(run, 1, 400)).toBe(
      'n3 is down, but no node has heard of it, so none will detect that. Restart it, play a few rounds, and kill it again.',
    )
    expect(await captionAt(run, 700)).toContain('4 of 4 nodes have removed its entry')
  })

  test('is detected if its first message is on its way', async () => {
    expect(await storyOf(open(kills(1, 3), ORIGINAL_SYSTEM), 2, 30)).not.toContain('none will detect')
  })
})

describe('detection at the same moment', () => {
  test.each([
    [{}, 180],
    [{ nodes: 12 }, 180],
    [ORIGINAL_SYSTEM, 320],
  ])('is explained under %j', async (raw, tick) => {
    expect(await captionAt(open(kills(100, 3), raw), tick)).toContain(AT_ONCE)
  })

  test.each([
    ['heartbeat counters', kills(100, 3), under('heartbeats')],
    ['unequal clocks', [offset(100), ...kills(150, 3)], {}],
    [
      'a last timestamp that some never got',
      [{ at: 80, kind: 'partition', members: '0', forTicks: 200 }, ...kills(100, 3)],
      {},
    ],
    ['kills at different times', [...kills(100, 1), ...kills(130, 3)], {}],
  ])('is not claimed with %s', async (_, actions, raw) => {
    expect(await storyOf(open(actions, raw), actions.at(-1).at + 1, 450)).not.toContain('All at once')
  })
})

describe('a rumour that has died out', () => {
  const RUMOUR = { protocol: 'rumour', nodes: 12, params: { k: 1 } }
  const tagsIn = async (run) =>
    (await drawGraph(run)).scene.groups
      .flatMap(({ shapes }) => textsOf(shapes))
      .filter((text) => /told/.test(text))

  test('is no longer awaited', async () => {
    const run = open([], RUMOUR)
    expect(await captionAt(run, 30)).not.toContain('died out')
    expect(await tagsIn(run)).toEqual(['running, not told yet'])
    expect(await captionAt(run, 200)).toBe('The rumour has died out. 9 of 12 have it, and 3 never heard it.')
    expect(await tagsIn(run)).toEqual(['running, never told'])
    expect(plain(markupOf(<ClusterSummary run={run} />, en))).toMatch(
      /^Died out 9 of 12 nodes know the rumour/,
    )
  })

  test('stays dead after a kill, and a restarted node is not said never to have heard it', async () => {
    const run = open([...kills(200, 8), restart(300, 8)], RUMOUR)
    expect(await captionAt(run, 201)).toBe('The rumour has died out. 8 of 11 have it, and 3 never heard it.')
    expect(await captionAt(run, 400)).toBe('The rumour has died out. 8 of 12 have it, and 4 will not get it.')
  })

  test.each([
    ['a pause after its end', { at: 150, kind: 'freeze', node: 8 }, true],
    ['a pause of a node that may have it in its inbox', { at: 1, kind: 'freeze', node: 8 }, false],
    ['a restart of its origin, which is still to come', restart(300, 0), false],
  ])('and %s', async (_, action, isOver) => {
    expect((await captionAt(open([action], RUMOUR), 200)).includes('died out')).toBe(isOver)
  })
})

describe('false positives about other members', () => {
  const wronglyDead = ({ frame: { nodes, beliefs } }) =>
    range(nodes).filter((member) =>
      range(nodes).some((observer) => isFailed(beliefs[observer * nodes + member])),
    )

  const TOO_SHORT = ': news took longer than the timeout of 2 rounds'

  test.each([
    ['a short timeout', 5, { ...params, tFailMs: 500 }, [], TOO_SHORT],
    ['a long round', 12, { ...params, roundMs: 1000 }, [], TOO_SHORT],
    [
      'heavy loss',
      12,
      params,
      [{ at: 60, kind: 'loss', percent: 50 }],
      ', after [3-6]\\d% of messages were lost',
    ],
  ])('are named or counted under %s, with their cause', async (_, nodes, settings, actions, cause) => {
    const run = open(actions, { nodes, params: settings }, 0)
    const seen = new Set()
    for (let tick = 70; tick < 300; tick += 10) {
      const caption = await captionAt(run, tick)
      if (caption.includes('the cluster is split')) continue
      const all = wronglyDead(run)
      const who = all.length > 2 ? `${all.length} running nodes` : all.map((one) => `n${one}`).join(' and ')
      const aboutFocus =
        all.length > 3 ? `n0 and ${all.length - 1} other nodes are wrongly presumed` : 'n0 is running, .*'
      if (all.length === 0) expect(caption).not.toContain('wrongly')
      else if (all.includes(0)) expect(caption).toMatch(new RegExp(`^${aboutFocus} dead${cause}\\.$`))
      else expect(caption).toMatch(new RegExp(`^n0 .*\\. ${who} (is|are) wrongly presumed dead${cause}\\.$`))
      seen.add(all.length)
    }
    expect(seen.size).toBeGreaterThan(2)
  })

  test('are put down to the dead nodes after most of the cluster is killed', async () => {
    const run = open(kills(100, 0, 1, 2, 3, 5, 7, 9), { nodes: 12, seed: 3 })
    expect(await captionAt(run, 175)).toBe(
      '7 nodes (n0, n1, n9, …) are down, and 5 of 5 nodes presume them dead. n10 is wrongly presumed dead: calls to dead nodes slow gossip.',
    )
    expect(await captionAt(run, 175, zh)).toMatch(/n10 被错误地判定为失效：联系已宕机的节点拖慢了传播。$/)
  })

  test('are not put down to a dead node if the timeout is too short anyway', async () => {
    const run = open(kills(100, 3), { params: { ...params, tFailMs: 500 } }, 0)
    const story = await storyOf(run, 101, 200)
    expect(story).toContain(TOO_SHORT)
    expect(story).not.toContain('calls to dead nodes')
  })

  test('are put down to a pause until all have heard from the member again', async () => {
    const run = open([{ at: 100, kind: 'freeze', node: 5, forTicks: 220 }], {
      ...under('heartbeats'),
      nodes: 12,
    })
    expect(await captionAt(run, 370)).toBe(
      'n5 is running, but 1 node wrongly presumes it dead, because n5 was paused.',
    )
  })

  test('are put down to a heartbeat counter that has restarted', async () => {
    const story = await storyOf(open([restart(300, 3)], { ...under('heartbeats'), nodes: 12 }), 480, 600)
    expect(story).toContain('it dead: its heartbeat counter restarted below its old value.')
    expect(story).not.toContain('news took longer')
  })

  test.each([
    { at: 200, kind: 'cut', from: 0, to: 3 },
    { at: 200, kind: 'firewall', node: 3 },
  ])('are not put down to the timeout under %j', async (action) => {
    const story = await storyOf(open([action], { ...under('all-to-all'), nodes: 12 }, 3), 201, 400)
    expect(story).toContain('wrongly')
    expect(story).not.toContain('news took longer')
  })

  test('are not put down to a brief pause under heavy loss', async () => {
    const actions = [
      { at: 100, kind: 'loss', percent: 50 },
      { at: 200, kind: 'freeze', node: 3, forTicks: 5 },
    ]
    const story = await storyOf(open(actions, { ...under('all-to-all'), nodes: 12 }), 226, 300)
    expect(story).toContain('of messages were lost')
    expect(story).not.toContain('was paused')
  })

  test('are not put down to the timeout if a slow node may be the cause', async () => {
    const story = await storyOf(open([{ at: 100, kind: 'slow', node: 2, every: 200 }]), 101, 400)
    expect(story).toContain('wrongly')
    expect(story).not.toContain('news took longer')
  })
})

test.each([
  [6000, 'Also, n2’s clock is 6 s ahead.'],
  [100, 'presumes the other dead.'],
])(
  'during a partition, a clock that is %i ms ahead is named only if it leads to false positives',
  async (aheadMs, end) => {
    const run = open([offset(aheadMs), { at: 100, kind: 'partition', members: '0-2' }])
    expect((await captionAt(run, 450)).slice(-end.length)).toBe(end)
  },
)

test('the caption of a leave names the others that have left', async () => {
  const leaves = [1, 3, 4].map((node) => ({ at: 100, kind: 'leave', node }))
  expect(await captionAt(open(leaves), 110)).toContain(
    'n4 has left, and is listed as alive by 2 of 2 nodes. n1 and n3 have left too.',
  )
})

test('a resumed node that has taken its verdicts back is not said to hold them', async () => {
  const run = open([{ at: 100, kind: 'freeze', node: 5, forTicks: 120 }], { nodes: 12 })
  expect(await captionAt(run, 230)).toMatch(
    /^On resuming, n5 briefly presumed 11 members dead, as its own list had aged\. n5 is running, but \d+ nodes? wrongly/,
  )
})

test('a member list says when its time is that of a wrong clock', async () => {
  const run = open([offset(-3000)])
  await drawAt(run, 180)
  const listOf = (observer) => plain(markupOf(<MemberList run={run} observer={observer} />, en))
  expect(listOf(2)).toContain('its clock says 1.50 s')
  expect(listOf(1)).toContain('believes at 4.50 s')
})

test('a resumed node that has taken some of its verdicts back is said to', async () => {
  const run = open([{ at: 40, kind: 'freeze', node: 3, forTicks: 120 }])
  expect(await captionAt(run, 161)).toMatch(
    /^When n3 resumed, it found 4 entries .* It has since taken 3 back\.$/,
  )
})

test('a member that died during a pause is not among those that the resumed node took back', async () => {
  const run = open([...kills(60, 2), { at: 40, kind: 'freeze', node: 0, forTicks: 140 }])
  expect(await captionAt(run, 190)).toMatch(/found 4 entries .* presumed those members dead\.$/)
  expect(await captionAt(run, 200)).toMatch(/^On resuming, n0 briefly presumed 3 members dead/)
})

test('Redis is said to keep FAIL after a pause too, for as long as it does', async () => {
  const run = open([{ at: 120, kind: 'freeze', node: 7, forTicks: 250 }], { ...under('redis'), nodes: 12 })
  for (const tick of [400, 600])
    expect(await captionAt(run, tick)).toBe(
      'n7 is back, but 11 of 11 nodes still mark it FAIL. Redis keeps that mark for at least twice the timeout.',
    )
})

test.each([
  [[{ at: 40, kind: 'partition', members: '0-2', forTicks: 85 }], 126, true],
  [[{ at: 40, kind: 'partition', members: '0-2', forTicks: 5 }, ...kills(100, 3)], 190, false],
])('after %j, Why at tick %i names the healed partition: %s', async (actions, tick, isNamed) => {
  const run = open(actions)
  await drawAt(run, tick)
  const { text } = readWhy(run, readMemberLists(run, en), 1, 3, en).sentences.at(-1)
  expect([text.includes('presumed n3 dead'), text.includes('A partition')]).toEqual([true, isNamed])
})

test('in an even split, Redis’s sides only suspect each other, and the caption says why', async () => {
  const run = open([{ at: 120, kind: 'partition', members: '0-5' }], { ...under('redis'), nodes: 12 })
  expect(await captionAt(run, 500)).toBe(
    'The network is split 6 + 6, and each side suspects the other. Only a majority can declare a FAIL.',
  )
})

test.each([
  [4, 60, true],
  [2, 60, false],
  [4, 90, false],
])(
  'n%i’s verdict on n1, with a split at tick %i and a kill at 80, names the partition: %s',
  async (observer, at, isNamed) => {
    const run = open([{ at, kind: 'partition', members: '0-2' }, ...kills(80, 1)], { nodes: 12 })
    await drawAt(run, 190)
    const { text } = readWhy(run, readMemberLists(run, en), observer, 1, en).sentences.at(-1)
    expect([text.includes('presumed n1 dead'), text.startsWith('A partition had cut n1 off.')]).toEqual([
      true,
      isNamed,
    ])
  },
)

test('SWIM’s refutation is told once it is made, while some still hold the suspicion', async () => {
  const run = open([{ at: 120, kind: 'freeze', node: 4, forTicks: 50 }], { ...under('swim'), nodes: 12 })
  expect(await storyOf(run, 121, 170)).not.toContain('refuted')
  expect(await storyOf(run, 171, 220)).toMatch(
    /suspects? it\. It has refuted that, but the news has not reached/,
  )
})

test('a resumed node that still holds its verdicts is said to', async () => {
  const run = open([{ at: 100, kind: 'freeze', node: 4, forTicks: 400 }])
  expect(await captionAt(run, 501)).toBe(
    'When n4 resumed, it found 4 entries of its own list too old, and presumed those members dead.',
  )
})

test('the wrong clock of one of two victims is named, whichever was killed last', async () => {
  const run = open([offset(6000), ...kills(130, 2, 3)])
  expect(await captionAt(run, 230)).toBe(
    'n2 and n3 are down, but 3 nodes still list n2 as alive. n2’s clock was 6 s ahead, so its timestamp expires late.',
  )
})

describe('a slow or silent network', () => {
  const latency = (minTicks, maxTicks) => ({ at: 100, kind: 'latency', minTicks, maxTicks })
  const allLost = { at: 100, kind: 'loss', percent: 100 }

  test.each([
    [
      latency(100, 100),
      200,
      'Messages take 2.5 s, longer than the timeout. 12 running nodes are wrongly presumed dead.',
    ],
    [latency(70, 100), 200, 'Messages take 1.75 s to 2.5 s. 12 running nodes are wrongly presumed dead.'],
    [allLost, 110, 'Every message is lost, but 132 of 132 entries still say “alive”.'],
    [allLost, 200, 'Every message is lost, so each node wrongly presumes the others dead.'],
  ])('%j is named at tick %d', async (action, tick, caption) => {
    expect(await captionAt(open([action], { nodes: 12 }), tick)).toBe(caption)
  })

  test('is not blamed while nobody is accused', async () => {
    expect(await captionAt(open([latency(5, 5)], { nodes: 12 }), 200)).not.toContain('Messages take')
  })

  test('is not drawn as a partition', async () => {
    const run = open([allLost], { nodes: 12 })
    await drawAt(run, 200)
    expect(readCluster(run, en).network.sides).toBeNull()
  })
})

test('a crash is undetected again once the node’s last message has brought its entry back', async () => {
  const run = open([...kills(40, 4), restart(140, 4), ...kills(141, 4)])
  await drawAt(run, 170)
  expect(latestDetection(run)).toMatchObject({ ms: null, counts: { believers: 4 } })
  await drawAt(run, 260)
  expect(latestDetection(run)).toMatchObject({ ms: 2000, counts: { believers: 0 } })
  await drawAt(run, 142)
  expect(latestDetection(run)).toMatchObject({ ms: 0, counts: { believers: 0 } })
})

test('under heartbeat counters, a list’s time is that of its local times, which an offset does not move', async () => {
  const run = open([offset(6000)], under('heartbeats'))
  await drawAt(run, 180)
  expect(plain(markupOf(<MemberList run={run} observer={2} />, en))).toContain('believes at 4.50 s')
})

test('a clock that was set back holds the timestamp only until it has caught up', async () => {
  const run = open([offset(-1000)])
  expect(await captionAt(run, 120)).toContain('1 s behind, so it has no newer timestamp to send.')
  expect(await captionAt(run, 200)).toContain('1 s behind, so its timestamps look older to the others.')
})

test('Redis is said to keep FAIL after a restart, and does so for twice the timeout', async () => {
  const run = open([...kills(50, 4), restart(120, 4)], { protocol: 'redis', params: { nodeTimeoutMs: 4000 } })
  expect(await captionAt(run, 160)).toBe(
    'n4 is back, but 4 of 4 nodes still mark it FAIL. Redis keeps that mark for at least twice the timeout.',
  )
  expect(await captionAt(run, 300)).not.toContain('FAIL')
})
