/** The lanes below the timeline, which show the scheduled actions as editable bars. */
import { groups } from 'd3'
import { type KeyboardEvent, memo, useId, useMemo, useRef, useState } from 'react'
import type { Messages } from '../../locales/index.ts'
import { actionLabel } from '../../locales/label.ts'
import { runTimeBase } from '../../model/simulated/actual-state.ts'
import type { TrackProps } from '../../model/track.ts'
import { useSchedule } from '../../model/use-run.ts'
import type { RunHandle, RunProps } from '../../session/session.ts'
import { type ActiveFault, activeFaultsOf } from '../../sim/core/actions/active-fault.ts'
import type { TimeBase } from '../../sim/core/time/clock.ts'
import { labelWidth } from '../../ui/draw/text-width.ts'
import { useMedia } from '../../ui/hooks/use-media.ts'
import { Icon } from '../../ui/icon.tsx'
import { MAX_HEIGHT_XL, MAX_WIDTH_MD } from '../../ui/layouts.ts'
import { useMessages } from '../../ui/messages.ts'
import { useOpenMenu } from '../use-open-menu.ts'
import { LaneBar } from './lane-bar.tsx'
import { createLaneEdits, createLaneKeys, type LaneKeys } from './lane-edits.ts'
import { type LaneItem, layoutLanes, type PlacedBar, type PlacedGroup } from './lane-layout.ts'
import { isResizable } from './scheduled-action.ts'
import { type Reschedule, useReschedule } from './use-reschedule.ts'
import './lanes.css'

/** Shows the scheduled actions, in a few rows unless expanded. Renders nothing if there are none. */
export const Lanes = memo(function Lanes({ run, track, width }: RunProps & TrackProps) {
  const t = useMessages()
  const hint = useId()
  const list = useRef<HTMLDivElement>(null)
  const { activeFaults, scenario } = useSchedule(run)
  const [keys] = useState(createLaneKeys)
  const edits = useMemo(() => createLaneEdits(run, keys), [run, keys])
  const openMenu = useOpenMenu()
  const [all, setAll] = useState(false)
  const [current, setCurrent] = useState<number | null>(null)
  const { ticksPerRound } = scenario.params
  const lastTick = track.span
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
  return (
    // biome-ignore lint/a11y/useSemanticElements: these buttons are not a form.
    <div
      className={all ? 'lanes expanded' : 'lanes'}
      data-walked
      role="group"
      aria-label={t.acting.lanes.label}
      ref={list}
      onKeyDown={(event) => handleArrowKey(event, list.current)}
    >
      <div className="lane-rows" style={{ height: `calc(${lanes.rows} * var(--lane))` }}>
        {lanes.bars.map(({ bar, activeFault }) => (
          <LaneBar
            key={bar.key}
            activeFault={activeFault}
            bar={bar}
            isMoving={reschedule.draft?.key === bar.key}
            isCurrent={bar.key === tabbed}
            timeBase={scenario.params}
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
            activeFaults={members}
            timeBase={runTimeBase(run)}
            open={() => setAll(true)}
          />
        ))}
      </div>
      {all && (
        <button type="button" className="quiet fewer-lanes" onClick={() => setAll(false)}>
          {t.acting.lanes.fewer} <Icon name="up" />
        </button>
      )}
      <span className="unseen" id={hint}>
        {t.acting.lanes.keys}
      </span>
    </div>
  )
})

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

interface GroupProps {
  readonly group: PlacedGroup
  readonly activeFaults: readonly ActiveFault[]
  readonly timeBase: TimeBase
  open(): void
}

/** A button that stands for several overlapping actions. */
function LaneGroupButton({ group, activeFaults, timeBase, open }: GroupProps) {
  const t = useMessages()
  const { acting, time } = t
  const { ticksPerRound, roundMs } = timeBase
  const from = Math.min(...activeFaults.map((activeFault) => activeFault.from)) / ticksPerRound
  const until = Math.max(...activeFaults.map((activeFault) => activeFault.from)) / ticksPerRound
  const labels = groupLabels(activeFaults, timeBase, t)
  const room = Math.max(group.width, group.labelWidth)
  const label = labels.find((each) => labelWidth(each) < room) ?? labels.at(-1) ?? ''
  // A label that fits nowhere is cut short, wherever more of it can be read.
  const isInside = labelWidth(label) < group.width || group.width >= group.labelWidth
  const all = acting.lanes.many(activeFaults.length, time.range(from, until, roundMs))
  // The name must contain the visible label, for those who speak it.
  const name = `${label} · ${all}`
  return (
    <button
      type="button"
      className="lane-group"
      style={{
        transform: `translateX(${group.x}px)`,
        width: `${group.width}px`,
        top: `calc(${group.row} * var(--lane))`,
      }}
      aria-label={name}
      title={name}
      onClick={open}
    >
      {isInside && group.width > THUMB_PX ? <span className="label">{label}</span> : <Icon name="list" />}
      {!isInside && (
        <span className="label after" style={{ maxWidth: group.labelWidth }}>
          {label}
        </span>
      )}
    </button>
  )
}

