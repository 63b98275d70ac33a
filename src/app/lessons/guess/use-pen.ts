import { type KeyboardEvent, type PointerEvent, useRef, useState } from 'react'
import type { Answer, CurveForm } from '../../../lessons/lesson.ts'
import type { ChartLayout } from '../../../views/spread/chart.tsx'
import { applyStroke } from './draw-curve.ts'
import type { GuessProps } from './guess.ts'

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
export function usePen(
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
