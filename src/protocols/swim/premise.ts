/**
 * What a probe takes for granted. With T for the time in which an answer is expected, L for the longest that a message is
 * under way and P for the period:
 *
 * - 2 L ≤ T: a ping and its answer are in time.
 * - T + 4 L ≤ P: so are a request, a ping by the helper, its answer, and that passed on.
 * - T + L + N + L ≤ P, where a helper says after N that it had no answer either: the prober must hear that before it gives
 *   up, or it takes itself for slow because somebody else is dead. In memberlist N is T, in the Lifeguard paper 0.8 T.
 *
 * What memberlist ships for a LAN breaks the last one: T and N of 500 ms fill the period of 1 s, so that each nack comes
 * too late by the two ways, however short they are. Among eight real members (0.2.2, one machine, all times four times as
 * long) the health score of the healthy rose to 2 or 3 when another died, and with 0.4 periods instead of 0.5 it stayed at
 * 0. So 400 ms are the default here; whoever sets 500 ms sees what such a cluster does, and gets a sentence.
 */
import { latencyMs } from '../../core/premise.ts'
import { bad, type Problem } from '../../core/problem.ts'
import type { SwimSettings } from './settings.ts'

/** Whoever asks for a nack gets it when so many hundredths of the time for an answer are over, says Lifeguard. */
const NACK_PERCENT = 80

/** How long a helper waits for an answer before it says that there was none. */
export function nackMs({ probeTimeoutMs, dialect }: SwimSettings): number {
  return dialect === 'paper' ? Math.floor((probeTimeoutMs * NACK_PERCENT) / 100) : probeTimeoutMs
}

/** Which of these the settings break, if any. */
export function probePremise(settings: SwimSettings): Problem | null {
  const { roundMs, probeTimeoutMs: timeoutMs, indirectChecks, awareness } = settings
  const wayMs = latencyMs(settings)
  if (2 * wayMs > timeoutMs)
    return bad('answer-too-late', { name: 'probeTimeoutMs', neededMs: 2 * wayMs }).problem
  const helpMs = indirectChecks === 0 ? 0 : 4 * wayMs
  const refusalMs = indirectChecks === 0 || !awareness ? 0 : 2 * wayMs + nackMs(settings)
  const neededMs = timeoutMs + Math.max(helpMs, refusalMs)
  return neededMs > roundMs ? bad('help-too-late', { name: 'roundMs', neededMs }).problem : null
}
