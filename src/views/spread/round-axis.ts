/** The time axis of the spread charts: rounds, or seconds when two compared runs have different periods. */
import { useContext } from 'react'
import { ComparedRunContext } from '../../model/compared-run.ts'
import type { Axis } from '../../ui/chart/layout.ts'
import { useMessages } from '../../ui/messages.ts'

/** Returns the period of the other run in a comparison, or `roundMs` outside one. */
export function useOtherRoundMs(roundMs: number): number {
  return useContext(ComparedRunContext)?.run.store.get().scenario.params.roundMs ?? roundMs
}

/** Returns an axis for values in rounds. */
export function useRoundAxis(
  domain: readonly [number, number],
  roundMs: number,
  title: 'rounds' | 'roundAxis',
): Axis {
  const { spread, time } = useMessages()
  return useOtherRoundMs(roundMs) === roundMs
    ? { domain, integer: true, title: time.axisTitle(spread[title], roundMs) }
    : { domain, unit: 'ms', factor: roundMs, title: spread.timeAxes[title] }
}
