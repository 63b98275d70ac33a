/** Tracks which marks a run's graph currently shows, so that the legend lists only those. */

import { accuses, type Stance, stancesOf } from '../../model/cards/stance.ts'
import { type Call, perMoment, wrongVerdict } from '../../model/cluster.ts'
import { MUTED_DOWN, mutedMessage } from '../../model/muted.ts'
import type { Session } from '../../session/session.ts'
import { createStore } from '../../session/store.ts'
import { beliefName, isSuspectedOrFailed } from '../../sim/core/members/belief.ts'
import { perObject } from '../../sim/core/per-object.ts'
import { cutLinks } from './layers/faults.ts'
import { endsAtStoppedNode, isOnlyInThisRun } from './layers/messages.ts'
import { hasDots } from './layers/nodes.ts'
import { ringedNode } from './layers/outlines.ts'
import { ringsShown } from './layers/ring.ts'
import { hasRoundMark, spreadLines } from './layers/spread.ts'
import { timerShapes } from './layers/timers.ts'
import { isGivenUp } from './layout/links.ts'
import { type SceneInput, showsBeliefsOnBodies, showsEntries } from './scene-input.ts'
import { drawnLinks } from './styles.ts'
import { showsWholeMerge } from './tables/merge-block.ts'

interface Marks {
  /** The names of the legend items that appear in the graph. Null until the graph has been drawn. */
  readonly names: ReadonlySet<string> | null
  /** Whether every member list is shown in full, so that the side panel need not repeat one. */
  readonly hasWholeLists: boolean
  /** Whether the step's merge, if there is one, is shown with all its rows. */
  readonly hasWholeMerge: boolean
  /** Set while the matrix shows numbers instead of a heat map. */
  readonly hasMatrixNumbers?: boolean
}

export const marksOf = perObject((_: Session) =>
  createStore<Marks>({ names: null, hasWholeLists: false, hasWholeMerge: false }),
)

/**
 * Records the marks in a scene. While the cursor moves, marks are added but not removed, so the legend does
 * not flicker.
 */
export function publishMarks(run: Session, input: SceneInput): void {
  const old = marksOf(run).get().names
  const names = new Set([
    ...(input.cluster.motion === 'still' || input.cluster.viewpoint ? [] : (old ?? [])),
    ...marksIn(input),
  ])
  if (names.size !== old?.size || [...names].some((name) => !old.has(name))) marksOf(run).set({ names })
  marksOf(run).set({ hasWholeLists: showsWholeLists(input), hasWholeMerge: showsWholeMerge(input) })
}

