/**
 * The sizes at which the page rearranges itself. Between these sizes, components wrap with grid, flex and
 * `clamp`. The sizes are in rem, so a larger font acts like a smaller window.
 *
 * A layout is named by its axis and its size on that axis, from 3xs to 3xl. Components pass a layout to
 * `useMedia`. Style sheets write its name: `@media (--max-width-md)`.
 */

/** A phone with a very large font. */
const MAX_WIDTH_3XS = '(width < 17rem)'

const MAX_WIDTH_XS = '(width <= 30rem)'

/** A phone's width. Controls are large enough for a finger. */
export const MAX_WIDTH_MD = '(width <= 44rem)'

/** Wide enough for two views side by side. */
export const MIN_WIDTH_XL = '(width >= 61rem)'

/** A tablet or less. The run's settings have a row of their own. */
const MAX_WIDTH_2XL = '(width <= 70rem)'

/** Wider than a laptop. The header has all its labels, and code is readable beside the graph. */
export const MIN_WIDTH_3XL = '(width > 96rem)'

/** A low frame in another page, or a phone on its side. The playback controls keep to one row. */
const LANDSCAPE_MAX_HEIGHT_SM = '((height <= 34rem) and (width >= 36rem))'

/** The smallest phones' height. */
const MAX_HEIGHT_MD = '(height <= 38rem)'

/** A phone or a small laptop. The legend is a button. */
const MAX_WIDTH_MD_OR_HEIGHT_LG = `(${MAX_WIDTH_MD} or (height <= 44rem))`

/** A laptop's height. The timeline and the legend have one row each. */
export const MAX_HEIGHT_XL = '(height <= 50rem)'

// The remaining layouts use both axes to recognise a kind of screen, and are named after it.

/** The header and the panel share a column beside the stage. */
const PHONE_SIDEWAYS = '((height <= 28rem) and (width >= 36rem))'

/** The panel is a sheet below the stage. */
export const PHONE_UPRIGHT = `(${MAX_WIDTH_MD} and (not ${PHONE_SIDEWAYS}))`

/** Upright or sideways. The header has room for the main controls only. */
export const PHONE = `(${MAX_WIDTH_MD} or ${PHONE_SIDEWAYS})`

/** A laptop's side panel, which has less room than the parts about a failure would take. */
export const SHORT_PANEL = `(${MAX_HEIGHT_XL} and (not ${PHONE}))`

/** The timeline is a bare slider, without its axis and its lanes. */
export const PHONE_SMALL = `((${MAX_WIDTH_MD} and ${MAX_HEIGHT_MD}) or (${MAX_WIDTH_XS} and ${MAX_HEIGHT_XL}))`

/** A laptop at 400% zoom. Nothing sticks to the window. */
const ZOOMED = '((width < 36rem) and (height < 20rem) and (orientation: landscape))'

/** The layouts for `@container`. */
export const CONTAINERS = {
  'max-width-2xs': '(width <= 28rem)',
  'max-width-xs': MAX_WIDTH_XS,
  'max-width-sm': '(width <= 40rem)',
  'max-width-md': MAX_WIDTH_MD,
  'max-width-lg': '(width <= 52rem)',
  'max-width-xl': `(not ${MIN_WIDTH_XL})`,
}

/** The layouts for `@media`. */
export const WINDOWS = {
  'max-width-3xs': MAX_WIDTH_3XS,
  'max-width-md': MAX_WIDTH_MD,
  'min-width-xl': MIN_WIDTH_XL,
  'max-width-2xl': MAX_WIDTH_2XL,
  'min-width-3xl': MIN_WIDTH_3XL,
  'landscape-max-height-sm': LANDSCAPE_MAX_HEIGHT_SM,
  'max-height-md': MAX_HEIGHT_MD,
  'max-width-md-or-height-lg': MAX_WIDTH_MD_OR_HEIGHT_LG,
  'max-height-xl': MAX_HEIGHT_XL,
  'phone-sideways': PHONE_SIDEWAYS,
  'phone-upright': PHONE_UPRIGHT,
  phone: PHONE,
  'phone-small': PHONE_SMALL,
  zoomed: ZOOMED,
}
