/** Virtual time in English: rounds, with seconds beside them. `roundMs` is the length of one round. */
import type { Format } from './format.ts'

export const enTime = ({ number, plural, exactSeconds }: Format) => ({
  moment: (round: number, roundMs: number): string =>
    `round ${number(round)} (${exactSeconds(round * roundMs)})`,
  range: (from: number, until: number, roundMs: number): string =>
    `rounds ${number(from)} – ${number(until)} (${number((from * roundMs) / 1000)} – ${exactSeconds(until * roundMs)})`,
  duration: (rounds: number, roundMs: number): string =>
    `${number(rounds)} ${plural(rounds, 'round', 'rounds')} (${exactSeconds(rounds * roundMs)})`,
  /** A label on a time axis. The one at the origin names the unit. */
  axisLabel: (round: number, roundMs: number): string =>
    round === 0 ? 'round 0' : `${number(round)} (${exactSeconds(round * roundMs)})`,
  /** The title of an axis that is too narrow for seconds at each label. */
  axisTitle: (title: string, roundMs: number): string => `${title} (1 round = ${exactSeconds(roundMs)})`,
  /** The unit beside an input. */
  rounds: 'rounds',
})
