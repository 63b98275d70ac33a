import { expect, test } from 'vitest'
import { pickFalsePositive } from '../../../../src/app/playground/guide/false-positive.ts'
import { Guide } from '../../../../src/app/playground/guide/guide.tsx'
import { en } from '../../../../src/locales/en.ts'
import { zh } from '../../../../src/locales/zh.ts'
import { defaultScenario } from '../../../../src/session/default-scenario.ts'
import { withTimeoutRounds } from '../../../../src/session/samples/scale-up.ts'
import { WORKER_REGISTRY } from '../../../../src/sim/engine/browser-registry.ts'
import { drawAt, openLocalRun } from '../../../support/open-run.ts'
import { openPage } from '../../../support/page.ts'
import { markupOf, plain } from '../../../support/page-text/render.tsx'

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
