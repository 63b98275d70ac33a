/** The notes under number fields, in Chinese. */
import type { NumberUnit } from '../../sim/core/input/number-text.ts'
import type { enNumbers } from '../en/numbers.ts'

type ByUnit = Readonly<Partial<Record<NumberUnit, string>>>

const UNITS: ByUnit = {
  ms: 'ms',
  rounds: '轮',
  ticks: 'tick',
  percent: '%',
  ppt: '‰',
  factor: '倍',
  px: '像素',
}
const EXAMPLES: ByUnit = { ms: '500 毫秒或 2 秒', percent: '5%', member: '3 或 n3' }

export const zhNumbers: typeof enNumbers = {
  withUnit: (number, unit = 'count') => `${number}\u00a0${UNITS[unit] ?? ''}`.trim(),
  which: '你指的是哪一个？',
  enter: (unit = 'count') => `请输入一个数，例如 ${EXAMPLES[unit] ?? '12'}。`,
  enterList: '请输入数字，用空格分隔。',
  wrongUnit: (unit, remedy) => `此处不能使用单位“${unit}”。${remedy}`,
  tooSmall: (given, minimum) => `${given} 太小，最小为 ${minimum}。`,
  tooLarge: (given, maximum) => `${given} 太大，最大为 ${maximum}。`,
  tooFine: (given, step) => `${given} 的小数位数过多，最小单位是 ${step}。`,
  notWhole: (given) => `${given} 不是整数，请取整。`,
}
