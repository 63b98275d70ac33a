import { expect, test } from 'vitest'
import { FaultField } from '../../../src/app/playground/faults/fault-field.tsx'
import { errorInRounds } from '../../../src/app/playground/settings/parameter-field.tsx'
import { settingsDraftOf } from '../../../src/app/playground/settings/settings-draft.ts'
import { SettingsFields } from '../../../src/app/playground/settings/settings-fields.tsx'
import { en } from '../../../src/locales/en.ts'
import { zh } from '../../../src/locales/zh.ts'
import { formatRounds, nearestTick } from '../../../src/model/rounds-input.ts'
import { FAULTS } from '../../../src/sim/faults/registry.ts'
import { markupOf, plain } from '../../support/page-text/render.tsx'
import { scenarioOf } from '../../support/play.ts'

test('typed rounds become the nearest tick, and only 0 becomes 0', () => {
  const ticks = [2, 0.25, 0.001, 0, -1, Number.NaN].map((rounds) => nearestTick(rounds, 10))
  expect(ticks).toEqual([20, 3, 1, 0, -10, Number.NaN])
})

test('ticks survive being shown as rounds at any resolution', () => {
  for (const perRound of [2, 3, 7, 10, 999, 1000])
    for (const ticks of [0, 1, 2, 499, 10_000])
      expect(nearestTick(Number(formatRounds(ticks / perRound)), perRound)).toBe(ticks)
})

test('a range error is restated in rounds', () => {
  const values = { name: 'ticks', value: 2000, minimum: 1, maximum: 1000 }
  expect(errorInRounds({ code: 'out-of-range', values }, 10).values).toEqual({
    name: 'ticks',
    value: 200,
    minimum: 0.1,
    maximum: 100,
  })
})

test.each([en, zh])('no field of a fault mentions ticks ($language)', (t) => {
  const timeBase = { roundMs: 250, ticksPerRound: 10 }
  const props = { value: '20', nodes: 24, newcomer: false, timeBase, error: null, change() {} }
  const texts = FAULTS.flatMap(({ fields }) => fields)
    .filter(({ kind }) => kind === 'number')
    .map((field) => plain(markupOf(<FaultField field={field} {...props} />, t)))
  expect(texts.filter((text) => /tick/i.test(text))).toEqual([])
})

test('the settings show latency in rounds and seconds, and ticks only under "More"', () => {
  const form = <SettingsFields draft={settingsDraftOf(scenarioOf({}))} maximumNodes={256} change={() => {}} />
  const [basic = '', advanced = ''] = markupOf(form, en).split('<summary>More: rounds')
  expect(basic).toMatch(/value="0.3"[^>]*><span[^>]*><\/span><\/span><span>rounds<\/span><small>0.075\ss/)
  expect(plain(basic)).not.toMatch(/\bticks?\b/i)
  expect(plain(advanced)).toContain('Ticks per round')
})
