/** All that the graph's picture shows. */
import type { MessageKind } from '../../core/protocol.ts'
import type { Frame } from '../../trace/frame.ts'
import type { Flight } from '../../trace/questions/flight.ts'
import type { MessageOutcome } from '../../trace/questions/outcome.ts'
import type { Following } from '../follow/followed.ts'
import type { Muted } from '../legend/muted.ts'
import type { Signs } from '../node-state.ts'
import type { Target } from '../pointing.ts'
import type { CallLink } from './calls.ts'
import type { WayInput } from './flight-way.ts'

export interface SceneInput extends WayInput {
  readonly frame: Frame
  /** Messages sent in the last rounds, in the order of sending. */
  readonly flights: readonly Flight[]
  /** The protocol's kinds of messages. */
  readonly kinds: readonly MessageKind[]
  /** Whether so many of them can occur that a letter has to tell them apart. */
  readonly lettered: boolean
  readonly ticksPerRound: number
  /** The picture's width, which no caption may leave. */
  readonly width: number
  /** How much larger than usual the page's text is. */
  readonly textScale: number
  readonly names: readonly string[]
  readonly captions: readonly (string | null)[]
  readonly signs: readonly Signs[]
  /** Who called lately. */
  readonly calls: readonly CallLink[]
  /** The links that were cut one by one. */
  readonly cutLinks: readonly { readonly low: number; readonly high: number }[]
  /** The nodes of side A, while the cluster is being divided. */
  readonly sideA: ReadonlySet<number> | null
  /** What the pointer is over. */
  readonly pointed: Target | null
  readonly selected: number | null
  /** Of whom it is asked what the chosen node believes. */
  readonly asked: number | null
  /** With whose eyes the cluster is looked at. */
  readonly observer: number | null
  readonly muted: Muted
  readonly following: Following | null
  /** How much of the time has passed after which the first will notice that a node is silent; null when none does. */
  waitFor(node: number): number | null
  /** Whether a message is to be seen first of all; left out, none is. */
  readonly isLit?: ((flight: Flight) => boolean) | undefined
  /** Whether a message brings its receiver anything new. */
  outcomeOf(flight: Flight): MessageOutcome
}
