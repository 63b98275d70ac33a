/** The details of a matrix cell: a belief and the messages that led to it. */
import './panel-head.css'
import './pair-details.css'
import { nodeName } from '../../locales/node-name.ts'
import { runTimeBase } from '../../model/simulated/actual-state.ts'
import { describeCell } from '../../model/simulated/beliefs.ts'
import type { Run, RunHandle } from '../../session/session.ts'
import { type Pair, selectPair } from '../../session/view-state.ts'
import { ABSENT } from '../../sim/core/members/belief.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import { type Hop, pathIn } from '../../sim/trace/queries/gossip-path.ts'
import { RoundButton } from '../../ui/controls/round-button.tsx'
import { useMessages } from '../../ui/messages.ts'

interface Props {
  readonly run: Run
  readonly pair: Pair
}

/** Shows what an observer believes about a member, and the chain of messages that brought the stamp. */
export function PairDetails({ run, pair }: Props) {
  const t = useMessages()
  const { answer } = t
  const { observer, subject } = pair
  const { frame, trace } = run
  const stamp = frame.stamps[observer * frame.nodes + subject] as number
  const path = observer === subject ? null : pathIn(trace, frame, observer, subject)
  const timeOf = (tick: number): string => t.format.seconds(clockAt(tick, runTimeBase(run)))
  return (
    <section className="pair-answer" aria-label={answer.heading(observer, subject)}>
      <div className="panel-head">
        <h3>{answer.heading(observer, subject)}</h3>
        <RoundButton icon="close" label={answer.close} onClick={() => selectPair(run.viewState, null)} />
      </div>
      <p>{describeCell(run, pair, t)}.</p>
      {path !== null && (
        <>
          <p className="note">{answer.chain(path.hops.length)}</p>
          <ol className="chain">
            <li>
              <span className="what">
                {path.end === 'whole' ? answer.origin(path.origin) : answer.lost[path.end](path.origin)}
              </span>
              {path.originTick >= 0 && <span className="when">{timeOf(path.originTick)}</span>}
            </li>
            {path.hops.map((hop) => (
              <HopRow key={`${hop.from} ${hop.seq}`} run={run} hop={hop} timeOf={timeOf} />
            ))}
          </ol>
        </>
      )}
      {stamp !== ABSENT && (
        <button
          type="button"
          onClick={() => run.viewState.dispatch({ type: 'follow', update: { member: subject, stamp } })}
        >
          {answer.follow(subject)}
        </button>
      )}
    </section>
  )
}

interface HopProps {
  readonly run: RunHandle
  readonly hop: Hop
  timeOf(tick: number): string
}

/** One message of the chain. A click seeks to its delivery. */
function HopRow({ run, hop, timeOf }: HopProps) {
  const { answer } = useMessages()
  const sent = hop.sentTick < 0 ? null : timeOf(hop.sentTick)
  const read = timeOf(hop.deliveredTick)
  return (
    <li>
      <button
        type="button"
        className="quiet"
        title={answer.seek}
        onClick={() => void run.player.revisit(hop.deliveredTick + 1)}
      >
        <span className="what">{answer.hop(nodeName(hop.from), nodeName(hop.to))}</span>
        <span className="when">{sent === null ? read : answer.times(sent, read)}</span>
      </button>
    </li>
  )
}
