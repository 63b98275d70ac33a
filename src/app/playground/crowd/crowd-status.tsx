/** The sentences that describe a large cluster's current state. */
import { actionLabel } from '../../../locales/label.ts'
import { nodeName } from '../../../locales/node-name.ts'
import type { CrowdState, RoundSample } from '../../../session/crowd/crowd.ts'
import { useMessages } from '../../../ui/messages.ts'
import { type CrowdSummary, MAX_NAMED } from './summary.ts'
import { timeoutRoundsOf } from './timeouts.ts'

interface Props {
  readonly state: CrowdState
  readonly now: RoundSample
  readonly summary: CrowdSummary
}

/** Describes the focus member's state, the reasons for it, and what happens next. */
export function CrowdStatus({ state: { scenario }, now, summary }: Props) {
  const { crowd: words, faultWords, format } = useMessages()
  const { mode, condition, faults, counts, division, detection } = summary
  const { params, nodes } = scenario
  const headline = (): string => {
    if (mode === 'rumour') return words.haveHeard(counts.having, nodes)
    const { doubts, others, unaware } = counts
    const describe = { up: words.isUp, frozen: words.isFrozen, down: words.isDown, left: words.hasLeft }[
      condition
    ]
    return describe(now.member, doubts, others, unaware)
  }
  const steadyLine = (): string | null => {
    const { having, others, unaware, doubts } = counts
    const isCalm = division === null && condition === 'up' && unaware === 0
    if (!isCalm || mode === 'rumour' || !summary.makesUpdates) return null
    const { updateRound } = summary.since
    if (mode === 'news' && having <= others) return words.spreading(having, others + 1, updateRound)
    if (mode === 'news') return words.allHave(updateRound, now.member)
    return doubts === 0 ? words.tryKilling(now.member) : null
  }
  const detectionLine = (): string | null => {
    if (detection === null || counts.unaware === counts.others) return null
    const { first, round } = detection
    const timeout = timeoutRoundsOf(scenario)
    if (first === null) return timeout === null ? null : words.willNotice(timeout, round + timeout)
    if (first.nodes.length === counts.others)
      return (scenario.protocol === 'timestamps' ? words.allByTimestamp : words.allAtOnce)(first.round)
    return first.nodes.length > MAX_NAMED
      ? words.firstMany(first.nodes.length, first.round)
      : words.first(format.list(first.nodes.map(nodeName)), first.round)
  }
  /** For protocols in which a suspect is later declared dead. */
  const declaredDeadLine = (): string | null => {
    const { sure, doubts, others } = counts
    return mode !== 'beliefs' || condition === 'left' || detection === null || doubts === 0
      ? null
      : words.holdDead(sure, others)
  }
  const partitionLine = (): string | null => {
    const [activeFault] = division?.activeFaults ?? []
    if (division === null || activeFault === undefined || mode === 'rumour') return null
    if (division.kind === 'cut') return words.parted
    if (division.kind === 'far') return actionLabel(faultWords, activeFault.action, params)
    if (mode === 'beliefs') {
      if (params.dialect === 'serf') return words.apartSeldom
      return params.dialect === 'memberlist'
        ? words.apartAWhile(Number(params.gossipToDeadMs))
        : words.apartForGood
    }
    const removed = activeFault.from / params.ticksPerRound + Number(params.tCleanupMs) / params.roundMs
    return now.round < removed ? words.apart(Math.ceil(removed)) : words.meeting
  }
  /** A dead member sends no updates, so the picture does not change when the partition heals. */
  const healLine = (): string | null =>
    summary.healing !== null && mode !== 'rumour' && now.up[now.member] === 0
      ? words.healedUnseen(now.member)
      : null
  const activeFaultsLine = (): string | null => {
    const named = faults.slice(-MAX_NAMED).map(({ action }) => actionLabel(faultWords, action, params))
    return named.length === 0 ? null : words.inForce(named, faults.length - named.length)
  }
  return (
    <div className="crowd-account">
      <p className="crowd-says" role="status">
        {headline()}
      </p>
      {[
        steadyLine(),
        summary.hasDiedOut ? words.diedOut(nodes - counts.having) : null,
        detection?.doubts ? words.doubtedBefore(detection.doubts) : null,
        detectionLine(),
        declaredDeadLine(),
        partitionLine(),
        healLine(),
        activeFaultsLine(),
      ].map((line) => line !== null && <p key={line}>{line}</p>)}
    </div>
  )
}
