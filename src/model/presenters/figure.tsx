/** Components for the labelled rows of the cluster summary in the side panel. */
import './summary.css'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'

interface FigureProps {
  readonly label: string
  /** The row's CSS class. The stylesheet hides a `calm` row, which has nothing to report. */
  readonly tone?: 'calm' | 'alarm'
  readonly value: string
}

/** A label and its value. A value with no letters is excluded from the browser's automatic translation. */
export function Figure({ label, tone, value }: FigureProps) {
  return (
    <div className={tone}>
      <dt>{label}</dt>
      <dd translate={/\p{L}/u.test(value) ? 'yes' : 'no'}>{value}</dd>
    </div>
  )
}

interface OldestProps {
  readonly label: string
  /**
   * The greatest age in ms, the name of what is that old, and a callback that selects it. Null if there is
   * none.
   */
  readonly oldest: { readonly ms: number; readonly name: string; select(): void } | null
}

export function OldestFigure({ label, oldest }: OldestProps) {
  const { clusterStatus, format } = useMessages()
  if (oldest === null) return <Figure label={label} tone="calm" value={clusterStatus.noneTrusted} />
  return (
    <div className="oldest">
      <dt>{label}</dt>
      <dd>
        {format.seconds(oldest.ms)}{' '}
        <button type="button" className="quiet" onClick={oldest.select}>
          <Names>{oldest.name}</Names>
        </button>
      </dd>
    </div>
  )
}
