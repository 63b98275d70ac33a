/** The banner shown while the views display one observer's beliefs. */
import './observer-banner.css'
import { capabilitiesOf } from '../../model/capabilities.ts'
import { useLive } from '../../model/use-run.ts'
import { createVerdictCheck } from '../../model/verdicts.ts'
import type { RunHandle } from '../../session/session.ts'
import { LIVE } from '../../sim/core/members/belief.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import { RoundButton } from '../../ui/controls/round-button.tsx'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/messages.ts'

interface Props {
  readonly run: RunHandle
  readonly observer: number
}

/**
 * The banner that names the observer whose beliefs are shown, so that they are not mistaken for the actual
 * state.
 */
export function ObserverBanner({ run: handle, observer }: Props) {
  const run = useLive(handle)
  const { observer: t, views } = useMessages()
  const { frame } = run
  const close = (
    <RoundButton icon="close" label={t.stop} onClick={() => run.viewState.set({ observer: null })} />
  )
  const { hasTrace, hasMemberLists } = capabilitiesOf(run)
  if (!hasTrace || !hasMemberLists)
    return (
      <section className="banner" data-over-stage>
        <p>{(hasMemberLists ? views.needsTrace : views.needsMembers)(t.see(observer))}</p>
        {close}
      </section>
    )
  const checkVerdict = createVerdictCheck(run, frame)
  let [wrong, undetected] = [0, 0]
  for (let member = 0; member < frame.nodes; member++) {
    const belief = frame.beliefs[observer * frame.nodes + member] as number
    if (checkVerdict(observer, member, belief)) wrong++
    if (member !== observer && belief === LIVE && !isRunning(frame, member)) undetected++
  }
  const up = frame.up[observer] === 1
  return (
    <section className="banner" data-over-stage aria-label={t.heading(observer)}>
      <p>
        <strong>
          <Icon name="eye" /> {t.heading(observer)}
        </strong>{' '}
        {up ? t.mistaken(wrong, undetected) : t.ended} {up && <span className="explains">{t.text}</span>}
      </p>
      {close}
    </section>
  )
}
