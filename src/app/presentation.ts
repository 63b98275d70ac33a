/** Hides parts of the page, as a link asks or for presentation mode. */
import './presentation.css'
import type { Run } from '../session/session.ts'

/**
 * Mirrors the hidden parts (`header`, `tools`, `panel`, `legend`, `playback`) into data attributes for CSS.
 */
export function syncHiddenParts({ viewState }: Run): void {
  const follow = (): void => {
    const { hide, present } = viewState.get()
    const { dataset } = document.documentElement
    dataset.hide = hide.join(' ')
    dataset.present = String(present)
  }
  viewState.watch(follow)
  follow()
}
