/** Names the wrong clocks that change an age or a timeout in a step's caption. */

import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import type { Happening } from '../../session/steps/happenings.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import { truthDuring } from '../../sim/trace/queries/outages.ts'
import type { Measurement } from '../presenters/presenter.ts'
import { skewMsAt, skewMsOfStamp } from '../simulated/clock-skew.ts'

type Moment = Pick<Happening, 'node' | 'tick'>

interface ClockSentence {
  readonly text: string
  /** Measurements with the same cause can share the sentence of the first. */
  readonly cause: string
}

/** Returns undefined if right clocks would have given the node the same measurement. */
export function describeClocks(
  run: Run,
  t: Messages,
  moment: Moment,
  measured: Measurement,
): ClockSentence | undefined {
  const { schedule } = run
  if (!schedule.activeFaults.some(({ fault }) => fault.category === 'clock')) return undefined
  if ('stamp' in measured) return describeAge(run, t, moment, measured)
  const { node, tick } = moment
  const { sinceTick } = measured
  const clock = measured.clock === 'wall' ? schedule.clockOf(node) : schedule.monotonicOf(node)
  const countedMs = clock.at(tick) - clock.at(sinceTick)
  const realMs = clockAt(tick, schedule.timeBase) - clockAt(sinceTick, schedule.timeBase)
  if (countedMs === realMs) return undefined
  const { exactSeconds } = t.format
  const text = t.steps.clocks.count(node, countedMs > realMs, exactSeconds(countedMs), exactSeconds(realMs))
  return { text, cause: String(node) }
}

/** A timestamp's age is the difference of two clocks, so equal errors cancel out. */
function describeAge(
  run: Run,
  { steps: { clocks }, format }: Messages,
  { node, tick }: Moment,
  { member, stamp }: Extract<Measurement, { stamp: number }>,
): ClockSentence | undefined {
  const observerMs = skewMsAt(run, node, tick)
  const memberMs = skewMsOfStamp(run, member, stamp, tick)
  if (observerMs === memberMs) return undefined
  const describe = (owner: number, ms: number): string[] => {
    const isPast = ms !== skewMsAt(run, owner, tick) || truthDuring(run.trace, owner, tick) === 'down'
    return ms === 0 ? [] : [clocks.skew(owner, ms > 0, format.exactSeconds(Math.abs(ms)), isPast)]
  }
  const skews = [...describe(node, observerMs), ...describe(member, memberMs)]
  const nowMs = run.schedule.clockOf(node).at(tick)
  const [now, then] = [nowMs, stamp].map((ms) => format.number(ms / 1000))
  const subtraction = `${now} − ${stamp < 0 ? `(${then})` : then} = ${format.exactSeconds(nowMs - stamp)}`
  return {
    text: clocks.age(
      skews,
      observerMs === 0 ? null : member,
      subtraction.replaceAll('-', '−').replaceAll(' ', '\u00a0'),
    ),
    cause: skews.join(),
  }
}
