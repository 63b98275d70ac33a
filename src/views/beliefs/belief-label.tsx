/** A belief as a label in the page's text. It looks like the labels that `label.ts` draws. */
import './belief-label.css'
import type { CSSProperties, ReactNode } from 'react'
import { DRAIN_OPACITY, lookOf } from '../../model/belief-look.ts'
import { THEME_INKS } from '../../ui/draw/palette.ts'

interface Props {
  /** An index into BELIEFS. */
  readonly belief: number
  /** If set, the content must say so too, in a word or with the sign. */
  readonly isWrong?: boolean
  /** The share of its timer that is left; null if none is running. */
  readonly left?: number | null
  readonly title?: string | undefined
  readonly children: ReactNode
}

const percent = (share: number): string => `${Math.round(100 * share)}%`

export function BeliefLabel({ belief, isWrong = false, left = null, title, children }: Props) {
  const { tone, fill, text, outline, isSolid } = lookOf(belief, isWrong)
  const style = {
    '--label-fill': THEME_INKS[fill],
    '--label-text': isSolid ? THEME_INKS[text] : undefined,
    '--label-outline': outline ? THEME_INKS[outline] : undefined,
    '--label-track': percent(isSolid ? 1 : DRAIN_OPACITY.track),
    '--label-filled': percent(DRAIN_OPACITY.filled),
    '--label-left': percent(left ?? 1),
    color: THEME_INKS[text],
  } as CSSProperties
  return (
    <span className="belief-label" data-tone={tone} style={style} title={title}>
      {children}
    </span>
  )
}
