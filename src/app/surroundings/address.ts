import type { Run } from '../../run/run.ts'
import { dialogOf } from '../../run/share/link.ts'
import type { Returning } from './leaving.ts'

/** The address follows when nothing has moved for so long; browsers refuse more than a few changes a second. */
export const REST_MS = 400

/** Keeps the page's address at what is on the page, without filling the history; the answer ends it. */
export function keepAddress(run: Run, { isBack, noteFormer }: Returning): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined
  const write = (): void => {
    // A lesson has an address of its own, and the run to which one comes back from it keeps its own.
    if (new URLSearchParams(location.search).has('lesson')) return
    // So have a measurement and a crowd, for as long as their dialog is open.
    if (dialogOf(location.hash)) return
    // The address still says where the run is going, and is all that knows it.
    if (!isBack()) {
      schedule()
      return
    }
    const fragment = run.fragment()
    // A run that is too long for a link leaves the last one that a reload can read.
    if (!fragment.ok || location.hash === fragment.value) return
    noteFormer(location.hash)
    history.replaceState(null, '', fragment.value)
  }
  const schedule = (): void => {
    clearTimeout(timer)
    // While it plays, the address would only ever be late.
    if (!run.player.store.get().playing) timer = setTimeout(write, REST_MS)
  }
  const stops = [run.store, run.player.store, run.looks].map(({ watch }) => watch(schedule))
  return () => {
    clearTimeout(timer)
    for (const stop of stops) stop()
  }
}
