/** Drops, delays, duplicates or corrupts a single in-flight message. */
import { NEVER } from '../../core/clock.ts'
import { COPIED, DROP, GARBLED, headWord, MANUAL_COPY, MOVED, TOUCH } from '../../core/event.ts'
import type { MessageOperation } from '../../core/fault.ts'
import type { InboxChange } from '../tick-window.ts'
import type { Roster } from './roster.ts'
import type { TraceWriter } from './trace-writer.ts'
import type { Traffic } from './traffic.ts'

/**
 * Applies a fault to one in-flight message: in the traffic table, in the trace and, through an order, in the
 * receiver's inbox. Delivered and unknown messages are ignored, and streams are never duplicated or
 * corrupted. `reason` identifies the fault.
 */
export type InjectMessageFault = (touch: MessageOperation, reason: number, now: number) => void

export function createMessageFaultInjector(
  roster: Roster,
  traffic: Traffic,
  writer: TraceWriter,
): InjectMessageFault {
  return (touch, reason, now) => {
    const found = traffic.take(touch.from, touch.seq)
    if (found === null) return
    const { row, dueTick } = found
    const { from, seq, to, life } = row
    const isStream = row.isStream === 1
    const editInbox = (change: InboxChange): void => {
      if (roster.isAlive(to, life)) roster.orders.edit(to, { from, seq, ...change })
    }
    const move = (tick: number): void => {
      traffic.post(tick, row)
      if (tick === dueTick) return
      writer.note(now, headWord(TOUCH, to, MOVED), from, seq, tick)
      editInbox({ does: 'move', dueTick: tick })
    }
    const copy = (tick: number): void => {
      const copySeq = seq + MANUAL_COPY
      if (isStream || seq >= MANUAL_COPY || traffic.has(from, copySeq)) return
      traffic.post(tick, { ...row, seq: copySeq })
      writer.note(now, headWord(TOUCH, to, COPIED), from, copySeq, tick)
      editInbox({ does: 'copy', dueTick: tick })
    }
    switch (touch.does) {
      case 'drop':
        writer.note(now, headWord(DROP, to, reason), from, seq)
        editInbox({ does: 'drop' })
        break
      case 'deliver':
        move(now)
        break
      case 'delay':
        move(addTicks(dueTick, touch.ticks))
        break
      case 'duplicate':
        move(dueTick)
        copy(addTicks(dueTick, touch.ticks))
        break
      case 'flip':
        move(dueTick)
        if (isStream) break
        writer.note(now, headWord(TOUCH, to, GARBLED), from, seq, dueTick)
        editInbox({ does: 'flip', subject: touch.subject, bit: touch.bit })
    }
  }
}

function addTicks(tick: number, ticks: number): number {
  return Math.min(NEVER - 1, tick + ticks)
}
