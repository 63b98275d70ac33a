import type { ReactNode } from 'react'
import { clockAt, roundOf } from '../../../core/clock.ts'
import type { Run } from '../../../run/run.ts'
import type { Call } from '../../../trace/questions/calls.ts'
import { RoundButton } from '../../../ui/round-button.tsx'
import { useMessages } from '../../../ui/words.ts'
import { runTimeBase } from '../../moment.ts'
import { describeCall } from './call-words.ts'
import type { CallNavigation } from './use-call.ts'

interface Props {
  readonly run: Run
  readonly calls: CallNavigation
  /** The call being shown, or null. */
  readonly shown: Call | null
  /** Moves the focus to the code. */
  toLines(): void
  readonly children: ReactNode
}

/** Shows the current call, with buttons for the previous and next one. */
export function CallBar({ run, calls: { call: current, isPlaying, go }, shown, toLines, children }: Props) {
  const words = useMessages()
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
          <strong>{describeCall(call, words)}</strong>{' '}
          <span className="note">
            {transport.positionOf(roundOf(call.tick, runTimeBase(run)), clockAt(call.tick, runTimeBase(run)))}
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
