import { expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { MemberEntries } from '../../../src/views/panel/member-entries.tsx'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { markupOf } from '../../support/page-text/render.tsx'
import { scenarioOf } from '../../support/play.ts'

test.each([
  [81, 'alive', false],
  [130, 'suspect', false],
  [260, 'dead', true],
])(
  'at tick %i, when all list a killed member as %s, Run to the next event is disabled: %s',
  async (tick, state, isDisabled) => {
    const run = openLocalRun(
      scenarioOf({ protocol: 'swim', nodes: 5, actions: [{ at: 80, kind: 'kill', node: 3 }] }),
    )
    await drawAt(run, tick)
    const markup = markupOf(<MemberEntries run={run} member={3} isOpenByDefault />, en)
    expect(markup.split(`${state}</span>`)).toHaveLength(5)
    expect(markup.includes('class="run-on" disabled')).toBe(isDisabled)
  },
)
