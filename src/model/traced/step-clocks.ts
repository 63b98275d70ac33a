/** Names the wrong clocks that change an age or a timeout in a step's caption. */

import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import type { Happening } from '../../session/steps/happenings.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import { entriesAt } from '../../sim/trace/queries/entry-history.ts'
import { truthDuring } from '../../sim/trace/queries/outages.ts'
import type { Measurement } from '../presenters/presenter.ts'
import { skewMsAt } from '../simulated/clock-skew.ts'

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
  const memberMs = skewBehind(run, member, stamp, tick)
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

/**
 * Returns how far ahead a member's clock was when it wrote a timestamp. A node never lowers its own timestamp, so a
 * clock that was set back counts too, if it kept the member from writing the next one.
 */
function skewBehind(run: Run, member: number, stamp: number, tick: number): number {
  const { trace, schedule } = run
  let entry = entriesAt(trace, member, tick + 1)[member] ?? null
  while (entry && entry.stamp !== stamp) entry = entry.previous
  // The member never held this timestamp, as after a flipped bit.
  if (entry === null) return 0
  const { heardTick: writtenTick } = entry
  const nextTick = writtenTick + trace.ticksPerRound
  const isHeldBack =
    nextTick <= tick &&
    truthDuring(trace, member, nextTick) === 'up' &&
    schedule.clockOf(member).at(nextTick) <= stamp &&
    skewMsAt(run, member, nextTick) < 0
  return skewMsAt(run, member, isHeldBack ? nextTick : writtenTick)
}
