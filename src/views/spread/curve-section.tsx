import { nodeName } from '../../locales/node-name.ts'
import type { Run } from '../../run/run.ts'
import { countUp } from '../../trace/frame.ts'
import { spreadOf } from '../../trace/questions/infection.ts'
import { useWords } from '../../ui/words.ts'
import { nextOf } from '../follow/followed.ts'
import { followedInWords } from '../follow/followed-words.ts'
import { useLooks, useRun } from '../use-run.ts'
import { curveOf, roundsTo } from './curve.ts'
import { CurveChart } from './curve-chart.tsx'
import { CurveTable } from './curve-table.tsx'
import { curveInWords, premiseInWords } from './curve-words.ts'
import { premiseOf } from './premise.ts'

interface Props {
  readonly run: Run
  readonly width: number
}

/** Shows how the followed stamp spreads, or offers to follow one. */
export function CurveSection({ run, width }: Props) {
  const words = useWords()
  const { spread } = words
  const scenario = useRun(run, (state) => state.scenario)
  const followed = useLooks(run, (looks) => looks.followed)
  const selected = useLooks(run, (looks) => looks.selected)
  const { trace, frame, events } = run
  if (followed === null) {
    // A node that is down creates no new stamps.
    const isUp = (one: number | null): one is number => one !== null && frame.up[one] === 1
    const node = [selected, ...frame.up.keys()].find(isUp) ?? 0
    const next = nextOf(frame, node)
    const stamp = words.stamps[run.protocol.stamp].name
    return (
      <section className="spread-part">
        <h2>{spread.heading}</h2>
        <p className="note">{spread.nothing(stamp)}</p>
        <button
          type="button"
          className="prime"
          disabled={next === null}
          onClick={() => run.looks.set({ followed: next })}
        >
          {spread.follow(nodeName(node), stamp)}
        </button>
      </section>
    )
  }
  const heading = followedInWords(
    run,
    followed,
    spreadOf(trace, followed.member, followed.stamp, frame.tick),
    words,
  )
  const curve = curveOf(trace, followed, frame.tick)
  if (curve === null)
    return (
      <section className="spread-part">
        <h2>{spread.heading}</h2>
        <p className="note">{followed.next ? words.followed.notMade : words.followed.nobody}</p>
      </section>
    )
  const full = roundsTo(curve, countUp(frame))
  const madeTick = curve.first.tick
  const tick = full === null ? frame.tick : Math.min(frame.tick, madeTick + full * trace.ticksPerRound)
  const applicability = premiseOf({
    scenario,
    spans: run.plan.activeFaults,
    trace,
    news: events,
    madeTick,
    tick,
  })
  const nodes = applicability.theory?.nodes ?? Math.max(countUp(frame), ...curve.counts)
  const sentence = curveInWords(curve, countUp(frame), frame.tick, trace.ticksPerRound, applicability, words)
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
      <p className="note">{premiseInWords(applicability, words)}</p>
      <CurveTable run={run} curve={curve} theory={applicability.theory} />
    </section>
  )
}
