/** What can be different from one run to another, and what it is there. */
import type { Parameter, ParameterValue } from '../../core/parameter.ts'
import type { LaterMessages } from '../../locales/index.ts'
import { choiceOf, labelOf, wordOf } from '../../locales/label.ts'
import { PRESET } from '../../run/twin/difference.ts'

export { PRESET }

/** What can be different besides the protocol's parameters. */
export const PROTOCOL = 'protocol'

/** The unit of a parameter's values; empty where it has none. */
export function unitOf(parameter: Parameter | undefined, words: LaterMessages): string {
  return parameter?.kind === 'number' ? wordOf(words.units, parameter.unit) : ''
}

export function nameInWords(name: string, words: LaterMessages): string {
  if (name === PRESET) return words.settings.presets
  return name === PROTOCOL ? words.settings.protocol : labelOf(words.parameters, name)
}

/** A value of what can be different; presets are named by their protocol. */
export function valueInWords(
  name: string,
  value: ParameterValue,
  protocol: string,
  words: LaterMessages,
): string {
  if (typeof value === 'number') return words.format.number(value)
  if (typeof value === 'boolean') return value ? words.settings.on : words.settings.off
  if (name === PRESET) return wordOf(words.protocols[protocol]?.presets ?? {}, value)
  return name === PROTOCOL ? wordOf(words.protocolNames, value) : choiceOf(words.choices, name, value)
}
