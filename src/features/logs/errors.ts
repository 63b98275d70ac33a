/** The limits on logs, and the reasons why logs are refused. */
import type { LoggedSystem } from '../../sim/trace/incident.ts'

export interface LogLimits {
  /** The size of all files together, after decompression. */
  readonly bytes: number
  readonly lineLength: number
  readonly members: number
  readonly events: number
}

/** The page also has to draw the members, and to receive the events from its worker. */
export const PAGE_LIMITS: LogLimits = { bytes: 1e9, lineLength: 1e6, members: 1000, events: 200_000 }
export const COMMAND_LIMITS: LogLimits = { ...PAGE_LIMITS, members: 10_000, events: 1_000_000 }

export type LogRefusal =
  | { readonly code: 'too-large' | 'too-many-members' | 'too-many-events'; readonly maximum: number }
  | { readonly code: 'line-too-long'; readonly file: string; readonly maximum: number }
  | { readonly code: 'not-text' | 'archive' | 'damaged-gzip'; readonly file: string }
  | {
      readonly code:
        | 'garbled-name'
        | 'cut-line'
        | 'wrapped-line'
        | 'mail-source'
        | 'unread-date'
        | 'binary-match'
      readonly file: string
      readonly line: number
    }
  /** `filter` is the `jq` filter that selects the records. */
  | { readonly code: 'nested-records'; readonly file: string; readonly line: number; readonly filter: string }
  | { readonly code: 'no-times'; readonly lines: number }
  /** `system` is set if other lines show which system wrote the logs. */
  | { readonly code: 'no-events'; readonly system?: LoggedSystem; readonly skipped: readonly string[] }

/** The names of the files that have no log line. */
export const skippedFiles = (
  files: readonly { readonly name: string; readonly isSkipped?: true }[],
): string[] => files.filter(({ isSkipped }) => isSkipped).map(({ name }) => name)

/** Stops the reading. `readLogs` returns its refusal as a value. */
export class LogError extends Error {
  readonly refusal: LogRefusal

  constructor(refusal: LogRefusal) {
    super(refusal.code)
    this.refusal = refusal
  }
}
