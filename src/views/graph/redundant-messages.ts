/**
 * Reduces the messages drawn in a paused relay run, where most messages repeat what their receiver already
 * has.
 */
import { groups } from 'd3'
import type { Call, ShownMessage } from '../../model/cluster.ts'

/**
 * A call or a message to draw. A redundant one brings its receiver nothing newer, and is drawn small and
 * faint.
 */
export type Drawn<Item> = Item & { readonly isRedundant?: true }

/**
 * Returns the items that bring their receiver a newer entry for a member that passes `isShown`. A link that
 * has no such item keeps one, marked as redundant, so that a busy cluster does not look idle.
 */
export function collapseRedundant<Item extends Call | ShownMessage>(
  items: readonly Item[],
  isShown: (member: number) => boolean,
): Drawn<Item>[] {
  return groups(items, ({ from, to }) => `${from} ${to}`).flatMap(([, ofLink]): Drawn<Item>[] => {
    const useful = ofLink.filter(({ brings }) => brings?.().some(isShown) ?? true)
    if (useful.length > 0) return useful
    // Keep a seed retry unmarked, because the key below the caption refers to its arrow.
    const retry = ofLink.find((item) => 'isSeedRetry' in item && item.isSeedRetry)
    return [retry ?? { ...(ofLink[0] as Item), isRedundant: true }]
  })
}
