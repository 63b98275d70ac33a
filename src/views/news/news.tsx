import type { Run } from '../../run/run.ts'
import { later } from '../../ui/later.tsx'

interface Props {
  readonly run: Run
}

/** The event list under its heading, loaded on demand. */
export const News = later<Props>(async () => (await import('./news-list.tsx')).NewsSection)
