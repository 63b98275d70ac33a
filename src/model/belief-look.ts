/** How a belief looks. Every view, the panel, the legend and the exports read this one table. */
import { isFailed, SUSPECT } from '../sim/core/members/belief.ts'
import type { Ink } from '../ui/draw/shape.ts'

/** A verdict is the belief that a member is stale, dead or removed. */
export type Tone = 'alive' | 'suspicion' | 'wrong suspicion' | 'verdict' | 'wrong verdict'

export interface BeliefLook {
  readonly tone: Tone
  /** The colour of a label's background, and of a mark without text: a bar, a lane, a cell or a ring. */
  readonly fill: Ink
  /** A solid label is filled completely. Any other is a pale track, whose filled part drains with its timer. */
  readonly isSolid: boolean
  readonly outline: Ink | null
  /** The colour of the text on a label. */
  readonly text: Ink
  readonly isBold: boolean
}

export const BELIEF_LOOKS: { readonly [Name in Tone]: BeliefLook & { readonly tone: Name } } = {
  alive: { tone: 'alive', fill: 'bar', isSolid: false, outline: null, text: 'ink', isBold: false },
  suspicion: { tone: 'suspicion', fill: 'suspect', isSolid: false, outline: null, text: 'ink', isBold: true },
  'wrong suspicion': {
    tone: 'wrong suspicion',
    fill: 'suspect',
    isSolid: false,
    outline: 'alarm',
    text: 'ink',
    isBold: true,
  },
  verdict: { tone: 'verdict', fill: 'dead', isSolid: true, outline: null, text: 'paper', isBold: true },
  'wrong verdict': {
    tone: 'wrong verdict',
    fill: 'alarmText',
    isSolid: true,
    outline: null,
    text: 'paper',
    isBold: true,
  },
}

/** The opacities of a label that drains. Text stays legible on both, in every theme. */
export const DRAIN_OPACITY = { track: 0.18, filled: 0.55 }

/** Returns the look of a belief, given as an index into BELIEFS. An unknown member is as quiet as one that is alive. */
export function lookOf(belief: number, isWrong = false): BeliefLook {
  if (isFailed(belief)) return BELIEF_LOOKS[isWrong ? 'wrong verdict' : 'verdict']
  if (belief === SUSPECT) return BELIEF_LOOKS[isWrong ? 'wrong suspicion' : 'suspicion']
  return BELIEF_LOOKS.alive
}

/** A belief that is written right beside its node. A solid label there would be read as the node's own state. */
export interface PaleLook {
  readonly fill: Ink
  readonly opacity: number
  readonly outline: Ink
  readonly text: Ink
}

export function paleLookOf(belief: number): PaleLook {
  const { tone, fill, isSolid } = lookOf(belief)
  if (tone === 'alive') return { fill, opacity: 0.14, outline: fill, text: 'ink' }
  if (isSolid) return { fill, opacity: 0.09, outline: fill, text: fill }
  return { fill, opacity: 0.22, outline: fill, text: 'ink' }
}
