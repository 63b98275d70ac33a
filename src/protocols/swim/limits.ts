/** What grows with the logarithm of the cluster: how long a suspect has, and how often an update is passed on. */
import { ln, log10 } from '../../core/logarithm.ts'
import type { SwimSettings } from './settings.ts'

/** The Lifeguard paper waits for three that accuse independently. */
const LIFEGUARD_ACCUSERS = 3
/** From here on memberlist exchanges whole lists less often, each time the cluster doubles. */
const PUSH_PULL_NODES = 32

type Dialect = Pick<SwimSettings, 'dialect'>

/** How long a suspicion lasts at least and at most, and how many confirmations bring it from the most to the least. */
export interface SuspicionBounds {
  readonly confirmations: number
  readonly leastMs: number
  readonly mostMs: number
}

/**
 * Among `nodes` members, oneself included. The paper waits suspicionMult · ⌈log(n + 1)⌉ periods and does not say to
 * which base; this is the natural logarithm, that of its analysis. memberlist waits suspicionMult · max(1, log10 n), of
 * which it keeps three decimals; where too few could confirm, it waits for none.
 */
export function patienceAmong(nodes: number, settings: SwimSettings): SuspicionBounds {
  const bySize = known.get(settings) ?? new Map<number, SuspicionBounds>()
  known.set(settings, bySize)
  const patience = bySize.get(nodes) ?? reckon(nodes, settings)
  bySize.set(nodes, patience)
  return patience
}

/** In a large cluster thousands are suspected at a time, by thousands. */
const known = new WeakMap<SwimSettings, Map<number, SuspicionBounds>>()

function reckon(nodes: number, settings: SwimSettings): SuspicionBounds {
  const { dialect, suspicionMult, suspicionMaxMult, roundMs, dynamicSuspicion } = settings
  const leastMs =
    dialect === 'paper'
      ? suspicionMult * Math.ceil(ln(nodes + 1)) * roundMs
      : Math.floor((suspicionMult * thousandths(nodes) * roundMs) / 1000)
  const wanted = dialect === 'paper' ? LIFEGUARD_ACCUSERS : suspicionMult - 2
  const confirmations = dynamicSuspicion && nodes - 2 >= wanted ? Math.max(0, wanted) : 0
  return { confirmations, leastMs, mostMs: suspicionMaxMult * leastMs }
}

function thousandths(nodes: number): number {
  return Math.floor(1000 * Math.max(1, log10(Math.max(1, nodes))))
}

/** How often a member passes one update on: the paper's λ log n, and memberlist's. */
export function retransmitLimit(mult: number, nodes: number, { dialect }: Dialect): number {
  return mult * (dialect === 'paper' ? naturals : decimals)(nodes)
}

const naturals = roundedUp(ln)
const decimals = roundedUp(log10)

/** A logarithm of the size, rounded up. Each message asks for one, and of a few sizes only. */
function roundedUp(log: (x: number) => number): (nodes: number) => number {
  const known = new Map<number, number>()
  return (nodes) => {
    let rounded = known.get(nodes)
    if (rounded === undefined) {
      rounded = Math.ceil(log(nodes + 1))
      known.set(nodes, rounded)
    }
    return rounded
  }
}

/** How many times longer the interval between two push-pulls becomes in a large cluster. */
export function pushPullScale(nodes: number): number {
  let scale = 1
  for (let most = PUSH_PULL_NODES; most < nodes; most *= 2) scale++
  return scale
}
