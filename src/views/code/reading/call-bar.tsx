import type { ReactNode } from 'react'
import { clockAt, roundOf } from '../../../core/clock.ts'
import type { Run } from '../../../run/run.ts'
import type { Call } from '../../../trace/questions/calls.ts'
import { RoundButton } from '../../../ui/round-button.tsx'
import { useWords } from '../../../ui/words.ts'
import { paceOf } from '../../moment.ts'
import { callInWords } from './call-words.ts'
import type { NearCalls } from './use-call.ts'

interface Props {
  readonly run: Run
  readonly calls: NearCalls
  /** The call being shown, or null. */
  readonly shown: Call | null
  /** Moves the focus to the code. */
  toLines(): void
  readonly children: ReactNode
}

/** Shows the current call, with buttons for the previous and next one. */
export function CallBar({ run, calls: { call: current, isPlaying, go }, shown, toLines, children }: Props) {
  const words = useWords()
  const { codeView, transport } = words
  const call = current && (shown ?? current)
  const begin = (): void => {
    // The button is about to unmount, which would lose the focus.
    toLines()
    void go(1)
  }
  return (
    <div className="code-bar">
      <RoundButton icon="back" label={codeView.lastCall} disabled={!call} onClick={() => void go(-1)} />
      <RoundButton icon="step" label={codeView.nextCall} disabled={isPlaying} onClick={() => void go(1)} />
      {call ? (
        <p>
          <strong>{callInWords(call, words)}</strong>{' '}
          <span className="note">
            {transport.positionOf(roundOf(call.tick, paceOf(run)), clockAt(call.tick, paceOf(run)))}
          </span>
        </p>
      ) : (
        <p>
          <button type="button" onClick={() => (isPlaying ? run.player.pause() : begin())}>
            {isPlaying ? codeView.pause : codeView.begin}
          </button>
        </p>
      )}
      {children}
    </div>
  )
}
