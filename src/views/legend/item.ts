/** One line of the legend. */
import type { LegendSymbol } from './symbols.ts'

export interface LegendItem {
  readonly name: string
  readonly sign: LegendSymbol
  readonly text: string
  /**
   * Whether it can be hidden, under its name. What is hidden stays in the legend, so that it can be shown
   * again.
   */
  readonly hides?: true
  /** Set if it is listed only so that it can be hidden, or shown again. Only the legend's menu has it. */
  readonly isInMenu?: true
}

/** The items, with a falsy value for each that does not apply. */
export type LegendItems = readonly (LegendItem | false | undefined)[]
