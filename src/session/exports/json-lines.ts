/** Exports the trace as JSON Lines. */

import { BELIEFS } from '../../sim/core/members/belief.ts'
import { RULES_EDITION } from '../../sim/core/records/digest.ts'
import { reasonName } from '../../sim/core/records/event.ts'
import { readEvents } from '../../sim/trace/reader.ts'
import type { ExportFormat } from './export.ts'

/**
 * The fields of each event after the tick. The header repeats this table so that the file is self-describing.
 */
const EVENTS = {
  down: ['node', 'reason'],
  up: ['node'],
  /** The node ran its timers. The events up to the next wake, deliver or up belong to this step. */
  wake: ['node'],
  drop: ['from', 'seq', 'to', 'reason'],
  froze: ['node'],
  'goes-on': ['node'],
  moved: ['from', 'seq', 'to', 'dueTick'],
  copied: ['from', 'seq', 'to', 'dueTick'],
  garbled: ['from', 'seq', 'to'],
  deliver: ['from', 'seq', 'to'],
  send: ['from', 'seq', 'to', 'dueTick', 'kind', 'bytes'],
  learn: ['observer', 'subject', 'stamp', 'by'],
  judge: ['observer', 'subject', 'from', 'to'],
  /** A per-member value that the protocol declares in addition to the belief. */
  note: ['observer', 'subject', 'note', 'value'],
} as const

/** Only in a protocol with a node table. A value that is unset is null. */
const ALL_EVENTS = { ...EVENTS, cell: ['node', 'variable', 'row', 'value'] } as const

/** A header with the scenario and the event fields, then one event per line in trace order. */
export const jsonLines: ExportFormat = {
  name: 'json-lines',
  extension: 'jsonl',
  mime: 'application/jsonl',
  open: ({ scenario, protocol: { notes = [], holds }, undeclaredKinds, faults }) => ({
    head: `${JSON.stringify({ scenario, events: holds.kind === 'table' ? ALL_EVENTS : EVENTS, rules: RULES_EDITION, undeclaredKinds })}\n`,
    round(words) {
      const lines: string[] = []
      const write = (event: keyof typeof ALL_EVENTS, tick: number, ...values: readonly unknown[]): void => {
        const fields = ALL_EVENTS[event].map((name, at) => [name, values[at]])
        lines.push(`${JSON.stringify({ tick, event, ...Object.fromEntries(fields) })}\n`)
      }
      readEvents(words, {
        down: (tick, node, reason) => write('down', tick, node, reasonName(reason, faults)),
        up: (tick, node) => write('up', tick, node),
        wake: (tick, node) => write('wake', tick, node),
        drop: (tick, from, seq, to, reason) => write('drop', tick, from, seq, to, reasonName(reason, faults)),
        froze: (tick, node) => write('froze', tick, node),
        resumed: (tick, node) => write('goes-on', tick, node),
        moved: (tick, ...message) => write('moved', tick, ...message),
        copied: (tick, ...message) => write('copied', tick, ...message),
        garbled: (tick, ...message) => write('garbled', tick, ...message),
        deliver: (tick, ...message) => write('deliver', tick, ...message),
        send: (tick, ...message) => write('send', tick, ...message),
        learn: (tick, observer, subject, stamp, from, seq) =>
          write('learn', tick, observer, subject, stamp, from < 0 ? null : { from, seq }),
        judge: (tick, observer, subject, from, to) =>
          write('judge', tick, observer, subject, BELIEFS[from], BELIEFS[to]),
        note: (tick, observer, subject, note, value) =>
          write('note', tick, observer, subject, notes[note], value),
        cell: (tick, node, cell, value) =>
          holds.kind === 'table' &&
          write('cell', tick, node, holds.variables[Math.floor(cell / holds.rows)], cell % holds.rows, value),
      })
      return lines.join('')
    },
  }),
}
