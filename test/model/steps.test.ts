/** What Next step stops at, and what its caption says. */

import { describe, expect, test } from 'vitest'
import { en } from '../../src/locales/en.ts'
import { zh } from '../../src/locales/zh.ts'
import { readTracedCluster } from '../../src/model/traced/cluster.ts'
import { STALE } from '../../src/sim/core/members/belief.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { createLocalRun } from '../../src/sim/engine/traced/local-run.ts'
import { someOf } from '../support/cases.ts'
import { PROTOCOL_LISTINGS } from '../support/listings.ts'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { scenarioOf } from '../support/play.ts'
import { pressStep, stepUntil } from '../support/steps.ts'

/** Opens five nodes just after a fault on n3. */
async function afterFault(raw, fault) {
  const scenario = scenarioOf({ nodes: 5, ...raw, actions: [{ kind: 'kill', node: 3, ...fault }] })
  const run = openLocalRun(scenario, {
    startEngine: (next) => createLocalRun(next, LOCAL_REGISTRY),
  })
  await drawAt(run, fault.at + 1)
  return run
}

test('a request’s caption says that the reply is on its way, and a later step is that reply', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 5, seed: 7, params: { exchange: 'push-pull' } }))
  await drawAt(run, 40)
  const request = (await stepUntil(run, /offers to swap/)).at(-1)
  const [, caller, partner] = request.match(/^(n\d) offers to swap lists with (n\d)\./)
  expect(request).toMatch(/ The reply is on its way\.$/)
  const captions = await stepUntil(run, new RegExp(`^${partner} answers ${caller} `))
  expect(captions.at(-1)).not.toContain('on its way')
})

test.each([
  ['is a push', 'push', /^n\d sends its list to/],
  ['finds its receiver down', 'push-pull', /with n3, but n3 is down/],
])('no reply is announced to a message that %s', async (_, exchange, wanted) => {
  const run = await afterFault({ seed: 7, params: { exchange } }, { at: 60 })
  run.player.setFollowsFocus(false)
  expect((await stepUntil(run, wanted)).at(-1)).not.toContain('reply')
})

test('a timeout is a step of its own, before which the entry is still alive', async () => {
  const run = await afterFault({ seed: 7, params: { exchange: 'push-pull', tFailMs: 750 } }, { at: 60 })
  run.player.setFollowsFocus(false)
  const captions = await stepUntil(run, /for n3/)
  expect(captions.at(-1)).toBe('n0’s timestamp for n3 is now more than 0.75 s old, so n0 marks it stale.')
  expect(run.frame.beliefs[3]).toBe(STALE)
  await pressStep(run, -1)
  expect(run.frame.beliefs[3]).not.toBe(STALE)
  expect(await pressStep(run, 1, zh)).toBe('n0 记录的 n3 时间戳距今已超过 0.75 秒，于是把它标记为过期。')
})

test.each([
  [
    'heartbeats',
    { tFailMs: 1500 },
    'n2 has seen no new heartbeat of n3 for more than 1.5 s, so n2 marks it stale.',
  ],
  ['all-to-all', {}, /no new heartbeat of n3 for more than 1 s, so .* it stale\.$/],
  ['ring', {}, 'n4 has seen no new heartbeat of n3 for more than 1 s, so n4 marks it dead.'],
  ['central', {}, 'n0 has seen no new heartbeat of n3 for more than 1 s, so n0 marks it dead.'],
  ['phi', {}, /^At n\d, φ for n3 has risen to \d+\.\d, past the threshold of 8, so n\d marks it stale\./],
  ['redis', { nodeTimeoutMs: 2000 }, 'n2 has had no answer from n3 for more than 2 s, so n2 marks it PFAIL.'],
])('%s gives the reason for its first verdict', async (protocol, params, expected) => {
  const run = await afterFault({ protocol, params }, { at: 100 })
  expect((await stepUntil(run, /marks? it/)).at(-1)).toMatch(expected)
})

test('Redis says that a majority turns PFAIL into FAIL', async () => {
  const run = await afterFault({ protocol: 'redis', params: { nodeTimeoutMs: 2000 } }, { at: 100 })
  expect((await stepUntil(run, / FAIL/)).at(-1)).toMatch(
    /n4 counts a majority that cannot reach n3, so n4 marks it FAIL/,
  )
})

test('a script’s timer names the belief, and claims no reason', async () => {
  const code = { text: PROTOCOL_LISTINGS[0].text }
  const run = await afterFault({ params: { tFailMs: 2000 }, code }, { at: 100 })
  expect((await stepUntil(run, /n3 stale/)).at(-1)).toMatch(/^3 rounds pass\. n\d.* marks? n3 stale\.$/)
})

