/** News is what a class should not miss: who ended or froze, who noticed, false alarms. */
export type News =
  | (Staged & {
      readonly kind: 'down'
      readonly tick: number
      readonly node: number
      readonly reason: number
    })
  | (Staged & { readonly kind: 'froze'; readonly tick: number; readonly node: number })
  | { readonly kind: 'up'; readonly tick: number; readonly node: number }
  | { readonly kind: 'goes-on'; readonly tick: number; readonly node: number }
  /** The first to doubt a node that is down or frozen. */
  | (Judged & Staged & Tied & { readonly kind: 'first-noticed' })
  /** The first to give a node up that was only doubted so far, be it so or not. */
  | (Judged & Staged & Tied & { readonly kind: 'declared'; readonly wrongly: boolean })
  /** Every other node that runs doubts a node that is down or frozen, or has given it up, which is wrong of a frozen one. */
  | (ByAll & { readonly kind: 'all-noticed' | 'all-declared'; readonly wrongly: boolean })
  /** A node that runs, and was believed live, is doubted. */
  | (Judged & { readonly kind: 'false-alarm' })
  /** It is believed live again. */
  | (Judged & { readonly kind: 'recovered' })
  | Agreed

/** The cluster has converged: from now on whoever runs is right about every other node. */
export interface Agreed {
  readonly kind: 'agreed'
  readonly tick: number
  /** When somebody was wrong again; NEVER while nobody is. */
  readonly untilTick: number
}

/** An observer has come to believe something of a node. */
export interface Judged {
  readonly tick: number
  readonly node: number
  readonly observer: number
  /** What it believes now: an index into BELIEFS. */
  readonly to: number
}

/** Set by `withTies` only: the events that scripts and embedding pages receive do not have it. */
export interface Tied {
  /** Every observer that reached this belief in this tick, if there are several. None of them was the first. */
  readonly tied?: readonly number[]
}

/** How far it has come that a node is doubted. */
export interface Staged {
  /** The stages that need not be told any more, a bit for each of `STAGES`. */
  readonly stages: number
}

/** All others have come to doubt a node. */
export interface ByAll extends Staged {
  readonly tick: number
  readonly node: number
  /** What all of them believe: an index into BELIEFS; null where they differ. */
  readonly to: number | null
}

/** Whether it is always kept; false alarms are dropped when there are too many. */
export function isLasting(item: News): boolean {
  return (
    item.kind !== 'false-alarm' && item.kind !== 'recovered' && !(item.kind === 'declared' && item.wrongly)
  )
}
