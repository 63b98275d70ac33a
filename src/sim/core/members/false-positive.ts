/**
 * The probability that gossip falsely declares a healthy member failed, by the recurrence of van Renesse,
 * Minsky and Hayden 1998, section 3. A new heartbeat starts at one member. In each step a random member
 * gossips to another, which infects it if the sender has the heartbeat, the receiver is healthy and lacks it,
 * and the message arrives. A member that still lacks it after T_fail reports a false positive.
 */
export interface GossipModel {
  readonly members: number
  /** How many members have failed: they are gossiped to but never gossip. */
  readonly failed?: number
  /** The probability that a message arrives. */
  readonly arrival?: number
}

/** The recurrence stops below this probability. */
export const MIN_FALSE_POSITIVE = 1e-15
/** Terms below this do not affect the result, and much smaller (subnormal) ones would be slow. */
const NEGLIGIBLE = 1e-40

/**
 * Returns an upper bound on the probability that some healthy member lacks a heartbeat after `gossips`
 * messages (a round has one per member). It lies between MIN_FALSE_POSITIVE and 1, and is 0 only if there
 * is no other healthy member.
 */
export function falsePositiveBound(gossipers: GossipModel, gossips: number): number {
  const spread = startSpread(gossipers)
  for (let gossip = 0; gossip < gossips && spread.mistake >= MIN_FALSE_POSITIVE; gossip++) spread.gossip()
  return spread.mistake === 0 ? 0 : Math.min(1, Math.max(MIN_FALSE_POSITIVE, spread.mistake))
}

/** The false positive probability after `rounds` rounds with the given fanout and no failed members. */
export function falsePositiveAfterRounds(members: number, fanout: number, rounds: number): number {
  return falsePositiveBound({ members }, Math.floor(members * fanout * rounds))
}

/**
 * Returns how many gossip messages bring the probability down to `target`, or at most to MIN_FALSE_POSITIVE.
 */
export function gossipsNeeded(gossipers: GossipModel, target: number): number {
  const spread = startSpread(gossipers)
  let gossips = 0
  for (; spread.mistake > Math.max(target, MIN_FALSE_POSITIVE); gossips++) spread.gossip()
  return gossips
}

/**
 * The probability that SWIM's probe of a healthy member fails when each message is lost independently. The direct
 * probe takes two messages, and each indirect one four.
 */
export function probeFailureProbability(loss: number, helpers: number): number {
  const roundTrip = (1 - loss) * (1 - loss)
  let failure = 1 - roundTrip
  for (let helper = 0; helper < helpers; helper++) failure *= 1 - roundTrip * roundTrip
  return failure
}

interface Spread {
  readonly mistake: number
  gossip(): void
}

function startSpread({ members, failed = 0, arrival = 1 }: GossipModel): Spread {
  const healthy = members - failed
  if (healthy < 2) return { mistake: 0, gossip: nothing }
  /** The probability that one gossip takes the infected count from k to k + 1 (equation 1). */
  const grows = Float64Array.from(
    { length: healthy },
    (_, k) => ((k / members) * (healthy - k) * arrival) / (members - 1),
  )
  /** The probability that exactly k members are infected, for k < healthy (equation 2). */
  const known = new Float64Array(healthy)
  known[1] = 1
  let max = 1
  // Sum the remaining states, because 1 − P(all) would lose its precision (equation 3).
  let left = 1
  return {
    get mistake() {
      return healthy * left
    },
    gossip() {
      left = 0
      const last = Math.min(max + 1, healthy - 1)
      let before = known[last] as number
      let growing = (grows[last] as number) * before
      for (let k = last; k >= 1; k--) {
        const below = known[k - 1] as number
        const grown = (grows[k - 1] as number) * below
        const probability = before - growing + grown
        known[k] = probability
        left += probability
        before = below
        growing = grown
      }
      if ((known[last] as number) < NEGLIGIBLE) known[last] = 0
      else max = last
    },
  }
}

function nothing(): void {
  // A single member cannot have a false positive.
}
