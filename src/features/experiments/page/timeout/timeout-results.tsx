/** The advisor's answer: one sentence, current against recommended, and the configuration to copy. */
import { type ReactNode, useMemo } from 'react'
import { usePage } from '../../../../app/page.ts'
import { RouteLink } from '../../../../app/route-link.tsx'
import type { Registry } from '../../../../sim/core/scenario.ts'
import { Chart } from '../../../../ui/chart/chart.tsx'
import { logAxisFromZero } from '../../../../ui/chart/layout.ts'
import { seriesStyle } from '../../../../ui/chart/series.tsx'
import { CopyButton } from '../../../../ui/controls/copy-button.tsx'
import { useStore } from '../../../../ui/hooks/use-store.ts'
import { useWidth } from '../../../../ui/hooks/use-width.ts'
import { useMessages } from '../../../../ui/messages.ts'
import { type Advice, advise } from '../../advisor/advice.ts'
import {
  describeAdvice,
  describeChange,
  describeFigures,
  type Figure,
  figureLabels,
} from '../../config/describe.ts'
import { productName } from '../../config/read.ts'
import { withTimeoutText } from '../../messages/timeout.ts'
import { ExperimentProgress, OlderResultsNotice, type ResultsProps } from '../experiment-progress.tsx'
import { runRoute, trialUrl } from '../links.ts'
import { canResume, measurementOf } from '../measurement.ts'
import { compareFragment } from './compare-link.ts'
import '../../../../ui/table.css'
import './timeout.css'

/** Shows the advice from the runs so far, and below it every setting that was tried. */
export function TimeoutResults({ progress, registry }: ResultsProps) {
  const page = usePage()
  const { timeout } = withTimeoutText(useMessages())
  const { plan, found, state } = progress
  const [ref, width] = useWidth<HTMLDivElement>()
  const advice = useMemo(() => advise(plan, found, registry), [plan, found, registry])
  return (
    <section className="measure-results" ref={ref} aria-label={timeout.heading}>
      <OlderResultsNotice progress={progress} />
      <ExperimentProgress progress={progress} />
      {advice ? (
        <>
          <Recommendation
            advice={advice}
            isDone={state === 'done'}
            canExtend={canResume(progress)}
            registry={registry}
          >
            <p className="note">{timeout.up}</p>
            {width > 0 && (
              <TimeoutChart
                advice={advice}
                width={width}
                open={(cell) => page.route.navigate(runRoute(trialUrl(plan, cell, 0, registry)))}
              />
            )}
          </Recommendation>
          <h3>{timeout.all}</h3>
          <AllSettings advice={advice} />
        </>
      ) : (
        <p className="hint">{state === 'done' ? timeout.errors.foreignPlan : timeout.waiting}</p>
      )}
    </section>
  )
}

interface RecommendationProps {
  readonly advice: Advice
  readonly isDone: boolean
  readonly canExtend: boolean
  readonly registry: Registry
  /** The chart. */
  readonly children: ReactNode
}

