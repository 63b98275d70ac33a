/** Thins out a paused picture of relay, in which most messages repeat what their receiver has heard already. */
import { groups } from 'd3'
import type { Call, ShownMessage } from '../../model/cluster.ts'

/** A call or a message as the picture draws it. A spare one brings nothing newer, and recedes. */
export type Drawn<Item> = Item & { readonly isRedundant?: true }

/**
 * Keeps the items that bring their receiver a newer entry for one of the members that `isShown`. A link without any
 * keeps one spare item, so that a busy cluster does not look idle.
 */
export function collapseRedundant<Item extends Call | ShownMessage>(
  items: readonly Item[],
  isShown: (member: number) => boolean,
): Drawn<Item>[] {
  return groups(items, ({ from, to }) => `${from} ${to}`).flatMap(([, ofLink]): Drawn<Item>[] => {
    const useful = ofLink.filter(({ brings }) => brings?.().some(isShown) ?? true)
    if (useful.length > 0) return useful
    // The key explains a seed retry, so that stays in sight.
    const retry = ofLink.find((item) => 'isSeedRetry' in item && item.isSeedRetry)
    return [retry ?? { ...(ofLink[0] as Item), isRedundant: true }]
  })
}
