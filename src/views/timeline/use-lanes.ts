import { useMemo } from 'react'
import { type ActiveFault, activeFaultsOf } from '../../core/span.ts'
import { labelWidth } from '../../draw/label-width.ts'
import { actionLabel } from '../../locales/label.ts'
import type { Run } from '../../run/run.ts'
import { useMessages } from '../../ui/words.ts'
import { usePlan } from '../use-run.ts'
import type { LaneKeys } from './lane-keys.ts'
import { type LaneItem, layoutLanes, type PlacedBar, type PlacedGroup } from './lane-layout.ts'
import { isResizable } from './reschedule.ts'
import type { Reschedule } from './use-reschedule.ts'

interface LaneOptions {
  readonly width: number
  readonly pxPerTick: number
  /** Whether to use as many rows as needed. */
  readonly all: boolean
}

interface DrawnLanes {
  readonly rows: number
  /** In time order. A bar being dragged keeps its index, and therefore the focus. */
  readonly bars: readonly { readonly bar: PlacedBar; readonly span: ActiveFault }[]
  readonly groups: readonly { readonly group: PlacedGroup; readonly members: readonly ActiveFault[] }[]
}

const WIDE_PX = 520
const BAR_PX = 22
const THUMB_PX = 40
const ALL_ROWS = 1000
const ICON_PX = 24

/** Lays out the scheduled actions. */
export function useLanes(
  run: Run,
  keys: LaneKeys,
  { width, pxPerTick, all }: LaneOptions,
  nextOf: Reschedule['nextOf'],
): DrawnLanes {
  const words = useMessages()
  const { activeFaults, faults, scenario } = usePlan(run)
  const minWidth = width >= WIDE_PX ? BAR_PX : THUMB_PX

  const byKey = useMemo(
    () => new Map(activeFaults.map((span) => [keys.of(span.action), span])),
    [activeFaults, keys],
  )
  const lanes = useMemo(() => {
    const items = [...byKey].map(([key, span]): LaneItem => {
      const label = ICON_PX + labelWidth(actionLabel(words.faultWords, span.action, scenario.params))
      return { key, ...extentOf(span, pxPerTick, width), label }
    })
    const rows = all ? ALL_ROWS : width >= WIDE_PX ? 2 : 1
    return layoutLanes(items, { width, rows, minWidth })
  }, [byKey, words, pxPerTick, width, minWidth, all, scenario.params])

  /** The bar being dragged is drawn at its new position; the others stay in place. */
  const shown = (key: number, span: ActiveFault): ActiveFault => {
    const next = nextOf(key)
    if (next === undefined) return span
    const after = scenario.actions.map((action) => (action === span.action ? next : action))
    return activeFaultsOf(after, faults).find(({ action }) => action === next) ?? span
  }
  const drawn = (bar: PlacedBar, span: ActiveFault): PlacedBar => {
    if (nextOf(bar.key) === undefined) return bar
    const { x, width: wide } = extentOf(span, pxPerTick, width)
    const long = Math.max(wide, minWidth)
    return {
      ...bar,
      x: isResizable(span) ? x : x - minWidth / 2,
      width: long,
      labelWidth: Math.max(bar.labelWidth, long),
    }
  }
  const inTime = [...lanes.bars].sort((a, b) => a.x - b.x)
  return {
    rows: lanes.rows,
    bars: inTime.flatMap((bar) => {
      const scheduled = byKey.get(bar.key)
      if (!scheduled) return []
      const span = shown(bar.key, scheduled)
      return { bar: drawn(bar, span), span }
    }),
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
