import './tally.css'

interface Props {
  /** The longest that it will say. */
  readonly longest: string
  /** What it says now; false before anything is counted. */
  readonly children: string | false
}

/** Words that change while runs are counted. They have their room from the start, so that no button moves under a finger. */
export function Tally({ longest, children }: Props) {
  return (
    <span className="tally" data-longest={longest}>
      <span>{children}</span>
    </span>
  )
}
