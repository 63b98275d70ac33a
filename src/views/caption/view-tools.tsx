/** A view's own controls, which stand beside the caption. */
import { createContext, type ReactNode, useContext, useId } from 'react'
import { createPortal } from 'react-dom'
import { useViewState } from '../../model/use-run.ts'
import { isEmbedded } from '../../session/page-parts.ts'
import type { SessionProps } from '../../session/session.ts'
import { RoundButton } from '../../ui/controls/round-button.tsx'
import { useMedia } from '../../ui/hooks/use-media.ts'
import { MAX_WIDTH_MD } from '../../ui/layouts.ts'
import { Menu } from '../../ui/overlays/menu.tsx'

/** The element that takes the tools; null for a view that is not selected. */
export const ToolSlotContext = createContext<HTMLElement | null>(null)

interface Props extends SessionProps {
  /** Null if the tools are too few to need a menu. */
  readonly menuLabel: string | null
  readonly children: ReactNode
}

/** On a phone the caption needs the width, so the tools are in a menu. An embedded page keeps them in sight. */
export function ViewTools({ run, menuLabel, children }: Props) {
  const slot = useContext(ToolSlotContext)
  const id = useId()
  const isNarrow = useMedia(MAX_WIDTH_MD)
  const embedded = useViewState(run, isEmbedded)
  if (slot === null) return null
  if (menuLabel === null || embedded || !isNarrow) return createPortal(children, slot)
  return createPortal(
    <>
      <RoundButton icon="eye" label={menuLabel} popoverTarget={id} />
      <Menu id={id} placement="top-end">
        {children}
      </Menu>
    </>,
    slot,
  )
}
