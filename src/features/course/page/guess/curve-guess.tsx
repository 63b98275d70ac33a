/** The guess input for a curve. The student draws it, and the run draws the actual curve on top. */

import { type KeyboardEvent, type PointerEvent, useRef, useState } from 'react'
import { Chart } from '../../../../ui/chart/chart.tsx'
import { type ChartLayout, type ChartSpec, layoutChart } from '../../../../ui/chart/layout.ts'
import type { Series } from '../../../../ui/chart/series.tsx'
import { clamp } from '../../../../ui/draw/geometry.ts'
import { fontScale } from '../../../../ui/draw/text-width.ts'
import { useMedia } from '../../../../ui/hooks/use-media.ts'
import { useWidth } from '../../../../ui/hooks/use-width.ts'
import { PHONE_SMALL } from '../../../../ui/layouts.ts'
import { useMessages } from '../../../../ui/messages.ts'
import type { Answer, CurveForm } from '../../lesson.ts'
import type { GuessProps } from './guess-props.ts'
import './guess.css'

/** The chart is lower once the run is over, to leave room for the feedback. A small phone has little below the picture. */
const HEIGHTS_PX = { wide: { before: 250, after: 200 }, phone: { before: 170, after: 110 } }

export function CurveGuess({ form, texts, guess, truth, isOver, others, change }: GuessProps<CurveForm>) {
  const { lessons, format } = useMessages()
  const { curve: t } = lessons
  const [ref, width] = useWidth<HTMLDivElement>()
  const { rounds, nodes } = form
  const isPhone = useMedia(PHONE_SMALL)
  const { before, after } = HEIGHTS_PX[isPhone ? 'phone' : 'wide']
  // Presentation mode has larger text, so the chart grows by half as much as the text does.
  const height = (isOver ? after : before) * (0.5 + fontScale() / 2)
  const spec: ChartSpec = {
    width,
    height,
    x: { domain: [0, rounds], integer: true, title: t.rounds },
    y: { domain: [0, nodes], integer: true },
  }
  const layout = layoutChart(spec, format)
  const curve = guess ?? flatCurve(rounds)
  const { round, known, handlers } = usePen(form, layout, curve, change)

  const lineOf = (heights: Answer, color: string, className: string): Series => ({
    mark: 'line',
    color,
    className,
    points: heights.slice(0, rounds + 1).map((y, x) => ({ x, y })),
  })
  const series = others.map((other) => lineOf(other, 'past', 'faint'))
  if (guess || change) series.push({ ...lineOf(curve, guess ? 'ink' : 'field', 'guess'), dash: 'dashed' })
  if (truth) {
    const measured = lineOf(truth, 'follow', 'measured')
    series.push(measured, {
      mark: 'dots',
      color: 'follow',
      marker: 'circle',
      points: measured.points.slice(-1),
    })
  }
  const description =
    truth && isOver ? t.happened(roundsToRead(truth).map((at) => t.at(at, truth[at] ?? 0))) : ''
  const chart = (
    <Chart {...spec} label={description || t.label} series={series}>
      {({ x, y, top }) => {
        const end = y(curve.at(-1) ?? 1)
        return (
          <>
            {change && <circle className="pen" cx={x(round)} cy={y(known)} r={7} />}
            {!guess && change && (
              <text className="draw-here" x={x(rounds * 0.08)} y={y(1) - 14}>{`↗ ${t.hint}`}</text>
            )}
            {guess && !change && (
              <text className="line-label" x={x(rounds * 0.98)} y={end < top + 20 ? end + 18 : end - 8}>
                {lessons.you}
              </text>
            )}
          </>
        )
      }}
    </Chart>
  )
  return (
    <div className="curve-guess" ref={ref}>
      {change && <p className="hint">{t.help}</p>}
      {isOver && guess && truth && (
        <CurveFeedback form={form} guess={guess} truth={truth} hint={texts.hint} />
      )}
      <div className="curve-chart" style={{ minHeight: height }}>
        {width > 0 &&
          (change ? (
            <div
              className="drawing"
              role="slider"
              data-walked
              tabIndex={0}
              aria-label={t.label}
              aria-valuemin={1}
              // Orca reads the text only when the number changes, so the number counts the round too.
              aria-valuemax={rounds * nodes + nodes}
              aria-valuenow={round * nodes + known}
              aria-valuetext={t.at(round, known)}
              {...handlers}
            >
              {chart}
            </div>
          ) : (
            chart
          ))}
      </div>
    </div>
  )
}

/** A curve is judged by when it reaches these shares of the run's informed nodes. */
const JUDGED_SHARES = [0.5, 0.9]
/** A finger cannot draw more exactly than this share of the axis. */
const TOLERANCE = 0.08

