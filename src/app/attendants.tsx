import type { Run } from '../run/run.ts'
import { LiveRegion } from './notices/live-region.tsx'
import { Toast } from './notices/toast.tsx'
import { FileDrop } from './share/file-drop.tsx'

interface BackgroundEffectsProps {
  readonly run: Run
  /** Opens a lesson; null closes the current one. */
  learn(lesson: string | null): void
}

/** Components that stay invisible until something happens: the toast, the live region and the file drop target. */
export function BackgroundEffects({ run, learn }: BackgroundEffectsProps) {
  return (
    <>
      <Toast run={run} />
      <LiveRegion run={run} />
      <FileDrop run={run} learn={learn} />
    </>
  )
}
