import { useLayoutEffect } from 'react'
import { useLiveValue } from '../../model/use-run.ts'
import type { SessionHandle } from '../../session/session.ts'
import { holdChangingBlocks } from './playback-hold.ts'
import { quietUnfocusedSelects } from './quiet-selects.ts'

/** Keeps from screen readers the changes that would talk over the announcements and the focused control. */
export function useQuietPage(run: SessionHandle): void {
  const isAnimating = useLiveValue(run, ({ controls }) => controls.isAnimating)
  useLayoutEffect(() => (isAnimating ? holdChangingBlocks() : undefined), [isAnimating])
  useLayoutEffect(quietUnfocusedSelects, [])
}
