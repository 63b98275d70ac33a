/** Hides parts of the page, as a link asks or for presentation mode. */
import './presentation.css'
import type { Run } from '../run/run.ts'

/** Mirrors the hidden parts (`header`, `tools`, `panel`, `legend`, `playback`) into data attributes for CSS. */
export function followHidden({ looks }: Run): void {
  const follow = (): void => {
    const { hide, present } = looks.get()
    const { dataset } = document.documentElement
    dataset.hide = hide.join(' ')
    dataset.present = String(present)
  }
  looks.watch(follow)
  follow()
}
