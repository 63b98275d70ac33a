/** The lazy wrapper that keeps the event log out of the opening bundle. */
import type { Run } from '../../session/session.ts'
import { lazy } from '../../ui/lazy.tsx'

interface Props {
  readonly run: Run
}

/** The event list under its heading, loaded on demand. */
export const LazyEventLog = lazy<Props>(async () => (await import('./event-log.tsx')).EventLogSection)
