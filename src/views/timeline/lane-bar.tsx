/** A scheduled action's bar on the timeline's lanes. */

import type { KeyboardEvent, MouseEvent } from 'react'
import { actionLabel } from '../../locales/label.ts'
import { faultIcon } from '../../model/simulated/fault-icon.ts'
import type { ActiveFault } from '../../sim/core/actions/active-fault.ts'
import type { TimeBase } from '../../sim/core/time/clock.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'
import { keepBeside } from '../../ui/overlays/floating.ts'
import { elementCentre } from '../menu-request.ts'
import type { PlacedBar } from './lane-layout.ts'
import {
  describeScheduledAction,
  describeTimeRange,
  type Grip,
  isOpenEnded,
  isResizable,
} from './scheduled-action.ts'
import type { BarGrab, Reschedule } from './use-reschedule.ts'

interface Props {
  /** The action as scheduled or, during a drag, as it would be if dropped now. */
  readonly activeFault: ActiveFault
  readonly bar: PlacedBar
  readonly isMoving: boolean
  readonly isCurrent: boolean
  readonly timeBase: TimeBase
  readonly hint: string
  readonly reschedule: Reschedule
  /** Opens the action's menu at a viewport position. */
  open(at: { readonly x: number; readonly y: number }): void
  remove(): void
  becomeCurrent(): void
}

/** With less space a label would show only a letter or two, so only the icon is drawn. */
const MIN_LABEL_PX = 36
const ROUNDS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 }

const keepBeforeBar = (tip: HTMLOutputElement) => keepBeside(tip.parentElement as Element, tip, 'left')

/** A bar that can be moved, resized, opened and removed. */
export function LaneBar(props: Props) {
  const { activeFault, bar, isMoving, isCurrent, timeBase, hint, reschedule } = props
  const t = useMessages()
  const hold = (grip: Grip): BarGrab => ({ key: bar.key, activeFault, grip })
  const canResize = isResizable(activeFault)
  const onKeyDown = (event: KeyboardEvent): void => {
    const rounds = ROUNDS[event.key]
    if (rounds !== undefined && !event.ctrlKey && !event.metaKey) {
      reschedule.nudge(hold(gripOf(event)), rounds)
    } else if (event.key === 'Delete' || event.key === 'Backspace') props.remove()
    else if (event.key === 'Enter' && isMoving) reschedule.commit()
    else return
    event.preventDefault()
    event.stopPropagation()
  }
  const openMenu = (event: MouseEvent<HTMLElement>): void => {
    event.preventDefault()
    // A click made with Enter has no position. Only a primary-button click can be the end of a drag.
    if (event.detail === 0) props.open(elementCentre(event.currentTarget))
    else if (event.button !== 0 || !reschedule.wasDrag()) props.open({ x: event.clientX, y: event.clientY })
  }
  const grip = (end: 'start' | 'end') => (
    <span
      className={`grip ${end}`}
      aria-hidden="true"
      onPointerDown={(event) => {
        event.stopPropagation()
        reschedule.grab(event, hold(end))
      }}
      onPointerMove={reschedule.drag}
      onPointerUp={reschedule.release}
      onPointerCancel={reschedule.cancel}
    />
  )
  const classes = [
    'lane-bar',
    canResize ? 'lasting' : 'once',
    isOpenEnded(activeFault) ? 'open' : '',
    isMoving ? 'moving' : '',
  ]
  return (
    <div
      className={classes.filter(Boolean).join(' ')}
      style={{
        transform: `translateX(${bar.x}px)`,
        width: `${bar.width}px`,
        top: `calc(${bar.row} * var(--lane))`,
      }}
    >
      <button
        type="button"
        tabIndex={isCurrent ? 0 : -1}
        aria-label={describeScheduledAction(activeFault, timeBase, t)}
        aria-describedby={hint}
        title={describeScheduledAction(activeFault, timeBase, t)}
        onFocus={props.becomeCurrent}
        onBlur={reschedule.commit}
        onKeyDown={onKeyDown}
        onClick={openMenu}
        onContextMenu={openMenu}
        onPointerDown={(event) => reschedule.grab(event, hold('whole'))}
        onPointerMove={reschedule.drag}
        onPointerUp={reschedule.release}
        onPointerCancel={reschedule.cancel}
      >
        <Icon name={faultIcon(activeFault.fault)} />
        {bar.labelWidth >= MIN_LABEL_PX && (
          <span className="label" style={{ maxWidth: `${bar.labelWidth}px` }}>
            <Names>{actionLabel(t.faultMessages, activeFault.action, timeBase)}</Names>
          </span>
        )}
      </button>
      {canResize && grip('start')}
      {canResize && grip('end')}
      {isMoving && (
        <output ref={keepBeforeBar} className="floating lane-tip">
          {describeTimeRange(activeFault, timeBase, t)}
        </output>
      )}
    </div>
  )
}

function gripOf({ shiftKey, altKey }: KeyboardEvent): Grip {
  if (shiftKey) return 'end'
  return altKey ? 'start' : 'whole'
}
