import { useState } from 'react'
import { describeActions } from '../../../model/describe-actions.ts'
import type { UndoStep } from '../../../session/branches.ts'
import type { RunProps } from '../../../session/session.ts'
import { useMessages } from '../../../ui/messages.ts'
import { RoundButton } from '../../../ui/round-button.tsx'
import { useStore } from '../../../ui/use-store.ts'
import { guideState } from '../guide/guide-state.ts'
import { earlierFaults, repeatFaults } from './earlier-faults.ts'

/** Offers the faults from before another protocol or size, except to someone whom the guide is leading on. */
export function RepeatOffer({ run }: RunProps) {
  const t = useMessages()
  const { notice, except, repeat } = t.controls.earlierFaults
  useStore(run.store)
  const isGuided = useStore(guideState, ({ isFollowed }) => isFollowed)
  const faults = earlierFaults(run)
  const [dismissed, setDismissed] = useState<UndoStep>()
  if (!faults || faults.step === dismissed || isGuided) return null
  const { step, dropped } = faults
  return (
    <div className="toast">
      <p>{dropped.length > 0 ? except(describeActions(dropped, step.scenario.params, t)) : notice}</p>
      <button type="button" onClick={() => void repeatFaults(run)}>
        {repeat}
      </button>
      <RoundButton icon="close" label={t.dismiss} onClick={() => setDismissed(step)} />
    </div>
  )
}
