import { useEffect } from 'react'
import { peek } from '../../../session/session.ts'
import { topicOf } from '../../../session/topic/topic.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { usePage } from '../../page.ts'

/** The slider, and each picture that has a handle. */
const TIMEOUT_CONTROLS = '.setting-slider, :has(> .timeout-handle)'

/**
 * Returns a function to call before the timeout changes. It keeps the focus member, although the new run may accuse
 * another. It also holds the pictures' axes until the pointer or the keyboard focus goes elsewhere.
 */
export function useHold(): () => void {
  const { run, timeout } = usePage()
  const isHeld = useStore(timeout, (state) => state.isHeld)
  useEffect(() => {
    if (!isHeld) return
    const listeners = new AbortController()
    const release = (): void => timeout.set({ isHeld: false })
    const releaseIfOutside = ({ target }: Event): void => {
      if (!(target instanceof Element && target.closest(TIMEOUT_CONTROLS))) release()
    }
    for (const type of ['pointermove', 'pointerdown', 'focusin'])
      document.addEventListener(type, releaseIfOutside, { capture: true, signal: listeners.signal })
    return () => {
      listeners.abort()
      release()
    }
  }, [timeout, isHeld])
  return () => {
    run.viewState.dispatch({ type: 'highlight', member: topicOf(peek(run)).member })
    timeout.set({ isHeld: true })
  }
}
