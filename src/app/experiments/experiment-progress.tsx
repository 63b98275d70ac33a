/** The progress bar and controls of an experiment. */
import type { ReactNode } from 'react'
import { areCurrent, missingOutcomes } from '../../experiments/sweep/block.ts'
import { editionOf } from '../../experiments/sweep/table.ts'
import { RULES_EDITION } from '../../sim/core/digest.ts'
import { useMessages } from '../../ui/messages.ts'
import { shareRequest } from '../playground/share/share-request.ts'
import { updateRoute } from '../route.ts'
import { formOf } from './form-state.ts'
import { formRoute } from './links.ts'
import { type MeasurementProgress, measurement, runsOf } from './measurement.ts'
import { questionOf } from './questions.ts'

interface Props {
  readonly progress: MeasurementProgress
}

/** Shows the progress and the time left. Every button keeps its place from the first run to the last. */
export function ExperimentProgress({ progress: { plan, text, found, done, state, storm, leftMs } }: Props) {
  const { measure, errors } = useMessages()
  const all = runsOf(plan)
  const isRunning = state === 'running'
  const count = state === 'cancelled' ? measure.cancelled(done, all) : measure.done(done, all)
  const resumeLabel = areCurrent(plan, found) ? measure.goOn : measure.rerun
  const clear = (): void => {
    updateRoute(formRoute(formOf(plan)))
    measurement.clear()
  }
  return (
    <div className="measure-progress">
      <div className="measure-count">
        <progress value={done} max={all} aria-label={measure.done(done, all)} />
        <span role="status">{state === 'done' && measure.finished(all)}</span>
        {state !== 'done' && (leftMs === null ? count : `${count}, ${measure.left(leftMs)}`)}
      </div>
      <button
        type="button"
        className="measure-pause"
        disabled={state === 'done'}
        onClick={isRunning ? measurement.pause : measurement.resume}
      >
        {isRunning || state === 'done' ? measure.pause : resumeLabel}
      </button>
      {/* A ready-made question takes seconds and has no form to return to. */}
      {!questionOf(text) && (
        <>
          <button type="button" disabled={!isRunning} onClick={measurement.cancel}>
            {measure.cancel}
          </button>
          <button type="button" disabled={isRunning} onClick={clear}>
            {measure.clear}
          </button>
        </>
      )}
      <button type="button" aria-haspopup="dialog" onClick={() => shareRequest.set({ subject: 'page' })}>
        {measure.share}
      </button>
      {state === 'failed' && (
        <p className="refused" role="alert">
          {storm ? errors[storm.code](storm.values) : measure.failed}
        </p>
      )}
    </div>
  )
}

/** Says what the results of an earlier version lack, and offers to measure them again. */
export function OlderResultsNotice({ progress: { plan, found } }: Props) {
  const { measure, format } = useMessages()
  if (areCurrent(plan, found)) return null
  const missing = missingOutcomes(plan, found).map((name) => `“${measure.outcomes[name]}”`)
  return (
    <p className="refused">
      {missing.length > 0 && measure.lacks(format.list(missing))}{' '}
      {editionOf(found) !== RULES_EDITION && measure.olderRules}{' '}
      <button type="button" onClick={measurement.resume}>
        {measure.rerun}
      </button>
    </p>
  )
}

/** An experiment's answer, which is shown once all runs are done. */
export function Answer({
  progress: { state, done, plan },
  children,
}: Props & { readonly children: ReactNode }) {
  const { experiments } = useMessages()
  const pending = state === 'running' ? experiments.pending : experiments.stopped
  return (
    <p className="measure-answer" role="status">
      {state === 'done' ? children : <span className="hint">{pending}</span>}
      {/* The full progress bar may be out of view, below the chart. */}
      {state === 'running' && <span className="hint" aria-hidden="true">{` ${done}/${runsOf(plan)}`}</span>}
    </p>
  )
}
