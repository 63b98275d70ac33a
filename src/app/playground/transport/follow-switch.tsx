/** The checkbox that keeps Next step to the followed update, or else to the member that is in trouble. */

import { isSteppingMessages } from '../../../model/lists/merge.ts'
import { memberInTrouble } from '../../../model/traced/step.ts'
import { useLiveValue, usePlayer } from '../../../model/use-run.ts'
import type { RunProps } from '../../../session/session.ts'
import { spreadingUpdate } from '../../../session/steps/deliveries.ts'
import { useMessages } from '../../../ui/messages.ts'

export function FollowSwitch({ run, isBrief }: RunProps & { readonly isBrief?: boolean }) {
  const { steps, picture } = useMessages()
  const followsFocus = usePlayer(run, (state) => state.followsFocus)
  const topic = useLiveValue(run, (live) => {
    if (!isSteppingMessages(live)) return null
    return spreadingUpdate(live) ? 'update' : memberInTrouble(live)
  })
  if (topic === null) return null
  const [brief, full] =
    topic === 'update'
      ? [picture.following.only, picture.following.onlyTitle]
      : [steps.follows(topic), steps.followsTitle(topic)]
  return (
    <label className="follow-switch" title={isBrief ? full : undefined}>
      <input
        type="checkbox"
        checked={followsFocus}
        onChange={({ target }) => run.player.setFollowsFocus(target.checked)}
      />
      {isBrief ? brief : full}
    </label>
  )
}