function showsWholeLists({ cluster: { lists }, sizes, formats, viewport }: SceneInput): boolean {
  const table = sizes?.table
  // Some tables may be missing: off screen after zooming in, or omitted for lack of space.
  if (!lists || lists.table || !table || formats.omits || viewport.zoom.k > 1) return false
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

/** Returns the name of a belief's item in the legend. */
function markOf(belief: number, isWrong: boolean): string {
  return isWrong ? `wrongly ${beliefName(belief)}` : beliefName(belief)
}

/**
 * Returns the stances that suspect a member or consider it failed. It is cached, because beliefs change on
 * few frames.
 */
const accusersOf = perMoment(
  (cluster) => stancesOf(cluster).filter((stance) => stance !== null && accuses(stance)) as Stance[],
)

function showsBeliefs(input: SceneInput): boolean {
  return showsEntries(input) || showsBeliefsOnBodies(input) || input.speech !== undefined
}

/**
 * Returns the legend names of the belief labels that the nodes show, and whether any shown entry has a timer.
 */
function entriesIn(input: SceneInput): { readonly labels: ReadonlySet<string>; readonly hasTimer: boolean } {
  const { cluster, level } = input
  const entries = { labels: new Set<string>(), hasTimer: false }
  const isCovered = cluster.spread !== null && level !== 'table'
  if (!showsBeliefs(input) || !cluster.detectsFailures || isCovered) return entries
  if (level !== 'table') {
    // Only a body on the dial marks a belief as wrong. A card or a bubble shows the belief without that mark.
    const marksWrong = showsBeliefsOnBodies(input) && !input.speech
    for (const { belief, isWrong } of accusersOf(cluster))
      entries.labels.add(markOf(belief, isWrong && marksWrong))
    return entries
  }
  for (const node of cluster.order.filter(cluster.observes))
    for (const member of cluster.order) {
      const belief = cluster.belief(node, member)
      entries.hasTimer ||= cluster.left(node, member) !== null
      if (!isSuspectedOrFailed(belief)) continue
      const isWrong = wrongVerdict(cluster, node, member) !== null
      entries.labels.add(markOf(belief, isWrong))
    }
  return entries
}

/** Returns the names of the legend items that appear in the picture. */
function marksIn(input: SceneInput): string[] {
  const { cluster, level, messages, calls, kinds, speech, path } = input
  // Its other marks have their words beside them.
  if (cluster.viewpoint) return cluster.kindsInUse.map(({ name }) => mutedMessage(name))
  const hasUsefulCalls = input.isThinned && calls.some(({ isSeedRetry }) => !isSeedRetry)
  const { deliveries = [], probe = [], lost = [] } = input.news ?? {}
  const hops = [...deliveries, ...probe, ...lost, ...path]
  const { order, network, spread, step, merge, lists } = cluster
  const links = drawnLinks(input).flatMap(({ states }) => (states ? [states] : []))
  const linkStates = new Set(links.map((ends) => (ends.some(isGivenUp) ? 'broken' : ends[0])))
  const entries = entriesIn(input)
  const isCrossedOut = (message: Pick<Call, 'to' | 'progress'>): boolean => !endsAtStoppedNode(input, message)
  const states = statesOf(cluster)
  const hasLists = level === 'table' || (level === 'card' && !spread)
  const { latest, earlier, wasted } = spreadLines(input)
  const rings = [...ringsShown(input).values()].flat()
  const isShown = {
    probe: hops.some(({ content }) => content === 'probe'),
    numbers: path.length > 0 && input.hasSentences === true,
    explained: path.length > 0,
    charted: path.length === 0 && ringedNode(input) !== null,
    call: calls.length > 0 && !spread && !input.isThinned,
    'useful call': hasUsefulCalls && level === 'table',
    'focus call': hasUsefulCalls && level !== 'table',
    spare: messages.some(({ isRedundant, loss }) => isRedundant && loss === null),
    'seed retry': calls.some(({ isSeedRetry }) => isSeedRetry),
    link: linkStates.has('alive'),
    'dead link': states.has('killed') || states.has('left'),
    weak: linkStates.has('overdue'),
    snapped: linkStates.has('broken'),
    ring: rings.length > 0,
    bubbles: speech !== undefined,
    signs: speech?.form === 'signs',
    cards: (speech ?? input.sizes?.card) !== undefined && !showsBeliefsOnBodies(input),
    entry: showsBeliefs(input) && cluster.detectsFailures,
    'told now': latest.length > 0,
    told: earlier.length > 0,
    reply: [...latest, ...earlier].some(([, to]) => spread?.isByReply(to)),
    wasted: wasted.length > 0,
    rounds: spread !== null && order.some((node) => hasRoundMark(input, node)),
    bar: (level === 'table' && entries.hasTimer && lists?.drains === true) || timerShapes(input).length > 0,
    arc:
      showsBeliefsOnBodies(input) &&
      !speech &&
      !hasDots(input) &&
      cluster.isFocusInTrouble &&
      stancesOf(cluster).some((stance) => typeof stance?.left === 'number'),
    symbol: hasLists,
    changed:
      (level === 'table' || merge !== null) &&
      (step ? !step.isDelivery : calls.length > 0 && !spread && !cluster.isUntouched),
    struck: merge?.isLost === false && Boolean(merge.rows?.some((row) => !row.isNew && !row.isAgreed)),
    new: level === 'table' && messages.length > 0 && !input.isRoundOver && lists !== null,
    news: messages.some(({ isNews, isRedundant }) => isNews && !isRedundant),
    message: messages.length > 0,
    'only in this run': messages.some((message) => isOnlyInThisRun(input, message)),
    stream: messages.some(({ isStream }) => isStream),
    'state lost':
      messages.some((message) => message.loss !== null && isCrossedOut(message)) ||
      hops.some(({ isLost }) => isLost) ||
      [...calls, ...(step?.calls ?? []), ...(step?.earlier ?? [])].some(
        (call) => call.isLost && isCrossedOut(call),
      ),
    'state cut': cutLinks(input).length > 0,
    wall: network.sides !== null,
  }
  return [
    ...Object.keys(isShown).filter((name) => isShown[name as keyof typeof isShown]),
    ...entries.labels,
    ...hops.flatMap(({ content, isLost }) => (isLost ? [] : `told ${content}`)),
    ...rings.map(({ belief, isWrong }) => markOf(belief, isWrong)),
    ...[...states].flatMap((each) => STATE_MARKS[each] ?? []),
    ...(cluster.hasAllPairs ? order : [cluster.focus])
      .flatMap(cluster.badges)
      .flatMap(({ icon }) => (icon ? `state ${icon}` : [])),
    ...messages.flatMap(({ kind, isRedundant }) =>
      kind === null || isRedundant ? [] : mutedMessage(kinds[kind]?.key ?? ''),
    ),
  ]
}
