import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Palette } from '../../src/ui/draw/palette.ts'
import { INK_VARIABLES } from '../../src/ui/draw/palette.ts'

const css = readFileSync(join(import.meta.dirname, '../../src/app/theme.css'), 'utf8')

/** Reads the light theme's colours from its style sheet. */
export function lightPalette(): Palette {
  const root = /:root \{([^}]*)\}/.exec(css)?.[1] ?? ''
  const inks = Object.entries(INK_VARIABLES).map(([ink, variable]) => {
    const colour = new RegExp(`${variable}: (#[0-9a-f]{6});`).exec(root)?.[1]
    if (colour === undefined) throw new Error(`the light theme has no ${variable}`)
    return [ink, colour]
  })
  return {
    ...(Object.fromEntries(inks) as Omit<Palette, 'font' | 'textScale'>),
    font: 'sans-serif',
    textScale: 1,
  }
}
