/** Tracks which marks a run's graph currently shows, so that the legend lists only those. */

import { perMoment } from '../../model/cluster.ts'
import { MUTED_DOWN, mutedMessage } from '../../model/muted.ts'
import type { Session } from '../../session/session.ts'
import { createStore, type Store } from '../../session/store.ts'
import { beliefName } from '../../sim/core/belief.ts'
import { cutLinks } from './layers/faults.ts'
import { wronglyJudged } from './layers/nodes.ts'
import { ringsShown } from './layers/ring.ts'
import { hasRoundMark, spreadLines } from './layers/spread.ts'
import type { SceneInput } from './scene-input.ts'
import { drawnLinks } from './styles.ts'

type Marks = Store<{
  /** The names of the legend items that appear in the graph. Null until the graph has been drawn. */
  readonly names: ReadonlySet<string> | null
  /** Whether every member list is shown in full, so that the side panel need not repeat one. */
  readonly hasWholeLists: boolean
  /** Whether each node shows at least its entry for the focus member. */
  readonly hasRows: boolean
  /** Set while the matrix shows numbers instead of a heat map. */
  readonly hasMatrixNumbers?: boolean
}>

const stores = new WeakMap<Session, Marks>()

export function marksOf(run: Session): Marks {
  const store: Marks =
    stores.get(run) ??
    createStore<ReturnType<Marks['get']>>({ names: null, hasWholeLists: false, hasRows: false })
  stores.set(run, store)
  return store
}

/**
 * Records the marks in a scene. While the cursor moves, marks are added but not removed, so the legend does
 * not flicker.
 */
export function publishMarks(run: Session, input: SceneInput): void {
  const old = marksOf(run).get().names
  const names = new Set([...(input.cluster.motion === 'still' ? [] : (old ?? [])), ...marksIn(input)])
  if (names.size !== old?.size || [...names].some((name) => !old.has(name))) marksOf(run).set({ names })
  const hasWholeLists = showsWholeLists(input)
  if (hasWholeLists !== marksOf(run).get().hasWholeLists) marksOf(run).set({ hasWholeLists })
  const hasRows = input.level !== 'dot' && !input.formats.omits
  if (hasRows !== marksOf(run).get().hasRows) marksOf(run).set({ hasRows })
}

function showsWholeLists({ cluster: { lists }, sizes, formats, observer, viewport }: SceneInput): boolean {
  const table = sizes?.table
  // Some tables may be missing: off screen after zooming in, or omitted for lack of room.
  if (!lists || lists.table || !table || observer !== null || formats.omits || viewport.zoom.k > 1)
    return false
  const hasAllColumns = !table.isCompact || lists.headings.detail === null
  return (
    hasAllColumns && table.lines >= Math.min(lists.members.length, lists.capacity ?? Number.POSITIVE_INFINITY)
  )
}

const STATE_MARKS: Readonly<Record<string, string>> = {
  killed: MUTED_DOWN,
  paused: 'state frozen',
  left: 'state left',
  absent: 'state absent',
}

const statesOf = perMoment(({ order, state }) => new Set(order.map(state)))

function marksIn(input: SceneInput): string[] {
  const { cluster, level, messages, calls, kinds } = input
  const { order, network, spread, step, merge, lists } = cluster
  const linkStates = new Set(drawnLinks(input).flatMap(({ states }) => states ?? []))
  const states = statesOf(cluster)
  const hasLists = level === 'table' || (level === 'strip' && !spread)
  const { latest, earlier, wasted } = spreadLines(input)
  const rings = [...ringsShown(input).values()]
  const isShown = {
    wrong: wronglyJudged(input).length > 0,
    call: calls.length > 0 && !spread,
    'seed retry': calls.some(({ isSeedRetry }) => isSeedRetry),
    link: linkStates.has('alive'),
    'dead link': states.has('killed') || states.has('left'),
    weak: linkStates.has('overdue'),
    stretched: linkStates.has('suspect'),
    snapped: linkStates.has('broken'),
    ring: rings.length > 0,
    body: true,
    tag: hasTags(input),
    'told now': latest.length > 0,
    told: earlier.length > 0,
    reply: [...latest, ...earlier].some(([, to]) => spread?.isByReply(to)),
    wasted: wasted.length > 0,
    rounds: spread !== null && order.some((node) => hasRoundMark(input, node)),
    bar: hasLists || hasTags(input) || (input.sizes?.row !== undefined && !spread),
    timer:
      level !== 'dot' && !hasTags(input) && order.some((node) => cluster.left(node, cluster.focus) !== null),
    symbol: hasLists,
    changed: hasLists && (step ? !step.isDelivery : calls.length > 0 && !spread),
    struck: merge?.isLost === false && Boolean(merge.rows?.some((row) => !row.isNew && !row.isAgreed)),
    new: level === 'table' && messages.length > 0 && !input.isRoundOver && lists !== null,
    news: messages.some(({ isNews }) => isNews),
    message: messages.length > 0,
    stream: messages.some(({ isStream }) => isStream),
    'state lost':
      messages.some(({ loss }) => loss !== null) ||
      [...calls, ...(step?.calls ?? []), ...(step?.earlier ?? [])].some(({ isLost }) => isLost),
    'state cut': cutLinks(input).length > 0,
    wall: network.sides !== null,
  }
  return [
    ...Object.keys(isShown).filter((name) => isShown[name as keyof typeof isShown]),
    ...rings.flat().map(({ belief }) => beliefName(belief)),
    ...[...states].flatMap((each) => STATE_MARKS[each] ?? []),
    ...(cluster.hasAllPairs ? order : [cluster.focus])
      .flatMap(cluster.badges)
      .map(({ icon }) => `state ${icon}`),
    ...messages.flatMap(({ kind }) => (kind === null ? [] : mutedMessage(kinds[kind]?.key ?? ''))),
  ]
}

/** Whether each node has its entry for the focus member below it. */
export function hasTags({ sizes, cluster, observer }: SceneInput): boolean {
  return sizes?.isTag === true && cluster.detectsFailures && !cluster.spread && observer === null
}
