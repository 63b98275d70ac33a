import type { Run } from '../../run/run.ts'
import type { Playground } from '../door/door.ts'

/** Changes that follow each other closer than this are told together. */
const REST_MS = 100

/** Tells what becomes of the run: its state after each change, and what happened on the way that the cursor went. */
export function watchRun(run: Run, door: Playground, tell: (event: object) => void): void {
  let isScheduled = false
  let told = run.player.store.get().cursorTick
  const report = async (): Promise<void> => {
    isScheduled = false
    const { cursorTick } = run.player.store.get()
    const news = run.news.filter(({ tick }) => told < tick && tick <= cursorTick)
    told = cursorTick
    tell({ event: 'state', state: await door.state() })
    if (news.length > 0) tell({ event: 'news', news })
  }
  const schedule = (): void => {
    if (!isScheduled) setTimeout(() => void report(), REST_MS)
    isScheduled = true
  }
  run.store.watch(schedule)
  run.player.store.watch(() => {
    // Whoever goes back and on again within that time passes by all of it once more.
    told = Math.min(told, run.player.store.get().cursorTick)
    schedule()
  })
}
