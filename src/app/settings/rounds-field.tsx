import { type ComponentProps, useState } from 'react'
import type { TimeBase } from '../../core/clock.ts'
import type { NumberParameter } from '../../core/parameter.ts'
import type { InputError } from '../../core/problem.ts'
import { useMessages } from '../../ui/words.ts'
import { formatRounds, parseRounds } from '../../views/rounds-input.ts'
import { ParameterField } from './parameter-field.tsx'
import { parseDraftNumber } from './settings-draft.ts'

interface RoundsFieldProps
  extends Omit<ComponentProps<typeof ParameterField>, 'aside' | 'unit' | 'fractional'> {
  readonly parameter: NumberParameter
  readonly pace: TimeBase
}

/** A duration that is typed in rounds, with seconds beside it. `value`, `problem` and `change` are in ticks. */
export function RoundsField({ parameter, pace, value, problem, change, ...rest }: RoundsFieldProps) {
  const { format, time } = useMessages()
  const { ticksPerRound, roundMs } = pace
  const ticks = parseDraftNumber(value)
  const [typed, setTyped] = useState<string | null>(null)
  // Keep what was typed ("0.", "0.25") for as long as it stands for the value.
  const isCurrent = typed !== null && Object.is(parseRounds(typed, ticksPerRound), ticks)
  return (
    <ParameterField
      {...rest}
      parameter={{
        ...parameter,
        minimum: parameter.minimum / ticksPerRound,
        maximum: parameter.maximum / ticksPerRound,
      }}
      fractional
      unit={time.rounds}
      value={isCurrent ? typed : formatRounds(ticks, ticksPerRound)}
      aside={ticks > 0 ? format.exactSeconds((ticks * roundMs) / ticksPerRound) : undefined}
      problem={problem && errorInRounds(problem, ticksPerRound)}
      change={(text) => {
        const next = parseRounds(String(text), ticksPerRound)
        setTyped(String(text))
        change(Number.isNaN(next) ? '' : String(next))
      }}
    />
  )
}

/** Restates a range error about ticks in rounds. */
export function errorInRounds(problem: InputError, ticksPerRound: number): InputError {
  if (problem.code !== 'out-of-range') return problem
  const entries = Object.entries(problem.values).map(([key, value]) => [
    key,
    typeof value === 'number' ? value / ticksPerRound : value,
  ])
  return { ...problem, values: Object.fromEntries(entries) }
}
