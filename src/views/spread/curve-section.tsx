import { nodeName } from '../../locales/node-name.ts'
import type { Run } from '../../run/run.ts'
import { countUp } from '../../trace/frame.ts'
import { spreadOf } from '../../trace/questions/infection.ts'
import { useMessages } from '../../ui/words.ts'
import { nextStampOf } from '../follow/followed.ts'
import { describeFollowed } from '../follow/followed-words.ts'
import { useRun, useViewState } from '../use-run.ts'
import { roundsToReach, spreadCurve } from './curve.ts'
import { CurveChart } from './curve-chart.tsx'
import { CurveTable } from './curve-table.tsx'
import { describeApplicability, describeCurve } from './curve-words.ts'
import { theoryForSpread } from './premise.ts'

interface Props {
  readonly run: Run
  readonly width: number
}

/** Shows how the followed stamp spreads, or offers to follow one. */
export function CurveSection({ run, width }: Props) {
  const words = useMessages()
  const { spread } = words
  const scenario = useRun(run, (state) => state.scenario)
  const followed = useViewState(run, (viewState) => viewState.followed)
  const selected = useViewState(run, (viewState) => viewState.selected)
  const { trace, frame, events } = run
  if (followed === null) {
    // A node that is down creates no new stamps.
    const isUp = (one: number | null): one is number => one !== null && frame.up[one] === 1
    const node = [selected, ...frame.up.keys()].find(isUp) ?? 0
    const next = nextStampOf(frame, node)
    const stamp = words.stamps[run.protocol.stamp].name
    return (
      <section className="spread-part">
        <h2>{spread.heading}</h2>
        <p className="note">{spread.nothing(stamp)}</p>
        <button
          type="button"
          className="prime"
          disabled={next === null}
          onClick={() => run.viewState.set({ followed: next })}
        >
          {spread.follow(nodeName(node), stamp)}
        </button>
      </section>
    )
  }
  const heading = describeFollowed(
    run,
    followed,
    spreadOf(trace, followed.member, followed.stamp, frame.tick),
    words,
  )
  const curve = spreadCurve(trace, followed, frame.tick)
  if (curve === null)
    return (
      <section className="spread-part">
        <h2>{spread.heading}</h2>
        <p className="note">{followed.next ? words.followed.notMade : words.followed.nobody}</p>
      </section>
    )
  const full = roundsToReach(curve, countUp(frame))
  const madeTick = curve.first.tick
  const tick = full === null ? frame.tick : Math.min(frame.tick, madeTick + full * trace.ticksPerRound)
  const applicability = theoryForSpread({
    scenario,
    spans: run.plan.activeFaults,
    trace,
    news: events,
    madeTick,
    tick,
  })
  const nodes = applicability.theory?.nodes ?? Math.max(countUp(frame), ...curve.counts)
  const sentence = describeCurve(curve, countUp(frame), frame.tick, trace.ticksPerRound, applicability, words)
  return (
    <section className="spread-part">
      <h2>{spread.heading}</h2>
      <p>{sentence}</p>
      {width > 0 && (
        <CurveChart
          curve={curve}
          roundMs={scenario.params.roundMs}
          nodes={nodes}
          theory={applicability.theory}
          label={`${heading}. ${sentence}`}
          width={width}
        />
      )}
      <ul className="spread-signs">
        <li>
          <span className="sign-line measured" aria-hidden="true" /> {spread.thisRun}
        </li>
        {applicability.theory && (
          <>
            <li>
              <span className="sign-line expected" aria-hidden="true" /> {spread.expected}
            </li>
            <li>
              <span className="sign-line band" aria-hidden="true" /> {spread.band}
            </li>
            <li>
              <span className="sign-line ends" aria-hidden="true" /> {spread.endsSign}
            </li>
          </>
        )}
      </ul>
      <p className="note">{describeApplicability(applicability, words)}</p>
      <CurveTable run={run} curve={curve} theory={applicability.theory} />
    </section>
  )
}
