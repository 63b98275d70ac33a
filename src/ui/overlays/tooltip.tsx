/** The tooltip. */
import type { Placement } from '@floating-ui/dom'
import { type HTMLAttributes, useLayoutEffect, useRef } from 'react'
import { keepBeside } from './floating.ts'

interface Props extends HTMLAttributes<HTMLElement> {
  /** What the tooltip describes, or null to hide it. */
  readonly anchor: Element | null
  readonly placement?: Placement
}

/** Shows its children beside an element, above the rest of the page. */
export function Tooltip({ anchor, placement = 'bottom-start', className = '', ...rest }: Props) {
  const ref = useRef<HTMLSpanElement>(null)
  useLayoutEffect(() => {
    const tip = ref.current
    tip?.togglePopover(anchor !== null)
    return tip && anchor ? keepBeside(anchor, tip, placement) : undefined
  }, [anchor, placement])
  return (
    <span {...rest} ref={ref} popover="manual" role="tooltip" className={`floating tooltip ${className}`} />
  )
}
