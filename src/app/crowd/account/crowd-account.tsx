import { actionInWords } from '../../../locales/label.ts'
import { nodeName } from '../../../locales/node-name.ts'
import type { Column, CrowdState } from '../../../run/crowd/crowd.ts'
import { useLaterWords } from '../../../ui/words.ts'
import { patienceOf } from '../patience.ts'
import { type CrowdSummary, MOST_NAMED } from './account.ts'

interface Props {
  readonly state: CrowdState
  readonly now: Column
  readonly account: CrowdSummary
}

/** What has become of the member, and below it why, and what comes next. */
export function CrowdAccount({ state: { scenario }, now, account }: Props) {
  const { crowd: words, faultWords, format } = useLaterWords()
  const { telling, condition, faults, counts, division, ending } = account
  const { params, nodes } = scenario
  const says = (): string => {
    if (telling === 'rumour') return words.haveHeard(counts.having, nodes)
    const { doubts, others, strangers } = counts
    const tell = { up: words.isUp, frozen: words.isFrozen, down: words.isDown, left: words.hasLeft }[
      condition
    ]
    return tell(now.member, doubts, others, strangers)
  }
  const resting = (): string | null => {
    const { having, others, strangers, doubts } = counts
    const isCalm = division === null && condition === 'up' && strangers === 0
    if (!isCalm || telling === 'rumour' || !account.makesNews) return null
    const { newsRound } = account.since
    if (telling === 'news' && having <= others) return words.spreading(having, others + 1, newsRound)
    if (telling === 'news') return words.allHave(newsRound, now.member)
    return doubts === 0 ? words.tryKilling(now.member) : null
  }
  const noticing = (): string | null => {
    if (ending === null || counts.strangers === counts.others) return null
    const { first, round } = ending
    const patience = patienceOf(scenario)
    if (first === null) return patience === null ? null : words.willNotice(patience, round + patience)
    if (first.nodes.length === counts.others)
      return (scenario.protocol === 'timestamps' ? words.allByTimestamp : words.allAtOnce)(first.round)
    return first.nodes.length > MOST_NAMED
      ? words.firstMany(first.nodes.length, first.round)
      : words.first(format.list(first.nodes.map(nodeName)), first.round)
  }
  /** Where a suspicion is not the end of it. */
  const marking = (): string | null => {
    const { sure, doubts, others } = counts
    return telling !== 'beliefs' || condition === 'left' || ending === null || doubts === 0
      ? null
      : words.holdDead(sure, others)
  }
  const dividing = (): string | null => {
    const [span] = division?.spans ?? []
    if (division === null || span === undefined || telling === 'rumour') return null
    if (division.kind === 'cut') return words.parted
    if (division.kind === 'far') return actionInWords(faultWords, span.action, params)
    if (telling === 'beliefs') {
      if (params.dialect === 'serf') return words.apartSeldom
      return params.dialect === 'memberlist'
        ? words.apartAWhile(Number(params.gossipToDeadMs))
        : words.apartForGood
    }
    const removed = span.from / params.ticksPerRound + Number(params.tCleanupMs) / params.roundMs
    return now.round < removed ? words.apart(Math.ceil(removed)) : words.meeting
  }
  /** Nobody hears of a member that has ended, so the picture does not change when the sides meet. */
  const healing = (): string | null =>
    account.healing !== null && telling !== 'rumour' && now.up[now.member] === 0
      ? words.healedUnseen(now.member)
      : null
  const lasting = (): string | null => {
    const named = faults.slice(-MOST_NAMED).map(({ action }) => actionInWords(faultWords, action, params))
    return named.length === 0 ? null : words.inForce(named, faults.length - named.length)
  }
  return (
    <div className="crowd-account">
      <p className="crowd-says" role="status">
        {says()}
      </p>
      {[
        resting(),
        account.hasDiedOut ? words.diedOut(nodes - counts.having) : null,
        ending?.doubts ? words.doubtedBefore(ending.doubts) : null,
        noticing(),
        marking(),
        dividing(),
        healing(),
        lasting(),
      ].map((line) => line !== null && <p key={line}>{line}</p>)}
    </div>
  )
}
