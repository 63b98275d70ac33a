/** Lines that repeat one piece, to make a pattern start or backtrack at every position. */
import { MESSAGES } from '../../../src/features/logs/parsing/messages.ts'

const STARTS = ['', 'msg=', '12:00:00 Marking node as UNREACHABLE [', 'Suspect 12:00:00 ']
const PIECES = [
  ...['a', ' ', '\t', '[', ']', '"', '\\', '{"', 'a=', 'a="', '1', '1:', '1.', '-', '/', 'a.', '> ', 'a | '],
  ...['Suspect ', 'Node x (', 'NotifyJoin ', 'akka://a@', 'read tcp 1', '12:00:00 ', '\x1b[', '\r', '[\n'],
]

export type Shape = readonly [start: string, piece: string]

/** For the envelopes, the times and the lists. */
export const SHAPES = STARTS.flatMap((start) => PIECES.map((piece): Shape => [start, piece]))

/** For each row of the message tables, its text up to the last placeholder, so that it almost matches. */
export const MESSAGE_SHAPES = MESSAGES.flatMap(([, rows]) =>
  rows.map(([template, , options]): Shape => {
    const end = Math.max(template.lastIndexOf('{subject}'), template.lastIndexOf('{…}'))
    const piece = (end > 0 ? template.slice(0, end) : template.slice(0, -2)).replace(/\{.+?\}/g, 'a')
    return [`12:00:00 ${options?.keyword ?? ''}`, piece.replace(/\(\?:|\\|\|[^()]*\)\??|\)\?/g, '')]
  }),
)

/** It ends in a keyword, so that the reader cannot skip it. */
export const hostileLine = ([start, piece]: Shape, length: number): string =>
  `${start}${piece.repeat(length / piece.length)} Suspect nobody\n`
