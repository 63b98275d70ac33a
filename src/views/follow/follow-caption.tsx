/** The banner shown while an update is followed. */
import './caption.css'
import type { Run } from '../../session/session.ts'
import type { Followed } from '../../session/view-state.ts'
import { spreadOf } from '../../sim/trace/queries/infection.ts'
import { useMessages } from '../../ui/messages.ts'
import { RoundButton } from '../../ui/round-button.tsx'
import { useRefresh } from '../use-refresh.ts'
import { useViewState } from '../use-run.ts'
import { describeFollowed, describeInfectionPath, describeSpread } from './describe-spread.ts'

interface Props {
  readonly run: Run
  readonly followed: Followed
}

/** The banner that names the followed update and says how far it has spread. */
export function FollowCaption({ run, followed }: Props) {
  useRefresh(run)
  const words = useMessages()
  const selected = useViewState(run, (viewState) => viewState.selected)
  const spread = spreadOf(run.trace, followed.member, followed.stamp, run.frame.tick)
  return (
    <section className="follow-caption" aria-label={words.members.followTitle}>
      <p>
        <strong>{words.followed.announced(describeFollowed(run, followed, spread, words))}</strong>{' '}
        {describeSpread(run, spread, words)}{' '}
        {selected !== null && describeInfectionPath(spread, selected, words)}
      </p>
      <RoundButton
        icon="close"
        label={words.followed.stop}
        onClick={() => run.viewState.set({ followed: null })}
      />
    </section>
  )
}
