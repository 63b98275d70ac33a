/** The guess input for a curve. The student draws it, and the run draws the actual curve on top. */

import { type KeyboardEvent, type PointerEvent, useRef, useState } from 'react'
import type { Answer, CurveForm } from '../../../lessons/lesson.ts'
import { useMessages } from '../../../ui/messages.ts'
import { useWidth } from '../../../ui/use-width.ts'
import { Chart, type ChartLayout, chartLayout, fontScale } from '../../../views/spread/chart.tsx'
import type { GuessProps } from './guess-parts.tsx'
import './guess.css'

const HEIGHT_PX = 250
/** The height once the run is over, which leaves room for the explanation. */
const HEIGHT_OVER_PX = 200

export function CurveGuess({ form, guess, truth, isOver, others, change }: GuessProps<CurveForm>) {
  const { lessons, format } = useMessages()
  const { curve: words } = lessons
  const [ref, width] = useWidth<HTMLDivElement>()
  const { rounds, nodes } = form
  // Presentation mode has larger text, so the chart grows by half as much as the text does.
  const height = (isOver ? HEIGHT_OVER_PX : HEIGHT_PX) * (0.5 + fontScale() / 2)
  const field = chartLayout(width, height, 0, rounds, nodes)
  const curve = guess ?? flatCurve(rounds)
  const { round, known, handlers } = usePen(form, field, curve, change)

  const pathOf = (heights: Answer): string =>
    heights.map((value, at) => `${at === 0 ? 'M' : 'L'}${field.x(at)},${field.y(value)}`).join('')
  const description =
    truth && isOver ? words.happened(roundsToRead(truth).map((at) => words.at(at, truth[at] ?? 0))) : ''
  const chart = (
    <Chart field={field} label={description || words.label} xLabel={words.rounds} number={format.number}>
      {others.map((other, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the list is append-only.
        <path key={i} className="other-run" d={pathOf(clipCurve(other, rounds))} />
      ))}
      {(guess || change) && <path className={guess ? 'guess' : 'guess none'} d={pathOf(curve)} />}
      {truth && <path className="measured" d={pathOf(clipCurve(truth, rounds))} />}
      {truth && (
        <circle
          className="measured-point"
          cx={field.x(Math.min(truth.length - 1, rounds))}
          cy={field.y(truth.at(-1) ?? 1)}
          r={5}
        />
      )}
      {change && <circle className="pen" cx={field.x(round)} cy={field.y(known)} r={7} />}
      {!guess && change && (
        <text className="draw-here" x={field.x(rounds * 0.08)} y={field.y(1) - 14}>{`↗ ${words.hint}`}</text>
      )}
      {guess && !change && (
        <LineLabel field={field} at={rounds * 0.98} height={guess.at(-1) ?? 1} text={lessons.you} />
      )}
    </Chart>
  )
  return (
    <div className="curve-guess" ref={ref}>
      {width > 0 &&
        (change ? (
          <div
            className="drawing"
            role="slider"
            data-walked
            tabIndex={0}
            aria-label={words.label}
            aria-valuemin={1}
            aria-valuemax={nodes}
            aria-valuenow={known}
            aria-valuetext={words.at(round, known)}
            {...handlers}
          >
            {chart}
          </div>
        ) : (
          chart
        ))}
      {change && <p className="hint">{words.help}</p>}
    </div>
  )
}

interface LineLabelProps {
  readonly field: ChartLayout
  readonly at: number
  readonly height: number
  readonly text: string
}

/** Labels a line near its end. */
function LineLabel({ field, at, height, text }: LineLabelProps) {
  const y = field.y(height)
  return (
    <text className="line-sign" x={field.x(at)} y={y < field.top + 20 ? y + 18 : y - 8}>
      {text}
    </text>
  )
}

/** Clips a curve to the chart's last round. */
function clipCurve(curve: Answer, rounds: number): Answer {
  return curve.slice(0, rounds + 1)
}

/** Picks a few evenly spaced rounds for the screen reader's description. */
function roundsToRead(curve: Answer): readonly number[] {
  const last = curve.length - 1
  return [...new Set([0, Math.round(last / 3), Math.round((last * 2) / 3), last])]
}

/** The number of key presses from the bottom of the chart to the top. */
const KEY_STEPS = 16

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
  field: ChartLayout,
  curve: Answer,
  change: GuessProps<CurveForm>['change'],
): CurvePen {
  const pen = useRef<Point | null>(null)
  const [round, setRound] = useState(0)
  const known = curve[round] ?? 1

  const eventToPoint = (event: PointerEvent): Point => {
    const box = event.currentTarget.getBoundingClientRect()
    const share = (event.clientX - box.left - field.left) / (field.right - field.left)
    const up = (field.bottom - (event.clientY - box.top)) / (field.bottom - field.top)
    return [clamp(Math.round(share * rounds), 0, rounds), clamp(Math.round(up * nodes), 1, nodes)]
  }
  const draw = (to: Point): void => {
    change?.(applyStroke(curve, pen.current ?? to, to))
    pen.current = to
    setRound(to[0])
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = Math.max(1, Math.round(nodes / KEY_STEPS))
    const moves: Readonly<Record<string, Point>> = {
      ArrowLeft: [-1, 0],
      ArrowRight: [1, 0],
      ArrowUp: [0, step],
      ArrowDown: [0, -step],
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

function clamp(value: number, min: number, max: number): number {
  return Math.min(Math.max(value, min), max)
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
