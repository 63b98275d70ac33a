/** Decides which update is followed. */
import { hasStamps } from '../../sim/core/members/holding.ts'
import type { Declaration } from '../../sim/core/protocol.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import type { Watched } from '../store.ts'
import type { ViewState } from '../view-state.ts'
import type { Followed } from './topic-reducer.ts'

export interface FollowedSource {
  readonly protocol: Declaration
  readonly frame: Frame
  readonly viewState: Watched<ViewState>
}

export const RUMOUR: Followed = { member: 0, stamp: 1 }

/** Whether the protocol spreads nothing but one rumour, which is therefore always followed. */
export function spreadsRumour({ stamp }: Declaration): boolean {
  return stamp === 'rumour'
}

/** Returns the followed update. A protocol without stamps has none, whatever a link says. */
export function followedIn({ protocol, frame, viewState }: FollowedSource): Followed | null {
  if (spreadsRumour(protocol)) return RUMOUR
  const { followed } = viewState.get()
  return hasStamps(protocol) && followed && followed.member < frame.nodes ? followed : null
}
