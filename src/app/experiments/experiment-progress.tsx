/** The progress bar and controls of a running experiment. */
import { useMessages } from '../../ui/messages.ts'
import { type MeasurementProgress, measurement, runsOf } from './measurement.ts'

interface Props {
  readonly progress: MeasurementProgress
}

/** Shows the progress and the time left, with buttons to pause, cancel and clear. */
export function ExperimentProgress({ progress: { plan, done, state, leftMs } }: Props) {
  const { measure } = useMessages()
  const all = runsOf(plan)
  const clear = (
    <button type="button" className="quiet" onClick={measurement.clear}>
      {measure.clear}
    </button>
  )
  if (state === 'done')
    return (
      <div className="measure-progress">
        <p role="status">{measure.finished(all)}</p>
        {clear}
      </div>
    )
  const isRunning = state === 'running'
  return (
    <div className="measure-progress">
      {state === 'failed' && (
        <p className="refused" role="alert">
          {measure.failed}
        </p>
      )}
      <progress value={done} max={all} aria-label={measure.done(done, all)} />
      <span>
        {state === 'cancelled' ? measure.cancelled(done, all) : measure.done(done, all)}
        {leftMs !== null && `, ${measure.left(leftMs)}`}
      </span>
      <button type="button" onClick={isRunning ? measurement.pause : measurement.resume}>
        {isRunning ? measure.pause : measure.goOn}
      </button>
      {isRunning ? (
        <button type="button" onClick={measurement.cancel}>
          {measure.cancel}
        </button>
      ) : (
        clear
      )}
    </div>
  )
}
