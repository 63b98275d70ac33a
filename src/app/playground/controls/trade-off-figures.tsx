/** The detection time and the false positives, each with its value before the last change of a setting. */
import { describeCount, describeDetection, noteOn } from '../../../model/describe-trade-off.ts'
import { type Detection, tradeOffOf } from '../../../model/trade-off.ts'
import { useChanges } from '../../../model/use-run.ts'
import type { RunProps } from '../../../session/session.ts'
import { useMessages } from '../../../ui/messages.ts'
import { baselineOf } from './baseline.ts'
import { describeBaseline } from './describe-baseline.ts'
import './trade-off-figures.css'

export function TradeOffFigures({ run }: RunProps) {
  useChanges(run)
  const t = useMessages()
  const { figures } = t.controls
  const now = tradeOffOf(run)
  if (now === null) return null
  const baseline = baselineOf(run)
  const change = baseline && describeBaseline(baseline.scenario, now.scenario, run.registry, t)
  const before = change ? baseline : null
  const { detection, falsePositives, member } = now
  const { givenUp = 0, suspected = 0, latest } = falsePositives ?? {}
  /** A value that may still have changed says when it was taken, once the run has moved on. */
  const describeBefore = (value: string, isFinal: boolean): string =>
    figures.before(
      before === null || isFinal || before.atMs === now.atMs
        ? value
        : figures.at(value, t.format.roughly(before.atMs)),
    )
  return (
    <div
      className="trade-off"
      data-compared={before !== null || undefined}
      data-idle={(before === null && detection === null && givenUp + suspected === 0) || undefined}
    >
      <dl>
        <DetectionFigure run={run} detection={detection} />
        {before?.detection && before.detection.node === detection?.node && (
          <dd>{describeBefore(describeDetection(before.detection, t), before.detection.ms !== null)}</dd>
        )}
      </dl>
      <dl title={figures.falsePositivesTitle}>
        <dt>{member === null ? figures.falsePositives : figures.falsePositivesAbout(member)}</dt>
        <dd className="reading">
          <span className={givenUp > 0 ? 'value wrong' : 'value'}>
            {describeCount(falsePositives && givenUp, t)}
          </span>
          {latest && (
            <button
              type="button"
              className="small"
              onClick={() => {
                // A presenter's buttons act on the selected node, so select the one that made the mistake.
                if (run.viewState.get().present) run.viewState.set({ selected: latest.observer })
                void run.player.showStep({ ...latest, node: latest.member })
              }}
            >
              {figures.showOne}
            </button>
          )}
        </dd>
        {before?.falsePositives && (
          <dd>{describeBefore(t.format.number(before.falsePositives.givenUp), false)}</dd>
        )}
        {suspected > 0 && <dd>{figures.suspicions(t.format.number(suspected))}</dd>}
      </dl>
      {change && <p>{change}</p>}
    </div>
  )
}

function DetectionFigure({ run, detection }: RunProps & { readonly detection: Detection | null }) {
  const t = useMessages()
  const { figures } = t.controls
  if (detection === null)
    return (
      <>
        <dt>{figures.noFailure}</dt>
        <dd className="value">{describeDetection(null, t)}</dd>
      </>
    )
  const { node, ms, last } = detection
  const value = describeDetection(detection, t)
  const note = noteOn(detection)
  return (
    <>
      <dt>{ms ? figures.detected(node) : figures.detecting(node)}</dt>
      <dd className="value">
        {ms && last ? (
          <button
            type="button"
            title={figures.showLast}
            onClick={() => void run.player.showStep({ ...last, node })}
          >
            {value}
          </button>
        ) : (
          value
        )}
      </dd>
      {note && <dd>{figures.notes[note]}</dd>}
    </>
  )
}
