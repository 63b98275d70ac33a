/** The page's number fields. They join the parser to the input, which may not import the simulator. */
import { useMemo } from 'react'
import type { Messages } from '../../locales/index.ts'
import { formatRounds, nearestTick } from '../../model/rounds-input.ts'
import { typedWork } from '../../session/storage/typed-work.ts'
import { parseNumberList } from '../../sim/core/input/number-list.ts'
import { fitsSpec, type NumberSpec, parseNumber, type Reading } from '../../sim/core/input/number-text.ts'
import { smallestStep } from '../../sim/core/math/decimals.ts'
import {
  type InputAttributes,
  type Interpretation,
  NumberInput,
  type TypedText,
} from '../../ui/controls/number-input.tsx'
import { useMessages } from '../../ui/messages.ts'
import { shownSize } from './shown-units.ts'

interface FieldProps extends InputAttributes {
  readonly spec: NumberSpec
  /** The name under which an unfinished or invalid text survives a reload, in a form that keeps its values. */
  readonly keptAs?: string | undefined
}

interface Props extends FieldProps {
  /** NaN shows an empty field. */
  readonly value: number
  /** Whether the field may be empty. */
  readonly optional?: boolean
  /** Whether the form checks and explains the range itself, and so gets every number that can be read. */
  readonly checkedByForm?: boolean
  /** Gets NaN unless the text is a valid number. `isEmpty` tells an empty field from an invalid one. */
  change(value: number, isEmpty: boolean): void
}

const STEP_MS = 50

/** A field for one number. Rounds with a time base go to the nearest tick, and the note says so. */
export function NumberField({ spec, value, optional, checkedByForm, keptAs, change, ...attributes }: Props) {
  const t = useMessages()
  const kept = useKeptText<number>(keptAs)
  const { minimum = Number.NEGATIVE_INFINITY, maximum = Number.POSITIVE_INFINITY } = spec
  const ticksPerRound = spec.unit === 'rounds' && spec.fractional ? spec.timeBase?.ticksPerRound : undefined
  const onTick = (number: number): number =>
    ticksPerRound ? nearestTick(number, ticksPerRound) / ticksPerRound : number
  const size = shownSize(spec)
  const rounded = (number: number): number => (ticksPerRound ? Number(formatRounds(number)) : number)
  const plain = (number: number): string => String(rounded(number) / size)
  const interpret = (typed: string | null): Interpretation<number> => {
    const reading: Reading<number> = typed === null ? { kind: 'value', value } : parseNumber(typed, spec)
    if (typed === null ? Number.isNaN(value) : optional && reading.kind === 'empty')
      return { value: Number.NaN, note: '', isInvalid: false }
    if (reading.kind !== 'value') {
      const choices = valuesOf(reading).map((one) => ({
        label: choiceLabel([one], spec, t),
        value: onTick(one),
      }))
      return { value: Number.NaN, note: unreadable(reading, spec, false, t), isInvalid: true, choices }
    }
    const number = onTick(reading.value)
    const isPlain = typed === null || typed.trim() === plain(number)
    const sign = plain(number) === plain(reading.value) ? '=' : '≈'
    // A form's own error names the value too, and the note would cover it.
    const isQuiet = isPlain || (checkedByForm && !fitsSpec(number, spec))
    const note = isQuiet ? '' : `${sign} ${describe([rounded(number)], spec, t)}`
    const error = checkedByForm ? null : misfit(rounded(number), number, spec, t)
    return error
      ? { value: Number.NaN, note: error, isInvalid: true }
      : { value: number, note, isInvalid: false }
  }
  const finite = (number: number): number | undefined => (Number.isFinite(number) ? number / size : undefined)
  return (
    <NumberInput
      role="spinbutton"
      aria-valuenow={finite(value)}
      aria-valuemin={finite(minimum)}
      aria-valuemax={finite(maximum)}
      // A phone's keypad for numbers may have no minus sign.
      inputMode={minimum < 0 ? 'text' : 'decimal'}
      required={!optional}
      {...attributes}
      kept={kept}
      value={value}
      text={Number.isNaN(value) ? '' : plain(value)}
      interpret={interpret}
      stepped={(direction) => {
        // A whole second would be too coarse for a round or a probe.
        const step = spec.bareUnit === 's' ? STEP_MS : size
        const steps = (value || 0) / step
        const next = step * (direction > 0 ? Math.floor(steps) + 1 : Math.ceil(steps) - 1)
        return Math.min(Math.max(next, minimum), maximum)
      }}
      change={(next, typed) => change(next, typed?.trim() === '')}
    />
  )
}

