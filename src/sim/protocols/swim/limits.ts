/** The limits that scale with log n: suspicion timeout, retransmit limit and push-pull interval. */
import { ln, log10 } from '../../core/math.ts'
import type { SwimSettings } from './settings.ts'

/** The Lifeguard paper waits for three independent confirmations. */
const LIFEGUARD_ACCUSERS = 3
/** Above this size, memberlist lengthens the push-pull interval with each doubling. */
const PUSH_PULL_NODES = 32

type Dialect = Pick<SwimSettings, 'dialect'>

/** The minimum and maximum suspicion timeout, and the confirmations that bring it down to the minimum. */
export interface SuspicionBounds {
  readonly confirmations: number
  readonly minMs: number
  readonly maxMs: number
}

/**
 * Returns the suspicion timeout bounds for `nodes` members, oneself included. The paper waits suspicionMult ·
 * ⌈log(n + 1)⌉ periods without giving the base; this uses the natural logarithm, as its analysis does.
 * memberlist waits suspicionMult · max(1, log10 n), kept to three decimals, and expects no confirmations if
 * too few members could give them.
 */
export function suspicionBounds(nodes: number, settings: SwimSettings): SuspicionBounds {
  const bySize = cache.get(settings) ?? new Map<number, SuspicionBounds>()
  cache.set(settings, bySize)
  const bounds = bySize.get(nodes) ?? computeBounds(nodes, settings)
  bySize.set(nodes, bounds)
  return bounds
}

/** Cached, because in a large cluster thousands of nodes suspect thousands of members at once. */
const cache = new WeakMap<SwimSettings, Map<number, SuspicionBounds>>()

function computeBounds(nodes: number, settings: SwimSettings): SuspicionBounds {
  const { dialect, suspicionMult, suspicionMaxMult, roundMs, dynamicSuspicion } = settings
  const minMs =
    dialect === 'paper'
      ? suspicionMult * Math.ceil(ln(nodes + 1)) * roundMs
      : Math.floor((suspicionMult * thousandths(nodes) * roundMs) / 1000)
  const wanted = dialect === 'paper' ? LIFEGUARD_ACCUSERS : suspicionMult - 2
  const confirmations = dynamicSuspicion && nodes - 2 >= wanted ? Math.max(0, wanted) : 0
  return { confirmations, minMs, maxMs: suspicionMaxMult * minMs }
}

function thousandths(nodes: number): number {
  return Math.floor(1000 * Math.max(1, log10(Math.max(1, nodes))))
}

/** Returns how often a member retransmits an update: the paper's λ log n, or memberlist's variant. */
export function retransmitLimit(mult: number, nodes: number, { dialect }: Dialect): number {
  return mult * (dialect === 'paper' ? naturals : decimals)(nodes)
}

const naturals = roundedUp(ln)
const decimals = roundedUp(log10)

/** Returns a memoised ⌈log(n + 1)⌉. Every message needs it, for only a few sizes. */
function roundedUp(log: (x: number) => number): (nodes: number) => number {
  const cache = new Map<number, number>()
  return (nodes) => {
    let rounded = cache.get(nodes)
    if (rounded === undefined) {
      rounded = Math.ceil(log(nodes + 1))
      cache.set(nodes, rounded)
    }
    return rounded
  }
}

/** Returns the factor by which the push-pull interval grows in a large cluster. */
export function pushPullScale(nodes: number): number {
  let scale = 1
  for (let max = PUSH_PULL_NODES; max < nodes; max *= 2) scale++
  return scale
}
