/**
 * Renders a small square to 32-bit pixels. Copying pixels thousands of times is faster than painting each
 * copy.
 */
export function pixelsOf(side: number, paint: (context: CanvasRenderingContext2D) => void): Uint32Array {
  const canvas = document.createElement('canvas')
  canvas.width = side
  canvas.height = side
  const context = canvas.getContext('2d', { willReadFrequently: true })
  if (!context) return new Uint32Array(side * side)
  paint(context)
  return new Uint32Array(context.getImageData(0, 0, side, side).data.buffer)
}
