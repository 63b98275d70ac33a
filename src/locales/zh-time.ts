/** Virtual time in Chinese: rounds, with seconds beside them. */
import type { enTime } from './en-time.ts'
import type { Format } from './format.ts'

export const zhTime = ({ number, exactSeconds }: Format): ReturnType<typeof enTime> => ({
  moment: (round, roundMs) => `第 ${number(round)} 轮（${exactSeconds(round * roundMs)}）`,
  range: (from, until, roundMs) =>
    `第 ${number(from)}–${number(until)} 轮（${number((from * roundMs) / 1000)}–${exactSeconds(until * roundMs)}）`,
  duration: (rounds, roundMs) => `${number(rounds)} 轮（${exactSeconds(rounds * roundMs)}）`,
  axisLabel: (round, roundMs) =>
    round === 0 ? '第 0 轮' : `${number(round)} (${exactSeconds(round * roundMs)})`,
  axisTitle: (title, roundMs) => `${title}（1 轮 = ${exactSeconds(roundMs)}）`,
  rounds: '轮',
})
