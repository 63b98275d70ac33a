/** The rows of the cluster's summary. */
import './summary.css'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'

interface FigureProps {
  readonly label: string
  /** A `calm` row is hidden. */
  readonly tone?: 'calm' | 'warn' | 'alarm'
  readonly value: string
}

/** A value without words is kept from a browser's translation. */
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
  /** The longest wait, whom it concerns, and how to select them; null if there is none. */
  readonly oldest: { readonly ms: number; readonly name: string; select(): void } | null
}

export function OldestFigure({ label, oldest }: OldestProps) {
  const { views, format } = useMessages()
  if (oldest === null) return <Figure label={label} tone="calm" value={views.truth.noneTrusted} />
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
