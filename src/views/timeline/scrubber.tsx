/** The timeline's slider, which moves the cursor. */
import {
  type KeyboardEvent,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react'
import type { TrackProps } from '../../model/track.ts'
import type { Controls } from '../../session/player/controls.ts'
import { useHeld } from '../../ui/hooks/use-held.ts'
import { addPainter, requestPaint } from '../../ui/painters.ts'
import './timeline.css'

interface Props extends TrackProps {
  readonly controls: Controls
}

/** The cursor's slider. Drag it, or step with the arrow keys. */
export function Scrubber({ controls, track, width }: Props) {
  const { span } = track
  const seeker = useMemo(() => createSeeker(controls), [controls])
  const input = useRef<HTMLInputElement>(null)
  const past = useRef<HTMLDivElement>(null)
  const thumb = useRef<HTMLDivElement>(null)

  const catchUp = (): void => {
    // React sees only writes to `value`, and ignores an input that returns to the last value that it saw.
    if (input.current && !seeker.isBusy()) input.current.value = String(Math.floor(controls.position))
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

  useEffect(() => {
    let painted = Number.NaN
    return addPainter(() => {
      if (!controls.isAnimating) updateInput()
      const fraction = Math.min(1, controls.position / span)
      if (fraction === painted || seeker.isBusy()) return
      painted = fraction
      if (past.current) past.current.style.transform = `scaleX(${fraction})`
      if (thumb.current) thumb.current.style.transform = `translateX(${fraction * width}px)`
    })
  }, [controls, seeker, span, width])

  const moveByKey = (event: KeyboardEvent): void => {
    // The browser handles the other keys, starting from the input's value.
    catchUp()
    const steps = KEYS[event.key]
    if (steps === undefined || event.altKey || event.ctrlKey || event.metaKey) return
    event.preventDefault()
    controls.step(steps)
  }
  const drag = (position: number): void => {
    if (thumb.current) thumb.current.style.transform = `translateX(${(position / span) * width}px)`
    seeker.seek(position)
  }
  return (
    <div className="scrubber">
      <div className="track">
        <div className="settled" style={{ transform: `scaleX(${Math.min(1, controls.end / span)})` }} />
        <div className="past" ref={past} />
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
        onChange={(event) => drag(event.target.valueAsNumber)}
      />
      <div className="thumb" ref={thumb} aria-hidden="true" />
    </div>
  )
}

const KEYS: Readonly<Record<string, number>> = {
  ArrowRight: 1,
  ArrowUp: 1,
  ArrowLeft: -1,
  ArrowDown: -1,
}

/** Serialises seeks during a drag: runs one at a time, and keeps only the latest pending one. */
interface Seeker {
  /** Whether a seek is in progress. */
  isBusy(): boolean
  seek(position: number): void
}

function createSeeker(controls: Controls): Seeker {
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
      requestPaint()
    }
  }
  return {
    isBusy: () => busy,
    seek(position) {
      pending = position
      if (!busy) void drain()
    },
  }
}
