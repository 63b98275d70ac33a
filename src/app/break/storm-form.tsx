import '../../ui/form.css'
import './expect.css'
import './fault-form.css'
import { type FormEvent, useId, useState } from 'react'
import type { Run } from '../../run/run.ts'
import { Icon } from '../../ui/icon.tsx'
import { LazyIcon } from '../../ui/later-icon.tsx'
import { useMessages } from '../../ui/words.ts'
import { runTimeBase } from '../../views/moment.ts'
import { ParameterField } from '../settings/parameter-field.tsx'
import { parseDraftValue, SEED, validateDraftValue } from '../settings/settings-draft.ts'
import {
  INTENSITIES,
  type Intensity,
  RANDOM_FAULT_ROUNDS,
  randomFaultsIn,
  removeActions,
  scheduleRandomFaults,
} from './storm.ts'

interface Props {
  readonly run: Run
  back(): void
  close(): void
}

/** The last options used, until the page closes. */
let lastOptions: { readonly intensity: Intensity; readonly seed: string } = { intensity: 'breeze', seed: '1' }

/** Asks for the intensity and the seed of a batch of random faults. */
export function RandomFaultsForm({ run, back, close }: Props) {
  const words = useMessages()
  const { storm, menu } = words.acting
  const id = useId()
  const [options, setOptions] = useState(lastOptions)
  const problem = validateDraftValue(SEED, options.seed)
  const old = randomFaultsIn(run.store.get().scenario)
  const start = (event: FormEvent): void => {
    event.preventDefault()
    if (problem) return
    lastOptions = { ...options, seed: String(Number(options.seed) + 1) }
    close()
    const seed = parseDraftValue(SEED, options.seed)
    void run.player.playAfter(scheduleRandomFaults(run, { intensity: options.intensity, seed }))
  }
  return (
    <form className="fault-form" onSubmit={start} noValidate>
      <div className="fault-body">
        <p>{storm.does(words.time.duration(RANDOM_FAULT_ROUNDS, runTimeBase(run).roundMs))}</p>
        <p className="expect">
          <Icon name="eye" />
          {storm.expect}
        </p>
        <div className="field choice">
          <span id={id}>{storm.intensity}</span>
          <div className="choices" role="radiogroup" aria-labelledby={id}>
            {INTENSITIES.map((intensity) => (
              <label key={intensity}>
                <input
                  type="radio"
                  name={id}
                  checked={options.intensity === intensity}
                  onChange={() => setOptions({ ...options, intensity })}
                />
                <span>{storm.intensities[intensity]}</span>
              </label>
            ))}
          </div>
        </div>
        <ParameterField
          parameter={SEED}
          value={options.seed}
          problem={problem}
          change={(seed) => setOptions({ ...options, seed: String(seed) })}
        />
      </div>
      <div className="dialog-foot">
        <button type="button" className="quiet" onClick={back}>
          <Icon name="back" /> {menu.back}
        </button>
        {old.length > 0 && (
          <button
            type="button"
            onClick={() => {
              close()
              void removeActions(run, old)
            }}
          >
            <LazyIcon name="trash" /> {storm.remove(old.length)}
          </button>
        )}
        <button type="submit" className="prime" disabled={problem !== null}>
          {storm.start}
        </button>
      </div>
    </form>
  )
}
