/** The drop-down menu. */
import type { Placement } from '@floating-ui/dom'
import { type HTMLAttributes, type ToggleEvent, useLayoutEffect, useState } from 'react'
import { keepBeside } from './floating.ts'

interface Props extends HTMLAttributes<HTMLElement> {
  readonly id: string
  readonly as?: 'div' | 'ul'
  readonly placement: Placement
  onOpen?(): void
}

/** Render it right after its button, whose `popoverTarget` is the menu's `id`. It opens beside that button. */
export function Menu({ as: Tag = 'div', placement, className = '', onOpen, ...rest }: Props) {
  const [openMenu, setOpenMenu] = useState<HTMLElement | null>(null)
  useLayoutEffect(() => {
    const button = openMenu?.previousElementSibling
    return button ? keepBeside(button, openMenu, placement) : undefined
  }, [openMenu, placement])
  const toggle = ({ target, currentTarget, newState }: ToggleEvent<HTMLElement>): void => {
    // React also bubbles this event from a tooltip in the menu.
    if (target !== currentTarget) return
    setOpenMenu(newState === 'open' ? currentTarget : null)
    if (newState === 'open') onOpen?.()
  }
  return <Tag {...rest} popover="auto" className={`floating menu ${className}`} onBeforeToggle={toggle} />
}

/** Closes the open menu, if there is one. */
export function closeMenu(): void {
  document.querySelector<HTMLElement>('.menu:popover-open')?.hidePopover()
}
