import { expect, test } from 'vitest'
import { swimDeclaration } from '../../../../src/sim/protocols/swim.ts'

test('the no-lifeguard preset disables its three parts and otherwise equals memberlist', () => {
  const paramsOf = (name: string) => swimDeclaration.presets?.find((preset) => preset.name === name)?.params
  const parts = { awareness: false, dynamicSuspicion: false, buddy: false }
  expect(paramsOf('no-lifeguard')).toEqual({ ...paramsOf('lan'), ...parts })
})
