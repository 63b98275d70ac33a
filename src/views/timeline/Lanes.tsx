import './lanes.css'
import { type KeyboardEvent, useId, useMemo, useRef, useState } from 'react'
import type { Run } from '../../run/run.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/words.ts'
import { runTimeBase } from '../moment.ts'
import { useOpenMenu } from '../pointing.ts'
import { usePlan } from '../use-run.ts'
import { LaneGroupButton } from './group-button.tsx'
import { LaneBar } from './LaneBar.tsx'
import { createLaneEdits } from './lane-edits.ts'
import { createLaneKeys } from './lane-keys.ts'
import { useLanes } from './use-lanes.ts'
import { useReschedule } from './use-reschedule.ts'

interface Props {
  readonly run: Run
  readonly spanRounds: number
  readonly width: number
}

/** Shows the scheduled actions, in a few rows unless expanded. Renders nothing if there are none. */
export function Lanes({ run, spanRounds, width }: Props) {
  const words = useMessages()
  const hint = useId()
  const list = useRef<HTMLDivElement>(null)
  const { activeFaults, scenario } = usePlan(run)
  const [keys] = useState(createLaneKeys)
  const edits = useMemo(() => createLaneEdits(run, keys), [run, keys])
  const openMenu = useOpenMenu()
  const [all, setAll] = useState(false)
  const [current, setCurrent] = useState<number | null>(null)
  const { ticksPerRound } = run.trace
  const lastTick = spanRounds * ticksPerRound
  const pxPerTick = width / lastTick
  const reschedule = useReschedule(edits, { pxPerTick, ticksPerRound, lastTick })
  const lanes = useLanes(run, keys, { width, pxPerTick, all }, reschedule.nextOf)

  if (width === 0 || activeFaults.length === 0) return null
  const open = async (key: number, { x, y }: { readonly x: number; readonly y: number }): Promise<void> => {
    reschedule.commit()
    const action = await edits.actionOf(key)
    if (action) openMenu({ target: { kind: 'action', action }, x, y })
  }
  const remove = (key: number): void => {
    reschedule.cancel()
    focusAdjacent(list.current, 1)
    void edits.edit(key, null)
  }
  const tabbed = lanes.bars.some(({ bar }) => bar.key === current) ? current : lanes.bars[0]?.bar.key
  const showAll = (isExpanded: boolean) => () => setAll(isExpanded)
  return (
    // biome-ignore lint/a11y/useSemanticElements: these buttons are not a form.
    <div
      className="lanes"
      data-walked
      role="group"
      aria-label={words.acting.lanes.label}
      ref={list}
      onKeyDown={(event) => handleArrowKey(event, list.current)}
    >
      <div className="lane-rows" style={{ height: `calc(${lanes.rows} * var(--lane))` }}>
        {lanes.bars.map(({ bar, span }) => (
          <LaneBar
            key={bar.key}
            span={span}
            bar={bar}
            isMoving={reschedule.draft?.key === bar.key}
            isCurrent={bar.key === tabbed}
            pace={scenario.params}
            hint={hint}
            reschedule={reschedule}
            open={(at) => void open(bar.key, at)}
            remove={() => remove(bar.key)}
            becomeCurrent={() => setCurrent(bar.key)}
          />
        ))}
        {lanes.groups.map(({ group, members }) => (
          <LaneGroupButton
            key={group.keys[0]}
            group={group}
            spans={members}
            pace={runTimeBase(run)}
            open={showAll(true)}
          />
        ))}
      </div>
      {all && (
        <button type="button" className="quiet fewer-lanes" onClick={showAll(false)}>
          {words.acting.lanes.fewer} <Icon name="up" />
        </button>
      )}
      <span className="unseen" id={hint}>
        {words.acting.lanes.keys}
      </span>
    </div>
  )
}

const DIRECTIONS: Readonly<Record<string, 1 | -1>> = { ArrowUp: -1, ArrowDown: 1 }

function handleArrowKey(event: KeyboardEvent, list: HTMLElement | null): void {
  const direction = DIRECTIONS[event.key]
  if (direction === undefined || event.altKey || event.ctrlKey || event.metaKey) return
  event.preventDefault()
  event.stopPropagation()
  focusAdjacent(list, direction)
}

/** Focuses the next or previous bar, in time order. */
function focusAdjacent(list: HTMLElement | null, direction: 1 | -1): void {
  const buttons = [...(list?.querySelectorAll<HTMLElement>('.lane-bar > button, .lane-group') ?? [])]
  const now = buttons.indexOf(document.activeElement as HTMLElement)
  buttons[now + direction]?.focus()
}
