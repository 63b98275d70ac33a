/** The results of a timeout comparison: the recommendation, the configuration to copy, and the table. */
import { useMemo, useRef, useState } from 'react'
import type { Registry } from '../../../sim/core/scenario.ts'
import { useMessages } from '../../../ui/messages.ts'
import { useWidth } from '../../../ui/use-width.ts'
import { RouteLink } from '../../route-link.tsx'
import { axisLabel } from '../axis-labels.ts'
import { ExperimentProgress } from '../experiment-progress.tsx'
import { planKey, timeoutQuestionOf } from '../form-state.ts'
import { openRun, runRoute, trialUrl } from '../links.ts'
import { type MeasurementProgress, measurement } from '../measurement.ts'
import {
  DEFAULT_TIMEOUT_RUNS,
  hasPause,
  recommendTimeout,
  type SettingResult,
  summariseSettings,
  type TimeoutRecommendation,
} from './advice.ts'
import { SYSTEMS } from './systems.ts'
import { TimeoutChart } from './timeout-chart.tsx'
import { LabelledNumber } from './timeout-form.tsx'
import type { TimeoutQuestion } from './timeout-plan.ts'
import '../../../ui/table.css'
import './timeout.css'

interface Props {
  readonly progress: MeasurementProgress
  readonly registry: Registry
}

/** Shows detection time against false positives, and the configuration for the selected setting. */
export function TimeoutResults({ progress, registry }: Props) {
  const { timeout } = useMessages()
  const { plan, found, state } = progress
  const [pauses, setPauses] = useState(1)
  const [pick, setPick] = useState<{ readonly cell: number; readonly asked: string } | null>(null)
  const configuration = useRef<HTMLElement>(null)
  const [ref, width] = useWidth<HTMLDivElement>()
  const settings = useMemo(() => summariseSettings(plan, found, pauses), [plan, found, pauses])
  const recommendation = recommendTimeout(settings, plan.trials)
  const asked = planKey(plan)
  const choose = (cell: number): void => setPick({ cell, asked })
  // Until the user selects a setting, show the recommended one, or else the first system's default.
  const selected =
    settings.find(({ cell }) => pick?.asked === asked && pick.cell === cell) ??
    recommendation?.named ??
    settings.find(({ system, value }) => system.shipped === value)
  return (
    <section className="measure-results" ref={ref} aria-label={timeout.heading}>
      <ExperimentProgress progress={progress} />
      {hasPause(plan, 0) && (
        <div className="measure-choices">
          <LabelledNumber
            label={timeout.pauses}
            value={pauses}
            spec={{ fractional: true, minimum: 0, maximum: 10_000 }}
            change={(next) => Number.isNaN(next) || setPauses(next)}
          />
        </div>
      )}
      {settings.length > 0 && (
        <TimeoutAdvice
          said={recommendation}
          question={timeoutQuestionOf(plan)}
          trials={plan.trials}
          isDone={state === 'done'}
          show={() => {
            setPick(null)
            configuration.current?.scrollIntoView({ block: 'center' })
            configuration.current?.focus({ preventScroll: true })
          }}
          measureMore={(trials) => measurement.extend(trials, registry)}
        />
      )}
      {settings.length > 0 && width > 0 && (
        <>
          <h3>{timeout.up}</h3>
          <TimeoutChart
            settings={settings}
            width={width}
            selected={selected?.cell ?? -1}
            open={(cell) => openRun(trialUrl(plan, cell, 0, registry))}
          />
          <p className="note">{timeout.legend}</p>
        </>
      )}
      {selected && (
        <section className="timeout-setting" aria-label={timeout.write} ref={configuration} tabIndex={-1}>
          <h3>{selected.system.name}</h3>
          <pre>{selected.system.write(selected.value)}</pre>
          <RouteLink to={runRoute(trialUrl(plan, selected.cell, 0, registry))}>{timeout.openRun}</RouteLink>
        </section>
      )}
      {settings.length > 0 && (
        <TimeoutTable settings={settings} chosen={selected?.cell ?? -1} choose={choose} />
      )}
    </section>
  )
}

interface TimeoutAdviceProps {
  /** Null if there are too few runs. */
  readonly said: TimeoutRecommendation | null
  /** The form's values; null if they cannot be recovered from the plan. */
  readonly question: TimeoutQuestion | null
  /** The planned runs per setting. */
  readonly trials: number
  /** Whether all of them have finished. */
  readonly isDone: boolean
  /** Shows the recommended setting's configuration. */
  show(): void
  measureMore(trials: number): void
}

