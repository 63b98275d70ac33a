/** Looks up the display names of parameters, protocols, message kinds and faults, with fallbacks for unknown ones. */
import type { Pace } from '../core/clock.ts'
import type { MessageKind } from '../core/protocol.ts'
import type { Action } from '../core/scenario.ts'
import type { FaultWords, ParameterWords } from './declared-words.ts'

/** Untrusted names are truncated to this length. */
const MAX_NAME_LENGTH = 40

/** Returns the label of a parameter, or its declared name if it has none. */
export function labelOf(words: Readonly<Record<string, ParameterWords>>, name: string): string {
  return (Object.hasOwn(words, name) ? words[name]?.label : undefined) ?? name.slice(0, MAX_NAME_LENGTH)
}

/** Returns the label of a choice, or its declared name if it has none. */
export function choiceOf(
  words: Readonly<Record<string, Readonly<Record<string, string>>>>,
  name: string,
  choice: string,
): string {
  const choices = Object.hasOwn(words, name) ? words[name] : undefined
  return choices ? wordOf(choices, choice) : choice
}

/** Returns the display name of a protocol, or its declared name if it has none. */
export function protocolName(words: Readonly<Record<string, string>>, name: string): string {
  return wordOf(words, name).slice(0, MAX_NAME_LENGTH)
}

/** Returns the display name of a message kind. User-defined kinds are not translated. */
export function kindName(
  words: Readonly<Record<string, string>>,
  kind: Pick<MessageKind, 'name' | 'isOwn'> | undefined,
): string {
  if (kind === undefined) return ''
  return kind.isOwn ? kind.name : wordOf(words, kind.name)
}

/** Returns the display names of the faults, by kind. */
export function namesOf(words: Readonly<Record<string, FaultWords>>): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(words).map(([kind, { name }]) => [kind, name]))
}

/** Returns a short label for an action and its target, or just its kind if that is unknown. */
export function actionInWords(
  words: Readonly<Record<string, FaultWords>>,
  action: Action,
  pace: Pace,
): string {
  const found = Object.hasOwn(words, action.kind) ? words[action.kind] : undefined
  return found ? found.of(action, pace) : action.kind.slice(0, MAX_NAME_LENGTH)
}

/** Looks up `name` in a table, falling back to `name` itself. */
export function wordOf(words: Readonly<Record<string, string>>, name: string): string {
  return (Object.hasOwn(words, name) ? words[name] : undefined) ?? name
}
