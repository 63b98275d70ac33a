/** What the graph's layers draw from. */
import type { OpeningMessages } from '../../locales/index.ts'
import { kindName } from '../../locales/label.ts'
import type { Run } from '../../session/session.ts'
import { type Point, type Size, scaled } from '../../ui/draw/geometry.ts'
import type { Cluster, ShownMessage } from '../cluster/cluster.ts'
import type { ComparedRun } from '../compared-run.ts'
import type { MenuTarget } from '../context-menu.ts'
import { type Muted, mutedOf } from '../legend/visibility.ts'
import { type Arrow, arrowsOf } from './arrows.ts'
import type { Staging } from './stage.ts'

/** What the page adds to the cluster. */
export interface SceneContext {
  readonly t: OpeningMessages
  /** The other run, in a comparison. */
  readonly compared: ComparedRun | null
  /** What the pointer is over. */
  readonly pointed: MenuTarget | null
  /** The nodes on side A while a partition is being drawn. */
  readonly sideA: ReadonlySet<number> | null
}

export interface SceneInput extends Staging, SceneContext {
  readonly cluster: Cluster
  readonly muted: Muted
  /** The node as which the cluster is viewed. */
  readonly observer: number | null
  /** The member of the selected observer–member pair. */
  readonly asked: number | null
  readonly messages: readonly ShownMessage[]
  /** By kind of message. */
  readonly kinds: readonly { readonly name: string; readonly arrow: Arrow }[]
}

/** More messages than this cannot be told apart. */
const MAX_MESSAGES = 160
/** In a larger cluster, and on the dial, only the messages that concern the focus member are drawn. */
const MAX_NODES_WITH_ALL_MESSAGES = 64

export function sceneInputOf(
  run: Run,
  cluster: Cluster,
  staging: Staging,
  context: SceneContext,
): SceneInput {
  const { protocol, schedule } = run
  const { observer, pair, muted: hidden } = run.viewState.get()
  const muted = mutedOf(cluster.takesFaults ? hidden : [], protocol.messageKinds)
  const arrows = arrowsOf(protocol, schedule.scenario.params)
  const hasMembers = cluster.lists !== null && !cluster.lists.table
  const own = cluster.selected ?? cluster.focus
  const showsAll = cluster.size <= MAX_NODES_WITH_ALL_MESSAGES && staging.layoutName !== 'age'
  const matters = ({ from, to, isNews }: ShownMessage): boolean => isNews || from === own || to === own
  let messages = cluster.merge ? [] : cluster.messages().filter(({ kind }) => !muted.kinds.has(kind ?? -1))
  if (!showsAll || messages.length > MAX_MESSAGES) messages = messages.filter(matters)
  return {
    ...staging,
    ...context,
    cluster,
    muted,
    observer: hasMembers ? observer : null,
    asked: hasMembers ? (pair?.subject ?? null) : null,
    messages: messages.slice(0, MAX_MESSAGES),
    kinds: protocol.messageKinds.map((kind, index) => ({
      name: kindName(context.t.messageKinds, kind),
      arrow: arrows[index] as Arrow,
    })),
  }
}

export function placeOf({ places }: Pick<SceneInput, 'places'>, node: number): Point {
  return places[node] as Point
}

/** The member in the centre of the dial is never a mere dot. */
const CENTRE_RADIUS = 17

export function radiusOf({ radius, layoutName, cluster, viewport }: SceneInput, node: number): number {
  const isCentre = layoutName === 'age' && node === cluster.gauge.centre
  if (!isCentre) return radius
  const { width, height } = viewport.room
  return Math.max(radius, Math.min(CENTRE_RADIUS * viewport.textScale, 0.035 * Math.min(width, height)))
}

/** The room that the layout has made for a node's list, in pixels. */
export function listSizeOf({ formats, level, scale }: SceneInput, node: number): Size | null {
  const sizes = formats.lists.find((each) => each.level === level)
  return sizes ? scaled(sizes.sizeOf(node), scale) : null
}
