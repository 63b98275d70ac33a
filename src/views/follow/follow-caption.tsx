/** The banner shown while an update is followed. */
import './caption.css'
import { useCapabilities } from '../../model/capabilities.ts'
import { readFollowedUpdate } from '../../model/followed-update.ts'
import { useChanges } from '../../model/use-run.ts'
import type { RunProps } from '../../session/session.ts'
import { useMessages } from '../../ui/messages.ts'
import { RoundButton } from '../../ui/round-button.tsx'
import { useStore } from '../../ui/use-store.ts'

/** The banner that names the followed update and says how far it has spread. */
export function FollowCaption({ run }: RunProps) {
  useChanges(run)
  const t = useMessages()
  const { hasStamps } = useCapabilities(run)
  const { selected } = useStore(run.viewState)
  const update = hasStamps ? readFollowedUpdate(run, t) : null
  return (
    <section className="follow-caption" aria-label={t.members.followTitle}>
      <p>
        <strong>{update ? t.followed.announced(update.heading) : t.views.needsStamps}</strong> {update?.reach}{' '}
        {selected !== null && update?.path(selected)}
      </p>
      <RoundButton
        icon="close"
        label={t.followed.stop}
        onClick={() => run.viewState.set({ followed: null })}
      />
    </section>
  )
}
