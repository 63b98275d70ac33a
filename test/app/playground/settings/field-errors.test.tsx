/** A message about a refused value calls the field what its label does. */
import { describe, expect, test } from 'vitest'
import { FaultField } from '../../../../src/app/playground/faults/fault-field.tsx'
import { ParameterField } from '../../../../src/app/playground/settings/parameter-field.tsx'
import {
  draftToScenario,
  settingsDraftOf,
  validateDraftValue,
} from '../../../../src/app/playground/settings/settings-draft.ts'
import { describeRefusal, SettingsFields } from '../../../../src/app/playground/settings/settings-fields.tsx'
import { en } from '../../../../src/locales/en.ts'
import { zh } from '../../../../src/locales/zh.ts'
import { number } from '../../../../src/sim/core/parameters/parameter.ts'
import { readScenario } from '../../../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { FAULTS } from '../../../../src/sim/faults/registry.ts'
import { textsOf } from '../../../support/page-text/render.tsx'
import { scenarioOf } from '../../../support/play.ts'

const ERROR = /<p class="hint wrong"[^>]*>(.*?)<\/p>/g
const scenario = scenarioOf({})
const ignore = () => ({})

describe.each([
  ['English', en, (label: string) => `${label} must be`],
  ['Chinese', zh, (label: string) => `“${label}”必须`],
])('in %s', (_language, t, about) => {
  test.each([
    [{ loss: '0.005' }, t.settings.steadyLoss.label],
    [{ loss: '101' }, t.settings.steadyLoss.label],
    [{ nodes: '0' }, t.parameters.nodes?.label],
    [{ own: { fanout: '0' } }, t.parameters.fanout?.label],
  ])('the settings refuse %j as %s, at the field and on Apply', (change, label = '') => {
    const draft = { ...settingsDraftOf(scenario), ...change }
    const fields = <SettingsFields draft={draft} maximumNodes={256} change={ignore} valuesOf={ignore} />
    expect(textsOf(fields, t, ERROR)).toEqual([expect.stringContaining(about(label))])
    const read = readScenario(draftToScenario(draft, scenario), LOCAL_REGISTRY)
    expect(!read.ok && describeRefusal(read.error, draft, t)).toContain(about(label))
  })

  test('the settings say how to write a T_cleanup without a delay', () => {
    const advice = expect.stringMatching(/set it equal to T_fail|请设为与 T_fail 相等/)
    const draftWith = (tCleanupMs: string) => ({ ...settingsDraftOf(scenario), own: { tCleanupMs } })
    const fields = (
      <SettingsFields draft={draftWith('0')} maximumNodes={256} change={ignore} valuesOf={ignore} />
    )
    expect(textsOf(fields, t, ERROR)).toEqual([advice])
    for (const draft of [draftWith('0'), draftWith('2000')]) {
      const read = readScenario(draftToScenario(draft, scenario), LOCAL_REGISTRY)
      expect(!read.ok && describeRefusal(read.error, draft, t)).toEqual(advice)
    }
  })

  test('every number of a fault is refused under its label', () => {
    const fields = FAULTS.flatMap(({ fields }) => fields).filter(({ kind }) => kind === 'number')
    for (const field of new Map(fields.map((one) => [one.name, one])).values()) {
      const props = { field, value: '1e20', nodes: 5, newcomer: false, timeBase: scenario.params }
      const input = <FaultField {...props} error={validateDraftValue(field, props.value)} change={ignore} />
      const label = t.faultFields[field.name]?.label ?? ''
      expect(textsOf(input, t, ERROR)).toEqual([expect.stringContaining(about(label))])
    }
  })

  test('a script’s setting keeps its name, although a fault has a field of that name', () => {
    const every = number('every', { unit: 'count', default: 1, minimum: 1, maximum: 9 })
    const input = (
      <ParameterField parameter={every} value="0" error={validateDraftValue(every, '0')} change={ignore} />
    )
    expect(textsOf(input, t, ERROR)).toEqual([expect.stringContaining(about('every'))])
  })
})
