/** Arithmetic builtins, with identical results in every JavaScript engine. */
import { exp } from '../core/exponential.ts'
import { ln, log10 } from '../core/logarithm.ts'
import type { Builtin } from './builtin.ts'
import { expectNumber, rejectNaN } from './expected.ts'

const ANY_COUNT = 100

export const ARITHMETIC: Readonly<Record<string, Builtin>> = {
  min: numeric((args) => args.reduce((min, one) => Math.min(min, one)), ANY_COUNT),
  max: numeric((args) => args.reduce((max, one) => Math.max(max, one)), ANY_COUNT),
  floor: numeric(([value = 0]) => Math.floor(value)),
  ceil: numeric(([value = 0]) => Math.ceil(value)),
  abs: numeric(([value = 0]) => Math.abs(value)),
  sqrt: numeric(([value = 0]) => Math.sqrt(value)),
  exp: numeric(([value = 0]) => exp(value)),
  /** The natural logarithm. */
  log: numeric(([value = 0]) => ln(value)),
  log10: numeric(([value = 0]) => log10(value)),
}

function numeric(compute: (args: readonly number[]) => number, max = 1): Builtin {
  return {
    arity: [1, max],
    run: (args, _, at) => rejectNaN(compute(args.map((value) => expectNumber(value, at))), at),
  }
}
