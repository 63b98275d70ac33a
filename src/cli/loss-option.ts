/** The `--loss` option, which takes a percentage or a fraction. */
import type { Option } from 'commander'
import { LOSS } from '../sim/core/actions/steady-loss.ts'
import { roundTo, smallestStep, withoutBinaryError } from '../sim/core/math/decimals.ts'
import { type NumberParameter, readValue } from '../sim/core/parameters/parameter.ts'
import type { Context } from './context.ts'
import { CliError, unwrap } from './errors.ts'
import { optionFor, parseDecimal, parseValue } from './options.ts'

const PLAIN_FRACTION = /^0?\.\d+$/
const STEP = `${smallestStep(LOSS.decimals)}%`

export function lossOption(
  context: Context,
  bounds: Partial<Pick<NumberParameter, 'default' | 'maximum'>> = {},
): Option {
  const loss = { ...LOSS, ...bounds }
  return optionFor(loss, 'message loss in percent (5, 0.5%) or as a fraction (0.5 is 50%)').argParser(
    (text) => readLoss(text, loss, context),
  )
}

function readLoss(text: string, loss: NumberParameter, context: Context): number {
  const percent = fractionInPercent(text) ?? parseValue(loss, text)
  // Around 1 the meaning flips: 0.9 is 90%, and 1 is 1%. A plan reads both as percentages.
  if (parseDecimal(text, { minimum: 0.5, maximum: 1 }) !== null)
    context.stderr(
      `note: --loss ${text} means ${percent}%. A number below 1 is a fraction, unless it ends in %.\n`,
    )
  const read = readValue({ ...loss, name: '--loss' }, percent)
  if (read.ok) return Number(read.value)
  // Up to release 1.8.0, a plain fraction was rounded to a whole percentage. Those command lines must still run.
  if (PLAIN_FRACTION.test(text) && Math.round(Number(text) * 100) <= loss.maximum) {
    const used = Math.min(loss.maximum, roundTo(Number(percent), LOSS.decimals))
    const limit = Number(percent) > loss.maximum ? `maximum is ${loss.maximum}%` : `smallest step is ${STEP}`
    context.stderr(`warning: --loss ${text} is ${percent}%, but the ${limit}. Using ${used}%.\n`)
    return used
  }
  if (read.error.code === 'too-fine')
    throw new CliError(
      `--loss has too many decimals for a percentage: ${percent}%. The smallest step is ${STEP}.`,
    )
  return unwrap<number>(read)
}

/** A number below 1 without a unit is a fraction, however it is spelled: 0.005, 0,005 or 5e-3. */
function fractionInPercent(text: string): number | null {
  const fraction = parseDecimal(text, { minimum: 0, maximum: 1 })
  if (fraction === null || (fraction === 1 && !PLAIN_FRACTION.test(text))) return null
  return withoutBinaryError(fraction * 100)
}
