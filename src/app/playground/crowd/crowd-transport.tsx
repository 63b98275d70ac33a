/** The playback controls of a large cluster, with undo and redo. */

import { actionLabel } from '../../../locales/label.ts'
import { type CrowdState, crowd, type RoundSample } from '../../../session/crowd/crowd.ts'
import { sameScenario, subtractActions } from '../../../session/equality.ts'
import { Icon } from '../../../ui/icon.tsx'
import { LazyIcon } from '../../../ui/lazy-icon.tsx'
import { useMessages } from '../../../ui/messages.ts'

interface Props {
  readonly state: CrowdState
  readonly now: RoundSample
}

const SPEEDS = [1, 4, 8] as const

/** Plays and steps the large cluster, and rewinds to any round already shown. */
export function CrowdTransport({ state, now: { round } }: Props) {
  const { crowd: words } = useMessages()
  const { transport } = useMessages()
  const { samples, shown, playing, perSecond, awaited, slowRound, past } = state
  const last = samples.length - 1
  return (
    <>
      <div className="crowd-tools">
        <button type="button" disabled={shown <= 0} onClick={() => crowd.show(shown - 1)}>
          <Icon name="back" /> {words.back}
        </button>
        <button type="button" className="prime" onClick={playing ? crowd.pause : crowd.play}>
          <Icon name={playing ? 'pause' : 'play'} /> {playing ? words.pause : words.play}
        </button>
        <button type="button" disabled={playing} onClick={crowd.step}>
          <Icon name="step" /> {words.step}
        </button>
        <select
          className="crowd-speed"
          aria-label={transport.speed}
          value={perSecond}
          onChange={({ target }) => crowd.setSpeed(Number(target.value))}
        >
          {SPEEDS.map((speed) => (
            <option key={speed} value={speed}>
              {transport.speedOf(speed)}
            </option>
          ))}
        </select>
        <output>{words.round(round)}</output>
        <CrowdUndo state={state} />
      </div>
      <input
        type="range"
        className="crowd-time"
        aria-label={words.time}
        aria-valuetext={words.round(round)}
        min={0}
        max={Math.max(1, last)}
        value={shown}
        disabled={last < 1}
        onChange={({ target }) => crowd.show(target.valueAsNumber)}
      />
      {awaited && (
        <p className="hint" role="status">
          {words.awaited(awaited.round, awaited.until)} <progress max={awaited.until} value={awaited.round} />
        </p>
      )}
      {slowRound !== null && !awaited && (
        <p className="hint" role="status">
          {words.slow(slowRound)} <progress />
        </p>
      )}
      {past && (
        <p className="hint" role="status">
          {words.past(state.member, past.round, past.until)} <progress max={past.until} value={past.round} />
        </p>
      )}
    </>
  )
}

interface CrowdUndoProps {
  readonly state: CrowdState
}

/** Undo and redo for a large cluster. */
export function CrowdUndo({ state }: CrowdUndoProps) {
  const { crowd: words } = useMessages()
  return (
    <>
      <UndoButton state={state} />
      {state.undone.length > 0 && (
        <button type="button" className="quiet" onClick={crowd.redo}>
          {words.redo}
        </button>
      )}
    </>
  )
}

/** Shows a text label when undoing returns to another run. */
function UndoButton({ state: { scenario, history } }: CrowdUndoProps) {
  const { acting, crowd: words, faultWords } = useMessages()
  const last = history.at(-1)
  if (last === undefined) return null
  const before = last.view.scenario
  const isSameCrowd = sameScenario({ ...before, actions: [] }, { ...scenario, actions: [] })
  const [added] = isSameCrowd ? subtractActions(scenario.actions, before.actions) : []
  const isAside = added === undefined || added.at < last.round * scenario.params.ticksPerRound
  const name = isAside
    ? words.backToRun(last.round)
    : acting.undo(actionLabel(faultWords, added, scenario.params))
  return (
    <button
      type="button"
      className={isAside ? 'quiet' : 'quiet round'}
      aria-label={name}
      title={name}
      onClick={crowd.undo}
    >
      <LazyIcon name="undo" /> {isAside && name}
    </button>
  )
}
