/**
 * Worker entry: reads logs, keeps them, and builds incidents from them. The sandbox takes its network access
 * away, so they cannot leave the browser.
 */
import '../../../sim/engine/workers/sandbox.ts'
import { emitEvent, serveCalls } from '../../../sim/engine/workers/rpc.ts'
import type { Incident } from '../../../sim/trace/incident.ts'
import { diagnose } from '../findings/findings.ts'
import { type PlacedLine, quotesAround } from '../findings/quotes.ts'
import { buildIncident, correctIncident } from '../incident.ts'
import { type Logs, readLogs } from '../read.ts'
import { timeDoubtOf } from '../time/doubts.ts'
import { ZONE_NAMES } from '../time/zones.ts'
import { type ReaderCalls, type ReaderEvent, SLICE_EVENTS } from './calls.ts'

declare const self: DedicatedWorkerGlobalScope

let logs: Logs = { files: [], events: [], edges: [], others: [], writers: [], untimed: [] }
/** The corrections that `logs` were read with. */
let readWith = JSON.stringify([undefined, []])
let source: readonly File[] = []
let saved: Incident | undefined
let quotable: { readonly otherLines: readonly PlacedLine[]; readonly members: Incident['members'] } = {
  otherLines: [],
  members: [],
}
const emit = (event: ReaderEvent): void => emitEvent(self, event)

serveCalls<ReaderCalls>(self, {
  async read(files) {
    const result = await readLogs(files, (read, total) => emit({ share: read / total }))
    if (!result.ok) return result
    logs = result.value
    source = files
    return 'read'
  },
  keep(part) {
    saved = { ...part, events: (saved?.events ?? []).concat(part.events) }
    return true
  },
  quote: (occasion) => quotesAround(quotable.otherLines, quotable, occasion),
  async build(corrections) {
    const { dateOrder, zones } = corrections
    const wanted = JSON.stringify([
      dateOrder,
      [...(zones ?? [])].filter(([name]) => ZONE_NAMES.includes(name)),
    ])
    // The order of the lines, and so their meaning, depends on their dates and zones.
    if (wanted !== readWith) {
      const result = await readLogs(source, undefined, undefined, dateOrder, zones)
      if (result.ok) logs = result.value
      readWith = wanted
    }
    const { incident, summary, otherLines } = saved
      ? { ...correctIncident(saved, corrections), otherLines: [] }
      : buildIncident(logs, corrections)
    const { events, members } = incident
    quotable = { otherLines, members }
    for (let at = 0; at < events.length; at += SLICE_EVENTS)
      emit({ slice: events.slice(at, at + SLICE_EVENTS) })
    const { outages, findings } = diagnose(incident, summary)
    for (let at = 0; at < outages.length; at += SLICE_EVENTS)
      emit({ outages: outages.slice(at, at + SLICE_EVENTS) })
    const positions = new Map(outages.map((outage, index) => [outage, index]))
    return {
      incident: { ...incident, events: [] },
      summary,
      findings: findings.map((finding) => ({
        ...finding,
        outages: finding.outages.map((outage) => positions.get(outage) as number),
      })),
      files: logs.files,
      doubt: saved ? undefined : timeDoubtOf(logs, corrections, { incident, summary, outages }),
    }
  },
})
