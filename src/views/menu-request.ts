/** Where a view opens the page's context menu: on a node, link, message or scheduled action. */
import type { SessionHandle } from '../session/session.ts'
import type { Action } from '../sim/core/scenario.ts'

export type MenuTarget =
  | { readonly kind: 'node'; readonly node: number }
  | { readonly kind: 'link'; readonly from: number; readonly to: number }
  /** An in-flight message is identified by its sender and sequence number. */
  | { readonly kind: 'message'; readonly from: number; readonly seq: number; readonly to: number }
  /** The background between the nodes. */
  | { readonly kind: 'cluster' }
  /** A scheduled action. */
  | { readonly kind: 'action'; readonly action: Action }

export interface MenuRequest {
  readonly target: MenuTarget
  /** The position in viewport pixels. */
  readonly x: number
  readonly y: number
  /** The run of the view that asks, which may be a comparison's. */
  readonly run?: SessionHandle
}

/** Returns an element's centre, where a menu opened by keyboard is anchored. */
export function elementCentre(element: Element): { readonly x: number; readonly y: number } {
  const { left, top, width, height } = element.getBoundingClientRect()
  return { x: left + width / 2, y: top + height / 2 }
}
