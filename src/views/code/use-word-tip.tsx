import '../../ui/explained.css'
import { type PointerEvent, type ReactNode, useLayoutEffect, useRef, useState } from 'react'
import type { Params } from '../../core/parameter.ts'
import type { ReferenceEntry } from '../../locales/declared-words.ts'
import { showTooltip } from '../../ui/tip.ts'
import { useMessages } from '../../ui/words.ts'
import { meaningOf } from './meanings.ts'

interface HoveredToken {
  readonly word: Element
  readonly meaning: ReferenceEntry
}

interface TokenTooltip {
  /** Event handlers for the element around the code. */
  readonly pointing: {
    onPointerMove(event: PointerEvent): void
    onPointerDown(event: PointerEvent): void
    onPointerLeave(): void
  }
  /** The tooltip, to render inside that element. */
  readonly tip: ReactNode
}

/** Shows the meaning of the hovered token. `LineGlossary` offers the same to keyboard users. */
export function useTokenTooltip(params: Params): TokenTooltip {
  const words = useMessages()
  const [hovered, setHovered] = useState<HoveredToken | null>(null)
  const box = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    if (hovered && box.current) showTooltip(box.current, hovered.word.getBoundingClientRect())
    else box.current?.togglePopover(false)
  }, [hovered])
  const updateHover = ({ clientX, clientY }: PointerEvent): void => {
    // The editor's textarea may cover the tokens.
    const under = document.elementsFromPoint(clientX, clientY)
    const word = under.find((element) => element.matches('.code-text code span'))
    if (word === hovered?.word) return
    const meaning = word ? meaningOf(word.textContent ?? '', params, words) : null
    setHovered(word && meaning ? { word, meaning } : null)
  }
  const tip = (
    <div ref={box} popover="manual" role="tooltip" className="meaning">
      <code>{hovered?.meaning.written}</code>
      <br />
      {hovered?.meaning.means}
    </div>
  )
  return {
    pointing: {
      onPointerMove: updateHover,
      onPointerDown: updateHover,
      onPointerLeave: () => setHovered(null),
    },
    tip,
  }
}
