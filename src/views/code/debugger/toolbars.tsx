/** The debugger's toolbars, which step between handler calls and between lines. */
import type { ReactNode } from 'react'
import { runTimeBase } from '../../../model/simulated/actual-state.ts'
import type { RunHandle } from '../../../session/session.ts'
import { clockAt, roundOf } from '../../../sim/core/time/clock.ts'
import type { Call } from '../../../sim/trace/queries/handler-calls.ts'
import { RoundButton } from '../../../ui/controls/round-button.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { describeCall } from './format-value.ts'
import type { CallNavigation } from './use-call.ts'
import type { Stepper } from './use-stepper.ts'

interface Props {
  readonly run: RunHandle
  readonly calls: CallNavigation
  /** The call being shown, or null. */
  readonly shown: Call | null
  /** Moves the focus to the code. */
  toLines(): void
  readonly children: ReactNode
}

/** Shows the current call, with buttons for the previous and next one. */
export function CallBar({
  run,
  calls: { call: current, step, isPlaying, go },
  shown,
  toLines,
  children,
}: Props) {
  const messages = useMessages()
  const { codeView, transport } = messages
  const call = current && (shown ?? current)
  const begin = (): void => {
    // The button is about to unmount, which would lose the focus.
    toLines()
    void go(1)
  }
  return (
    <div className="code-bar">
      <RoundButton
        icon="back"
        label={codeView.previousCall}
        disabled={!call && !step}
        onClick={() => void go(-1)}
      />
      <RoundButton icon="step" label={codeView.nextCall} disabled={isPlaying} onClick={() => void go(1)} />
      {call && (
        <p>
          <strong>{describeCall(call, messages)}</strong>{' '}
          <span className="note">
            {transport.positionOf(roundOf(call.tick, runTimeBase(run)), clockAt(call.tick, runTimeBase(run)))}
          </span>
        </p>
      )}
      {!call && step && (
        <p>
          <strong>{codeView.notRead}</strong>
        </p>
      )}
      {!call && !step && (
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

interface StepBarProps {
  readonly stepper: Stepper
  readonly steps: number
}

/** Shows the position within the call, with controls to step between lines. */
export function StepBar({ stepper, steps }: StepBarProps) {
  const { codeView } = useMessages()
  const positionLabel = codeView.stepOf(stepper.at + 1, steps)
  return (
    <div className="code-steps">
      <RoundButton icon="up" label={codeView.previousLine} onClick={() => stepper.line(-1)} />
      <RoundButton icon="down" label={codeView.nextLine} onClick={() => stepper.line(1)} />
      <input
        type="range"
        min={0}
        max={steps - 1}
        value={stepper.at}
        aria-label={codeView.step}
        aria-valuetext={positionLabel}
        onChange={({ currentTarget }) => stepper.goTo(currentTarget.valueAsNumber)}
      />
      <span className="note figure">{positionLabel}</span>
      <button type="button" title={codeView.nextChangeTitle} onClick={() => stepper.change(1)}>
        {codeView.nextChange}
      </button>
    </div>
  )
}
