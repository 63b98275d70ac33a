/** The progress bar and controls of an experiment. */

import { type ReactNode, useState } from 'react'
import { usePage } from '../../../app/page.ts'
import { LABEL_TAKEN_FROM } from '../../../migrations/result-keys.ts'
import type { Registry } from '../../../sim/core/scenario.ts'
import { useMessages } from '../../../ui/messages.ts'
import { experimentsIn } from '../messages/experiments.ts'
import { measureIn } from '../messages/measure.ts'
import { haveOwnSeeds, missingOutcomes } from '../sweep/block.ts'
import { formOf } from './form-state.ts'
import { formRoute } from './links.ts'
import { canResume, type MeasurementProgress, measurementOf, runsOf } from './measurement.ts'
import { planDraftOf } from './plan-draft.ts'
import { findReadyMadeQuestion } from './questions.ts'

interface Props {
  readonly progress: MeasurementProgress
}

export interface ResultsProps extends Props {
  readonly registry: Registry
}

/** Shows the progress and the time left. Every button keeps its place from the first run to the last. */
export function ExperimentProgress({ progress }: Props) {
  const page = usePage()
  const measurement = measurementOf(page)
  const { plan, text, done, state, storm, leftMs } = progress
  const t = useMessages()
  const { errors, spread } = t
  const measure = measureIn(t)
  const all = runsOf(plan)
  const isRunning = state === 'running'
  const count = state === 'cancelled' ? measure.cancelled(done, all) : measure.done(done, all)
  const clear = (): void => {
    const form = formOf(plan, page.run.registry)
    const typed = page.forms.get().draft
    if (form === 'custom')
      page.forms.set({
        draft: { origin: null, plan: typed?.origin === text ? typed.plan : planDraftOf(text) },
      })
    page.route.update(formRoute(form))
    measurement.clear()
  }
  return (
    <div className="measure-progress">
      <div className="measure-count">
        <progress value={done} max={all} aria-label={measure.done(done, all)} />
        <span aria-live="polite">{state === 'done' && measure.finished(all)}</span>
        {state !== 'done' && (leftMs === null ? count : `${count}, ${measure.left(leftMs)}`)}
      </div>
      <button
        type="button"
        className="measure-pause"
        disabled={state === 'done' || !canResume(progress)}
        onClick={isRunning ? measurement.pause : measurement.resume}
      >
        {isRunning || state === 'done' ? measure.pause : measure.goOn}
      </button>
      {/* A ready-made question takes seconds. */}
      {!findReadyMadeQuestion(text) && (
        <>
          <button type="button" disabled={!isRunning} onClick={measurement.cancel}>
            {measure.cancel}
          </button>
          <button type="button" disabled={isRunning} onClick={clear}>
            {measure.clear}
          </button>
        </>
      )}
      <button
        type="button"
        aria-haspopup="dialog"
        onClick={() => page.open({ kind: 'share', content: 'page' })}
      >
        {measure.share}
      </button>
      {state === 'failed' && (
        <p className="refused" role="alert">
          {storm ? errors[storm.code](storm.values) : measure.failed}
          {storm?.isPrecaution && (
            <>
              {` ${spread.storm.risk}`}
              <button type="button" onClick={measurement.resumeUnguarded}>
                {spread.storm.goOn}
              </button>
            </>
          )}
        </p>
      )}
    </div>
  )
}

/** Says how the results of an earlier version differ, and offers to bring them up to date. */
export function OlderResultsNotice({ progress }: Props) {
  const measurement = measurementOf(usePage())
  const t = useMessages()
  const { format } = t
  const measure = measureIn(t)
  const { plan, found, state, done } = progress
  const missing = missingOutcomes(plan, found)
  if (missing.length === 0 && canResume(progress)) return null
  const labelOf = (name: string): string => `“${measure.outcomes[name]}”`
  const renamed = missing.flatMap((name) => {
    const older = LABEL_TAKEN_FROM[name]
    return older && older in plan.measure.outcomes ? [measure.renamed(labelOf(name), labelOf(older))] : []
  })
  return (
    <p className="refused">
      {missing.length > 0 && measure.lacks(renamed, format.list(missing.map(labelOf)))}{' '}
      {canResume(progress) ? (
        <button type="button" disabled={state === 'running'} onClick={measurement.resume}>
          {measure.complete}
        </button>
      ) : (
        <RunAgain runs={done} reason={haveOwnSeeds(plan, found) ? measure.olderRules : measure.sameTrials} />
      )}
    </p>
  )
}

/** Asks first, because this version cannot reproduce the runs. */
function RunAgain({ runs, reason }: { readonly runs: number; readonly reason: string }) {
  const measurement = measurementOf(usePage())
  const measure = measureIn(useMessages())
  const [isAsking, setAsking] = useState(false)
  return (
    <>
      <span aria-live="polite">{isAsking ? measure.replaces(runs) : reason}</span>{' '}
      <button type="button" onClick={() => setAsking(!isAsking)}>
        {isAsking ? measure.keep : measure.rerun}
      </button>{' '}
      {isAsking && (
        <button type="button" onClick={measurement.restart}>
          {measure.replace}
        </button>
      )}
    </>
  )
}

/** An experiment's answer, which is shown once all runs are done. */
export function Answer({ progress, children }: Props & { readonly children: ReactNode }) {
  const experiments = experimentsIn(useMessages())
  const { state, done, plan } = progress
  const stopped = canResume(progress) ? experiments.stopped : experiments.cannotResume
  const pending = state === 'running' ? experiments.pending : stopped
  return (
    // Orca reads a paragraph twice if it has the focus itself.
    <div className="measure-answer" aria-live="polite" aria-atomic="true" tabIndex={-1}>
      <p>
        {state === 'done' ? children : <span className="hint">{pending}</span>}
        {/* The full progress bar may be out of view, below the chart. */}
        {state === 'running' && <span className="hint" aria-hidden="true">{` ${done}/${runsOf(plan)}`}</span>}
      </p>
    </div>
  )
}
