import { RoundButton } from '../../../ui/round-button.tsx'
import { useMessages } from '../../../ui/words.ts'
import type { Stepper } from './use-walk.ts'

interface StepBarProps {
  readonly walk: Stepper
  readonly steps: number
}

/** Shows the position within the call, with controls to step between lines. */
export function StepBar({ walk, steps }: StepBarProps) {
  const { codeView } = useMessages()
  const positionLabel = codeView.stepOf(walk.at + 1, steps)
  return (
    <div className="code-steps">
      <RoundButton icon="up" label={codeView.lastLine} onClick={() => walk.line(-1)} />
      <RoundButton icon="down" label={codeView.nextLine} onClick={() => walk.line(1)} />
      <input
        type="range"
        min={0}
        max={steps - 1}
        value={walk.at}
        aria-label={codeView.step}
        aria-valuetext={positionLabel}
        onChange={({ currentTarget }) => walk.goTo(currentTarget.valueAsNumber)}
      />
      <span className="note figure">{positionLabel}</span>
      <button type="button" title={codeView.nextChangeTitle} onClick={() => walk.change(1)}>
        {codeView.nextChange}
      </button>
    </div>
  )
}
