import './timeout.css'
import { useMemo, useRef, useState } from 'react'
import type { Registry } from '../../../core/scenario.ts'
import { useWidth } from '../../../ui/use-width.ts'
import { useMessages } from '../../../ui/words.ts'
import { planKey, timeoutQuestionOf } from '../inputs.ts'
import { ResultDownloads } from '../measure-files.tsx'
import { ExperimentProgress } from '../measure-progress.tsx'
import { type MeasurementProgress, measurement } from '../measurement.ts'
import { trialUrl } from '../trial-link.ts'
import { recommendTimeout } from './advice.ts'
import { TimeoutAdvice } from './timeout-advice.tsx'
import { TimeoutChart } from './timeout-chart.tsx'
import { NumberField } from './timeout-form.tsx'
import { TimeoutTable } from './timeout-table.tsx'
import { hasPause, summariseSettings } from './weighed.ts'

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
  const settings = useMemo(() => summariseSettings(plan, found, pauses || 0), [plan, found, pauses])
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
          <NumberField
            label={timeout.pauses}
            value={pauses}
            minimum={0}
            maximum={10_000}
            change={setPauses}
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
          <TimeoutChart settings={settings} width={width} chosen={selected?.cell ?? -1} choose={choose} />
          <p className="measure-axis">{timeout.across}</p>
          <p className="note">{timeout.legend}</p>
        </>
      )}
      {selected && (
        <section className="timeout-setting" aria-label={timeout.write} ref={configuration} tabIndex={-1}>
          <h3>{selected.system.name}</h3>
          <pre>{selected.system.write(selected.value)}</pre>
          <a href={trialUrl(plan, selected.cell, 0, registry)} target="_blank" rel="noreferrer">
            {timeout.openRun}
          </a>
        </section>
      )}
      {settings.length > 0 && (
        <TimeoutTable settings={settings} chosen={selected?.cell ?? -1} choose={choose} />
      )}
      {state !== 'running' && found.length > 0 && <ResultDownloads progress={progress} />}
    </section>
  )
}
