/**
 * The run for an address that names none. A person gets five nodes, whose tables all fit the screen. Programs were
 * written against twelve nodes at tick 0, so one gets that run instead unless the person has used the five.
 */
import { defaultScenario, type Run } from '../session/session.ts'
import { route } from './route.ts'

/** At this tick every list is full, and the next message has rows that win and rows that lose. */
export const OPENING = { nodes: 5, tick: 40 } as const

/** The five-node run, until a person or a program has claimed it. */
let offered: Run | null = null
let handover: Promise<unknown> | null = null

/** Keeps the five-node run replaceable until someone steps, plays or changes it. */
export function offerOpening(run: Run): void {
  offered = run
  handover = null
}

/** Whether the run may still be replaced. It must not be stored then, or a reload would take it for a link. */
export function isUnclaimed(run: Run): boolean {
  // A caption is the person's own text, which must be stored.
  if (run.store.get().isUsed || run.viewState.get().caption !== null) offered = null
  return offered === run && route.get().lesson === null && !run.replay
}

/** Makes the page's opening a program's, be it the five-node run or a link. Returns what its calls have to wait for. */
export function claimForProgram(run: Run): Promise<unknown> | null {
  handover = run.memoryGuard.claimLink() ?? handover
  if (isUnclaimed(run)) handover = run.inWorkers(run.load(defaultScenario(run.registry), { instead: true }))
  offered = null
  return handover
}
