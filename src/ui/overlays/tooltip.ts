/** Shows a popover below its anchor (above if it does not fit), inside the viewport. */
export function showTooltip(tip: HTMLElement, { left, top, bottom }: DOMRect): void {
  tip.togglePopover(true)
  const { width, height } = tip.getBoundingClientRect()
  tip.style.left = `${Math.max(0, Math.min(left, innerWidth - width))}px`
  // Never cover the anchor, or the tooltip would take its pointer events.
  tip.style.top = `${bottom + height > innerHeight ? top - height : bottom}px`
}
