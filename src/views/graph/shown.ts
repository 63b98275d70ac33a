/** Records which elements a run's graph has on screen, so that the legend explains only those. */
import type { Run } from '../../session/session.ts'
import type { DetailLevel } from './detail.ts'
import { crossOpacity } from './message-scene.ts'
import type { GraphSceneInput } from './scene-input.ts'

export interface GraphContents {
  readonly level: DetailLevel
  readonly focus: number
  readonly hasMerge: boolean
  readonly hasCards: boolean
  readonly hasStreams: boolean
  readonly hasLosses: boolean
  /** The kinds of message, by index. */
  readonly kinds: ReadonlySet<number>
}

export interface GraphShown {
  /** Null before the first picture. */
  get(): GraphContents | null
  report(input: GraphSceneInput): void
}

const known = new WeakMap<Run, GraphShown>()

export function graphShown(run: Run): GraphShown {
  const found = known.get(run)
  if (found) return found
  let last: GraphSceneInput | null = null
  const shown: GraphShown = {
    report(input) {
      last = input
    },
    get: () => last && shownIn(last, run),
  }
  known.set(run, shown)
  return shown
}

function shownIn(input: GraphSceneInput, run: Run): GraphContents {
  const { level, focus, messages, flights, shownTick, ticksPerRound, merge } = input
  const { playing, cursorTick } = run.player.store.get()
  // While the picture moves, the legend would flicker if it followed single messages.
  const isMoving = playing || cursorTick !== shownTick
  const drawn = isMoving ? flights : [...messages.cards.map(({ flight }) => flight), ...messages.envelopes]
  return {
    level,
    focus,
    hasMerge: merge !== null,
    hasCards:
      merge !== null || (isMoving ? level !== 'ring' && flights.length > 0 : messages.cards.length > 0),
    hasStreams: drawn.some(({ isStream }) => isStream),
    hasLosses: flights.some((flight) =>
      isMoving ? flight.loss : crossOpacity(flight, shownTick, ticksPerRound) > 0,
    ),
    kinds: new Set(drawn.map(({ kind }) => kind)),
  }
}
