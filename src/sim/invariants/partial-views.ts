/** Invariants of partial views. */

import { LIVE } from '../core/members/belief.ts'
import { viewSizeOf } from '../core/members/holding.ts'
import { assertAt, type Invariant, visitEvents } from './invariant.ts'

const viewBoundedWithoutOwner: Invariant = {
  name: 'partial',
  sentence: 'a partial view never exceeds its size, and never holds its owner',
  check(run) {
    const { nodes, params } = run.scenario
    const viewSize = viewSizeOf(run.protocol, params)
    if (viewSize === null) return
    const sizes = new Array<number>(nodes).fill(0)
    /** A step adds and drops entries in the order of their members, so only its end counts. */
    let changed: { readonly tick: number; readonly node: number } | null = null
    const endStep = (): void => {
      if (changed === null) return
      const { tick, node } = changed
      const size = sizes[node] as number
      assertAt(size <= viewSize, tick, () => `the view of ${node} holds ${size} members`)
      changed = null
    }
    visitEvents(run, {
      up: endStep,
      wake: endStep,
      deliver: endStep,
      down(_tick, node) {
        endStep()
        sizes[node] = 0
      },
      judge(tick, node, member, _from, to) {
        assertAt(node !== member, tick, () => `the view of ${node} holds its owner`)
        sizes[node] = (sizes[node] as number) + (to === LIVE ? 1 : -1)
        changed = { tick, node }
      },
    })
    endStep()
  },
}

export const PARTIAL_VIEW_INVARIANTS = [viewBoundedWithoutOwner]
