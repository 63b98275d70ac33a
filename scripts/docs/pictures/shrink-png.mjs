// @ts-expect-error The package has no type declarations.
import gifenc from 'gifenc'
import { PNG } from 'pngjs'

const COLOURS = 64

/**
 * Reduces a screenshot to a few colours, which compress best as unfiltered RGB.
 * @param {Buffer} bytes
 */
export function shrinkPng(bytes) {
  const image = PNG.sync.read(bytes)
  const palette = gifenc.quantize(image.data, COLOURS)
  const indices = gifenc.applyPalette(image.data, palette)
  for (let pixel = 0; pixel < indices.length; pixel++) image.data.set(palette[indices[pixel]], 4 * pixel)
  return PNG.sync.write(image, { colorType: 2, filterType: 0, deflateStrategy: 0 })
}
