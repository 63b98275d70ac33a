/** Names the actions that share one button below the timeline. */
import { groups } from 'd3'
import type { Messages } from '../../locales/index.ts'
import { actionLabel } from '../../locales/label.ts'
import type { ActiveFault } from '../../sim/core/actions/active-fault.ts'
import type { TimeBase } from '../../sim/core/time/clock.ts'

const MAX_LISTED = 3

/** Returns the wordings from the longest to the shortest: each action with its target, then each kind of fault. */
export function groupLabels(activeFaults: readonly ActiveFault[], timeBase: TimeBase, t: Messages): string[] {
  const actions = activeFaults.map(({ action }) => action)
  const kinds = groups(actions, ({ kind }) => kind)
  const names = kinds.map(([kind, alike]) => {
    const name = t.faultMessages[kind]?.name ?? kind
    if (alike.length === 1) return name
    const isOnePerNode = new Set(alike.flatMap(({ node }) => node ?? [])).size === alike.length
    return kinds.length === 1 && isOnePerNode
      ? t.acting.lanes.alike(name, alike.length)
      : t.acting.lanes.repeated(name, alike.length)
  })
  if (actions.length > MAX_LISTED) return [names.join(' · ')]
  const targets = actions.map((action) => actionLabel(t.faultMessages, action, timeBase))
  return [targets.join(' · '), names.join(' · ')]
}
