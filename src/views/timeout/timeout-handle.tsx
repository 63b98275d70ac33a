/** Makes a drawn timeout a handle: the Timeout slider by other means. The picture draws the line, and this lies over it. */
import './timeout-handle.css'
import { type PointerEvent, useEffect, useEffectEvent, useRef } from 'react'
import { lookUpLabel } from '../../locales/label.ts'
import type { GestureKey } from '../../session/rerun/commands.ts'
import { clamp, distance, type Point } from '../../ui/draw/geometry.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/messages.ts'
import { type OfferedSlider, useShell } from '../shell.ts'
import { holdInPlace } from './hold-in-place.ts'
import type { Timeout } from './use-timeout.ts'

/** Coordinates are in pixels, from the corner of the nearest positioned ancestor. */
interface Props {
  readonly timeout: Timeout
  /** The line as an SVG path. */
  readonly path: string
  readonly knob: Point
  readonly direction: 'horizontal' | 'vertical'
  /** The value at a point, which may be beyond the axis. */
  valueAt(point: Point): number
}

interface Drag {
  readonly start: Point
  readonly startValue: number
  hasMoved: boolean
  /** The value that a pointer stands for, relative to where it took hold. */
  lineAt(event: PointerEvent): number
}

/** A press that moves less is a click, which changes nothing. */
const SLOP_PX = 3

export function TimeoutHandle(props: Props) {
  const { slider } = props.timeout
  return slider && <Handle {...props} slider={slider} />
}

function Handle({ timeout, slider, path, knob, direction, valueAt }: Props & { slider: OfferedSlider }) {
  const { controls } = useMessages()
  const shell = useShell()
  const { minimum, maximum, step, name } = slider.range
  const { value, isDragged, note } = timeout
  const box = useRef<HTMLDivElement>(null)
  const input = useRef<HTMLInputElement>(null)
  // Each drag is one undo step, and so is a series of key presses.
  const drag = useRef<Drag | null>(null)
  const keys = useRef<GestureKey>({})
  useEffect(() => {
    if (!isDragged) return
    shell.timeout.set({ isDragged: true })
    const release = holdInPlace(box.current?.closest('[data-holds-still]'))
    return () => {
      release()
      shell.timeout.set({ isDragged: false })
    }
  }, [shell, isDragged])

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
    const offset = value - under(event)
    drag.current = {
      start: { x: event.clientX, y: event.clientY },
      startValue: value,
      hasMoved: false,
      lineAt: (to) => clamp(under(to) + offset, minimum, maximum),
    }
    keys.current = {}
  }
  const move = (event: PointerEvent): void => {
    if (!drag.current || !event.isPrimary) return
    if (!drag.current.hasMoved) {
      if (distance(drag.current.start, { x: event.clientX, y: event.clientY }) < SLOP_PX) return
      drag.current.hasMoved = true
      slider.holdTopic()
    }
    const line = drag.current.lineAt(event)
    const next = Math.min(maximum, minimum + step * Math.round((line - minimum) / step))
    note(next, line)
    if (next !== value) slider.drag(next, drag.current)
  }
  const letGo = (last: number): void => {
    const ended = drag.current
    drag.current = null
    if (!ended?.hasMoved) return
    note(last)
    slider.change(last, ended)
  }
  // A key may take the picture away in the middle of a drag.
  const onUnmount = useEffectEvent(() => letGo(value))
  useEffect(() => () => onUnmount(), [])

  const label = controls.handle(lookUpLabel(controls.sliders, name))
  return (
    <div
      ref={box}
      className="timeout-handle"
      data-direction={direction}
      data-dragged={isDragged || undefined}
      title={controls.dragIt}
      onPointerDown={grab}
      onPointerMove={move}
      onPointerUp={({ isPrimary }) => isPrimary && letGo(value)}
      // The browser cancels a touch that turns out to be a scroll.
      onPointerCancel={() => letGo(drag.current?.startValue ?? value)}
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
          aria-valuetext={slider.describe(value)}
          onChange={({ target }) => {
            note(target.valueAsNumber)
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