interface FeedbackProps {
  readonly form: CurveForm
  readonly guess: Answer
  readonly truth: Answer
  readonly hint: string | undefined
}

/** Names the first place in which the student's curve is far from the run's. */
function CurveFeedback({ form, guess, truth, hint }: FeedbackProps) {
  const { curve: t } = useMessages().lessons
  const marks = JUDGED_SHARES.map((share) => {
    const nodes = Math.ceil(share * Math.max(...truth))
    const roundIn = (curve: Answer): number => curve.findIndex((known) => known >= nodes)
    const guessed = roundIn(guess)
    return { nodes, guessed: guessed < 0 ? null : guessed, actual: roundIn(truth) }
  })
  const miss = marks.find(
    ({ guessed, actual }) => guessed === null || Math.abs(guessed - actual) > TOLERANCE * form.rounds,
  )
  return (
    <>
      <p className="curve-feedback" aria-live="polite" aria-atomic="true">
        {miss ? t.differs(miss.nodes, miss.guessed, miss.actual) : t.close}
      </p>
      {miss && hint && <p className="lesson-reply">{hint}</p>}
    </>
  )
}

/** Picks a few evenly spaced rounds for the screen reader's description. */
function roundsToRead(curve: Answer): readonly number[] {
  const last = curve.length - 1
  return [...new Set([0, Math.round(last / 3), Math.round((last * 2) / 3), last])]
}

/** The number of times that Page Up is pressed from the bottom of the chart to the top. */
const PAGE_STEPS = 16

type Point = readonly [round: number, height: number]

interface CurvePen {
  /** The pen's round. `known` is the curve's height there. */
  readonly round: number
  readonly known: number
  /** Event handlers for the drawing surface. */
  readonly handlers: {
    onKeyDown(event: KeyboardEvent): void
    onPointerDown(event: PointerEvent): void
    onPointerMove(event: PointerEvent): void
  }
}

/** Handles drawing a curve by touch, mouse or keyboard. */
function usePen(
  { rounds, nodes }: CurveForm,
  { x, y }: ChartLayout,
  curve: Answer,
  change: GuessProps<CurveForm>['change'],
): CurvePen {
  const pen = useRef<Point | null>(null)
  const [round, setRound] = useState(0)
  const known = curve[round] ?? 1

  const eventToPoint = (event: PointerEvent): Point => {
    const box = event.currentTarget.getBoundingClientRect()
    return [
      Math.round(x.invert(event.clientX - box.left)),
      Math.max(1, Math.round(y.invert(event.clientY - box.top))),
    ]
  }
  const draw = (to: Point): void => {
    change?.(applyStroke(curve, pen.current ?? to, to))
    pen.current = to
    setRound(to[0])
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    const largeStep = Math.max(1, Math.round(nodes / PAGE_STEPS))
    const moves: Readonly<Record<string, Point>> = {
      ArrowLeft: [-1, 0],
      ArrowRight: [1, 0],
      ArrowUp: [0, 1],
      ArrowDown: [0, -1],
      PageUp: [0, largeStep],
      PageDown: [0, -largeStep],
    }
    const move = moves[event.key]
    if (!move) return
    event.preventDefault()
    const to = [clamp(round + move[0], 0, rounds), clamp(known + move[1], 1, nodes)] as const
    setRound(to[0])
    if (move[1] !== 0) change?.(applyStroke(curve, to, to))
  }
  return {
    round,
    known,
    handlers: {
      onKeyDown,
      onPointerDown(event) {
        event.currentTarget.setPointerCapture(event.pointerId)
        pen.current = null
        draw(eventToPoint(event))
      },
      onPointerMove(event) {
        if (event.currentTarget.hasPointerCapture(event.pointerId)) draw(eventToPoint(event))
      },
    },
  }
}

// A drawn curve, as one height per round. It never decreases, because informed nodes stay informed.

/** Returns the initial curve: one informed node in every round. */
function flatCurve(rounds: number): Answer {
  return Array.from({ length: rounds + 1 }, () => 1)
}

/**
 * Returns the curve after a stroke between two points. The rest is clamped so that the curve never decreases.
 */
function applyStroke(
  curve: Answer,
  from: readonly [round: number, height: number],
  to: readonly [round: number, height: number],
): Answer {
  const [start, end] = from[0] <= to[0] ? [from, to] : [to, from]
  const heightAt = (round: number): number =>
    start[0] === end[0]
      ? to[1]
      : Math.round(start[1] + ((end[1] - start[1]) * (round - start[0])) / (end[0] - start[0]))
  const [low, high] = [heightAt(start[0]), heightAt(end[0])]
  return curve.map((height, round) => {
    if (round < start[0]) return Math.min(height, low)
    if (round > end[0]) return Math.max(height, high)
    return heightAt(round)
  })
}
