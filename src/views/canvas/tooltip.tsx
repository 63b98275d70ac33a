/** The tooltip of the canvas views. */
import './tooltip.css'
import { useState } from 'react'
import { Tooltip } from '../../ui/overlays/tooltip.tsx'

/** The tooltip's anchor, in the view's pixels. */
export interface TooltipAnchor {
  readonly x: number
  readonly top: number
  readonly bottom: number
}

interface Props extends TooltipAnchor {
  readonly children: string
}

/**
 * Shows a line of text above the anchor, or below if it does not fit. Hidden from screen readers, which get
 * the same text from the target's accessible name.
 */
export function ViewTooltip({ x, top, bottom, children: text }: Props) {
  const [anchor, setAnchor] = useState<Element | null>(null)
  const style = { left: x, top, height: bottom - top }
  return (
    <>
      {/* A new element for each position makes the tooltip follow at once. */}
      <span key={`${x} ${top}`} ref={setAnchor} className="tip-anchor" style={style} />
      <Tooltip anchor={anchor} placement="top" className="tip" aria-hidden="true">
        {text}
      </Tooltip>
    </>
  )
}
