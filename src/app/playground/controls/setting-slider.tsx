/** A slider beside the picture. */
import { useEffect, useEffectEvent, useId, useLayoutEffect, useRef, useState } from 'react'
import { lookUpLabel } from '../../../locales/label.ts'
import type { GestureKey } from '../../../session/rerun/commands.ts'
import { LOSS } from '../../../sim/core/actions/steady-loss.ts'
import type { MainParameter } from '../../../sim/core/parameters/main-parameter.ts'
import { useMessages } from '../../../ui/messages.ts'
import { usePage } from '../../page.ts'
import { useHold } from './use-hold.ts'

/** How long a slider says what it affects after its last use. */
const SCOPE_MS = 4000

interface Props {
  readonly range: MainParameter
  /** For a parameter that has no slider beside the picture. */
  readonly label?: string | undefined
  /** The wanted scenario's value. */
  readonly value: number
  describe(value: number): string
  /** Whether the run can follow a drag. By default it changes when the slider is released. */
  canFollow?(): boolean
  change(value: number, gesture: GestureKey): void
  /** Whether a view that draws the value may offer a handle for it. */
  readonly hasHandles?: boolean
}

export function SettingSlider(props: Props) {
  const { range, value, describe, canFollow, change, hasHandles } = props
  const page = usePage()
  const { sliders, scopes } = useMessages().controls
  const { name, minimum, step } = range
  const id = useId()
  const scopeId = useId()
  const input = useRef<HTMLInputElement>(null)
  // The thumb's value during a drag that the run does not follow.
  const [dragged, setDragged] = useState<number | null>(null)
  // A larger value from the settings or a handle extends the range, which must not shrink again under the pointer.
  const [maximum, setMaximum] = useState(range.maximum)
  const shown = dragged ?? value
  if (shown > maximum) setMaximum(shown)
  const hold = useHold()
  // One drag, or one series of key presses, is one undo step.
  const gesture = useRef({ isDrag: false })
  const [isUsed, setUsed] = useState(false)
  const scopeTimer = useRef<ReturnType<typeof setTimeout>>(undefined)
  const showScope = (): void => {
    setUsed(true)
    clearTimeout(scopeTimer.current)
    scopeTimer.current = setTimeout(() => setUsed(false), SCOPE_MS)
  }

  const apply = (next: number, key: GestureKey): void => {
    setDragged(null)
    change(next, key)
  }
  const drag = (next: number, key: GestureKey): void => {
    showScope()
    if (hasHandles) hold()
    if (canFollow?.()) apply(next, key)
    // A drag that ends where it began fires no event on release, so nothing would clear its value.
    else setDragged(next === value ? null : next)
  }
  useLayoutEffect(() => {
    if (!hasHandles) return
    const slider = { range: { ...range, maximum }, value: shown, describe, drag, change: apply, hold }
    page.timeout.set({ slider })
    return () => page.timeout.set({ slider: null })
  })
  // React's onChange fires on every move. The native event fires on release.
  const release = (): void => {
    if (dragged !== null) apply(dragged, gesture.current)
  }
  const onRelease = useEffectEvent(release)
  useEffect(() => {
    const element = input.current
    const listener = (): void => onRelease()
    element?.addEventListener('change', listener)
    return () => element?.removeEventListener('change', listener)
  }, [])

  // Loss is a fault. Every other slider is a setting, which reruns the scenario.
  const scope = name === LOSS.name ? scopes.fromNow : scopes.wholeRun
  const label = props.label ?? lookUpLabel(sliders, name)
  return (
    <div className="setting-slider" data-setting={name} data-used={isUsed || undefined}>
      <label htmlFor={id}>{label}</label>
      <b aria-hidden="true">{describe(shown)}</b>
      <span className="scope" aria-hidden="true">
        <span className="effect">
          <strong>{describe(shown)}</strong> <small id={scopeId}>{scope}</small>
        </span>
        <span className="name">{label}</span>
      </span>
      <input
        ref={input}
        id={id}
        type="range"
        data-walked
        min={minimum}
        max={maximum}
        step={step}
        // The browser snaps the thumb to a step. At the minimum, a loss of 0.1% could not be turned off.
        value={shown > minimum ? Math.max(shown, minimum + step) : shown}
        aria-valuetext={describe(shown)}
        aria-describedby={scopeId}
        onChange={({ target }) => drag(target.valueAsNumber, gesture.current)}
        onPointerDown={() => {
          gesture.current = { isDrag: true }
        }}
        // A drag from a value between steps can end on the thumb's own step, which fires no native event.
        onPointerUp={release}
        onKeyDown={() => {
          if (gesture.current.isDrag) gesture.current = { isDrag: false }
        }}
        onBlur={() => {
          gesture.current = { isDrag: false }
        }}
      />
    </div>
  )
}
