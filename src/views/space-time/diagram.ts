/** Gathers all that a picture of the space–time diagram depends on. */
import { type Cluster, markedMember } from '../../model/cluster.ts'
import type {
  Arrow,
  Cone,
  FaultSpan,
  History,
  HistoryWindow,
  Silence,
  Spotlight,
  Story,
  TimeAxis,
} from '../../model/history.ts'
import { type DiagramLayout, isLow, type LaneLayout, type LaneOptions, laneLayout } from './layout.ts'

export interface Diagram {
  readonly layout: DiagramLayout
  readonly window: HistoryWindow
  axis(): TimeAxis
  readonly story: Story | undefined
  readonly spotlight: Spotlight | undefined
  /** If set, it is drawn in place of the lanes. */
  readonly silence: Silence | null
  /** Those in view. */
  readonly faults: readonly FaultSpan[]
  readonly cone: Cone | null
  /** The cursor's position, which may lie between two acts of a tick. */
  readonly position: number
  readonly horizonTick: number | null
  /** The node whose lane stands out. */
  readonly marked: number | null
}

function markedLane({ story }: History, cluster: Cluster): number | null {
  return story?.member() ?? markedMember(cluster)
}

/** The thinnest lane with room for a line and its labels. */
const MIN_LANE_PX = 19
/** A step can involve every node. */
const MAX_STEP_LANES = 4
const MAX_FAULT_ROWS = 3

type Room = Pick<LaneOptions, 'size' | 'textScale' | 'scroll'> & {
  readonly allLanes: boolean
  /** The faults to leave room for, if another run on the same scale has more. */
  readonly faults?: number
}

export function readLanes(history: History, cluster: Cluster, room: Room): LaneLayout {
  const { order, name, motion } = cluster
  const { step, witnesses = [] } = history.story?.spotlight() ?? {}
  const explaining = motion === 'playing' ? [] : witnesses
  const { story } = history
  const form = story?.form() ?? 'lanes'
  const briefKey = isLow(room) || form !== 'lanes' ? story?.briefKey() : null
  const wholeKey = (hidesLanes: boolean): Pick<LaneLayout, 'key' | 'keyWithout'> => ({
    key: history.key(hidesLanes),
    keyWithout: (marks) => history.key(hidesLanes, marks),
  })
  const lanes = laneLayout({
    ...room,
    order: story?.lanes() ?? order,
    form: form === 'lanes' && story && story.observer() !== null ? 'pair' : form,
    faultRows: Math.min(MAX_FAULT_ROWS, room.faults ?? story?.faults().length ?? 0),
    name,
    ...(briefKey ? { key: briefKey } : wholeKey(false)),
    hasBrackets: history.story?.hasVerdicts() ?? false,
    minLaneHeight: room.allLanes ? 0 : MIN_LANE_PX,
    pinned: [markedLane(history, cluster) ?? [], step?.nodes.slice(-MAX_STEP_LANES) ?? [], explaining].flat(),
  })
  return lanes.maxScroll > 0 && !briefKey
    ? laneLayout({ ...lanes, scroll: room.scroll, ...wholeKey(true) })
    : lanes
}

/** `axis` is the least that a silence's axis spans, so that two runs can share it. */
export function readDiagram(
  history: History,
  cluster: Cluster,
  layout: DiagramLayout,
  axis = { minMs: 0, maxMs: 0 },
): Diagram {
  const { story } = history
  const spotlight = story?.spotlight()
  const silence = story?.silence(layout) ?? null
  const endTick = layout.fromTick + layout.spanTicks
  return {
    layout,
    silence: silence && {
      ...silence,
      minMs: Math.min(silence.minMs, axis.minMs),
      maxMs: Math.max(silence.maxMs, axis.maxMs),
    },
    faults:
      story?.faults().filter(({ fromTick, toTick }) => toTick > layout.fromTick && fromTick < endTick) ?? [],
    window: history.window(layout),
    axis: () => history.axis(layout, layout.right - layout.left, layout.textScale),
    story,
    spotlight,
    cone: story?.cone(layout) ?? null,
    position: spotlight?.step?.position ?? history.cursor(),
    horizonTick: history.horizon(),
    marked: markedLane(history, cluster),
  }
}

/** Whether an arrow belongs to a probe that runs alongside the one under a bracket. Drawn alike, the two would be a tangle. */
export function isOtherProbe({ spotlight }: Diagram, { probe, role }: Arrow): boolean {
  if (!probe || role === 'news') return false
  const explained = spotlight?.brackets.at(-1)
  if (!explained || explained.node === probe.prober) return false
  return probe.startTick >= explained.fromTick && probe.startTick <= explained.toTick
}
