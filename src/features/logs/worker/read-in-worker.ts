/** Reads and analyses logs in a worker, on behalf of the page. */
import { connectWorker } from '../../../sim/engine/workers/rpc.ts'
import { startWorker } from '../../../sim/engine/workers/start-worker.ts'
import type { Incident, LoggedEvent } from '../../../sim/trace/incident.ts'
import type { Outage } from '../findings/outages.ts'
import type { Quote, QuoteScope } from '../findings/quotes.ts'
import type { Corrections } from '../incident.ts'
import type { Refused } from '../read.ts'
import { type Analysis, type ReaderCalls, type ReaderEvent, SLICE_EVENTS } from './calls.ts'
import readScript from './read.worker.ts?worker&url'

/** Its calls resolve to null if a file cannot be opened or the worker fails. */
export interface LogReader {
  read(files: readonly File[]): Promise<Refused | 'read' | null>
  /** Takes a saved incident instead of logs. */
  keep(incident: Incident): Promise<void>
  /** Builds an incident from what was read or kept. */
  build(corrections: Corrections): Promise<Analysis | null>
  /** Quotes other lines for the incident that was built last. */
  quote(occasion?: QuoteScope): Promise<readonly Quote[] | null>
  /** Frees the logs. Pending calls never resolve. */
  dispose(): void
}

/** `onProgress` gets the share that has been read. */
export function startLogReader(onProgress?: (share: number) => void): LogReader {
  const slices: (readonly LoggedEvent[])[] = []
  const outageSlices: (readonly Outage[])[] = []
  const { call, dispose } = connectWorker<ReaderCalls, ReaderEvent>(() => startWorker(readScript, 'logs'), {
    onEvent(event) {
      if ('slice' in event) slices.push(event.slice)
      else if ('outages' in event) outageSlices.push(event.outages)
      else onProgress?.(event.share)
    },
  })
  return {
    read: (files) => call('read', files),
    async keep({ events, ...rest }) {
      for (let at = 0; at < events.length; at += SLICE_EVENTS)
        await call('keep', { ...rest, events: events.slice(at, at + SLICE_EVENTS) })
    },
    async build(corrections) {
      const built = await call('build', corrections)
      const events = ([] as LoggedEvent[]).concat(...slices.splice(0))
      const outages = outageSlices.splice(0).flat()
      if (built === null) return null
      const findings = built.findings.map((finding) => ({
        ...finding,
        outages: finding.outages.map((index) => outages[index] as Outage),
      }))
      return { ...built, incident: { ...built.incident, events }, outages, findings }
    },
    quote: (occasion) => call('quote', occasion),
    dispose,
  }
}
