import type { Run } from '../../run/run.ts'
import { lazy } from '../../ui/later.tsx'

interface Props {
  readonly run: Run
}

/** The event list under its heading, loaded on demand. */
export const LazyEventLog = lazy<Props>(async () => (await import('./news-list.tsx')).EventLogSection)
