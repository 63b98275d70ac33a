/** The small symbol that stands for a belief. */
import './belief-mark.css'
import { lookOf } from '../../model/belief-look.ts'
import { BELIEFS, type Belief } from '../../sim/core/members/belief.ts'
import { THEME_INKS } from '../../ui/draw/palette.ts'

interface Props {
  readonly belief: Belief
}

/** What is cut out of a verdict's disc, as out of its cell in the matrix. */
const CUTS: Partial<Record<Belief, string>> = {
  stale: 'M2.5 9.5l7-7',
  dead: 'M3.6 3.6l4.8 4.8M8.4 3.6 3.6 8.4',
  removed: 'M5 5h2v2H5z',
}

/**
 * Live is filled, suspect half filled and unknown a stroke. A verdict is solid, with a stripe for stale, a cross for
 * dead and a hole for removed, so that colour is never the only cue.
 */
export function BeliefMark({ belief }: Props) {
  const color = THEME_INKS[belief === 'unknown' ? 'removed' : lookOf(BELIEFS.indexOf(belief)).fill]
  return (
    <svg className={`mark ${belief}`} style={{ color }} viewBox="0 0 12 12" aria-hidden="true">
      {belief === 'unknown' ? <path d="M2.5 6h7" /> : <circle cx="6" cy="6" r="4.8" />}
      {belief === 'suspect' && <path d="M6 1.2a4.8 4.8 0 0 0 0 9.6z" />}
      {CUTS[belief] && <path className="cut" d={CUTS[belief]} />}
    </svg>
  )
}
