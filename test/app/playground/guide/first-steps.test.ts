/** What a newcomer sees after picking a protocol on the opening page. */
import { describe, expect, test } from 'vitest'
import { withSetting } from '../../../../src/app/playground/controls/changes.ts'
import { SUGGESTIONS, targetOf, trySuggestion } from '../../../../src/app/playground/guide/suggestions.ts'
import { LESSONS } from '../../../../src/features/course/registry.ts'
import { en } from '../../../../src/locales/en.ts'
import { zh } from '../../../../src/locales/zh.ts'
import { readStep } from '../../../../src/model/traced/step.ts'
import { defaultScenario } from '../../../../src/session/default-scenario.ts'
import { OPENING } from '../../../../src/session/opening.ts'
import { WORKER_REGISTRY } from '../../../../src/sim/engine/browser-registry.ts'
import { DECLARATIONS } from '../../../../src/sim/protocols/registry.ts'
import { slowTest, someOf } from '../../../support/cases.ts'
import { drawAt, openLocalRun, stateOf } from '../../../support/open-run.ts'
import { pickProtocol } from '../../../support/pick-protocol.ts'
import { pressStep } from '../../../support/steps.ts'

async function pick(protocol) {
  const run = openLocalRun(defaultScenario(WORKER_REGISTRY, OPENING.nodes))
  await drawAt(run, OPENING.tick)
  await pickProtocol(run, protocol)
  run.player.draw(0, false)
  return run
}

describe.each(someOf(DECLARATIONS, 1))('$name', ({ name }) => {
  slowTest(
    'has no step without a caption, from the start through a pause, a kill and a restart',
    async () => {
      const run = await pick(name)
      const { ticksPerRound } = stateOf(run).scenario.params
      await run.act({ at: 2 * ticksPerRound, kind: 'freeze', node: 1, forTicks: 2 * ticksPerRound })
      await run.act({ at: 5 * ticksPerRound, kind: 'kill', node: 3 })
      await run.act({ at: 26 * ticksPerRound, kind: 'restart', node: 3 })
      const position = () => run.player.store.get().cursorTick
      for (const [followsFocus, t] of [
        [false, en],
        [true, zh],
      ]) {
        await drawAt(run, 0)
        run.player.setFollowsFocus(followsFocus)
        // A rumour runs out of steps.
        for (let last = -1; last < position() && position() < 30 * ticksPerRound;) {
          last = position()
          const caption = await pressStep(run, 1, t)
          expect(caption, `at ${position()}`).toMatch(/\S[.。]$/)
          expect(caption).not.toMatch(/undefined|NaN/)
        }
        expect(position()).toBeGreaterThan(ticksPerRound)
      }
    },
  )

  test('suggests something that works, and a lesson that exists', async () => {
    const run = await pick(name)
    const { lesson, does, node = targetOf(run) } = SUGGESTIONS[name]
    expect(LESSONS.map((each) => each.name)).toContain(lesson)
    for (const t of [en, zh]) expect(t.suggestions.protocols).toHaveProperty([name])
    await trySuggestion(run, does, node)
    expect(run.player.store.get().playing).toBe(true)
    expect(stateOf(run).error).toBeNull()
    expect(stateOf(run).scenario.actions.at(-1)?.node).toBe(does === 'replay' ? undefined : node)
  })
})

test.each([
  ['anti-entropy', /updates b\.$/, /updates c\.$/],
  ['push-sum', /estimates 6\.00\. The true mean is 9\.20\.$/, /estimates 8\.33\. The true mean is 9\.20\.$/],
  ['peer-sampling', /already knows/, /adds n\d, and drops n\d/],
])('the first two steps of %s show its idea', async (protocol, ...expected) => {
  const run = await pick(protocol)
  for (const caption of expected) expect.soft(await pressStep(run)).toMatch(caption)
})

test.each(['redis', 'swim'])(
  'in a healthy %s cluster, “alive” is neither struck out nor a change',
  async (protocol) => {
    const run = await pick(protocol)
    // SWIM's messages carry entries only while the joins are news.
    await drawAt(run, 4 * run.trace.ticksPerRound)
    await pressStep(run)
    await pressStep(run)
    const { rows, changed } = readStep(run, en).merge
    expect(new Set(rows.map(({ isAgreed }) => isAgreed))).toEqual(new Set([true]))
    expect(changed).toEqual([])
  },
)

test('a view stays partial at every size, unless the user has chosen its size', async () => {
  const run = await pick('peer-sampling')
  const viewSize = () => stateOf(run).scenario.params.viewSize
  expect(viewSize()).toBe(2)
  for (const [nodes, size] of [
    [12, 4],
    [64, 8],
    [5, 2],
  ]) {
    await run.resize(nodes)
    expect(viewSize()).toBe(size)
  }
  await run.rerun((base) => withSetting(base, 'viewSize', 6, run.registry))
  await run.resize(12)
  expect(viewSize()).toBe(6)
})