const MAX_LISTED = 3

/** Returns the wordings from the longest to the shortest: each action with its target, then each kind of fault. */
export function groupLabels(activeFaults: readonly ActiveFault[], timeBase: TimeBase, t: Messages): string[] {
  const actions = activeFaults.map(({ action }) => action)
  const kinds = groups(actions, ({ kind }) => kind)
  const names = kinds.map(([kind, alike]) => {
    const name = t.faultMessages[kind]?.name ?? kind
    if (alike.length === 1) return name
    const isOnePerNode = new Set(alike.flatMap(({ node }) => node ?? [])).size === alike.length
    return kinds.length === 1 && isOnePerNode
      ? t.acting.lanes.alike(name, alike.length)
      : t.acting.lanes.repeated(name, alike.length)
  })
  if (actions.length > MAX_LISTED) return [names.join(' · ')]
  const targets = actions.map((action) => actionLabel(t.faultMessages, action, timeBase))
  return [targets.join(' · '), names.join(' · ')]
}

interface LaneOptions {
  readonly width: number
  readonly pxPerTick: number
  /** Whether to use as many rows as needed. */
  readonly all: boolean
}

interface DrawnLanes {
  readonly rows: number
  /** In time order. A bar being dragged keeps its index, and therefore the focus. */
  readonly bars: readonly { readonly bar: PlacedBar; readonly activeFault: ActiveFault }[]
  readonly groups: readonly { readonly group: PlacedGroup; readonly members: readonly ActiveFault[] }[]
}

const BAR_PX = 22
const THUMB_PX = 40
const ALL_ROWS = 1000
const ICON_PX = 24

/** Lays out the scheduled actions. */
function useLanes(
  run: RunHandle,
  keys: LaneKeys,
  { width, pxPerTick, all }: LaneOptions,
  nextOf: Reschedule['nextOf'],
): DrawnLanes {
  const t = useMessages()
  const { activeFaults, faults, scenario } = useSchedule(run)
  const isNarrow = useMedia(MAX_WIDTH_MD)
  const restingRows = useMedia(MAX_HEIGHT_XL) || isNarrow ? 1 : 2
  const rows = all ? ALL_ROWS : restingRows
  const minWidth = isNarrow ? THUMB_PX : BAR_PX

  const byKey = useMemo(
    () => new Map(activeFaults.map((activeFault) => [keys.of(activeFault.action), activeFault])),
    [activeFaults, keys],
  )
  const lanes = useMemo(() => {
    const items = [...byKey].map(([key, activeFault]): LaneItem => {
      const label = ICON_PX + labelWidth(actionLabel(t.faultMessages, activeFault.action, scenario.params))
      return { key, ...extentOf(activeFault, pxPerTick, width), label }
    })
    return layoutLanes(items, { width, rows, minWidth })
  }, [byKey, t, pxPerTick, width, minWidth, rows, scenario.params])

  /** The bar being dragged is drawn at its new position; the others stay in place. */
  const draw = (bar: PlacedBar): DrawnLanes['bars'][number] => {
    const scheduled = byKey.get(bar.key) as ActiveFault
    const next = nextOf(bar.key)
    if (next === undefined) return { bar, activeFault: scheduled }
    const actions = scenario.actions.map((action) => (action === scheduled.action ? next : action))
    const activeFault = activeFaultsOf(actions, faults).find(({ action }) => action === next) ?? scheduled
    const extent = extentOf(activeFault, pxPerTick, width)
    const x = isResizable(activeFault) ? extent.x : extent.x - minWidth / 2
    const length = Math.max(extent.width, minWidth)
    return { bar: { ...bar, x, width: length, labelWidth: Math.max(bar.labelWidth, length) }, activeFault }
  }
  return {
    rows: lanes.rows,
    bars: [...lanes.bars].sort((a, b) => a.x - b.x).map(draw),
    groups: lanes.groups.map((group) => ({
      group,
      members: group.keys.flatMap((key) => byKey.get(key) ?? []),
    })),
  }
}

function extentOf(
  { from, until }: ActiveFault,
  pxPerTick: number,
  width: number,
): { readonly x: number; readonly width: number } {
  const x = Math.min(from * pxPerTick, width)
  return { x, width: Math.max(0, Math.min(until * pxPerTick, width) - x) }
}
