import type { Run } from '../../run/run.ts'
import { LazyIcon } from '../../ui/later-icon.tsx'
import { useMessages } from '../../ui/words.ts'
import { useViewState } from '../../views/use-run.ts'
import { toggleFollow } from '../later-commands.ts'

interface Props {
  readonly run: Run
  readonly node: number
  readonly up: boolean
}

/** Follows the node's next update from the moment it is created. */
export function FollowNext({ run, node, up }: Props) {
  const words = useMessages()
  const followed = useViewState(run, (viewState) => viewState.followed?.member === node)
  return (
    <button
      type="button"
      className="quiet"
      aria-pressed={followed}
      disabled={!up && !followed}
      onClick={() => toggleFollow(run, node)}
    >
      <LazyIcon name="follow" />{' '}
      {followed ? words.followed.stop : words.followed.followNext(words.stamps[run.protocol.stamp].name)}
    </button>
  )
}
