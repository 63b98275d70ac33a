/**
 * Exports the trace as a ShiViz log (Beschastnikh et al. 2016), with two lines per event: the host with its
 * vector clock, then the event. This matches ShiViz's default parser expression. A host increments its clock
 * on each event, and a delivery merges the sender's clock at the time of sending.
 */
import { BELIEFS } from '../../sim/core/members/belief.ts'
import { MANUAL_COPY, REASONS } from '../../sim/core/records/event.ts'
import { readEvents } from '../../sim/trace/reader.ts'
import type { ExportFormat } from './export.ts'

/** What to paste into ShiViz's parser field. */
export const SHIVIZ_PARSER = '(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)'

type Clock = Map<number, number>

export const shiviz: ExportFormat = {
  name: 'shiviz',
  extension: 'shiviz.log',
  mime: 'text/plain',
  open({ scenario }) {
    const clocks: Clock[] = Array.from({ length: scenario.nodes }, () => new Map())
    /**
     * The sender's clock at sending, by sender and sequence number, until the message is delivered or lost.
     */
    const inFlight = new Map<string, Clock>()

    const logEvent = (node: number, event: string): string => {
      const clock = clocks[node] as Clock
      clock.set(node, (clock.get(node) ?? 0) + 1)
      const entries = [...clock].sort(([a], [b]) => a - b).map(([host, count]) => `"n${host}":${count}`)
      return `n${node} {${entries.join(',')}}\n${event}\n`
    }
    const mergeClock = (node: number, key: string): void => {
      const clock = clocks[node] as Clock
      for (const [host, count] of inFlight.get(key) ?? [])
        if (count > (clock.get(host) ?? 0)) clock.set(host, count)
      inFlight.delete(key)
    }

    return {
      head: '',
      round(words) {
        let text = ''
        readEvents(words, {
          down(tick, node, reason) {
            text += logEvent(node, `tick ${tick}: ${REASONS[reason]}`)
          },
          up(tick, node) {
            text += logEvent(node, `tick ${tick}: up`)
          },
          drop: (_tick, from, seq) => inFlight.delete(`${from}/${seq}`),
          froze(tick, node) {
            text += logEvent(node, `tick ${tick}: frozen`)
          },
          resumed(tick, node) {
            text += logEvent(node, `tick ${tick}: goes on`)
          },
          copied(_tick, from, seq) {
            const original = inFlight.get(`${from}/${seq - MANUAL_COPY}`)
            if (original) inFlight.set(`${from}/${seq}`, original)
          },
          deliver(tick, from, seq, to) {
            mergeClock(to, `${from}/${seq}`)
            text += logEvent(to, `tick ${tick}: receives message ${seq} of n${from}`)
          },
          send(tick, from, seq, to) {
            text += logEvent(from, `tick ${tick}: sends message ${seq} to n${to}`)
            inFlight.set(`${from}/${seq}`, new Map(clocks[from]))
          },
          judge(tick, observer, subject, _from, to) {
            if (observer !== subject)
              text += logEvent(observer, `tick ${tick}: believes n${subject} ${BELIEFS[to]}`)
          },
        })
        return text
      },
    }
  },
}
