import { useLayoutEffect } from 'react'
import type { SessionHandle } from '../../session/session.ts'
import { useStore } from '../../ui/hooks/use-store.ts'
import { holdChangingBlocks } from './playback-hold.ts'
import { quietUnfocusedSelects } from './quiet-selects.ts'

/** Keeps from screen readers the changes that would talk over the announcements and the focused control. */
export function useQuietPage(run: SessionHandle): void {
  const isPlaying = useStore(run.controls.store, (state) => state.playing)
  useLayoutEffect(() => (isPlaying ? holdChangingBlocks() : undefined), [isPlaying])
  useLayoutEffect(quietUnfocusedSelects, [])
}
