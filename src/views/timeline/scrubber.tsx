/** The timeline's slider, which moves the cursor. */
import { type KeyboardEvent, useEffectEvent, useLayoutEffect, useMemo, useRef, useState } from 'react'
import type { TrackProps } from '../../model/track.ts'
import type { Controls } from '../../session/player/controls.ts'
import { useHeld } from '../../ui/hooks/use-held.ts'
import './timeline.css'

interface Props extends TrackProps {
  readonly controls: Controls
}

/** The cursor's slider. Drag it, or step with the arrow keys. */
export function Scrubber({ controls, track, width }: Props) {
  const { span } = track
  const [dragged, setDragged] = useState<number | null>(null)
  const seek = useMemo(() => createSeeker(controls, setDragged), [controls])
  const input = useRef<HTMLInputElement>(null)

  const catchUp = (): void => {
    // React sees only writes to `value`, and ignores an input that returns to the last value that it saw.
    if (input.current && dragged === null) input.current.value = String(Math.floor(controls.position))
  }
  const updateInput = useEffectEvent(catchUp)
  // Moving the invisible native thumb costs a layout, and screen readers read out each move. So during playback it
  // catches up when it gets the focus, and follows the page's text only under the pointer.
  const [hasJustFocused, setJustFocused] = useState(false)
  const [isPointedAt, setPointedAt] = useState(false)
  const follows = hasJustFocused || isPointedAt || !controls.isAnimating
  const [firstText] = useState(() => track.describe())
  const valueText = useHeld(follows ? track.describe() : null) ?? firstText
  useLayoutEffect(() => {
    if (follows) updateInput()
    if (hasJustFocused) setJustFocused(false)
  })

  const moveByKey = (event: KeyboardEvent): void => {
    // The browser handles the other keys, starting from the input's value.
    catchUp()
    const steps = KEYS[event.key]
    if (steps === undefined || event.altKey || event.ctrlKey || event.metaKey) return
    event.preventDefault()
    controls.step(steps)
  }
  // The thumb moves with the page's text. Moving it on every frame would make the browser restyle the page each time.
  const shareOf = (position: number): number => Math.min(1, position / span)
  const share = shareOf(dragged ?? controls.position)
  return (
    <div className="scrubber">
      <div className="track">
        <div className="settled" style={{ transform: `scaleX(${shareOf(controls.end)})` }} />
        <div className="past" style={{ transform: `scaleX(${share})` }} />
      </div>
      <input
        ref={input}
        type="range"
        min={0}
        max={Math.ceil(span)}
        step={1}
        defaultValue={0}
        aria-label={track.label}
        aria-valuetext={valueText}
        onFocus={() => setJustFocused(true)}
        onPointerEnter={() => setPointedAt(true)}
        onPointerLeave={() => setPointedAt(false)}
        onKeyDown={moveByKey}
        onChange={(event) => seek(event.target.valueAsNumber)}
      />
      <div className="thumb" style={{ transform: `translateX(${share * width}px)` }} aria-hidden="true" />
    </div>
  )
}

const KEYS: Readonly<Record<string, number>> = {
  ArrowRight: 1,
  ArrowUp: 1,
  ArrowLeft: -1,
  ArrowDown: -1,
}

/**
 * Serialises seeks during a drag: runs one at a time, and keeps only the latest pending one. `onTarget` gets each
 * target, and null once the cursor has arrived.
 */
function createSeeker(
  controls: Controls,
  onTarget: (position: number | null) => void,
): (position: number) => void {
  let pending: number | null = null
  let busy = false
  const drain = async (): Promise<void> => {
    busy = true
    try {
      while (pending !== null) {
        const position = pending
        pending = null
        await controls.seek(position)
      }
    } finally {
      busy = false
      onTarget(null)
    }
  }
  return (position) => {
    pending = position
    onTarget(position)
    if (!busy) void drain()
  }
}
