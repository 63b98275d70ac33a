import './progress-bar.css'
import type { Run } from '../../run/run.ts'
import { useMessages } from '../../ui/words.ts'
import { usePlayer } from '../../views/use-run.ts'

interface Props {
  readonly run: Run
}

/** A thin progress bar, shown when computing or replaying rounds takes a while. */
export function ProgressBar({ run }: Props) {
  const { computing: label } = useMessages().transport
  const computing = usePlayer(run, (state) => state.computing)
  return computing ? <progress className="computing" aria-label={label} /> : null
}
