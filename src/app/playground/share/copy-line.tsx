/** A line of text with a copy button. */
import { CopyButton } from '../../../ui/controls/copy-button.tsx'

interface Props {
  readonly label: string
  readonly text: string
  /** The button's label. */
  readonly copy: string
}

/** A read-only line of text with a copy button. */
export function CopyLine({ label, text, copy }: Props) {
  return (
    <div className="share-link">
      <input type="text" readOnly aria-label={label} value={text} onFocus={(e) => e.target.select()} />
      <CopyButton label={copy} className="prime" toText={() => text} />
    </div>
  )
}
