import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { rerunWithBaseline } from '../../../../src/app/playground/controls/baseline.ts'
import { pickFalsePositive } from '../../../../src/app/playground/guide/false-positive.ts'
import { Guide } from '../../../../src/app/playground/guide/guide.tsx'
import { en } from '../../../../src/locales/en.ts'
import { zh } from '../../../../src/locales/zh.ts'
import { tradeOffOf } from '../../../../src/model/trade-off.ts'
import { defaultScenario } from '../../../../src/session/default-scenario.ts'
import { withTimeoutRounds } from '../../../../src/session/samples/scale-up.ts'
import { WORKER_REGISTRY } from '../../../../src/sim/engine/browser-registry.ts'
import { drawAt, openLocalRun } from '../../../support/open-run.ts'
import { openPage } from '../../../support/page.ts'
import { markupOf, plain } from '../../../support/page-text/render.tsx'

// A link reads the page's address.
beforeAll(() => void vi.stubGlobal('location', new URL('http://localhost/')))
afterAll(() => void vi.unstubAllGlobals())

test.each([
  [en, 'presumes it dead', 'We went back in time.'],
  [zh, '判定它失效', '已回到过去。'],
])(
  'the guide says that it went back only for a false positive before its count (%#)',
  async (t, accusation, note) => {
    const run = openLocalRun(defaultScenario(WORKER_REGISTRY, 5))
    await drawAt(run, 60)
    await run.resize(12)
    await run.rerun((base) => withTimeoutRounds(base, 4))
    await drawAt(run, 100)
    const { tick, member, observer } = pickFalsePositive(run, t)
    await run.player.showStep({ tick, node: member, observer })
    run.player.draw(0, false)
    for (const countedTick of [100, tick - 1]) {
      const page = openPage(run, { t })
      page.guide.set({ countedTick })
      const text = plain(markupOf(<Guide run={run} />, t, page))
      expect(text).toContain(accusation)
      expect(text.includes(note)).toBe(countedTick > tick)
    }
  },
)

async function openLargerCluster() {
  const run = openLocalRun(defaultScenario(WORKER_REGISTRY, 5))
  await run.resize(12)
  await drawAt(run, 90)
  const page = openPage(run)
  return { run, page, prompt: () => plain(markupOf(<Guide run={run} />, en, page)) }
}

test('a kill in the larger cluster leaves only the links, unless the guide has asked for it', async () => {
  const { run, page, prompt } = await openLargerCluster()
  expect(prompt()).toContain('Select n0.')
  await run.inject({ kind: 'kill', node: 5 })
  await drawAt(run, 200)
  expect(prompt()).toBe(en.suggestions.lesson + en.guide.back)
  page.guide.set({ hasConcluded: true })
  expect(prompt()).toContain('For n5 it took')
})

test.each([false, true])(
  'the guide says why a longer timeout has raised the count (it has concluded: %s)',
  async (hasConcluded) => {
    const { run, page, prompt } = await openLargerCluster()
    page.guide.set({ tooShortMs: 250, countedTick: 90, hasConcluded })
    const countWith = async (rounds) => {
      await rerunWithBaseline(page, (base) => withTimeoutRounds(base, rounds))
      await drawAt(run, 90)
      return tradeOffOf(run).falsePositives.givenUp
    }
    const [shortest, short] = [await countWith(1), await countWith(2)]
    expect(short).toBeGreaterThan(shortest)
    expect(prompt()).toMatch(/^The count rose: .* Lengthen the timeout\.$/)
    expect(await countWith(4)).toBeLessThan(short)
    expect(prompt()).toMatch(hasConcluded ? /^A long enough timeout/ : /^Even with 1 s/)
  },
)
