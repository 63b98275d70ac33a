/** Pending requests, as plain data. */

/** The member's own probe: the direct ping and the indirect ones. */
export interface Probe {
  readonly target: number
  readonly ping: number
  /** The target's incarnation at the start of the probe, which a suspicion will name. */
  readonly incarnation: number
  /** When to send the ping-reqs; NEVER once they are sent. */
  timeoutTick: number
  readonly endTick: number
  /** Whether the stream ping was acked. This counts at the end if no other ack arrives. */
  isReached: boolean
  expectedNacks: number
  nacks: number
}

/** An indirect ping on behalf of another member. */
export interface Relay {
  /** The sequence number of the helper's own ping. */
  readonly ping: number
  /** The requester and its sequence number. */
  readonly origin: number
  readonly originPing: number
  /** When to send the nack; NEVER if none was requested or it was sent. */
  nackTick: number
  /** When the request expires. */
  readonly endTick: number
}

/** A pending name-conflict query and its tally. */
export interface Vote {
  /** The tick of the query, which serves as its id. */
  readonly asked: number
  readonly endTick: number
  answers: number
  agreeing: number
}
