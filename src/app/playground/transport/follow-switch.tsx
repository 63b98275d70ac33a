/** The checkbox that keeps Next step to the topic. */

import type { Messages } from '../../../locales/index.ts'
import { isSteppingMessages } from '../../../model/lists/merge.ts'
import { reportAtCursor } from '../../../model/simulated/current-step.ts'
import { useLiveValue, usePlayer } from '../../../model/use-run.ts'
import type { Run, RunProps } from '../../../session/session.ts'
import { spreadingUpdate } from '../../../session/steps/deliveries.ts'
import { subjectAt } from '../../../session/steps/filter.ts'
import { callsUnderWay } from '../../../session/steps/happenings.ts'
import { watchCluster } from '../../../session/steps/victims.ts'
import { topicOf } from '../../../session/topic/topic.ts'
import { observerOf } from '../../../session/view-as.ts'
import { useMessages } from '../../../ui/messages.ts'

export function FollowSwitch({ run, isBrief }: RunProps & { readonly isBrief?: boolean }) {
  const t = useMessages()
  const followsFocus = usePlayer(run, (state) => state.followsFocus)
  const subject = useLiveValue(run, followedOf)
  if (subject === null) return null
  const [brief, full] = labelsOf(subject, t)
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

/** A number is a member. */
type Followed = 'update' | 'network' | 'relay' | 'call' | 'victims' | number

/** Returns what the steps could keep to, whether or not the box is checked. Null unless the user is stepping. */
function followedOf(run: Run): Followed | null {
  if (run.kind !== 'trace' || !(isSteppingMessages(run) || reportAtCursor(run)?.outcome === 'no-step'))
    return null
  if (observerOf(run) !== null) return null
  if (spreadingUpdate(run)) return 'update'
  const topic = topicOf(run)
  const subject = subjectAt(run, topic, run.frame)
  if (subject === 'member') {
    const victims = watchCluster(run.schedule, run.frame).victims()
    return victims.some((node) => node !== topic.member) ? 'victims' : topic.member
  }
  return subject ?? (callsUnderWay(run, run.frame.tick).length > 0 ? 'call' : null)
}

function labelsOf(subject: Followed, { steps, picture }: Messages): [brief: string, full: string] {
  if (subject === 'update') return [picture.following.only, picture.following.onlyTitle]
  if (subject === 'network') return [steps.followsFault, steps.followsFaultTitle]
  if (subject === 'relay') return [picture.following.only, steps.followsNewsTitle]
  if (subject === 'call') return [steps.followsCall, steps.followsCallTitle]
  if (subject === 'victims') return [steps.followsVictims, steps.followsVictimsTitle]
  return [steps.follows(subject), steps.followsTitle(subject)]
}
