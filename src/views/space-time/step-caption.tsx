import type { RefObject } from 'react'
import { UNKNOWN } from '../../core/belief.ts'
import type { Run } from '../../run/run.ts'
import { stepOf } from '../../trace/questions/lane-walk.ts'
import { RoundButton } from '../../ui/round-button.tsx'
import { useMessages } from '../../ui/words.ts'
import { beliefName } from '../beliefs-shown.ts'
import { useRefresh } from '../use-refresh.ts'
import { BELIEF_SYMBOLS } from './marks.ts'
import type { SpaceTimeRenderer } from './picture.ts'
import { describeStep, stepTime } from './step-words.ts'
import type { DiagramControls } from './use-choices.ts'

interface Props {
  readonly run: Run
  readonly stepChoices: DiagramControls
  readonly picture: RefObject<SpaceTimeRenderer | null>
}

/** Describes the selected step, or shows the legend if none is selected. */
export function StepCaption({ run, stepChoices, picture }: Props) {
  useRefresh(run)
  const words = useMessages()
  const { spaceTime } = words
  const { chosen } = stepChoices.options
  const step = chosen && stepOf(run.trace, chosen)
  const cone = step && picture.current?.cone(stepChoices.options)
  return (
    <div className="space-time-caption" aria-live="polite">
      {step ? (
        <>
          <p>
            <strong>{stepTime(run, step, words)}</strong> {describeStep(run, step, words)}.{' '}
            {cone && <span className="note">{spaceTime.cone(cone.past.size, cone.future.size)}</span>}
          </p>
          <button type="button" className="quiet" onClick={() => void run.player.seek(step.tick + 1)}>
            {spaceTime.goTo}
          </button>
          <RoundButton icon="close" label={spaceTime.clear} onClick={() => stepChoices.select(null)} />
        </>
      ) : (
        <SymbolLegend run={run} />
      )}
    </div>
  )
}

function SymbolLegend({ run }: { readonly run: Run }) {
  const words = useMessages()
  const { legend } = words.spaceTime
  const { params } = run.store.get().scenario
  const beliefs = run.protocol.beliefs.filter((belief) => belief !== UNKNOWN)
  const symbols = [
    ['▲', legend.news],
    ['△', legend.old],
    ...(run.protocol.streams?.(params) ? ([['═', words.legend.stream]] as const) : []),
    ['✕', legend.lost],
    ['K', words.ends.killed],
    ['C', words.ends.crashed],
    ['X', words.ends.left],
    ...(run.protocol.names?.(params) ? ([['Q', words.ends.quit]] as const) : []),
    ['U', legend.up],
    ['F', legend.frozen],
    ...beliefs.map((belief) => [BELIEF_SYMBOLS[belief]?.letter ?? '', words.beliefs[beliefName(belief)]]),
    ['!', legend.wrong],
    ['×2', legend.several],
  ] as const
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scroll containers must be focusable.
    <ul className="space-time-signs" tabIndex={0}>
      {symbols.map(([symbol, text]) => (
        <li key={text}>
          <b aria-hidden="true">{symbol}</b> {text}
        </li>
      ))}
    </ul>
  )
}
