/** Makes a drawn timeout a handle: the Timeout slider by other means. The picture draws the line, and this lies over it. */
import './timeout-handle.css'
import { type PointerEvent, useEffect, useEffectEvent, useRef } from 'react'
import { lookUpLabel } from '../../locales/label.ts'
import type { GestureKey } from '../../session/rerun/commands.ts'
import { clamp, distance, type Point } from '../../ui/draw/geometry.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/messages.ts'
import type { OfferedSlider } from '../shell.ts'
import type { Timeout } from './use-timeout.ts'

/** Coordinates are in pixels, from the corner of the nearest positioned ancestor. */
interface Props {
  readonly timeout: Timeout
  /** The line as an SVG path. */
  readonly path: string
  readonly knob: Point
  readonly direction: 'horizontal' | 'vertical'
  /** The highest value in the picture. The handle can pass it, even beyond the slider's range. */
  readonly peak?: number
  /** The value at a point, which may be beyond the axis. */
  valueAt(point: Point): number
}

interface Drag {
  readonly start: Point
  readonly startValue: number
  /** Null until the pointer has moved. */
  latest: { readonly line: number; readonly value: number } | null
  /** The value that a pointer stands for, relative to where it took hold. */
  lineAt(event: PointerEvent): number
}

/** A press that moves less is a click, which changes nothing. */
const SLOP_PX = 3

export function TimeoutHandle(props: Props) {
  const { slider } = props.timeout
  return slider && <Handle {...props} slider={slider} />
}

function Handle({
  timeout,
  slider,
  path,
  knob,
  direction,
  peak = 0,
  valueAt,
}: Props & { slider: OfferedSlider }) {
  const { controls } = useMessages()
  const { minimum, step, name } = slider.range
  const maximum = Math.max(slider.range.maximum, minimum + step * Math.ceil((peak + step - minimum) / step))
  const { value, placement, place } = timeout
  const input = useRef<HTMLInputElement>(null)
  // Each drag is one undo step, and so is a series of key presses.
  const drag = useRef<Drag | null>(null)
  const keys = useRef<GestureKey>({})

  const grab = (event: PointerEvent<HTMLElement>): void => {
    // The graph would take a long press for its own.
    event.stopPropagation()
    if (event.button !== 0 || !event.isPrimary) return
    event.preventDefault()
    event.currentTarget.setPointerCapture(event.pointerId)
    input.current?.focus({ preventScroll: true })
    const { left, top } = event.currentTarget.getBoundingClientRect()
    const under = ({ clientX, clientY }: PointerEvent): number =>
      valueAt({ x: clientX - left, y: clientY - top })
    const offset = timeout.line - under(event)
    drag.current = {
      start: { x: event.clientX, y: event.clientY },
      startValue: value,
      latest: null,
      lineAt: (to) => under(to) + offset,
    }
    keys.current = {}
  }
  const move = (event: PointerEvent): void => {
    if (!drag.current || !event.isPrimary) return
    const { start, latest, lineAt } = drag.current
    if (!latest && distance(start, { x: event.clientX, y: event.clientY }) < SLOP_PX) return
    slider.hold()
    const line = clamp(lineAt(event), minimum, maximum)
    const next = Math.min(maximum, minimum + step * Math.round((line - minimum) / step))
    drag.current.latest = { line, value: next }
    place({ line, value: next, isDragged: true })
    if (next !== value) slider.drag(next, drag.current)
  }
  const letGo = (isCancelled = false): void => {
    const ended = drag.current
    drag.current = null
    if (!ended?.latest) return
    place(isCancelled ? null : { ...ended.latest, isDragged: false })
    slider.change(isCancelled ? ended.startValue : ended.latest.value, ended)
  }
  // A key may take the picture away in the middle of a drag.
  const onUnmount = useEffectEvent(() => letGo())
  useEffect(() => () => onUnmount(), [])

  const label = controls.handle(lookUpLabel(controls.sliders, name))
  return (
    <div
      className="timeout-handle"
      data-direction={direction}
      data-dragged={placement?.isDragged || undefined}
      title={controls.dragIt}
      onPointerDown={grab}
      onPointerMove={move}
      onPointerUp={({ isPrimary }) => isPrimary && letGo()}
      onLostPointerCapture={({ target, currentTarget }) => target === currentTarget && letGo()}
      // The browser cancels a touch that turns out to be a scroll.
      onPointerCancel={() => letGo(true)}
    >
      <svg aria-hidden="true">
        <path d={path} />
      </svg>
      <span className="knob" style={{ left: knob.x, top: knob.y }}>
        <Icon name="drag" />
        <input
          ref={input}
          type="range"
          data-walked
          min={minimum}
          max={maximum}
          step={step}
          value={value}
          aria-label={label}
          aria-orientation={direction}
          aria-valuetext={slider.describe(value)}
          onChange={({ target }) => {
            slider.hold()
            place(null)
            slider.change(target.valueAsNumber, keys.current)
          }}
          onBlur={() => {
            keys.current = {}
          }}
        />
      </span>
    </div>
  )
}
