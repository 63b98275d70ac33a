/** The form that schedules a batch of random faults from one seed. */

import { type FormEvent, useId, useState } from 'react'
import { runTimeBase } from '../../../model/simulated/actual-state.ts'
import { peek, type Run, type RunProps } from '../../../session/session.ts'
import { randomFaults } from '../../../sim/core/actions/random-faults.ts'
import type { Action } from '../../../sim/core/scenario.ts'
import { FAULTS } from '../../../sim/faults/registry.ts'
import { Choices } from '../../../ui/controls/choices.tsx'
import { Icon } from '../../../ui/icon.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { usePage } from '../../page.ts'
import { ParameterField } from '../settings/parameter-field.tsx'
import { type DraftValue, parseDraftValue, SEED, validateDraftValue } from '../settings/settings-draft.ts'
import '../../../ui/controls/form.css'
import './expected-effect.css'
import './fault-form.css'

/** Asks for the intensity and the seed of a batch of random faults. */
export function RandomFaultsForm({ run, back }: RunProps & { back(): void }) {
  const page = usePage()
  const t = useMessages()
  const { storm, menu } = t.acting
  const id = useId()
  const [intensity, setIntensity] = useState<Intensity>('breeze')
  const [seed, setSeed] = useState<DraftValue>('1')
  const error = validateDraftValue(SEED, seed)
  const start = (event: FormEvent): void => {
    event.preventDefault()
    if (error) return
    page.close('faults')
    const actions = drawFaultBatch(peek(run), intensity, parseDraftValue(SEED, seed))
    void run.player.playAfter(run.revise(actions.map((next) => ({ old: null, next }))))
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
            value={intensity}
            labelOf={(each) => storm.intensities[each]}
            change={(each) => setIntensity(each)}
          />
        </div>
        <ParameterField parameter={SEED} value={seed} error={error} change={setSeed} />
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

/** Operator decisions, which do not happen at random. */
const OPERATOR_ACTIONS = ['join', 'remove']
/** Faults on single messages are only injected by hand. */
const RANDOM_FAULTS = FAULTS.filter(
  ({ kind, targetKind }) => targetKind !== 'message' && !OPERATOR_ACTIONS.includes(kind),
)

/** Draws a batch of random faults that starts with the next round. */
function drawFaultBatch({ store, player, trace }: Run, intensity: Intensity, seed: number): Action[] {
  const { nodes } = store.get().scenario
  const { ticksPerRound } = trace
  const from = Math.ceil(player.store.get().cursorTick / ticksPerRound) * ticksPerRound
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
