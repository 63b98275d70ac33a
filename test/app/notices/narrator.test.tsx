import { expect, test } from 'vitest'
import { createNarrator } from '../../../src/app/notices/narrator.ts'
import { NO_PROMPT } from '../../../src/app/page.ts'
import { en as t } from '../../../src/locales/en.ts'
import { zh } from '../../../src/locales/zh.ts'
import { readCluster } from '../../../src/model/read.ts'
import { useEventFeed } from '../../../src/model/simulated/event-feed.ts'
import { ringedNodeOf } from '../../../src/model/simulated/ringed-node.ts'
import { defaultScenario } from '../../../src/session/default-scenario.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { markupOf, plain } from '../../support/page-text/render.tsx'

const Speech = ({ run, narrate, prompt }) =>
  narrate({ feed: useEventFeed(run), tick: run.frame.tick, prompt, t })

/** Opens the guide's run just before the timeout for n4, with everything up to there said. */
async function beforeDetection() {
  const run = openLocalRun(defaultScenario(WORKER_REGISTRY, 5))
  const narrate = createNarrator(run)
  const hear = (prompt = {}) => {
    run.player.draw(0, false)
    return plain(markupOf(<Speech run={run} narrate={narrate} prompt={{ ...NO_PROMPT, ...prompt }} />, t))
  }
  await drawAt(run, 50)
  await run.inject({ kind: 'kill', node: 4 })
  await drawAt(run, 120)
  hear()
  return { run, hear }
}

test('playback is announced when it starts or turns, and its end gives the position', async () => {
  const { run, hear } = await beforeDetection()
  run.player.play()
  expect([hear(), hear()]).toEqual(['Playing.', ''])
  run.player.store.set({ backward: true })
  expect(hear()).toBe('Playing backward.')
  run.player.pause()
  expect(hear()).toMatch(/^round 12/)
})

test('a prompt is said once, with its action, and an action that returns is said alone', async () => {
  const { hear } = await beforeDetection()
  const prompt = { text: 'The others wait.', action: 'Press Play.' }
  expect([prompt, prompt, { ...prompt, action: '' }, prompt].map(hear)).toEqual([
    'The others wait. Press Play.',
    '',
    '',
    'Press Play.',
  ])
})

test('a prompt is said again on request', async () => {
  const { hear } = await beforeDetection()
  const prompt = { text: 'The others wait.', action: 'Press Play.' }
  const again = { ...prompt, repeats: 1 }
  expect([prompt, again, again].map(hear)).toEqual([...Array(2).fill('The others wait. Press Play.'), ''])
})

test('beside a comparison’s own narrator, the run tells its faults and nothing else', async () => {
  const { run, hear } = await beforeDetection()
  await run.inject({ kind: 'freeze', node: 2 })
  await drawAt(run, 150)
  expect(hear({ narrate: () => '' })).toMatch(/^n2 [^;]*paused[^;]*$/)
})

test.each(['step', 'stepMessage'])('after %s, only the caption tells a detection', async (move) => {
  const { run, hear } = await beforeDetection()
  await run.player[move](1)
  const heard = hear().replace(/^round .*? s\. /, '')
  expect(heard).toBe(plain(readCluster(run, t).caption().text))
  expect(heard).toMatch(/stale|presume it dead/)
})

test('a detection is one event if the caption is about another node', async () => {
  const { run, hear } = await beforeDetection()
  run.viewState.dispatch({ type: 'highlight', member: 1 })
  await run.player.step(1)
  expect(hear()).toMatch(/^round 13, 3.25 s\. all nodes have marked n4 stale\. n1 /)
})

test('a detection is one event during playback', async () => {
  const { run, hear } = await beforeDetection()
  await drawAt(run, 130)
  run.player.play()
  expect(hear()).toBe('Playing. all nodes have marked n4 stale.')
  run.player.pause()
})

test('a prompt that tells a detection replaces the caption, for that step only', async () => {
  const { run, hear } = await beforeDetection()
  const prompt = { text: 'Each node marked n4 stale.', isNarration: true }
  await run.player.step(1)
  expect(hear(prompt)).toBe('round 13, 3.25 s. Each node marked n4 stale.')
  await run.player.step(1)
  expect(hear(prompt)).toContain('n4 is down')
})

test('the side panel’s reasons are said at rest, and again only when they have changed', async () => {
  const { run, hear } = await beforeDetection()
  ringedNodeOf(run.viewState).set({ explained: 0 })
  await drawAt(run, 118)
  expect(hear()).toMatch(/Why n0 still thinks n4 is alive\. n4 wrote a timestamp/)
  await drawAt(run, 119)
  expect(hear()).not.toContain('Why')
  await drawAt(run, 130)
  run.player.play()
  expect(hear()).not.toContain('Why')
  run.player.pause()
  expect(hear()).toMatch(/Why n0 presumes n4 dead\. .*n4 was killed\./)
})

test('during a failure, a node’s name says what it believes about the member', async () => {
  const { run } = await beforeDetection()
  const belief = () => readCluster(run, t).describe(0).split(' · ')[1]
  expect(belief()).toMatch(/^n0 .*n4.* alive$/)
  await drawAt(run, 130)
  expect(belief()).toMatch(/^n0 .*n4.* stale$/)
})

test('a node’s name has no count of zero', async () => {
  const { run } = await beforeDetection()
  const name = (messages = t) => readCluster(run, messages).describe(0).split(' · ')[0]
  expect(name()).toBe('n0, up since the start; of the others, 3 believe it is alive')
  expect(name(zh)).toMatch(/其他节点中 3 个认为它存活$/)
  for (const node of [2, 3]) await run.act({ kind: 'kill', node })
  await drawAt(run, 121)
  expect(name()).toMatch(/others, 1 believes it is alive$/)
  await run.act({ kind: 'kill', node: 1 })
  await drawAt(run, 122)
  expect(name()).toBe('n0, up since the start')
})

test('a search that finds nothing is announced once, although the cursor stays', async () => {
  const { run, hear } = await beforeDetection()
  await drawAt(run, 400)
  hear()
  run.player.setEventFilter('first-noticed')
  await run.player.runToEvent()
  expect([hear(), hear()]).toEqual([expect.stringMatching(/^There is no event/), ''])
})
