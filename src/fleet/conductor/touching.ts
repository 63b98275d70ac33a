import { NEVER } from '../../core/clock.ts'
import { COPIED, DROP, GARBLED, HAND_COPY, headWord, MOVED, TOUCH } from '../../core/event.ts'
import type { Touch } from '../../core/fault.ts'
import type { InboxChange } from '../tick-window.ts'
import type { Ledger } from './ledger.ts'
import type { Roster } from './roster.ts'
import type { Traffic } from './traffic.ts'

/**
 * Does to one message under way what a person wants, at a tick: in the traffic, in the trace and, by an order, in the
 * inbox of its receiver. One that has arrived, or never was, is left alone, and no stream is doubled
 * or garbled. `reason` names the fault.
 */
export type TouchMessage = (touch: Touch, reason: number, now: number) => void

/** For the messages of some traffic. */
export function createTouching(roster: Roster, traffic: Traffic, ledger: Ledger): TouchMessage {
  return (touch, reason, now) => {
    const found = traffic.take(touch.from, touch.seq)
    if (found === null) return
    const { row, dueTick } = found
    const { from, seq, to, life } = row
    const isStream = row.isStream === 1
    const tell = (change: InboxChange): void => {
      if (roster.isAlive(to, life)) roster.orders.edit(to, { from, seq, ...change })
    }
    const move = (tick: number): void => {
      traffic.post(tick, row)
      if (tick === dueTick) return
      ledger.note(now, headWord(TOUCH, to, MOVED), from, seq, tick)
      tell({ does: 'move', dueTick: tick })
    }
    const copy = (tick: number): void => {
      const copySeq = seq + HAND_COPY
      if (isStream || seq >= HAND_COPY || traffic.has(from, copySeq)) return
      traffic.post(tick, { ...row, seq: copySeq })
      ledger.note(now, headWord(TOUCH, to, COPIED), from, copySeq, tick)
      tell({ does: 'copy', dueTick: tick })
    }
    switch (touch.does) {
      case 'drop':
        ledger.note(now, headWord(DROP, to, reason), from, seq)
        tell({ does: 'drop' })
        break
      case 'deliver':
        move(now)
        break
      case 'delay':
        move(later(dueTick, touch.ticks))
        break
      case 'duplicate':
        move(dueTick)
        copy(later(dueTick, touch.ticks))
        break
      case 'flip':
        move(dueTick)
        if (isStream) break
        ledger.note(now, headWord(TOUCH, to, GARBLED), from, seq, dueTick)
        tell({ does: 'flip', subject: touch.subject, bit: touch.bit })
    }
  }
}

function later(tick: number, ticks: number): number {
  return Math.min(NEVER - 1, tick + ticks)
}
