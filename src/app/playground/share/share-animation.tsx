/** The share dialog's form for exporting a range of rounds as a GIF or an MP4. */

import { useEffect, useId, useState } from 'react'
import { capabilitiesOf } from '../../../model/capabilities.ts'
import { roundsSpec } from '../../../model/rounds-input.ts'
import { loadWithRetry } from '../../../session/downloads.ts'
import { SPEEDS } from '../../../session/player/player-state.ts'
import { peek, type Run, type RunProps } from '../../../session/session.ts'
import { FURTHEST_TICK } from '../../../session/share/link.ts'
import { Select } from '../../../ui/controls/select.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { NumberField } from '../../../views/fields/number-field.tsx'
import {
  ANIMATION_FORMATS,
  type AnimationFormat,
  MAX_MEGABYTES,
  MAX_SECONDS,
  secondsOf,
} from './animation-plan.ts'
import { download } from './download.ts'
import { SharePart } from './share-link.tsx'

const ANIMATION_SPEEDS = SPEEDS.filter(Number.isFinite)
const DEFAULT_ROUNDS = 10

export function ShareAnimation({ run }: RunProps) {
  const { animation } = useMessages().recording
  return (
    <SharePart className="share-animation" heading={animation.heading}>
      <p className="hint">{capabilitiesOf(run).hasTrace ? animation.help : animation.needsTrace}</p>
      {capabilitiesOf(run).hasTrace && <AnimationForm run={run} />}
    </SharePart>
  )
}

/** The rounds that led to the cursor, or the first ones, at the speed of playback. */
function defaultsOf({ player, trace }: Run): { from: number; to: number; speed: number } {
  const { cursorTick, roundsPerSecond } = player.store.get()
  const to = Math.ceil(cursorTick / trace.ticksPerRound) || DEFAULT_ROUNDS
  const speed = ANIMATION_SPEEDS.findLast((one) => one <= roundsPerSecond) ?? 1
  return { from: Math.max(0, to - DEFAULT_ROUNDS), to, speed }
}

function AnimationForm({ run }: RunProps) {
  const t = useMessages()
  const { animation } = t.recording
  const id = useId()
  const [values, setValues] = useState(() => defaultsOf(peek(run)))
  const [job, setJob] = useState<AbortController | null>(null)
  const [progress, setProgress] = useState<number | undefined>(undefined)
  const [result, setResult] = useState('')
  // Closing the dialog cancels too.
  useEffect(() => () => job?.abort(), [job])
  const { params, seed } = run.store.get().scenario
  const { ticksPerRound } = params
  const range = {
    fromTick: Math.round(values.from * ticksPerRound),
    toTick: Math.round(values.to * ticksPerRound),
    ticksPerSecond: values.speed * ticksPerRound,
  }
  const isOrdered = range.fromTick < range.toTick
  const error = !isOrdered
    ? animation.empty
    : secondsOf(range) > MAX_SECONDS && animation.tooLong(MAX_SECONDS)
  const change = (part: Partial<typeof values>): void => {
    setValues({ ...values, ...part })
    setResult('')
  }
  const save = async (format: AnimationFormat): Promise<void> => {
    if (error || job) return
    const controller = new AbortController()
    const { signal } = controller
    setJob(controller)
    setProgress(undefined)
    setResult('')
    const file = await loadWithRetry(() => import('./animation-export.ts'))
      .then(({ exportAnimation }) => {
        signal.throwIfAborted()
        return exportAnimation(peek(run), { ...range, format, t, signal, onProgress: setProgress })
      })
      .catch(() => 'failed' as const)
    if (signal.aborted) return
    setJob(null)
    if (typeof file === 'string')
      return setResult(file === 'tooLarge' ? animation.tooLarge(MAX_MEGABYTES) : animation[file])
    download(`gossip-seed-${seed}-rounds-${values.from}-${values.to}.${format}`, [file], file.type)
    setResult(animation.saved(file.size / 1e6))
  }
  return (
    <>
      <fieldset className="row" disabled={job !== null}>
        {(['from', 'to'] as const).map((key) => (
          <div key={key}>
            <label htmlFor={`${id}-${key}`}>{animation[key]}</label>
            <NumberField
              id={`${id}-${key}`}
              spec={roundsSpec({ minimum: 0, maximum: FURTHEST_TICK }, params)}
              value={values[key]}
              change={(rounds) => change({ [key]: rounds })}
            />
          </div>
        ))}
        <div>
          <label htmlFor={`${id}-speed`}>{animation.speed}</label>
          <Select
            id={`${id}-speed`}
            options={ANIMATION_SPEEDS}
            value={values.speed}
            labelOf={t.transport.speedOf}
            change={(speed) => change({ speed })}
          />
        </div>
      </fieldset>
      <p className="hint" aria-live="polite" aria-atomic="true">
        {error || result || animation.length(secondsOf(range))}
      </p>
      <div className="row">
        {(Object.keys(ANIMATION_FORMATS) as AnimationFormat[]).map((format) => (
          <button
            key={format}
            type="button"
            aria-disabled={Boolean(error || job)}
            onClick={() => void save(format)}
          >
            {animation.formats[format]}
          </button>
        ))}
        {job && (
          <>
            <progress aria-label={animation.progress} value={progress} />
            <button type="button" onClick={() => setJob(null)}>
              {animation.cancel}
            </button>
          </>
        )}
      </div>
    </>
  )
}
