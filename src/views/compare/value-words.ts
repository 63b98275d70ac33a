/** Labels for the settings that can vary between runs, and for their values. */
import type { Parameter, ParameterValue } from '../../core/parameter.ts'
import type { Messages } from '../../locales/index.ts'
import { choiceLabel, lookUpLabel, parameterLabel } from '../../locales/label.ts'
import { PRESET } from '../../run/twin/difference.ts'

export { PRESET }

/** The setting name that stands for the protocol itself. */
export const PROTOCOL = 'protocol'

/** Returns a parameter's unit label, or an empty string. */
export function unitOf(parameter: Parameter | undefined, words: Messages): string {
  return parameter?.kind === 'number' ? lookUpLabel(words.units, parameter.unit) : ''
}

export function settingLabel(name: string, words: Messages): string {
  if (name === PRESET) return words.settings.presets
  return name === PROTOCOL ? words.settings.protocol : parameterLabel(words.parameters, name)
}

/** Formats a setting's value. `protocol` is needed to name a preset. */
export function formatSettingValue(
  name: string,
  value: ParameterValue,
  protocol: string,
  words: Messages,
): string {
  if (typeof value === 'number') return words.format.number(value)
  if (typeof value === 'boolean') return value ? words.settings.on : words.settings.off
  if (name === PRESET) return lookUpLabel(words.protocols[protocol]?.presets ?? {}, value)
  return name === PROTOCOL ? lookUpLabel(words.protocolNames, value) : choiceLabel(words.choices, name, value)
}
