/** Leaving the page and coming back to it, by whatever way: the run is there as it was. */

import type { Run } from '../../run/run.ts'
import { writeFile } from '../../run/share/file.ts'
import { dialogOf, isRunFragment } from '../../run/share/link.ts'
import { openFile } from '../../run/share/saving.ts'
import { readLeft, writeLeft } from './left.ts'

/** Brings the branches back that were left here, and keeps what there is whenever the page is left. */
export function keepForReturn(run: Run): void {
  const left = readLeft()
  let isReturning = Boolean(left?.file)
  // It holds the run that the address has opened already, too.
  if (left?.file)
    void openFile(run, left.file, true).finally(() => {
      isReturning = false
    })
  let isForAnother = false
  // Who pastes another link into the same tab wants to see what it names, and a link is only read at the start.
  addEventListener('hashchange', () => {
    if (!isRunFragment(location.hash) && dialogOf(location.hash) === null) return
    isForAnother = true
    location.reload()
  })
  addEventListener('pagehide', () => {
    if (isForAnother) return
    // Who leaves again before all is back leaves what was left before.
    if (left !== null && isReturning) {
      writeLeft({ ...left, address: location.hash })
      return
    }
    const fragment = run.fragment()
    const saved = run.saved()
    const written = saved.branches.length > 1 ? writeFile(saved) : null
    writeLeft({
      address: location.hash,
      fragment: fragment.ok ? fragment.value : location.hash,
      file: written?.ok ? written.value : null,
    })
  })
  addEventListener('pageshow', ({ persisted }) => {
    if (!persisted) return
    // The browser has kept the page, but its cluster ended when it was left.
    const fragment = run.fragment()
    // A lesson has an address of its own, and may be all in it.
    const isLesson = new URLSearchParams(location.search).has('lesson')
    if (fragment.ok && !isLesson) history.replaceState(null, '', fragment.value)
    location.reload()
  })
}
