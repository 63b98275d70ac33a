/** The styles of a chart's series. Dashes and markers tell series apart without colour. */

export const DASHES = { solid: undefined, dashed: '7 4', dotted: '2 4', 'dash-dot': '10 3 2 3', short: '4 2' }

export const MARKERS = {
  circle: 'M-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0',
  square: 'M-4-4h8v8h-8z',
  triangle: 'M0-5 5 4H-5z',
  diamond: 'M0-6 5 0 0 6-5 0z',
  wedge: 'M0 5 5-4H-5z',
  plus: 'M-5 0H5M0-5V5',
  cross: 'M-4-4 4 4M4-4-4 4',
  wrong: 'M-5-2H5M-5 2H5M3-6-3 6',
  right: 'M-5 0-1 4M-1.5 4.5 5-5',
  tick: 'M0-7V7',
  'tick-up': 'M0-7V0',
  'tick-down': 'M0 0V7',
}

export interface SeriesStyle {
  /** A colour token without its dashes, such as `live`. */
  readonly color: string
  readonly dash?: keyof typeof DASHES
  readonly marker?: keyof typeof MARKERS
}

const COLORS = ['live', 'alarm', 'ok', 'follow', 'ink', 'stale-text', 'removed-text']

/** Returns the style of the nth of several like series. When the colours repeat, the markers shift. */
export function seriesStyle(index: number): Required<SeriesStyle> {
  const dashes = Object.keys(DASHES) as (keyof typeof DASHES)[]
  const markers = Object.keys(MARKERS) as (keyof typeof MARKERS)[]
  return {
    color: COLORS[index % COLORS.length] ?? 'ink',
    dash: dashes[index % dashes.length] ?? 'solid',
    marker: markers[(index + Math.floor(index / COLORS.length)) % COLORS.length] ?? 'circle',
  }
}
