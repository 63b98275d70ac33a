/** The charts that a protocol adds to the Spread view. */
import type { Frame } from '../../sim/trace/frame.ts'
import type { Point, Series } from '../../ui/chart/series.tsx'

export interface ProtocolChart {
  /** The name by which the view state puts it first. */
  readonly name: string
  readonly heading: string
  /** The state at the cursor, in a sentence or two. */
  readonly summary: string
  /** What a histogram's x axis counts. Without it, the axis has the recent rounds. */
  readonly xTitle?: string
  readonly yTitle?: string
  readonly series: readonly Series[]
  /** The columns of its table of numbers. */
  readonly columns: readonly ChartColumn[]
}

interface ChartColumn {
  readonly name: string
  readonly points: readonly Point[]
}

/** Reads a value at the end of each recent round. The frame is reused, so `read` must not keep it. */
export type SampleRounds = <T>(read: (frame: Frame) => T) => { readonly round: number; readonly value: T }[]
