/** The sentences that say how the cluster got round a fault of the network. Each rests on messages in the trace. */
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { happeningsOf } from '../../session/steps/happenings.ts'
import { networkFaultsAt } from '../../session/steps/network-faults.ts'
import type { Probe } from '../../session/steps/probes.ts'
import type { Step } from '../../session/steps/steps.ts'
import { topicOf } from '../../session/topic/topic.ts'
import { affectsTransport } from '../../sim/core/actions/fault.ts'
import { isSuspectedOrFailed, LIVE } from '../../sim/core/members/belief.ts'
import { type Frame, isRunning } from '../../sim/trace/frame.ts'
import { actsOf } from '../../sim/trace/queries/acts.ts'
import { hasMeaningfulAge } from '../presenters/stamps.ts'
import { actualSides } from '../simulated/sides.ts'

/** A direction in which a link has been cut. */
interface Cut {
  readonly from: number
  readonly to: number
  readonly sinceTick: number
  readonly isOneWay: boolean
}

/** Returns the cuts between running nodes that another path still joins, latest first. */
function cutsAt(run: Run, frame: Frame): Cut[] {
  const sides = actualSides(run)
  return networkFaultsAt(run.schedule, Math.ceil(frame.tick) - 1, topicOf(run).kind)
    .filter(({ action }) => affectsTransport(action, 'datagram'))
    .toReversed()
    .flatMap(({ action: { kind, from, to }, from: sinceTick }): Cut[] => {
      if (typeof from !== 'number' || typeof to !== 'number') return []
      const cut = { from, to, sinceTick, isOneWay: kind === 'one-way' }
      return cut.isOneWay ? [cut] : [{ ...cut, from: to, to: from }, cut]
    })
    .filter(({ from, to }) => isRunning(frame, from) && isRunning(frame, to) && sides[from] === sides[to])
}

/** What follows a step that ends a probe well, or that loses a message on a cut link. `frame` is the step's end. */
export function describeHarmlessStep(run: Run, t: Messages, { happenings }: Step, frame: Frame): string[] {
  const probe = happenings.find(({ part, after }) => part?.probe.ackedAt === after)?.part?.probe
  if (probe) return describeRescue(t, probe, frame)
  const cut = cutsAt(run, frame).find(({ from, to }) =>
    happenings.some((message) => message.kind === 'drop' && message.from === from && message.node === to),
  )
  return cut ? describeDetour(run, t, cut, frame) : []
}

/** Names the latest cut link, and says how its ends have managed since. Null if there is none. */
export function describeCut(run: Run, t: Messages): { name: string; outcome: string[] } | null {
  const { frame, trace, protocol } = run
  const [cut] = cutsAt(run, frame)
  if (!cut) return null
  const ends = [Math.min(cut.from, cut.to), Math.max(cut.from, cut.to)] as const
  const name = cut.isOneWay ? t.steps.harmless.oneWay(cut.from, cut.to) : t.steps.harmless.cut(...ends)
  const round = Math.ceil(frame.tick / trace.ticksPerRound) - 1
  if (protocol.probeKinds?.request === undefined || !trace.holds(round))
    return { name, outcome: describeDetour(run, t, cut, frame) }
  const probe = happeningsOf(run, round).probes.findLast(
    ({ prober, target, ackedAt }) =>
      ends.includes(prober) && ends.includes(target) && cut.sinceTick < ackedAt && ackedAt <= frame.tick,
  )
  return { name, outcome: probe ? describeRescue(t, probe, frame) : [] }
}

/** Says how a probe got its ack, unless that was simply the answer to its ping, or came too late. */
function describeRescue({ steps: { harmless } }: Messages, probe: Probe, frame: Frame): string[] {
  const { prober, target, arrivals, ackedAt, flights } = probe
  const { beliefs, nodes } = frame
  const ack = arrivals.find(({ after }) => after === ackedAt)
  if (!ack || beliefs[prober * nodes + target] !== LIVE) return []
  const isAnyAccused = beliefs.some(
    (belief, pair) => isSuspectedOrFailed(belief) && frame.up[Math.floor(pair / nodes)] === 1,
  )
  const verdict = isAnyAccused ? harmless.trusts(prober, target) : harmless.nobody
  const [ping] = flights
  if (ack.from !== target)
    return [harmless[ping?.loss ? 'reached' : 'heard'](prober, target, ack.from), verdict]
  const isOverTcp = flights.some(
    ({ from, seq, isStream }) => isStream && from === ack.from && seq === ack.seq,
  )
  return isOverTcp && !ping?.isStream ? [harmless.tcp, verdict] : []
}

/** Says from whom a node has its latest news of a member, if that came by another path since the cut. */
function describeDetour({ trace, protocol }: Run, t: Messages, cut: Cut, frame: Frame): string[] {
  const { from: member, to: observer, sinceTick } = cut
  const pair = observer * frame.nodes + member
  const heardTick = frame.learnedTicks[pair] as number
  if (!hasMeaningfulAge(protocol) || frame.beliefs[pair] !== LIVE || heardTick < sinceTick) return []
  const news = actsOf(trace, Math.floor(heardTick / trace.ticksPerRound)).findLast(
    ({ node, learned, after }) => node === observer && learned.includes(member) && after <= frame.tick,
  )
  if (news?.kind !== 'deliver' || news.from === member) return []
  return [t.steps.harmless.detour(observer, member, news.from)]
}
