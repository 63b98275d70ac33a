/** Resolves the scene's colour roles (inks) from the theme's CSS variables. */
import type { Ink } from './shape.ts'

export type Palette = Readonly<Record<Ink, string>> & {
  readonly font: string
  /** The root font size relative to the default 16 px. */
  readonly textScale: number
}

/** The CSS variable behind each ink. */
export const INK_VARIABLES: Readonly<Record<Ink, string>> = {
  ink: '--ink',
  soft: '--soft',
  line: '--edge',
  paper: '--paper',
  panel: '--panel',
  mute: '--mute',
  changed: '--changed',
  body: '--body',
  bodyEdge: '--body-edge',
  live: '--live',
  bar: '--live-soft',
  stale: '--stale',
  staleText: '--stale-text',
  removed: '--removed',
  suspect: '--stale',
  dead: '--dead',
  alarm: '--alarm',
  alarmText: '--alarm-text',
  follow: '--follow',
  ok: '--ok',
  okText: '--ok-text',
}

/** The inks as `var()` references, for inline SVG. */
export const THEME_INKS = Object.fromEntries(
  Object.entries(INK_VARIABLES).map(([ink, variable]) => [ink, `var(${variable})`]),
) as Readonly<Record<Ink, string>>

const DEFAULT_FONT_PX = 16
/** The window's width that a picture needs at the default font. With less, its nodes would lose their names. */
const MIN_WINDOW_PX = 320

/** Reads the theme's colours and font from an element's computed style. */
export function readPalette(element: Element): Palette {
  const style = getComputedStyle(element)
  const inks = Object.entries(INK_VARIABLES).map(([ink, variable]) => [
    ink,
    style.getPropertyValue(variable).trim(),
  ])
  const rootPx = Number.parseFloat(getComputedStyle(document.documentElement).fontSize)
  const textScale = Math.min(rootPx / DEFAULT_FONT_PX, Math.max(1, window.innerWidth / MIN_WINDOW_PX))
  return { ...(Object.fromEntries(inks) as Record<Ink, string>), font: style.fontFamily, textScale }
}
