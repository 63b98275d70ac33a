/** The markers that distinguish a chart's series. */

const MARKERS = [
  'M-5 0a5 5 0 1 0 10 0a5 5 0 1 0-10 0',
  'M-5-5h10v10h-10z',
  'M0-6 6 5H-6z',
  'M0-7 6 0 0 7-6 0z',
  'M0 6 6-5H-6z',
  'M-6 0H6M0-6V6',
  'M-5-5 5 5M5-5-5 5',
]

interface MarkerProps {
  readonly series: number
  readonly x: number
  readonly y: number
  readonly scale?: number
}

/** Returns the CSS class for a series' colour and dash pattern. */
export function seriesClass(series: number): string {
  return `series-${series % MARKERS.length}`
}

/**
 * A series' marker, which identifies it without colour. When the colours repeat, each gets a different
 * marker.
 */
export function SeriesMarker({ series, x, y, scale = 1 }: MarkerProps) {
  const transform = `translate(${x} ${y}) scale(${scale})`
  const marker = MARKERS[(series + Math.floor(series / MARKERS.length)) % MARKERS.length]
  return <path className="series-sign" transform={transform} d={marker} />
}
