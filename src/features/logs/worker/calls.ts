/** The calls and events between the page and the worker that reads logs. */
import type { Incident, LoggedEvent } from '../../../sim/trace/incident.ts'
import type { Diagnosis, Finding } from '../findings/findings.ts'
import type { Outage } from '../findings/outages.ts'
import type { Quote, QuoteScope } from '../findings/quotes.ts'
import type { Corrections, Summary } from '../incident.ts'
import type { FileSummary, Refused } from '../read.ts'
import type { TimeDoubt } from '../time/doubts.ts'

export interface Analysis extends Diagnosis {
  readonly incident: Incident
  readonly summary: Summary
  readonly files: readonly FileSummary[]
  /** If set, the rest is built on a guess, and must not be shown. */
  readonly doubt?: TimeDoubt
}

/** A finding as the worker sends it. Its outages are indexes into the list of outages, so that none is sent twice. */
type SentFinding = Omit<Finding, 'outages'> & { readonly outages: readonly number[] }

type Built = Omit<Analysis, keyof Diagnosis> & { readonly findings: readonly SentFinding[] }

export type ReaderCalls = {
  read(files: readonly File[]): Promise<Refused | 'read'>
  /** Takes a saved incident instead of logs. Each call adds a slice of its events. */
  keep(part: Incident): true
  /** The events and the outages are not in the result. They precede it, in slices. */
  build(corrections: Corrections): Promise<Built>
  quote(occasion?: QuoteScope): readonly Quote[]
}

/** Events are sent in slices of this size, because the page is blocked while it encodes or decodes a message. */
export const SLICE_EVENTS = 2000

export type ReaderEvent =
  | { readonly share: number }
  | { readonly slice: readonly LoggedEvent[] }
  | { readonly outages: readonly Outage[] }