/** States the recommendation and its uncertainty, and offers the runs that would narrow it. */
function TimeoutAdvice({ said, question, trials, isDone, show, measureMore }: TimeoutAdviceProps) {
  const words = useMessages()
  const { advice } = words.timeout
  const measuredFor = question && <p className="note">{advice.measuredFor(question)}</p>
  if (said === null)
    return (
      <section className="timeout-advice" aria-label={advice.heading}>
        {measuredFor}
        <p>{advice.tooFew}</p>
        {isDone && (
          <div className="measure-files">
            <button type="button" onClick={() => measureMore(DEFAULT_TIMEOUT_RUNS)}>
              {advice.moreRuns(DEFAULT_TIMEOUT_RUNS - trials)}
            </button>
          </div>
        )}
      </section>
    )
  const { quickest, calmest, shipped, goal, moreRuns } = said
  const { system, value, noticedMs, falseDeaths, high } = quickest ?? calmest
  const name = `${system.name}, ${axisLabel(system.knob, words)} ${words.format.number(value)}`
  const short = (rate: number): string => words.format.number(Number(rate.toPrecision(2)))
  return (
    <section className="timeout-advice" aria-label={advice.heading}>
      {measuredFor}
      <p>
        {quickest
          ? advice.quickest(name, words.format.roughly(noticedMs))
          : advice.calmest(name, words.format.roughly(noticedMs), short(falseDeaths))}{' '}
        {question && advice.holds(question.pauseMs)} {quickest && advice.bound(short(high))}{' '}
        {question && quickest && advice.amongAll(short(high * question.nodes))}
      </p>
      {shipped && (
        <p>{advice.shipped(words.format.number(shipped.value), words.format.roughly(shipped.noticedMs))}</p>
      )}
      <div className="measure-files">
        <button type="button" onClick={show}>
          {advice.choose}
        </button>
        {isDone && moreRuns > 0 && (
          <button type="button" onClick={() => measureMore(trials + moreRuns)}>
            {advice.more(moreRuns, short(goal))}
          </button>
        )}
      </div>
    </section>
  )
}

interface TimeoutTableProps {
  readonly settings: readonly SettingResult[]
  readonly chosen: number
  choose(cell: number): void
}

/** The chart as a table, in which a setting can also be selected. */
function TimeoutTable({ settings, chosen, choose }: TimeoutTableProps) {
  const words = useMessages()
  const { timeout, measure, format } = words
  const { table } = timeout
  const short = (value: number): string => format.number(Number(value.toPrecision(2)))
  const rateOf = ({ falseDeaths, low, high }: SettingResult): string =>
    falseDeaths === 0
      ? measure.table.below(short(high))
      : `${short(falseDeaths)} (${short(low)} – ${short(high)})`
  return (
    <table className="twin timeout-table">
      <thead>
        <tr>
          <th scope="col">{table.setting}</th>
          <th scope="col">{table.noticed}</th>
          <th scope="col">{table.falseDeaths}</th>
          <th scope="col">{table.bytes}</th>
        </tr>
      </thead>
      {SYSTEMS.filter((system) => settings.some((one) => one.system === system)).map((system) => (
        <tbody key={system.name}>
          <tr>
            <th scope="rowgroup" colSpan={4}>
              <strong>{system.name}</strong> {axisLabel(system.knob, words)}
            </th>
          </tr>
          {settings
            .filter((one) => one.system === system)
            .map((one) => (
              <tr key={one.cell}>
                <th scope="row">
                  <button
                    type="button"
                    className="quiet"
                    aria-label={`${format.number(one.value)}, ${system.name}`}
                    aria-pressed={one.cell === chosen}
                    onClick={() => choose(one.cell)}
                  >
                    {format.number(one.value)} {one.value === system.shipped && table.shipped}
                  </button>
                </th>
                <td>
                  {format.roughly(one.noticedMs)}{' '}
                  <span>
                    ({format.roughly(one.fromMs)} – {format.roughly(one.toMs)})
                  </span>
                </td>
                <td>{rateOf(one)}</td>
                <td>{short(one.bytes)}</td>
              </tr>
            ))}
        </tbody>
      ))}
    </table>
  )
}
