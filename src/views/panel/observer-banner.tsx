/** The banner shown while the views display one observer's beliefs. */
import './observer-banner.css'
import { capabilitiesOf } from '../../model/capabilities.ts'
import { describeObserver } from '../../model/describe-observer.ts'
import { useLive } from '../../model/use-run.ts'
import type { RunHandle } from '../../session/session.ts'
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
  const messages = useMessages()
  const { observer: t, views } = messages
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
  const up = frame.up[observer] === 1
  return (
    <section className="banner" data-over-stage aria-label={t.heading(observer)}>
      <p>
        <strong>
          <Icon name="eye" /> {t.heading(observer)}
        </strong>{' '}
        {describeObserver(run, observer, messages)} {up && <span className="explains">{t.text}</span>}
      </p>
      {close}
    </section>
  )
}
