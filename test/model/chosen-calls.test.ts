import { expect, test } from 'vitest'
import { toggleFollow } from '../../src/app/playground/commands.ts'
import { en } from '../../src/locales/en.ts'
import { readCluster } from '../../src/model/read.ts'
import { possiblePartners } from '../../src/model/traced/chosen-calls.ts'
import { LIVE, STALE } from '../../src/sim/core/members/belief.ts'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { pickProtocol } from '../support/pick-protocol.ts'
import { hear, play, scenarioOf } from '../support/play.ts'
import { pressStep } from '../support/steps.ts'

const params = { ticksPerRound: 10, latencyMinTicks: 4, latencyMaxTicks: 4 }

async function openAt(raw, round) {
  const scenario = scenarioOf({ nodes: 8, ...raw })
  const run = openLocalRun(scenario)
  await drawAt(run, round * scenario.params.ticksPerRound)
  return run
}

async function choose(run, node, to) {
  run.viewState.dispatch({ type: 'select', node })
  run.player.setCaller(node)
  readCluster(run, en).click(to)
  await drawAt(run, run.frame.tick)
}

test('a followed timestamp goes along a chosen path', async () => {
  const run = await openAt({ params }, 12)
  toggleFollow(run, 2)
  const path = [
    [2, 7],
    [7, 4],
    [4, 1],
  ]
  for (const [node, to] of path) {
    await choose(run, node, to)
    expect(readCluster(run, en).choices.pending).toEqual([[node, to]])
    await drawAt(run, run.frame.tick + 10)
  }
  expect(readCluster(run, en).choices.pending).toEqual([])
  expect(readCluster(run, en).spread.infectionEdges).toEqual(expect.arrayContaining(path))
  await drawAt(run, 130)
  expect(readCluster(run, en).caption().text).toMatch(/^n7 got .* 2 of 8 .* n7 calls n4/)
})

test('going back and making one call prevents a false positive', async () => {
  const scenario = scenarioOf({ nodes: 8, params: { ...params, exchange: 'push-pull', tFailMs: 1000 } })
  const verdicts = []
  hear(play(scenario, 60), {
    judge: (tick, observer, member, _from, to) => to === STALE && verdicts.push({ tick, observer, member }),
  })
  const { tick, observer, member } = verdicts.find((verdict) => verdict.tick > 100)
  const run = openLocalRun(scenario)
  const beliefThen = () => drawAt(run, tick + 1).then(() => readCluster(run, en).belief(observer, member))
  expect(await beliefThen()).toBe(STALE)
  await drawAt(run, 10 * (Math.floor(tick / 10) - 1))
  await choose(run, observer, member)
  expect(await beliefThen()).toBe(LIVE)
  await run.undo()
  expect(await beliefThen()).toBe(STALE)

  // In the round of the verdict, the same call is too late.
  await drawAt(run, 10 * Math.floor(tick / 10))
  await choose(run, observer, member)
  await drawAt(run, run.frame.tick + 10)
  expect(readCluster(run, en).caption().text).toContain(`n${observer} marked n${member} stale mid-call`)
})

test('a choice in mid-round says that it waits, and going back a round makes it in time', async () => {
  const run = await openAt({ params }, 12)
  await drawAt(run, 121)
  await choose(run, 0, 3)
  expect(readCluster(run, en).caption().text).toMatch(
    /^Chosen for round 13: n0 calls n3.* already made.* Back one round/,
  )
  await run.player.step(-1)
  await drawAt(run, run.player.store.get().cursorTick)
  await choose(run, 0, 3)
  expect(readCluster(run, en).caption().text).toBe('Chosen for round 12, starting now: n0 calls n3.')
})

test('the caption says who brought the followed update before a chosen call', async () => {
  const run = await openAt({ params }, 12)
  toggleFollow(run, 2)
  await choose(run, 2, 7)
  await drawAt(run, 130)
  await choose(run, 2, 4)
  await choose(run, 7, 4)
  await drawAt(run, 132)
  expect(readCluster(run, en).caption().text).not.toContain('before')
  await drawAt(run, 140)
  expect(readCluster(run, en).caption().text).toMatch(/^n2 told n4 before n7 could\. n4 got/)
})

test('Next step goes to the chosen exchanges and their replies', async () => {
  const run = await openAt({ params: { ...params, exchange: 'push-pull' } }, 12)
  await choose(run, 6, 3)
  await choose(run, 7, 5)
  expect(readCluster(run, en).caption().text).toContain('n6 calls n3, n7 calls n5')
  for (const caption of [/^You chose.* n6 .* n3/, /^You chose.* n7 .* n5/, /^n3 .* n6/, /^n5 .* n7/])
    expect(await pressStep(run)).toMatch(caption)
})

test('a SWIM ping can be sent to a node that is down', async () => {
  const run = await openAt({ protocol: 'swim' }, 20)
  await run.act({ kind: 'kill', node: 3 })
  await choose(run, 6, 3)
  expect(await pressStep(run)).toMatch(/^You chose.* n6 pings n3/)
})

test('a stale member is not offered, and the caption says that the draw stands', async () => {
  const run = await openAt({ params, actions: [{ at: 100, kind: 'kill', node: 5 }] }, 35)
  expect(possiblePartners(run, 0)).toEqual([1, 2, 3, 4, 6, 7])
  await run.act({ kind: 'call', node: 0, to: 5 })
  expect(await pressStep(run)).toMatch(/^n0 could not pick n5 .* stands/)
})

test('a session refuses a call that its protocol does not take', async () => {
  const run = await openAt({ protocol: 'ring' }, 1)
  expect((await run.act({ kind: 'call', node: 0, to: 5 })).error.code).toBe('call-unsupported')
})

test.each(['rumour', 'push-sum', 'anti-entropy', 'peer-sampling'])(
  '%s opens at its start, and Undo returns',
  async (protocol) => {
    const run = await openAt({ params }, 12)
    await pickProtocol(run, protocol)
    expect(run.player.store.get().cursorTick).toBe(0)
    await run.undo()
    expect(run.player.store.get().cursorTick).toBe(120)
  },
)
