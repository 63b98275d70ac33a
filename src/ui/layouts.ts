/**
 * The sizes at which the page rearranges itself. Between these sizes, components wrap with grid, flex and
 * `clamp`. The sizes are in rem, so a larger font acts like a smaller window.
 *
 * Components pass a layout to `useMedia`. Style sheets write its name: `@media (--small-phone)`.
 */

/** A phone with a very large font. */
const LARGE_TEXT = '(width < 17rem)'

/** A phone's width. Controls are large enough for a finger. */
export const NARROW = '(width <= 44rem)'

/** Wide enough for two views side by side. On narrower screens they are swipeable pages. */
export const WIDE = '(width >= 61rem)'

/** A tablet or less. The run's settings have a row of their own. */
const TABLET = '(width <= 70rem)'

/** Wider than a laptop. The header has all its labels, and code is readable beside the graph. */
export const DESKTOP = '(width > 96rem)'

/** A laptop's height. The timeline and the legend have one row each. */
export const SHORT = '(height <= 50rem)'

/** A phone or a small laptop. The legend is a button. */
const SMALL = `(${NARROW} or (height <= 44rem))`

/** The smallest phones' height. */
const SHORTEST = '(height <= 38rem)'

/** A low frame in another page, or a phone on its side. The playback controls keep to one row. */
const SHALLOW = '((height <= 34rem) and (width >= 36rem))'

/** A phone on its side. The header and the panel share a column beside the stage. */
const SIDEWAYS = '((height <= 28rem) and (width >= 36rem))'

/** A laptop at 400% zoom. Nothing sticks to the window. */
const ZOOMED = '((width < 36rem) and (height < 20rem) and (orientation: landscape))'

/** The sizes for `@container`. Each is an upper limit. */
export const CONTAINERS = {
  xxs: '(width <= 28rem)',
  xs: '(width <= 30rem)',
  sm: '(width <= 40rem)',
  md: NARROW,
  lg: '(width <= 52rem)',
  xl: `(not ${WIDE})`,
  low: '(height <= 30rem)',
}

/** An upright phone. The panel is a sheet below the stage. */
export const UPRIGHT = `(${NARROW} and (not ${SIDEWAYS}))`

/** A phone, upright or on its side. Its header has room for the main controls only. */
export const COMPACT = `(${NARROW} or ${SIDEWAYS})`

/** The timeline is a bare slider, without its axis and its lanes. */
export const SMALL_PHONE = `((${NARROW} and ${SHORTEST}) or (${CONTAINERS.xs} and ${SHORT}))`

/** The layouts for `@media`. */
export const WINDOWS = {
  'large-text': LARGE_TEXT,
  narrow: NARROW,
  wide: WIDE,
  tablet: TABLET,
  desktop: DESKTOP,
  short: SHORT,
  small: SMALL,
  shortest: SHORTEST,
  shallow: SHALLOW,
  sideways: SIDEWAYS,
  zoomed: ZOOMED,
  upright: UPRIGHT,
  compact: COMPACT,
  'small-phone': SMALL_PHONE,
}
