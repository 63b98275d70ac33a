/** The progress bar and controls of an experiment. */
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
        {isRunning || state === 'done' ? measure.pause : measure.goOn}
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
      {editionOf(found) !== RULES_EDITION && (
        <p className="refused">
          {measure.olderRules}{' '}
          <button type="button" onClick={measurement.resume}>
            {measure.rerun}
          </button>
        </p>
      )}
      {state === 'failed' && (
        <p className="refused" role="alert">
          {storm ? errors[storm.code](storm.values) : measure.failed}
        </p>
      )}
    </div>
  )
}