test('once nothing more concerns the member, the cursor stays until the checkbox is cleared', async () => {
  // The monitor waits longer than the search does, and no message goes to n3.
  const actions = [{ at: 60, kind: 'kill', node: 3 }]
  const run = openLocalRun(
    scenarioOf({ protocol: 'central', nodes: 5, params: { tFailMs: 60_000 }, actions }),
    {
      viewState: { focus: 3 },
    },
  )
  await drawAt(run, 80)
  expect(await pressStep(run)).toMatch(/^Nothing concerns n3/)
  expect(run.frame.tick).toBe(80)
  run.player.setFollowsFocus(false)
  expect(await pressStep(run)).toMatch(/^n0 answers n1 with its list/)
  expect(run.player.store.get().followsFocus).toBe(false)
  await run.act({ kind: 'kill', node: 1 })
  expect(run.player.store.get().followsFocus).toBe(true)
})

describe('SWIM', () => {
  test('the step that asks three others shows them, with an arrow to each', async () => {
    const run = await afterFault({ protocol: 'swim' }, { at: 30 })
    await stepUntil(run, /asks 3 others/)
    const { nodes, retries } = readTracedCluster(run, en).step
    expect(retries.map(({ from, to }) => `${from}>${to}`).sort()).toEqual(['0>1', '0>2', '0>4'])
    expect(nodes.toSorted()).toEqual([0, 1, 2, 3, 4])
  })

  test('tells one probe from the ping to the suspicion, and keeps its messages in the picture', async () => {
    const run = await afterFault({ protocol: 'swim' }, { at: 30 })
    expect(await stepUntil(run, /suspect/)).toEqual([
      '2 rounds pass. n0 pings n3, but n3 is down.',
      'n0 has had no ack (reply) from n3 for 0.5 s, so it asks 3 others to try.',
      'n0 asks n1, n2, and n4 to ping n3.',
      'n1, n2, and n4 ping n3 for n0, but n3 is down.',
      'n0’s probe of n3 ends after 1 s without any ack, so n0 marks it suspect. n3 has 6 s to refute that.',
    ])
    const { earlier, timeouts } = readTracedCluster(run, en).step
    expect(
      earlier
        .map(({ from, to, isLost }) => `${from}${isLost ? 'x' : '>'}${to}`)
        .sort()
        .join(' '),
    ).toBe('0>1 0>2 0>4 0x3 1x3 2x3 4x3')
    expect(timeouts).toEqual([{ observer: 0, member: 3, label: 'n3: suspect' }])
    expect((await stepUntil(run, /dead/)).at(-1)).toBe(
      '2 rounds pass. n0 and n2 have heard no refutation from n3 in 6 s, so they mark it dead.',
    )
  })

  test.each(someOf(['paper', 'memberlist', 'serf'], 1))(
    'reaches a suspicion in fewer than ten steps: %s',
    async (dialect) => {
      for (let seed = 1; seed <= 8; seed++) {
        const run = await afterFault({ protocol: 'swim', seed, params: { dialect } }, { at: 100 })
        expect((await stepUntil(run, /it suspect/)).length, `seed ${seed}`).toBeLessThan(10)
      }
    },
  )

  test('lets everything through on request, with no copy for a message that carries nothing', async () => {
    const run = await afterFault({ protocol: 'swim' }, { at: 300 })
    run.player.setFollowsFocus(false)
    const captions = await stepUntil(run, /asks n\d to ping n3\.$/)
    expect(captions).toContainEqual(
      expect.stringMatching(/^n[^3] answers the ping from n[^3] with an ack \(acknowledgement\)\.$/),
    )
    expect(readTracedCluster(run, en)).toMatchObject({
      merge: null,
      step: { calls: [{ label: 'ping-req: try n3' }] },
    })
  })

  test('stops when a ping reaches a paused node, and when that node refutes', async () => {
    const run = await afterFault({ protocol: 'swim' }, { at: 60, kind: 'freeze', forTicks: 25 })
    const captions = await stepUntil(run, /refutes/)
    expect(captions[0]).toBe('n0 pings n3, but n3 is paused. The message waits.')
    expect(captions.at(-1)).toMatch(
      /n3 refutes the suspicion with incarnation 1, a version number that only it may raise\.$/,
    )
  })
})