interface ListProps extends FieldProps {
  /** Plain numbers separated by spaces. */
  readonly value: string
  /** Gets an empty string unless every number is valid. */
  change(value: string): void
}

/** A field for a list of numbers. */
export function NumberListField({ spec, value, keptAs, change, ...attributes }: ListProps) {
  const t = useMessages()
  const kept = useKeptText<string>(keptAs)
  const textOf = (list: string): string =>
    list.replace(/\S+/g, (one) => String(Number(one) / shownSize(spec)))
  const interpret = (typed: string | null): Interpretation<string> => {
    if (typed === null) return { value, note: '', isInvalid: false }
    const reading = parseNumberList(typed, spec)
    if (reading.kind !== 'value') {
      const choices = valuesOf(reading).map((list) => ({
        label: choiceLabel(list, spec, t),
        value: list.join(' '),
      }))
      return { value: '', note: unreadable(reading, spec, true, t), isInvalid: true, choices }
    }
    const error = reading.value.map((one) => misfit(one, one, spec, t)).find(Boolean)
    if (error) return { value: '', note: error, isInvalid: true }
    const plain = reading.value.join(' ')
    const note = typed.trim() === textOf(plain) ? '' : `= ${describe(reading.value, spec, t)}`
    return { value: plain, note, isInvalid: false }
  }
  return (
    <NumberInput
      required
      {...attributes}
      kept={kept}
      value={value}
      text={textOf(value)}
      interpret={interpret}
      change={(next) => change(next)}
    />
  )
}

function useKeptText<T>(name: string | undefined) {
  return useMemo(() => (name === undefined ? undefined : typedWork<TypedText<T>>(`field ${name}`)), [name])
}

function valuesOf<T>(reading: Reading<T>): readonly T[] {
  return reading.kind === 'ambiguous' ? reading.values : []
}

function unreadable(
  reading: Reading<unknown>,
  spec: NumberSpec,
  isList: boolean,
  { numbers }: Messages,
): string {
  if (reading.kind === 'ambiguous') return numbers.which
  const remedy = isList ? numbers.enterList : numbers.enter(spec.unit)
  return reading.kind === 'wrong-unit' ? numbers.wrongUnit(reading.unit.slice(0, 20), remedy) : remedy
}

/** Explains why a number does not fit the spec; null if it does. */
function misfit(shown: number, exact: number, spec: NumberSpec, t: Messages): string | null {
  if (fitsSpec(exact, spec)) return null
  const { minimum = exact, maximum = exact } = spec
  const text = (number: number): string => describe([number], spec, t)
  if (exact < minimum) return t.numbers.tooSmall(text(shown), text(minimum))
  if (exact > maximum) return t.numbers.tooLarge(text(shown), text(maximum))
  return spec.bareUnit || spec.decimals
    ? t.numbers.tooFine(text(shown), text(smallestStep(spec.decimals)))
    : t.numbers.notWhole(text(shown))
}

/** A longer list is shown by its start and its end. */
const MAX_SHOWN = 12

function describe(values: readonly number[], spec: NumberSpec, t: Messages, grouped = true): string {
  // The locale's format would round a fraction to three decimals.
  const texts = values
    .map((one) => one / shownSize(spec))
    .map((one) => (grouped && Number.isInteger(one) ? t.format.number(one) : String(one)))
  if (texts.length > MAX_SHOWN) texts.splice(MAX_SHOWN - 1, texts.length - MAX_SHOWN, '…')
  const text = texts.join('; ')
  return spec.bareUnit ? `${text}\u00a0${t.units[spec.unit ?? 'count']}` : t.numbers.withUnit(text, spec.unit)
}

/** Without digit groups, which are what the question is about. */
function choiceLabel(values: readonly number[], spec: NumberSpec, t: Messages): string {
  return describe(values, spec, t, false)
}
