/** The spread view's histogram of the timestamps' ages, against the timeout. */
import { sum } from 'd3'
import { useState } from 'react'
import { BELIEF_LOOKS, type Tone } from '../../model/belief-look.ts'
import type { AgeDistribution } from '../../model/simulated/age-distribution.ts'
import { Chart } from '../../ui/chart/chart.tsx'
import { INK_VARIABLES } from '../../ui/draw/palette.ts'
import { useMessages } from '../../ui/messages.ts'
import { useSharedExtent, useSharedRounds } from '../compare/linked-views.ts'
import { TimeoutHandle } from '../timeout/timeout-handle.tsx'
import { useEased } from '../timeout/use-eased.ts'
import { type Timeout, useTimeout } from '../timeout/use-timeout.ts'

interface Props {
  readonly distribution: AgeDistribution
  readonly roundMs: number
  readonly width: number
}

const HEIGHT_PX = 220
/** Leaves room for the timeout's label above the bars, and for its line at the end of the axis. */
const HEADROOM = 1.2
/** The handle's knob is this far down the line, below its label. */
const KNOB_BELOW = 0.3
/** The axis ends where the bars become too low to see. */
const MIN_VISIBLE_SHARE = 0.001

export function AgesSection({ distribution: { rounds, timeoutMs, bins }, roundMs, width }: Props) {
  const { spread, format } = useMessages()
  const { ages } = spread
  const { percent } = format
  const timeout = useTimeout({ name: 'tFailMs', value: timeoutMs })
  const timeoutRounds = timeout.line / roundMs
  const shown = visibleBins(bins)
  const all = shown.map(({ live, stale }, x) => ({
    x,
    y: live + stale,
    label: ages.bar(format.duration(x * roundMs), format.duration((x + 1) * roundMs), percent(live + stale)),
  }))
  // With a handle, the axis has room for every timeout.
  const longest = timeout.slider ? timeout.slider.range.maximum / roundMs : HEADROOM * timeoutRounds
  const oldest = useSharedRounds('age', useSteady(Math.max(shown.length, longest), timeout), roundMs)
  const highest = Math.max(...all.map(({ y }) => y))
  const top = useSharedExtent('entries', HEADROOM * useSteady(highest, timeout, HEADROOM))
  const staleShare = percent(sum(bins, ({ stale }) => stale))
  const sentence = ages.summary(rounds, staleShare)
  return (
    <section className="spread-part">
      <h2>{ages.heading}</h2>
      <Chart
        width={width}
        height={HEIGHT_PX}
        label={sentence}
        x={{ domain: [0, oldest], unit: 'ms', factor: roundMs, title: ages.axis }}
        y={{ domain: [0, top], format: percent }}
        rules={[{ x: timeoutRounds, label: ages.timeout(format.duration(timeout.value)) }]}
        overlay={({ x, top, bottom }) => (
          <TimeoutHandle
            timeout={timeout}
            direction="horizontal"
            peak={(shown.length - 1) * roundMs}
            path={`M${x(timeoutRounds)},${top}V${bottom}`}
            knob={{ x: x(timeoutRounds), y: top + KNOB_BELOW * (bottom - top) }}
            valueAt={(point) => x.copy().clamp(false).invert(point.x) * roundMs}
          />
        )}
        series={[
          { name: ages.live, mark: 'bars', color: colorOf('alive'), points: all },
          {
            name: ages.stale(staleShare),
            mark: 'bars',
            color: colorOf('wrong verdict'),
            points: shown.map(({ stale }, x) => ({ x, y: stale })),
          },
        ]}
      />
      <p>{sentence}</p>
    </section>
  )
}

/** Returns the bins that get a bar. */
export function visibleBins(bins: AgeDistribution['bins']): AgeDistribution['bins'] {
  return bins.slice(0, bins.findLastIndex(({ live, stale }) => live + stale >= MIN_VISIBLE_SHARE) + 1)
}

/** Keeps an axis's extent during a hold, and afterwards while it is within `tolerance` times what is needed. */
function useSteady(needed: number, { slider, isHeld }: Timeout, tolerance = 1): number {
  const [extent, setExtent] = useState(needed)
  const isOff = Math.max(needed / extent, extent / needed) > (slider ? tolerance : 1)
  if (isOff && !isHeld) setExtent(needed)
  return useEased(extent, isHeld)
}

/** Returns a belief's colour as a chart names it. */
function colorOf(tone: Tone): string {
  return INK_VARIABLES[BELIEF_LOOKS[tone].fill].replace('--', '')
}