test.each([
  [
    'a wrong clock',
    {},
    { kind: 'offset', node: 0, aheadMs: 10_000 },
    /n0’s clock is 10 s ahead: for n\d, the age is [\d.]+ − [\d.]+ = 1\d\.\d+ s\.$/,
  ],
  [
    'a paused prober',
    { protocol: 'swim' },
    { kind: 'freeze', node: 0, forTicks: 30 },
    /^n0 was paused and has read no ack from n3 for 1\.55 s, so n0 marks it suspect/,
  ],
  [
    'Lifeguard',
    { protocol: 'swim', params: { dialect: 'memberlist', dynamicSuspicion: true } },
    {},
    /has up to 24 s to refute that, less if others confirm it\.$/,
  ],
  [
    'an operator',
    { protocol: 'redis' },
    { kind: 'remove', by: 0, at: 102 },
    /^An operator commands it, so n0 marks n3 removed\.$/,
  ],
  [
    'a ring node that leaves',
    { protocol: 'ring' },
    { kind: 'leave' },
    /^n3 announces its leaving to n\d\. n\d marks n3 dead\.$/,
  ],
  ['a ring’s announcement', { protocol: 'ring' }, {}, /^n4 tells n2 that n3 is dead\. n2 marks n3 dead\.$/],
])('the caption is true of %s', async (_, raw, fault, expected) => {
  const run = await afterFault(raw, { at: 101, ...fault })
  await drawAt(run, 101)
  run.player.setFollowsFocus(false)
  expect((await stepUntil(run, expected)).at(-1)).toMatch(expected)
})

test('ping-reqs about different members are not told as one', async () => {
  const actions = [
    ...[1, 2].map((node) => ({ at: 100, kind: 'kill', node })),
    { at: 102, kind: 'freeze', node: 3, forTicks: 80 },
  ]
  const run = openLocalRun(scenarioOf({ protocol: 'swim', nodes: 7, seed: 5, actions }), {
    viewState: { focus: 3 },
  })
  await drawAt(run, 103)
  const caption = (await stepUntil(run, /n3 to ping n2/)).at(-1)
  expect(caption).toContain('n4 asks n3 to ping n2, but n3 is paused.')
  expect(caption).toContain('n6 asks n3 to ping n1, but n3 is paused.')
})

describe('a member that is taken back', () => {
  const swim = (dialect) => ({ protocol: 'swim', params: { dialect } })

  test.each([
    ['a new timestamp', {}, 250, /gets a new timestamp for n3, so/],
    ['a new heartbeat', { protocol: 'phi' }, 250, /gets? a new heartbeat for n3, so/],
    ['its refutation', swim('paper'), 40, /higher incarnation \(version number\) for n3, 0 → 1, so/],
    ['its answer to a confirm', swim('paper'), 200, /higher incarnation .* for n3, 0 → 1, so/],
    ['its refutation of a death', swim('memberlist'), 200, /higher incarnation .* for n3, 1 → 2, so/],
  ])('owes that to %s', async (_, raw, forTicks, expected) => {
    const run = await afterFault(raw, { at: 60, kind: 'freeze', forTicks })
    expect((await stepUntil(run, /marks? (it|n3) alive/)).at(-1)).toMatch(expected)
  })

  test('owes that to a rejoin if the observer had lost everyone, and started afresh', async () => {
    const cutOff = { at: 60, kind: 'partition', members: '1', forTicks: 200 }
    const run = openLocalRun(scenarioOf({ ...swim('paper'), nodes: 2, actions: [cutOff] }))
    await drawAt(run, 61)
    const captions = await stepUntil(run, /remembered verdict/)
    expect(captions.join(' ')).toMatch(
      /so n0 marks it dead.*no live member left and must join again, so .* removed/,
    )
    expect(captions.at(-1)).toMatch(/at an incarnation that no remembered verdict covers, so/)
  })

  test('does not owe it to an ack', async () => {
    const run = await afterFault(swim('paper'), { at: 60, kind: 'freeze', node: 2, forTicks: 40 })
    expect((await stepUntil(run, /^n2 answers/)).at(-1)).toContain('That alone does not end the suspicion')
  })
})

test('a call to a removed seed is explained, unless a topology dictates it', async () => {
  const captionIn = async (topology) => {
    const run = await afterFault({ params: { tFailMs: 2000, topology } }, { at: 60, node: 0 })
    await drawAt(run, 400)
    return (await stepUntil(run, /n0 is down/)).at(-1)
  }
  expect(await captionIn('full')).toContain('seed retry: n0 is presumed dead, but is a seed node')
  expect(await captionIn('ring')).not.toContain('seed')
})

test.each([
  [{ params: { exchange: 'push-pull', tFailMs: 2000 } }, /is a seed node/],
  [{ protocol: 'swim', params: { dialect: 'serf' } }, /failed members are retried/],
])('after Heal, a few steps lead to the reunion: %j', async (raw, cause) => {
  const actions = [
    { at: 60, kind: 'partition', members: '0-1' },
    { at: 1500, kind: 'heal' },
  ]
  const run = openLocalRun(scenarioOf({ nodes: 5, ...raw, actions }))
  await drawAt(run, 1500)
  const captions = await stepUntil(run, /The two sides are in touch again\.$/)
  expect(captions.join(' ')).toMatch(cause)
  expect(captions.length).toBeLessThan(10)
})
