/**
 * Loads the page's typeface. It arrives as a script, because the page's security policy allows neither a font file
 * nor fetching one to embed it in an export.
 */

const FAMILY = 'Inter Variable'
const WEIGHTS = '100 900'

/** Dispatched on the document, so that canvases repaint their text. */
export const TYPEFACE_LOADED = 'typefaceloaded'

let dataUrl: string | null = null

export async function loadTypeface(): Promise<void> {
  try {
    const file = await import('@fontsource-variable/inter/files/inter-latin-wght-normal.woff2?inline')
    const base64 = file.default.slice(file.default.indexOf(',') + 1)
    const bytes = Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0))
    document.fonts.add(await new FontFace(FAMILY, bytes, { weight: WEIGHTS }).load())
    dataUrl = file.default
    document.dispatchEvent(new Event(TYPEFACE_LOADED))
  } catch {
    // The system's typeface will do, so this needs no notice and no retry.
  }
}

/** Embeds the typeface in an SVG document, so that it looks the same on a machine without it. */
export function withTypeface(svg: string): string {
  if (dataUrl === null) return svg
  const rule = `@font-face{font-family:"${FAMILY}";font-weight:${WEIGHTS};src:url(${dataUrl})}`
  return svg.replace(/<\/svg>\s*$/, (end) => `<style>${rule}</style>${end}`)
}
