/** The notes under number fields, in English. */
import type { NumberUnit } from '../../sim/core/input/number-text.ts'

type ByUnit = Readonly<Partial<Record<NumberUnit, string>>>

const UNITS: ByUnit = {
  ms: 'ms',
  rounds: 'rounds',
  ticks: 'ticks',
  percent: '%',
  ppt: '‰',
  factor: '×',
  px: 'px',
}
const EXAMPLES: ByUnit = { ms: '500 ms or 2 s', percent: '5 %', member: '3 or n3' }

export const enNumbers = {
  withUnit: (number: string, unit: NumberUnit = 'count'): string =>
    `${number}\u00a0${number === '1' && unit === 'rounds' ? 'round' : (UNITS[unit] ?? '')}`.trim(),
  which: 'Which do you mean?',
  enter: (unit: NumberUnit = 'count'): string => `Enter a number, such as ${EXAMPLES[unit] ?? '12'}.`,
  enterList: 'Enter numbers separated by spaces.',
  wrongUnit: (unit: string, remedy: string): string => `“${unit}” is not a unit of this field. ${remedy}`,
  tooSmall: (given: string, minimum: string): string => `${given} is too small. The minimum is ${minimum}.`,
  tooLarge: (given: string, maximum: string): string => `${given} is too large. The maximum is ${maximum}.`,
  tooFine: (given: string, step: string): string =>
    `${given} has too many decimals. The smallest step is ${step}.`,
  notWhole: (given: string): string => `${given} is not a whole number. Round it up or down.`,
}
