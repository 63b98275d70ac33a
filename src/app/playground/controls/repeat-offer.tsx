import { describeActions } from '../../../model/describe-actions.ts'
import type { RunProps } from '../../../session/session.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { useMessages } from '../../../ui/messages.ts'
import { Notice } from '../../../ui/overlays/notice.tsx'
import { usePage } from '../../page.ts'
import { earlierFaults, repeatFaults } from './earlier-faults.ts'

/** Offers the faults from before another protocol or size, except to someone whom the guide is leading on. */
export function RepeatOffer({ run }: RunProps) {
  const page = usePage()
  const t = useMessages()
  const { notice, except, repeat } = t.controls.earlierFaults
  const isGuided = useStore(page.guide, ({ isFollowed }) => isFollowed)
  const faults = earlierFaults(run, useStore(run.store))
  if (!faults || isGuided) return null
  const { step, dropped } = faults
  const text = dropped.length > 0 ? except(describeActions(dropped, step.scenario.params, t)) : notice
  return <Notice isToast subject={step} text={text} label={repeat} act={() => void repeatFaults(run)} />
}
