/** Estimates the width of timeline labels without measuring the font. */
import { widthInEms } from './text-width.ts'

const LABEL_REM = 0.8125

/** Estimates the width of a timeline label, in pixels. */
export function labelWidth(text: string): number {
  return widthInEms(text) * LABEL_REM * Number.parseFloat(getComputedStyle(document.documentElement).fontSize)
}
