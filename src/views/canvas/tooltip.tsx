/** The tooltip of the canvas views. */
import './tooltip.css'
import { useLayoutEffect, useRef } from 'react'

/** The tooltip's anchor, in the view's pixels. */
export interface TooltipAnchor {
  readonly x: number
  readonly top: number
  readonly bottom: number
}

interface Props extends TooltipAnchor {
  readonly children: string
}

const GAP_PX = 6

/**
 * Shows a line of text above the anchor, or below if it does not fit. Hidden from screen readers, which get
 * the same text from the target's accessible name.
 */
export function ViewTooltip({ x, top, bottom, children: text }: Props) {
  const tip = useRef<HTMLDivElement>(null)
  // Whatever is rendered may have another size.
  useLayoutEffect(() => {
    const box = tip.current
    const container = box?.offsetParent
    if (!box || !container) return
    // Both widths are rounded, so a pixel is kept free.
    const left = Math.max(0, Math.min(x - box.offsetWidth / 2, container.clientWidth - box.offsetWidth - 1))
    const above = top - box.offsetHeight - GAP_PX
    box.style.transform = `translate(${Math.round(left)}px, ${Math.round(above < 0 ? bottom + GAP_PX : above)}px)`
  })
  return (
    <div className="tip" ref={tip} aria-hidden="true">
      {text}
    </div>
  )
}
