/** The figures of a comparison that its answer leaves out. */
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { describeDetection, describeDetectionTime } from '../figures/detection.ts'
import { standingFigure } from '../figures/false-positives.ts'
import { compact, describeCount, NO_VALUE } from '../figures/figure.ts'
import { presenterFor } from '../presenters/registry.ts'
import { tradeOffOf } from '../trade-off.ts'
import type { Answer } from './answer.ts'
import { describeCost } from './price.ts'
import { type Both, mapBoth, type Race, type RunResult } from './race.ts'

export interface Row {
  readonly label: string
  readonly values: Both<string>
}

export interface RaceTable {
  /** The rows that replace the race's result when there is no race. Empty during a race. */
  readonly main: readonly Row[]
  /** The rows under "Other figures". */
  readonly more: readonly Row[]
}

export function tableOf(
  { subject, results }: Race,
  { charts }: Answer,
  runs: Both<Run>,
  t: Messages,
): RaceTable {
  const { rows, bars } = t.race
  /** Builds a row; null if neither run has a value. */
  const rowOf = (label: string, read: (result: RunResult, side: 0 | 1) => string | null): Row | null => {
    const values = mapBoth(results, read)
    return values.every((value) => value === null)
      ? null
      : { label, values: mapBoth(values, (value) => value ?? NO_VALUE) }
  }

  const crashed = (results[0].detection ?? results[1].detection)?.node
  const detected =
    crashed !== undefined &&
    subject?.goal !== 'detect' &&
    rowOf(rows.detect(crashed), ({ detection }) => {
      if (detection === null) return null
      return detection.ms ? rows.allIn(describeDetection(detection, t)) : describeDetection(detection, t)
    })
  const firstDetected = rowOf(rows.firstDetection, ({ detection }) =>
    typeof detection?.firstMs === 'number' ? describeDetectionTime(detection.firstMs, t) : null,
  )
  const suspicions =
    results.some(({ falsePositives }) => falsePositives?.suspected) &&
    rowOf(
      rows.suspicions,
      ({ falsePositives }) => falsePositives && describeCount(falsePositives.suspected, t),
    )
  const costs = (['falsePositives', 'messages', 'bytes'] as const)
    .filter((price) => !charts.some(({ figure }) => figure === price))
    .map((price) =>
      rowOf(bars.titles[price], ({ costs }) =>
        costs[price] === null ? null : describeCost(costs[price], t),
      ),
    )

  const generalRows = compact([detected, !subject && standingRow(runs, t), ...protocolRows(runs, t)])
  return {
    main: subject ? [] : generalRows,
    more: compact([...(subject ? generalRows : []), firstDetected, suspicions, ...costs]),
  }
}

/** Returns the row of false positives that nodes still hold, if either run's own panel would show that figure. */
function standingRow(runs: Both<Run>, t: Messages): Row | null {
  const tradeOffs = runs.map(tradeOffOf)
  if (tradeOffs.includes(null) || !tradeOffs.some((one) => one?.showsStanding)) return null
  const figures = mapBoth(runs, (run) => standingFigure(run, t))
  return figures[0].label === figures[1].label
    ? { label: figures[0].label, values: mapBoth(figures, ({ value }) => value) }
    : null
}

/** Returns the rows of protocol-specific figures. The two runs' figures are matched by label. */
function protocolRows(runs: Both<Run>, t: Messages): Row[] {
  const figures = mapBoth(runs, (run) => {
    const source = { run, frame: run.frame, t }
    const { compared, table } = presenterFor(run.protocol)
    // No node has started before the first tick.
    return new Map(run.frame.tick > 0 ? (compared?.(source) ?? table?.(source).figures()) : [])
  })
  const labels = new Set(figures.flatMap((own) => [...own.keys()]))
  return [...labels].map((label) => ({
    label,
    values: mapBoth(figures, (own) => own.get(label) ?? NO_VALUE),
  }))
}
