/** The `--loss` option, which takes a percentage. */
import type { Option } from 'commander'
import { LOSS } from '../sim/core/actions/steady-loss.ts'
import { withoutBinaryError } from '../sim/core/math/decimals.ts'
import { type NumberParameter, readValue } from '../sim/core/parameters/parameter.ts'
import { CliError, unwrap } from './errors.ts'
import { optionFor, parseDecimal, parseValue } from './options.ts'

export function lossOption(bounds: Partial<Pick<NumberParameter, 'default' | 'maximum'>> = {}): Option {
  const loss = { ...LOSS, ...bounds }
  return optionFor(loss, 'message loss in percent (5, 0.5%)').argParser((text) => {
    refuseFraction(text)
    return unwrap(readValue({ ...loss, name: '--loss' }, parseValue(loss, text)))
  })
}

/** Many tools read 0.1 as 10%, and the page and files read it as 0.1%, so either guess could be 100 times off. */
function refuseFraction(text: string): void {
  const bare = parseDecimal(text, { minimum: 0, maximum: 1 })
  if (bare === null || bare === 0 || bare === 1) return
  throw new CliError(`--loss ${text} is ambiguous. Write ${withoutBinaryError(bare * 100)}% or ${bare}%.`)
}
