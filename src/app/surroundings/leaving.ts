/** Leaving the page and coming back to it, by whatever way: the run is there as it was. */

import type { Run } from '../../run/run.ts'
import { writeFile } from '../../run/share/file.ts'
import { dialogOf, isRunFragment } from '../../run/share/link.ts'
import { openFile } from '../../run/share/saving.ts'
import { forgetLeft, readLeft, writeLeft } from './left.ts'

/** So many addresses that were replaced still lead back to the run. */
const FORMER_ADDRESSES = 4

/** What whoever writes the address has to do with coming back. */
export interface Returning {
  /** Whether the run stands where its link leads, or where it was left. */
  isBack(): boolean
  /** Notes an address that is about to be replaced. */
  noteFormer(address: string): void
}

/** Brings the branches back that were left here, and keeps what there is whenever the page is left. */
export function keepForReturn(run: Run): Returning {
  const left = readLeft()
  let isBack = false
  let former: readonly string[] = []
  // The file holds the run that the address has opened already, too.
  void (left?.file ? openFile(run, left.file, true) : run.opened).finally(() => {
    isBack = true
  })
  let isForAnother = false
  // Who pastes another link into the same tab wants to see what it names, and a link is only read at the start.
  addEventListener('hashchange', () => {
    if (!isRunFragment(location.hash) && dialogOf(location.hash) === null) return
    isForAnother = true
    location.reload()
  })
  addEventListener('pagehide', () => {
    if (isForAnother) forgetLeft()
    else if (isBack) leave(run, former)
    // Who leaves again before all is back leaves what was left before, or else the link that he came by.
    else if (left !== null) writeLeft({ ...left, address: location.hash })
    else forgetLeft()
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
  return {
    isBack: () => isBack,
    noteFormer(address) {
      former = [...former, address].slice(-FORMER_ADDRESSES)
    },
  }
}

/** Keeps the very moment, with all branches. */
function leave(run: Run, former: readonly string[]): void {
  const fragment = run.fragment()
  const saved = run.saved()
  const written = saved.branches.length > 1 ? writeFile(saved) : null
  writeLeft({
    address: location.hash,
    former,
    fragment: fragment.ok ? fragment.value : location.hash,
    file: written?.ok ? written.value : null,
  })
}
