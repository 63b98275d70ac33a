/** The demonstration of the original's rule, whose messages multiply. It ends while its rounds are still quick. */

import { perObject } from '../../sim/core/per-object.ts'
import { digestOfText } from '../../sim/core/records/digest.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import type { Code } from '../../sim/core/user-code/custom-protocol.ts'
import { roundStatsBefore } from '../../sim/trace/queries/round-stats.ts'
import type { Trace } from '../../sim/trace/trace.ts'

/**
 * The fingerprint of each released version of the demonstration. A link holds only the script, so when the timestamps
 * listing changes, add the new fingerprint and keep the old ones.
 */
const FINGERPRINTS = ['981b318b1fed5607', '0e15848507273806']

/** A round with more messages keeps the viewer waiting. */
const MAX_QUICK_MESSAGES = 10_000

/** With only two nodes, or with the rule on only some, the messages need not multiply. */
export function runsOriginalRule({ code, nodes }: Scenario): boolean {
  return code?.members === '' && nodes > 2 && FINGERPRINTS.includes(fingerprintOf(code))
}

/** Identifies a script's statements, whatever its line comments, indentation and blank lines. Views ask in every frame. */
const fingerprintOf = perObject((code: Code): string => {
  const lines = code.text.replace(/\/\/.*/g, '').split('\n')
  const statements = lines.map((line) => line.trim()).filter(Boolean)
  return digestOfText(statements.join('\n'))
})

/**
 * Returns the next tick at which playback of the original's rule pauses, because the following round would be slow.
 * Until that is known, it is one round past the trace, so that only one round is computed at a time.
 */
export function stormPauseAfter(tick: number, { nodes, params }: Scenario, trace: Trace): number {
  const { ticksPerRound, latencyMinTicks, latencyMaxTicks } = params
  const hopsPerRound = (2 * ticksPerRound) / (latencyMinTicks + latencyMaxTicks)
  const growth = (nodes - 1) ** hopsPerRound
  const last = roundStatsBefore(trace, trace.rounds).find(
    ({ round, messages }) => (round + 1) * ticksPerRound > tick && messages * growth > MAX_QUICK_MESSAGES,
  )
  return ((last?.round ?? trace.rounds) + 1) * ticksPerRound
}
