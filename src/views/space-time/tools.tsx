/** The diagram's controls. All messages is in sight if there is room, and the rest is in a menu. */
import { useId } from 'react'
import type { Scope } from '../../model/history.ts'
import { Icon } from '../../ui/icon.tsx'
import { NARROW } from '../../ui/layouts.ts'
import { useMessages } from '../../ui/messages.ts'
import { RoundButton } from '../../ui/round-button.tsx'
import { useMedia } from '../../ui/use-media.ts'
import type { Commands } from './use-commands.ts'
import type { Viewport } from './use-viewport.ts'

export interface Display {
  readonly scope: Scope
  readonly asTable: boolean
}

interface Props {
  readonly viewport: Viewport
  readonly commands: Commands
  readonly hasMessages: boolean
  readonly hidesMessages: boolean
  readonly display: Display
  setDisplay(display: Display): void
}

export function Tools({ viewport, commands, hasMessages, hidesMessages, display, setDisplay }: Props) {
  const { spaceTime } = useMessages()
  const id = useId()
  const isNarrow = useMedia(NARROW)
  const { followsCursor, followCursor, allLanes, showAllLanes, pan } = viewport
  const { left, right, maxScroll } = viewport.layout()
  const { scope, asTable } = display
  const scopeSwitch = (own: Scope) => ({
    isOn: scope === own,
    press: () => setDisplay({ asTable, scope: scope === own ? 'member' : own }),
  })
  const allMessages = hasMessages && hidesMessages && (
    <Switch name={spaceTime.allMessages} icon="message" {...scopeSwitch('all')} />
  )
  return (
    <>
      {!isNarrow && allMessages}
      <RoundButton icon="eye" label={spaceTime.options} popoverTarget={id} />
      <div id={id} popover="auto" className="menu space-time-tools">
        <div>
          <RoundButton icon="back" label={spaceTime.earlier} onClick={() => pan((left - right) / 2, 0)} />
          <RoundButton icon="step" label={spaceTime.later} onClick={() => pan((right - left) / 2, 0)} />
          <RoundButton icon="plus" label={spaceTime.closer} onClick={commands.zoomIn} />
          <RoundButton icon="minus" label={spaceTime.wider} onClick={commands.zoomOut} />
        </div>
        {isNarrow && allMessages}
        <Switch name={spaceTime.withCursor} icon="target" isOn={followsCursor} press={followCursor} />
        {(allLanes || maxScroll > 0) && (
          <Switch
            name={spaceTime.allLanes}
            icon="rows"
            isOn={allLanes}
            press={() => showAllLanes(!allLanes)}
          />
        )}
        {hasMessages && (
          <>
            <Switch name={spaceTime.cone} icon="branch" {...scopeSwitch('cone')} />
            <Switch
              name={spaceTime.asTable}
              icon="grid"
              isOn={asTable}
              press={() => setDisplay({ scope, asTable: !asTable })}
            />
          </>
        )}
      </div>
    </>
  )
}

interface SwitchProps {
  readonly name: string
  readonly icon: 'target' | 'rows' | 'grid' | 'message' | 'branch'
  readonly isOn: boolean
  press(): void
}

function Switch({ name, icon, isOn, press }: SwitchProps) {
  return (
    <button type="button" className="quiet space-time-switch" aria-pressed={isOn} onClick={press}>
      <Icon name={icon} /> {name}
    </button>
  )
}
