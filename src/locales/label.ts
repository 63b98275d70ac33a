/** Looks up the display names of parameters, protocols, message kinds and faults, with fallbacks for unknown ones. */

import type { Parameter } from '../sim/core/parameters/parameter.ts'
import type { MessageKind } from '../sim/core/protocol.ts'
import type { InputError } from '../sim/core/result.ts'
import type { Action } from '../sim/core/scenario.ts'
import type { TimeBase } from '../sim/core/time/clock.ts'
import type { ErrorMessages, FaultText, ParameterText } from './types.ts'

/** Untrusted names are truncated to this length. */
const MAX_NAME_LENGTH = 40

/** Returns the label of a parameter, or its declared name if it has none. */
export function parameterLabel(t: Readonly<Record<string, ParameterText>>, name: string): string {
  return (Object.hasOwn(t, name) ? t[name]?.label : undefined) ?? name.slice(0, MAX_NAME_LENGTH)
}

/** Returns the hint of a parameter, which explains only the choices that its declaration offers. */
export function parameterHint(
  t: Readonly<Record<string, ParameterText>>,
  parameter: Parameter,
  space = ' ',
): string | undefined {
  const text = Object.hasOwn(t, parameter.name) ? t[parameter.name] : undefined
  if (!text?.choiceHints || parameter.kind !== 'choice') return text?.hint
  const sentences = parameter.choices.flatMap((choice) => text.choiceHints?.[choice] ?? [])
  return [text.hint, ...sentences].join(space)
}

/** Returns the label of a choice, or its declared name if it has none. */
export function choiceLabel(
  t: Readonly<Record<string, Readonly<Record<string, string>>>>,
  name: string,
  choice: string,
): string {
  const choices = Object.hasOwn(t, name) ? t[name] : undefined
  return choices ? lookUpLabel(choices, choice) : choice
}

/** Returns the display name of a protocol, or its declared name if it has none. */
export function protocolName(t: Readonly<Record<string, string>>, name: string): string {
  return lookUpLabel(t, name).slice(0, MAX_NAME_LENGTH)
}

/** Returns the display name of a message kind. User-defined kinds are not translated. */
export function kindName(
  t: Readonly<Record<string, string>>,
  kind: Pick<MessageKind, 'name' | 'isOwn'> | undefined,
): string {
  if (kind === undefined) return ''
  return kind.isOwn ? kind.name : lookUpLabel(t, kind.name)
}

export function shortKindName(
  t: Readonly<Record<'messageKinds' | 'shortKinds', Readonly<Record<string, string>>>>,
  kind: MessageKind | undefined,
): string {
  return kindName(kind && Object.hasOwn(t.shortKinds, kind.name) ? t.shortKinds : t.messageKinds, kind)
}

/** Returns the display names of the faults, by kind. */
export function faultNames(t: Readonly<Record<string, FaultText>>): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(t).map(([kind, { name }]) => [kind, name]))
}

/** Returns a short label for an action and its target, or just its kind if that is unknown. */
export function actionLabel(
  t: Readonly<Record<string, FaultText>>,
  action: Action,
  timeBase: TimeBase,
): string {
  const found = Object.hasOwn(t, action.kind) ? t[action.kind] : undefined
  return found ? found.of(action, timeBase) : action.kind.slice(0, MAX_NAME_LENGTH)
}

/** Looks up `name` in a table, falling back to `name` itself. */
export function lookUpLabel(t: Readonly<Record<string, string>>, name: string): string {
  return (Object.hasOwn(t, name) ? t[name] : undefined) ?? name
}

/** Describes an error in a form field. A key such as `percent` has several labels, so the field gives its own. */
export function fieldError(t: ErrorMessages, { code, values }: InputError, fieldLabel: string): string {
  return t[code]({ ...values, fieldLabel })
}

/** Passes every error's sentence through `wrap`, which adds what all errors can have, such as a place. */
export function wrapErrorMessages(
  sentences: ErrorMessages,
  wrap: (sentence: string, values: InputError['values']) => string,
): ErrorMessages {
  const wrapped = Object.entries(sentences).map(([code, sentence]) => [
    code,
    (values: InputError['values']) => wrap(sentence(values), values),
  ])
  return Object.fromEntries(wrapped)
}

/**
 * Whether an error is about a T_cleanup of zero, or one below T_fail. Both come from counting it from the end of
 * T_fail, as many courses do, so a range would not help.
 */
export function isCleanupTooShort({ name, high, value, minimum }: InputError['values']): boolean {
  return high === 'tCleanupMs' || (name === 'tCleanupMs' && Number(value) < Number(minimum))
}
