/** Following an update from the start of a run, and while nodes lose it. */
import { expect, test, vi } from 'vitest'
import { toggleFollow } from '../../../src/app/playground/commands.ts'
import { en } from '../../../src/locales/en.ts'
import { zh } from '../../../src/locales/zh.ts'
import { readFollowedUpdate } from '../../../src/model/followed-update.ts'
import { readCluster } from '../../../src/model/read.ts'
import { SpreadView } from '../../../src/views/spread/spread-view.tsx'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { textsOf } from '../../support/page-text/render.tsx'
import { scenarioOf } from '../../support/play.ts'
import { stubWidth } from '../../support/width.ts'

stubWidth(600)

async function followAt(tick, raw) {
  const run = openLocalRun(scenarioOf({ nodes: 5, seed: 7, ...raw }))
  await drawAt(run, 120)
  await drawAt(run, tick)
  toggleFollow(run, 0)
  await vi.waitFor(() => expect(run.viewState.get().followed).toMatchObject({ member: 0 }))
  return run
}

const captionOf = (run) => readCluster(run, en).caption().text

test.each([
  ['timestamps', {}],
  ['staggered rounds', { params: { stagger: true } }],
  ['a clock that is behind', { actions: [{ at: 0, kind: 'offset', node: 0, aheadMs: -700 }] }],
  ['heartbeats', { protocol: 'heartbeats' }],
  ['SWIM', { protocol: 'swim' }],
])('%s: after Rewind, it follows the first stamp', async (_, raw) => {
  const run = await followAt(0, raw)
  expect(captionOf(run)).toMatch(/^Following n0’s next .*\. No node has it yet\./)
  await drawAt(run, 1)
  expect(readCluster(run, en).spread.stamp).toBe(run.frame.stamps[0])
  await drawAt(run, 200)
  expect(captionOf(run)).toContain('All 5 have')
})

const STAGGERED = { params: { stagger: true } }

test.each([0, 1, 2, 3, 4])(
  'the count agrees with the curve after n%i is killed, and restarts',
  async (node) => {
    const actions = [
      { at: 220, kind: 'kill', node },
      { at: 230, kind: 'restart', node },
    ]
    const run = await followAt(120, { ...STAGGERED, actions })
    await drawAt(run, 220)
    const [took] = /It took \d+ rounds\./.exec(captionOf(run))
    await drawAt(run, 230)
    const update = readFollowedUpdate(run, en)
    expect(update.curve().counts.slice(-2)).toEqual([5, 4])
    expect(update.reach).toMatch(/^All 4 have /)
    expect(update.reach).toContain(`${took} Earlier, 5 had it, but only 4 are still up.`)
    expect(textsOf(<SpreadView run={run} />, en, />([^<]+)</g).join('')).toContain('Earlier, 5 had it')
    expect(readFollowedUpdate(run, zh).reach).toContain('此前最多有 5 个节点持有')

    await drawAt(run, 231)
    if (node !== 0) expect(readFollowedUpdate(run, en).reach).toMatch(/4 of 5 have .* Earlier, 5 had it\.$/)
    await drawAt(run, 400)
    expect(readFollowedUpdate(run, en).reach).toMatch(/^All 5 have .* or a newer one\.$/)
  },
)

test('after Kill, Spread says why its curve is higher than its count', async () => {
  const run = await followAt(120, {
    params: { exchange: 'push-pull', latencyMinTicks: 4, latencyMaxTicks: 4, stagger: true },
  })
  await drawAt(run, 220)
  await run.inject({ kind: 'kill', node: 2 })
  await drawAt(run, 221)
  const text = textsOf(<SpreadView run={run} />, en, />([^<]+)</g).join(' ')
  expect(text).toMatch(/All 4 have .* Earlier, 5 had it, but only 4 are still up\./)
})
