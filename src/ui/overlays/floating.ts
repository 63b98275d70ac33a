/** Places everything that floats beside something else. CSS anchor positioning makes WebKit hang on a resize. */
import './floating.css'
import {
  autoUpdate,
  computePosition,
  flip,
  limitShift,
  offset,
  type Placement,
  type ReferenceElement,
  shift,
} from '@floating-ui/dom'

const GAP_PX = 4
const MARGIN_PX = 8

const middleware = [
  offset(GAP_PX),
  flip({ padding: MARGIN_PX, crossAxis: false }),
  shift({ padding: MARGIN_PX, crossAxis: true, limiter: limitShift() }),
]

/**
 * Keeps an element of the class `floating` beside its anchor and in sight, until the returned function is called.
 * It goes to the opposite side if it does not fit.
 */
export function keepBeside(anchor: ReferenceElement, box: HTMLElement, placement: Placement): () => void {
  const strategy = getComputedStyle(box).position === 'absolute' ? 'absolute' : 'fixed'
  return autoUpdate(anchor, box, async () => {
    const { top, bottom } = anchor.getBoundingClientRect()
    const room = Math.max(top, innerHeight - bottom) - GAP_PX - MARGIN_PX
    box.style.setProperty('--floating-room', `${Math.floor(room)}px`)
    const { x, y } = await computePosition(anchor, box, { placement, strategy, middleware })
    box.style.setProperty('--floating-x', `${Math.round(x)}px`)
    box.style.setProperty('--floating-y', `${Math.round(y)}px`)
  })
}
