/** Picks one probe of the focus member, so that the graph can tell it apart from a round's other calls. */
import { greatest } from 'd3'
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { type Happening, happeningsOf } from '../../session/steps/happenings.ts'
import { isInTrouble } from '../../session/steps/steps.ts'
import { type LabelledCall, LOST_AT } from '../cluster.ts'

/** A probe takes up to a round, so it may have begun in the one before. */
const ROUNDS_READ = 2

/**
 * Returns the ping, the ping-reqs and the relayed pings that have arrived. Of the probes that moved in the round being
 * drawn, the one that has got furthest is shown.
 */
export function focusProbe(run: Run, focus: number, t: Messages): LabelledCall[] {
  const { frame, trace, protocol } = run
  const round = Math.ceil(frame.tick / trace.ticksPerRound) - 1
  if (protocol.probeKinds?.request === undefined || !isInTrouble(frame, focus)) return []
  if (round < 0 || trace.missing({ from: Math.max(0, round - ROUNDS_READ + 1), to: round + 1 })) return []

  const labels: Partial<Record<string, string>> = t.picture.probe
  const messagesIn = (each: number): Happening[] =>
    each < 0
      ? []
      : happeningsOf(run, each).happenings.filter(
          ({ part, after }) => part?.probe.target === focus && part.role in labels && after <= frame.tick,
        )
  const latest = messagesIn(round)
  const messages = [...messagesIn(round - 1), ...latest]
  // Each round is decoded on its own, so a probe is known by its prober and its start.
  const probeOf = ({ part }: Happening): string => `${part?.probe.prober} ${part?.probe.startTick}`
  const probes = latest.map((one) => messages.filter((other) => probeOf(other) === probeOf(one)))
  // A ping that simply arrives is a call like any other.
  const troubled = probes.filter((probe) => probe.length > 1 || probe[0]?.kind !== 'deliver')
  return (greatest(troubled, ({ length }) => length) ?? []).map(({ kind, from, node, part, flight }) => {
    const isLost = kind === 'drop'
    return {
      from,
      to: node,
      kind: flight?.kind ?? -1,
      progress: isLost && frame.up[node] === 1 ? LOST_AT : 1,
      isLost,
      label: labels[part?.role ?? ''] ?? null,
    }
  })
}
