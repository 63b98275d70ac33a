/** The first-visit guide, which says what the picture shows and what to click next. */
import './guide.css'
import { useEffect, useRef, useState } from 'react'
import { useChanges } from '../../../model/use-run.ts'
import type { Run } from '../../../session/session.ts'
import { Icon } from '../../../ui/icon.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { Names } from '../../../ui/names.tsx'
import { RoundButton } from '../../../ui/round-button.tsx'
import { OPENING_NODES } from '../../opening.ts'
import { LessonOffer } from './intro.tsx'
import { type GuideStep, guideStepOf } from './next-step.ts'

interface Props {
  readonly run: Run
  close(): void
}

/** The control that each step asks for. */
const CONTROLS = {
  start: 'message',
  merge: 'round',
  spread: 'round',
  choose: 'node',
  kill: 'kill',
  rewound: 'play',
  wait: 'play',
  noticed: 'larger',
} as const satisfies Record<GuideStep, string>

/** Shows a new user the next step, and sets a data attribute so that CSS highlights its control. */
export function Guide({ run, close }: Props) {
  useChanges(run)
  const { guide, dismiss, format } = useMessages()
  const { playing, lastMove, cursorTick } = run.player.store.get()
  // A stepped round takes some seconds, and a second press would skip it.
  const isMoving = playing || (lastMove === 'slow-round' && run.shownTick < cursorTick)
  const now = guideStepOf(run)
  const { nodes, params, actions } = run.store.get().scenario
  const { hide } = run.viewState.get()
  const offersLarger = nodes <= OPENING_NODES && !hide.includes('header') && !hide.includes('settings')
  const control = now && CONTROLS[now.step]
  const isMoot =
    control === 'larger' ? !offersLarger : isMoving && (control === 'round' || control === 'play')
  const next = isMoot ? null : control
  useEffect(() => {
    const { dataset } = document.documentElement
    dataset.next = next ?? ''
    return () => {
      delete dataset.next
    }
  }, [next])
  const box = useRef<HTMLDivElement>(null)
  const step = now?.step
  // A phone's sheet is low, and may have been scrolled to reach a button.
  useEffect(() => {
    if (step) box.current?.closest('.panel')?.scrollTo({ top: 0 })
  }, [step])
  // The run that follows the last step gets no second tour.
  const [hasEnded, setEnded] = useState(false)
  if (step === 'noticed' && !hasEnded) setEnded(true)
  const isOver = now === null || (hasEnded && actions.length === 0)
  useEffect(() => {
    if (isOver) close()
  }, [isOver, close])
  if (now === null || isOver) return null
  const facts = { node: now.node, timeout: format.duration(Number(params.tFailMs)) }
  return (
    <>
      <div className="guide" ref={box}>
        <p role="status">
          <Names>{guide.explains[now.step](facts)}</Names>{' '}
          <strong>
            {next && <Names>{guide.asks[next](facts)}</Names>} {next === 'message' && <Icon name="message" />}
          </strong>
        </p>
        {now.step !== 'start' && <RoundButton icon="close" label={dismiss} onClick={close} />}
      </div>
      {now.step === 'noticed' && !hide.includes('header') && <LessonOffer />}
    </>
  )
}
