/** Sets the context's stroke style. */
export function setStroke(
  context: CanvasRenderingContext2D,
  colour: string,
  width: number,
  dash: readonly number[],
): void {
  context.strokeStyle = colour
  context.lineWidth = width
  context.setLineDash(dash)
}
