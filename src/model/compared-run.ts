/** Gives a view access to the other run of a comparison. */
import { createContext } from 'react'
import type { RunHandle } from '../session/session.ts'
import type { Sent } from '../sim/trace/queries/shared-messages.ts'

/** The other run of a comparison. */
export interface ComparedRun {
  readonly run: RunHandle
  /** Whether the other run did not send this message. */
  lacks(message: Sent): boolean
}

/** Provides the other run to the views of a comparison. The value is null when no runs are being compared. */
export const ComparedRunContext = createContext<ComparedRun | null>(null)
