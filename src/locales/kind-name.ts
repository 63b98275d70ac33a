/** Looks up the display name of a message kind, which the graph needs before the other labels have loaded. */

import type { MessageKind } from '../sim/core/protocol.ts'

/** Returns the display name of a message kind. User-defined kinds are not translated. */
export function kindName(
  t: Readonly<Record<string, string>>,
  kind: Pick<MessageKind, 'name' | 'isOwn'> | undefined,
): string {
  if (kind === undefined) return ''
  return kind.isOwn ? kind.name : lookUpLabel(t, kind.name)
}

/** Looks up `name` in a table, falling back to `name` itself. */
export function lookUpLabel(t: Readonly<Record<string, string>>, name: string): string {
  return (Object.hasOwn(t, name) ? t[name] : undefined) ?? name
}
