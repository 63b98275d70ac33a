// The page has a GIF encoder too, but Node cannot load its named imports from gifenc.
// @ts-expect-error The package has no type declarations.
import gifenc from 'gifenc'

/** @typedef {{ image: import('pngjs').PNG, delay: number }} Frame */

const COLOURS = 47
/** GIF's disposal method that leaves a frame under the next one. */
const KEEP = 1

/**
 * Encodes a looping GIF. To keep it small, a frame is transparent wherever it equals the one before.
 * @param {Frame[]} frames
 * @returns {Uint8Array}
 */
export function encodeGif(frames) {
  const gif = gifenc.GIFEncoder()
  const samples = frames.filter((_, index) => index % 5 === 0).map(({ image }) => image.data)
  const colours = gifenc.quantize(Buffer.concat(samples), COLOURS)
  const transparentIndex = colours.length
  const options = { palette: [...colours, [0, 0, 0]], transparent: true, transparentIndex, dispose: KEEP }
  /** @type {Uint8Array} */
  let previous = new Uint8Array()
  for (const { image, delay } of frames) {
    /** @type {Uint8Array} */
    const pixels = gifenc.applyPalette(image.data, colours)
    const changes = pixels.map((colour, at) => (colour === previous[at] ? transparentIndex : colour))
    gif.writeFrame(changes, image.width, image.height, { ...options, delay })
    previous = pixels
  }
  gif.finish()
  return gif.bytes()
}
