import type { Run } from '../../run/run.ts'
import { LaterIcon } from '../../ui/later-icon.tsx'
import { useWords } from '../../ui/words.ts'
import { useLooks } from '../../views/use-run.ts'
import { toggleFollow } from '../later-commands.ts'

interface Props {
  readonly run: Run
  readonly node: number
  readonly up: boolean
}

/** Follows the node's next update from the moment it is created. */
export function FollowNext({ run, node, up }: Props) {
  const words = useWords()
  const followed = useLooks(run, (looks) => looks.followed?.member === node)
  return (
    <button
      type="button"
      className="quiet"
      aria-pressed={followed}
      disabled={!up && !followed}
      onClick={() => toggleFollow(run, node)}
    >
      <LaterIcon name="follow" />{' '}
      {followed ? words.followed.stop : words.followed.followNext(words.stamps[run.protocol.stamp].name)}
    </button>
  )
}
