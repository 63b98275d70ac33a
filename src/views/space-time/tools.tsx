/** The diagram's controls. One pair and All messages are in sight if there is room, and the rest is in a menu. */
import { useContext, useId } from 'react'
import type { Cluster } from '../../model/cluster.ts'
import type { Scope, Story } from '../../model/history.ts'
import type { SessionProps } from '../../session/session.ts'
import { RoundButton } from '../../ui/controls/round-button.tsx'
import { Select } from '../../ui/controls/select.tsx'
import { useMedia } from '../../ui/hooks/use-media.ts'
import { Icon } from '../../ui/icon.tsx'
import { MAX_WIDTH_MD } from '../../ui/layouts.ts'
import { useMessages } from '../../ui/messages.ts'
import { Menu } from '../../ui/overlays/menu.tsx'
import { LinkedViewContext } from '../compare/linked-views.ts'
import type { Commands } from './use-commands.ts'
import type { Viewport } from './use-viewport.ts'

export interface Display {
  readonly scope: Scope
  readonly asTable: boolean
}

interface Props extends SessionProps {
  readonly viewport: Viewport
  readonly commands: Commands
  readonly cluster: Cluster
  readonly story: Story | undefined
  readonly hidesMessages: boolean
  readonly display: Display
  setDisplay(display: Display): void
}

export function Tools({
  viewport,
  commands,
  run,
  cluster,
  story,
  hidesMessages,
  display,
  setDisplay,
}: Props) {
  const { spaceTime } = useMessages()
  const id = useId()
  const isNarrow = useMedia(MAX_WIDTH_MD)
  // The caption of a compared run has half the width.
  const isCompared = useContext(LinkedViewContext) !== null
  const hasRoomForOne = !isNarrow && !(isCompared && run.viewState.get().story)
  const hasRoomForTwo = !isNarrow && !isCompared
  const { followsCursor, followCursor, allLanes, showAllLanes, pan } = viewport
  const { left, right, maxScroll } = viewport.layout()
  const { scope, asTable } = display
  const scopeSwitch = (own: Scope) => ({
    isOn: scope === own,
    press: () => setDisplay({ asTable, scope: scope === own ? 'member' : own }),
  })
  const hasMessages = story?.form() === 'lanes'
  const [member, observer] = [story?.member() ?? null, story?.observer() ?? null]
  const showPair = (observer: number | undefined, member: number): void => {
    run.viewState.dispatch({ type: 'follow', update: null })
    run.viewState.dispatch({ type: 'highlight', member })
    run.viewState.set({ story: { observer } })
  }
  const showAll = (): void => run.viewState.set({ story: null })
  // The node whose timer ran out last has the most to tell.
  const witness = [...(story?.spotlight().witnesses ?? []), ...cluster.order].find((node) => node !== member)
  const onePair = story?.hasVerdicts() && member !== null && (
    <Switch
      name={spaceTime.onePair}
      icon="rows"
      isOn={observer !== null}
      press={observer === null ? () => showPair(witness, member) : showAll}
    />
  )
  const allMessages = hasMessages && hidesMessages && (
    <Switch name={spaceTime.allMessages} icon="message" {...scopeSwitch('all')} />
  )
  return (
    <>
      {hasRoomForOne && allMessages}
      {hasRoomForTwo && onePair}
      <RoundButton icon="eye" label={spaceTime.options} popoverTarget={id} />
      <Menu id={id} placement="top-end" className="space-time-tools">
        <div>
          <RoundButton icon="back" label={spaceTime.earlier} onClick={() => pan((left - right) / 2, 0)} />
          <RoundButton icon="step" label={spaceTime.later} onClick={() => pan((right - left) / 2, 0)} />
          <RoundButton icon="plus" label={spaceTime.closer} onClick={commands.zoomIn} />
          <RoundButton icon="minus" label={spaceTime.wider} onClick={commands.zoomOut} />
        </div>
        {!hasRoomForOne && allMessages}
        {!hasRoomForTwo && onePair}
        {observer !== null && member !== null && (
          <>
            <NodeChoice
              label={spaceTime.observer}
              cluster={cluster}
              node={observer}
              choose={(node) => showPair(node, node === member ? observer : member)}
            />
            <NodeChoice
              label={spaceTime.member}
              cluster={cluster}
              node={member}
              choose={(node) => showPair(node === observer ? member : observer, node)}
            />
          </>
        )}
        {story && observer === null && run.viewState.get().story && (
          <button type="button" className="quiet space-time-switch" onClick={showAll}>
            {spaceTime.wholeStory}
          </button>
        )}
        <Switch name={spaceTime.withCursor} icon="target" isOn={followsCursor} press={followCursor} />
        {(allLanes || maxScroll > 0) && (
          <Switch
            name={spaceTime.allLanes}
            icon="rows"
            isOn={allLanes}
            press={() => showAllLanes(!allLanes)}
          />
        )}
        {hasMessages && <Switch name={spaceTime.cone} icon="branch" {...scopeSwitch('cone')} />}
        {story && (
          <Switch
            name={spaceTime.asTable}
            icon="grid"
            isOn={asTable}
            press={() => setDisplay({ scope, asTable: !asTable })}
          />
        )}
      </Menu>
    </>
  )
}

interface NodeChoiceProps {
  readonly label: string
  readonly cluster: Cluster
  readonly node: number
  choose(node: number): void
}

function NodeChoice({ label, cluster, node, choose }: NodeChoiceProps) {
  return (
    <label className="space-time-choice">
      {label}
      <Select options={cluster.order} value={node} labelOf={cluster.name} change={choose} />
    </label>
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
