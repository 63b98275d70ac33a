import type { Ink } from './shape.ts'

export type Palette = Readonly<Record<Ink, string>> & {
  readonly font: string
  /** How much larger than usual the page's text is. */
  readonly textScale: number
}

/** Which of the theme's variables each ink is. */
export const VARIABLES: Readonly<Record<Ink, string>> = {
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
  stale: '--stale',
  staleText: '--stale-text',
  removed: '--removed',
  suspect: '--suspect',
  dead: '--dead',
  alarm: '--alarm',
  alarmText: '--alarm-text',
  follow: '--follow',
  followSoft: '--follow-soft',
  ok: '--ok',
  frozen: '--frozen',
  frozenSoft: '--frozen-soft',
  sideA: '--side-a',
  sideB: '--side-b',
}

/** The inks as references to the theme, for SVG that is part of the page. */
export const THEME_INKS = Object.fromEntries(
  Object.entries(VARIABLES).map(([ink, variable]) => [ink, `var(${variable})`]),
) as Readonly<Record<Ink, string>>

const USUAL_PX = 16

/** Reads the theme's colours off an element. */
export function readPalette(element: Element): Palette {
  const style = getComputedStyle(element)
  const inks = Object.entries(VARIABLES).map(([ink, variable]) => [
    ink,
    style.getPropertyValue(variable).trim(),
  ])
  const rootPx = Number.parseFloat(getComputedStyle(document.documentElement).fontSize)
  const textScale = rootPx / USUAL_PX
  return { ...(Object.fromEntries(inks) as Record<Ink, string>), font: style.fontFamily, textScale }
}
