/** The form that schedules a batch of random faults from one seed. */

import { type FormEvent, useId, useState } from 'react'
import { runTimeBase } from '../../../model/simulated/actual-state.ts'
import type { Run } from '../../../session/session.ts'
import { randomFaults } from '../../../sim/core/random-faults.ts'
import type { Result } from '../../../sim/core/result.ts'
import type { Action, Scenario } from '../../../sim/core/scenario.ts'
import { FAULTS } from '../../../sim/faults/registry.ts'
import { Choices } from '../../../ui/choices.tsx'
import { Icon } from '../../../ui/icon.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { ParameterField } from '../settings/parameter-field.tsx'
import { parseDraftValue, SEED, validateDraftValue } from '../settings/settings-draft.ts'
import '../../../ui/form.css'
import './expected-effect.css'
import './fault-form.css'

interface Props {
  readonly run: Run
  back(): void
  close(): void
}

/** The last options used, until the page closes. */
let lastOptions: { readonly intensity: Intensity; readonly seed: string } = { intensity: 'breeze', seed: '1' }

/** Asks for the intensity and the seed of a batch of random faults. */
export function RandomFaultsForm({ run, back, close }: Props) {
  const t = useMessages()
  const { storm, menu } = t.acting
  const id = useId()
  const [options, setOptions] = useState(lastOptions)
  const error = validateDraftValue(SEED, options.seed)
  const start = (event: FormEvent): void => {
    event.preventDefault()
    if (error) return
    lastOptions = { ...options, seed: String(Number(options.seed) + 1) }
    close()
    const seed = parseDraftValue(SEED, options.seed)
    void run.player.playAfter(scheduleRandomFaults(run, { intensity: options.intensity, seed }))
  }
  return (
    <form className="fault-form" onSubmit={start} noValidate>
      <div className="fault-body">
        <p>{storm.does(t.time.duration(RANDOM_FAULT_ROUNDS, runTimeBase(run).roundMs))}</p>
        <p className="expect">
          <Icon name="eye" />
          {storm.expect}
        </p>
        <div className="field choice">
          <span id={id}>{storm.intensity}</span>
          <Choices
            aria-labelledby={id}
            options={INTENSITIES}
            value={options.intensity}
            labelOf={(intensity) => storm.intensities[intensity]}
            change={(intensity) => setOptions({ ...options, intensity })}
          />
        </div>
        <ParameterField
          parameter={SEED}
          value={options.seed}
          error={error}
          change={(seed) => setOptions({ ...options, seed: String(seed) })}
        />
      </div>
      <div className="dialog-foot">
        <button type="button" className="quiet" onClick={back}>
          <Icon name="back" /> {menu.back}
        </button>
        <button type="submit" className="prime" disabled={error !== null}>
          {storm.start}
        </button>
      </div>
    </form>
  )
}

const INTENSITIES = ['breeze', 'gale', 'hurricane'] as const
type Intensity = (typeof INTENSITIES)[number]

/** The number of faults in a batch. */
const FAULT_COUNTS: Readonly<Record<Intensity, number>> = { breeze: 4, gale: 12, hurricane: 36 }
const RANDOM_FAULT_ROUNDS = 40

interface RandomFaultOptions {
  readonly intensity: Intensity
  readonly seed: number
}

/** Operator decisions, which do not happen at random. */
const OPERATOR_ACTIONS = ['join', 'remove']
/** Faults on single messages are only injected by hand. */
const RANDOM_FAULTS = FAULTS.filter(
  ({ kind, targetKind }) => targetKind !== 'message' && !OPERATOR_ACTIONS.includes(kind),
)

/** Draws a batch of random faults that starts at the given round. */
function drawFaultBatch(
  { intensity, seed }: RandomFaultOptions,
  nodes: number,
  round: number,
  ticksPerRound: number,
): Action[] {
  const from = round * ticksPerRound
  const until = from + RANDOM_FAULT_ROUNDS * ticksPerRound
  const drawn = randomFaults({
    faults: RANDOM_FAULTS,
    nodes,
    seed,
    from,
    until,
    count: FAULT_COUNTS[intensity],
  })
  return drawn.map((action) => alignToRounds(action, until, ticksPerRound))
}

/**
 * Aligns an action to whole rounds, which a class can count. Every fault ends with the batch, so that
 * recovery is visible.
 */
function alignToRounds(action: Action, until: number, ticksPerRound: number): Action {
  const whole = (ticks: number): number => Math.floor(ticks / ticksPerRound) * ticksPerRound
  const at = whole(action.at)
  const { forTicks } = action
  if (typeof forTicks !== 'number') return { ...action, at }
  const wanted = forTicks === 0 ? until - at : Math.max(ticksPerRound, whole(forTicks))
  return { ...action, at, forTicks: Math.min(wanted, until - at) }
}

/** Schedules random faults from the cursor on, as one undo step. */
function scheduleRandomFaults(run: Run, options: RandomFaultOptions): Promise<Result<Scenario>> {
  const { scenario } = run.store.get()
  const { cursorTick } = run.player.store.get()
  const { ticksPerRound } = run.trace
  const actions = drawFaultBatch(
    options,
    scenario.nodes,
    Math.ceil(cursorTick / ticksPerRound),
    ticksPerRound,
  )
  return run.revise(actions.map((next) => ({ old: null, next })))
}
