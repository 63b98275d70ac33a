/** Gives a view access to the other run of a comparison. */
import { createContext } from 'react'
import type { Run } from '../session/session.ts'
import type { Sent } from '../sim/trace/queries/shared-messages.ts'

/** The other run of a comparison. */
export interface ComparedRun {
  readonly run: Run
  /** Returns the badge for a node about which beliefs differ in the other run, or null. */
  badgeOf(node: number): string | null
  /** Whether the other run did not send this message. */
  lacks(message: Sent): boolean
}

/** Null outside a comparison. */
export const ComparedRunContext = createContext<ComparedRun | null>(null)
