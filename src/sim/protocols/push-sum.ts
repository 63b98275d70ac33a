/**
 * Push-sum (Kempe, Dobra and Gehrke 2003), which computes the mean of the nodes' values. A node starts with
 * its value as its sum and a weight of 1. Each round it keeps half of both and sends the other half to a
 * random neighbour, which adds it to its own. Its estimate is sum / weight. Sending only moves these amounts,
 * so their totals over nodes and messages never change, and every estimate tends to the mean.
 *
 * Not guaranteed: the right answer after a fault. A lost message or a dead node takes its share with it, and
 * a duplicate or a restarted node adds one. The estimates still agree, on a wrong value. There is no failure
 * detection, and no node can tell when to stop.
 */

import { type Share, shareIn, startingValue, withCells } from '../core/members/node-table.ts'
import { TOPOLOGY } from '../core/parameters/cluster-parameters.ts'
import type { Declaration, Protocol } from '../core/protocol.ts'
import { ok } from '../core/result.ts'
import { pickNeighbours } from './parts/partners.ts'
import { beginsRound, firstRound, type RoundState } from './parts/rounds.ts'

export interface PushSumState extends RoundState, Share {}

const SHARE_BYTES = 16
/** A node that hears nothing for a thousand rounds would otherwise halve its weight to zero. */
const MIN_WEIGHT = 1e-100

const PARAMETERS = [TOPOLOGY]

export const pushSumDeclaration: Declaration<typeof PARAMETERS> = {
  name: 'push-sum',
  parameters: PARAMETERS,
  stamp: 'heartbeat',
  beliefs: [],
  holds: { kind: 'table', name: 'shares', variables: ['sum', 'weight'], rows: 1 },
  partnerPool: () => 'neighbours',
  messageKinds: [{ name: 'share', shape: 'letter', letter: 'S' }],
  check: ok,
  canReply: () => false,
}

/** Halves a node's share and returns the other half. */
export function splitShare(own: Share): Share {
  own.sum /= 2
  own.weight /= 2
  return { sum: own.sum, weight: own.weight }
}

export function addShare(own: Share, received: Share): void {
  own.sum += received.sum
  own.weight += received.weight
}

export const pushSum: Protocol<PushSumState, typeof PARAMETERS> = {
  ...pushSumDeclaration,

  start: (env) => ({ ...firstRound(env), sum: startingValue(env.self), weight: 1 }),

  onTick(state, env) {
    if (!beginsRound(state, env) || state.weight < MIN_WEIGHT) return []
    return pickNeighbours(1, env, 'partner').map((to) => {
      const { sum, weight } = splitShare(state)
      return { to, kind: 0, body: [sum, weight], bytes: SHARE_BYTES }
    })
  },

  onMessage(state, { body }) {
    addShare(state, shareIn(body as readonly number[]))
    return []
  },

  // A flipped bit hits a member's stamp, and these messages have none.
  garble: (body) => body,

  members: ({ sum, weight }, env) => withCells([sum, weight], env),
}
