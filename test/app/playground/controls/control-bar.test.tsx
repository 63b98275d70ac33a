import { afterEach, expect, test, vi } from 'vitest'
import { ControlBar } from '../../../../src/app/playground/controls/control-bar.tsx'
import { en as t } from '../../../../src/locales/en.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { createLocalRun } from '../../../../src/sim/engine/traced/local-run.ts'
import * as selects from '../../../../src/ui/controls/select.tsx'
import { EVERY_PROTOCOL } from '../../../support/every-protocol.ts'
import { openLocalRun } from '../../../support/open-run.ts'
import { markupOf, textsIn } from '../../../support/page-text/render.tsx'
import { scenarioOf } from '../../../support/play.ts'

afterEach(() => void vi.restoreAllMocks())

test.each(EVERY_PROTOCOL)('the header’s menu leads from %s to another protocol', async (_, raw) => {
  const run = openLocalRun(scenarioOf({ ...raw, nodes: 2 }), {
    startEngine: (next) => createLocalRun(next, LOCAL_REGISTRY),
  })
  const select = vi.spyOn(selects, 'Select')
  const render = () => markupOf(<ControlBar run={run} folds={false} />, t)
  render()
  const [{ options, labelOf, change }] = select.mock.lastCall
  const label = raw.protocol === 'swim' ? 'timestamps' : 'SWIM'
  change(options.find((option) => labelOf(option) === label))
  await run.revise([])

  const markup = render()
  for (const part of [/<option[^>]* selected="">(.*?)</g, /<span class="summary">(.*?)</g])
    expect(textsIn(markup, part)).toEqual([expect.stringContaining(label)])
})
