/**
 * The run for an address that names none. A person gets five nodes, whose tables all fit the screen. Programs were
 * written against twelve, so one that calls before anyone has touched the page gets that run instead.
 */
import { isUntouched } from '../session/branches.ts'
import { defaultScenario, type Run } from '../session/session.ts'
import { route } from './route.ts'

export const OPENING_NODES = 5

const TOUCHES = ['pointerdown', 'keydown', 'click', 'drop']

/** The five-node run, until a person or a program has claimed it. */
let unclaimed: Run | null = null
let handover: Promise<unknown> | null = null

/** Keeps the five-node run replaceable until someone touches the page. */
export function offerOpening(run: Run): void {
  unclaimed = run
  const claim = (): void => {
    unclaimed = null
  }
  for (const type of TOUCHES) addEventListener(type, claim, { capture: true, once: true })
}

/** Whether the run may still be replaced. It must not be stored then, or a reload would take it for a link. */
export function isUnclaimed(run: Run): boolean {
  return unclaimed === run && route.get().lesson === null && !run.replay && isUntouched(run.saved().branches)
}

/** Gives a program the twelve-node run if the opening is unclaimed. Returns what its calls have to wait for. */
export function claimForProgram(run: Run): Promise<unknown> | null {
  if (isUnclaimed(run)) handover = run.load(defaultScenario(run.registry))
  unclaimed = null
  return handover
}
