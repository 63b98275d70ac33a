/**
 * Numbers the message kinds that a script sends without declaring them. Nodes in different workers cannot agree on an
 * index, so each spells the name out in its report, and the trace numbers the names in the order of their first use.
 */
import {
  BY_STREAM,
  EVENT_WORDS,
  type EventWriter,
  eventDetail,
  eventKind,
  eventNode,
  headWord,
  KIND_CHARACTER,
  SEND,
  UNDECLARED,
} from '../core/records/event.ts'

/** These limits apply to what is shown. The receiver always gets the whole kind. */
const MAX_NAME_LENGTH = 30
const MAX_NAMES = 32
const ELLIPSIS = '…'

const CHARACTER_BIT = 16

export function spellKind(kind: string | number, writer: EventWriter): void {
  const whole = String(kind)
  const name = whole.length > MAX_NAME_LENGTH ? whole.slice(0, MAX_NAME_LENGTH) + ELLIPSIS : whole
  for (let i = 0; i < name.length; i++) writer.write1(KIND_CHARACTER | (name.charCodeAt(i) << CHARACTER_BIT))
}

/** Replaces a round's spelled names with indexes that follow the `declared` ones. Adds the new names to `names`. */
export function numberKinds(
  words: Uint32Array<ArrayBuffer>,
  declared: number,
  names: string[],
): Uint32Array<ArrayBuffer> {
  let name = ''
  let length = 0
  for (let at = 0; at < words.length;) {
    const head = words[at] as number
    const kind = eventKind(head)
    if (kind === KIND_CHARACTER) {
      name += String.fromCharCode(head >>> CHARACTER_BIT)
      at++
      continue
    }
    if (kind === SEND && eventDetail(head) % BY_STREAM === UNDECLARED) {
      const transport = eventDetail(head) - UNDECLARED
      words[at] = headWord(SEND, eventNode(head), transport + declared + indexFor(name, names))
      name = ''
    }
    const end = at + (EVENT_WORDS[kind] as number)
    while (at < end) words[length++] = words[at++] as number
  }
  return length === words.length ? words : words.slice(0, length)
}

function indexFor(name: string, names: string[]): number {
  const shown = names.includes(name) || names.length < MAX_NAMES ? name : ELLIPSIS
  if (!names.includes(shown)) names.push(shown)
  return names.indexOf(shown)
}