function Recommendation({ advice, isDone, canExtend, registry, children }: RecommendationProps) {
  const page = usePage()
  const measurement = measurementOf(page)
  const messages = withTimeoutText(useMessages())
  const { timeout } = messages
  const { question, current, alternative, recommended, moreTrials } = advice
  const config = useStore(page.forms, ({ pasted }) => pasted?.config)
  const { sentence, labels, columns, notes, configuration, placement } = describeAdvice(
    advice,
    registry,
    messages,
    config,
  )
  const conditions = timeout.notes.conditions(productName(question.system, config), question)
  const finalLabel = recommended === current ? timeout.unchanged : timeout.configuration
  return (
    <section className="timeout-advice" aria-label={timeout.advice}>
      <div className="measure-answer" aria-live={isDone ? 'polite' : 'off'} tabIndex={-1}>
        <p>{sentence}</p>
      </div>
      {!isDone && <p className="hint">{timeout.provisional}</p>}
      <p className="note">{conditions}</p>
      {children}
      <table className="data-table timeout-table">
        <thead>
          <tr>
            <td />
            {columns.map(({ heading, change }) => (
              <th key={heading} scope="col">
                {heading} <code translate="no">{change}</code>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {labels.map((label, row) => (
            <tr key={label}>
              <th scope="row">{label}</th>
              {columns.map(({ heading, figures }) => (
                <FigureCell key={heading} figure={figures[row]} />
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <Configuration label={isDone ? finalLabel : timeout.preliminary} isDone={isDone} text={configuration} />
      {placement.length > 0 && <p className="timeout-placement">{placement.join(' ')}</p>}
      <div className="measure-files">
        {alternative && (
          <RouteLink to={{ fragment: compareFragment(current, alternative, registry) }}>
            {timeout.compare}
          </RouteLink>
        )}
        {isDone && canExtend && moreTrials !== null && (
          <button type="button" onClick={() => measurement.extend(moreTrials, registry)}>
            {timeout.moreRuns(moreTrials - question.trials)}
          </button>
        )}
      </div>
      {notes
        .filter((note) => note !== conditions)
        .map((note) => (
          <p key={note} className="note">
            {note}
          </p>
        ))}
    </section>
  )
}

interface ChartProps {
  readonly advice: Advice
  readonly width: number
  open(cell: number): void
}

const HEIGHT_PX = 280
/** The margin beyond the outermost points, as a factor. */
const MARGIN_FACTOR = 1.25

/** Plots detection time against false positives, with one marker per candidate. The tables have the intervals. */
function TimeoutChart({ advice, width, open }: ChartProps) {
  const messages = withTimeoutText(useMessages())
  const { timeout, format } = messages
  const { current, recommended } = advice
  const results = advice.results.flatMap((one) => (one.detectionMs ? [{ one, x: one.detectionMs.mean }] : []))
  if (results.length === 0) return null
  const times = results.map(({ x }) => x)
  const rates = results.map(({ one }) => one.falsePositives.mean)
  const systems = [...new Set(results.map(({ one }) => one.system))]
  return (
    <Chart
      className="timeout-chart"
      width={width}
      height={HEIGHT_PX}
      label={timeout.chart}
      x={{
        domain: [Math.max(1, Math.min(...times) / MARGIN_FACTOR), Math.max(1, ...times) * MARGIN_FACTOR],
        log: true,
        unit: 'ms',
        title: timeout.across,
      }}
      y={logAxisFromZero([1, ...rates], format.brief)}
      series={systems.map((system, index) => ({
        ...seriesStyle(index),
        ...(systems.length > 1 && { name: system.name }),
        mark: 'line',
        className: 'series',
        points: results
          .filter(({ one }) => one.system === system)
          .sort((a, b) => a.x - b.x)
          .map(({ one, x }) => ({
            x,
            y: one.falsePositives.mean,
            ...(one === recommended && { size: 1.6, text: timeout.recommended }),
            ...(one === current && { size: 1.6, text: timeout.current }),
            label: timeout.point(
              describeChange(one, advice, messages),
              format.roughly(x),
              format.brief(one.falsePositives.mean),
            ),
            onSelect: () => open(one.cell),
          })),
      }))}
    />
  )
}

function FigureCell({ figure: [value, interval] = ['', ''] }: { readonly figure: Figure | undefined }) {
  return (
    <td>
      {value} <span>{interval}</span>
    </td>
  )
}

interface ConfigurationProps {
  readonly label: string
  readonly text: string
  readonly isDone: boolean
}

function Configuration({ label, text, isDone }: ConfigurationProps) {
  const { timeout } = withTimeoutText(useMessages())
  return (
    <section className="timeout-block" aria-label={label}>
      <h3>{label}</h3>
      <pre translate="no">{text}</pre>
      <CopyButton
        label={isDone ? timeout.copy : timeout.copyPreliminary}
        className={isDone ? 'prime' : undefined}
        toText={() => `${text}\n`}
      />
    </section>
  )
}

function AllSettings({ advice }: { readonly advice: Advice }) {
  const messages = withTimeoutText(useMessages())
  const { timeout } = messages
  const labels = figureLabels(advice, messages)
  return (
    <table className="data-table timeout-table" aria-label={timeout.all}>
      <thead>
        <tr>
          {[timeout.setting, ...labels].map((label) => (
            <th key={label} scope="col">
              {label}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {advice.results.map((one) => {
          const figures = describeFigures(one, advice, messages)
          return (
            <tr key={one.cell}>
              <th scope="row">{describeChange(one, advice, messages)}</th>
              {labels.map((label, column) => (
                <FigureCell key={label} figure={figures[column]} />
              ))}
            </tr>
          )
        })}
      </tbody>
    </table>
  )
}
