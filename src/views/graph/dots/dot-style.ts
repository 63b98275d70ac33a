/**
 * What a dot shows: the node's actual state if it is not running, and otherwise its belief about the focus
 * member, in the legend's symbols. Like a ring in a smaller cluster, a live dot shrinks as its timeout runs out.
 */
import type { RoundSample } from '../../../session/samples/round-samples.ts'
import { BELIEFS, LIVE, UNKNOWN } from '../../../sim/core/belief.ts'
import { LEFT, NOT_YET } from '../../../sim/core/event.ts'
import type { Frame } from '../../../sim/trace/frame.ts'
import {
  dotSymbol,
  LEGEND_SYMBOLS,
  type LegendSymbol,
  liveDotSymbol,
  STATE_SYMBOLS,
} from '../../legend/symbols.ts'
import type { Muted } from '../../legend/visibility.ts'
import { stampIndexIn } from '../../samples/counts.ts'

const SIZES = 8

/** By style. The first styles are the beliefs, by index into BELIEFS. */
export const DOT_SYMBOLS: LegendSymbol[] = BELIEFS.map((_, belief) => dotSymbol(belief))
const styleOf = (symbol: LegendSymbol): number => DOT_SYMBOLS.push(symbol) - 1

export const HAS_UPDATE = styleOf(LEGEND_SYMBOLS.update)
export const LACKS_UPDATE = styleOf(LEGEND_SYMBOLS.smallDot)
export const KILLED = styleOf(LEGEND_SYMBOLS.killed)
const PAUSED = styleOf(STATE_SYMBOLS.frozen)
const HAS_LEFT = styleOf(STATE_SYMBOLS.left)
const NOT_JOINED = styleOf(STATE_SYMBOLS.absent)
const HIDDEN = styleOf(() => [])
const DRAINING = Array.from({ length: SIZES }, (_, size) => styleOf(liveDotSymbol((size + 1) / SIZES)))

export interface DotInput {
  readonly sample: RoundSample
  /** Says why a node is not running, which a sample does not record. */
  readonly frame: Pick<Frame, 'frozen' | 'reason'>
  /** The followed stamp, or null. */
  readonly stamp: number | null
  readonly isRumour: boolean
  readonly muted: Pick<Muted, 'beliefs' | 'down'>
  /** The share of a node's timeout for the member that is left; null if none is running. */
  left(observer: number, member: number): number | null
}

/** Returns the style of a node that is not running, or null. */
export function actualStyle({ sample, frame }: DotInput, node: number): number | null {
  if (sample.up[node] === 1) return frame.frozen[node] === 1 ? PAUSED : null
  if (frame.reason[node] === LEFT) return HAS_LEFT
  return frame.reason[node] === NOT_YET ? NOT_JOINED : KILLED
}

/** Returns each node's style, an index into DOT_SYMBOLS. */
export function dotStyles(input: DotInput): Uint8Array {
  const { sample, stamp, isRumour, muted, left } = input
  const followed = stamp === null ? sample.stamps.length : stampIndexIn(sample, stamp)
  return sample.beliefs.map((belief, node) => {
    const actual = actualStyle(input, node)
    if (actual !== null) return actual === KILLED && muted.down ? HIDDEN : actual
    if (muted.beliefs.has(belief)) return HIDDEN
    if (belief !== LIVE) return belief
    if ((sample.has[node] as number) >= followed) return HAS_UPDATE
    if (isRumour) return UNKNOWN
    if (stamp !== null) return LACKS_UPDATE
    const share = left(node, sample.member)
    return share === null ? LIVE : (DRAINING[Math.min(SIZES - 1, Math.floor(share * SIZES))] as number)
  })
}
