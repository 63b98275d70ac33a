/** Ships the typeface's licence with the page, as that licence requires. */
import { readFileSync } from 'node:fs'
import type { Plugin } from 'vite'

export const TYPEFACE_LICENCE = readFileSync(
  new URL('../../node_modules/@fontsource-variable/inter/LICENSE', import.meta.url),
  'utf8',
)

export const typefaceLicence = (): Plugin => ({
  name: 'typeface-licence',
  generateBundle() {
    this.emitFile({ type: 'asset', fileName: 'inter-licence.txt', source: TYPEFACE_LICENCE })
  },
})
