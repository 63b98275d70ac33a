import type { Messages } from '../../locales/index.ts'

/** A labelled result of a run, ready to show. */
export interface Figure {
  readonly label: string
  readonly value: string
  readonly title?: string | undefined
  readonly isWrong?: boolean
  /** Smaller words beside the value. */
  readonly prefix?: string | null
  readonly suffix?: string | null
  /** Says what the value counts. */
  readonly meaning?: string | undefined
  readonly notes?: readonly string[]
  /** A link is the value itself, while a button stands beside it, as `layout` says. */
  readonly link?: FigureAction | null
  readonly button?: FigureAction | null
  readonly layout?: 'reading' | 'oldest'
}

interface FigureAction {
  readonly label: string
  onClick(): void
}

export const NO_VALUE = '–'
/** A longer number would not fit in large type. */
const MAX_EXACT_COUNT = 99_999

export function describeCount(count: number | null, { format }: Messages): string {
  if (count === null) return NO_VALUE
  return count > MAX_EXACT_COUNT ? format.brief(count) : format.number(count)
}

/** Leaves out the figures or notes that do not apply. */
export function compact<Item>(items: readonly (Item | false | null | undefined)[]): Item[] {
  return items.filter((item): item is Item => Boolean(item))
}
