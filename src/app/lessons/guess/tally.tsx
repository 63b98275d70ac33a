/** What the guess inputs share: their props, and a label for live counts. */
import './guess.css'

interface LiveCountProps {
  /** The longest text that it will show. */
  readonly longest: string
  /** The current text; false before the first result. */
  readonly children: string | false
}

/** A label that updates as runs finish. It reserves its full size, so that no button moves under a finger. */
export function LiveCount({ longest, children }: LiveCountProps) {
  return (
    <span className="tally" data-longest={longest}>
      <span>{children}</span>
    </span>
  )
}
