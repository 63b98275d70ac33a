/** The first-visit guide, which suggests the next thing to click. */
import './guide.css'
import { useEffect } from 'react'
import type { Run } from '../../../session/session.ts'
import { useMessages } from '../../../ui/messages.ts'
import { Names } from '../../../ui/names.tsx'
import { RoundButton } from '../../../ui/round-button.tsx'
import { useChanges, usePlayer } from '../../../views/use-run.ts'
import { guideStepOf } from './next-step.ts'

interface Props {
  readonly run: Run
  close(): void
}

/** Shows a new user the next step, and sets a data attribute so that CSS highlights its control. */
export function Guide({ run, close }: Props) {
  useChanges(run)
  const { guide, dismiss, format } = useMessages()
  const playing = usePlayer(run, (state) => state.playing)
  const now = guideStepOf(run)
  const step = now?.step
  // If the run is paused, highlight Next round again.
  const waits = step === 'spread' || step === 'rewound' || step === 'wait'
  const next = waits && !playing ? 'step' : step
  useEffect(() => {
    const { dataset } = document.documentElement
    dataset.next = next ?? ''
    return () => {
      delete dataset.next
    }
  }, [next])
  const isOver = now === null
  useEffect(() => {
    if (isOver) close()
  }, [isOver, close])
  if (now === null) return null
  const { nodes, params } = run.store.get().scenario
  const hasPresets = !run.viewState.get().hide.some((part) => part === 'header' || part === 'settings')
  const timeout = format.duration(Number(params.tFailMs))
  return (
    <div className="guide">
      <p role="status">
        <Names>{guide[now.step]({ node: now.node, timeout, offersFive: hasPresets && nodes > 5 })}</Names>
      </p>
      {now.step !== 'step' && <RoundButton icon="close" label={dismiss} onClick={close} />}
    </div>
  )
}
