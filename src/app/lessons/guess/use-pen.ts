import { type KeyboardEvent, type PointerEvent, useRef, useState } from 'react'
import type { Answer, CurveForm } from '../../../lessons/lesson.ts'
import type { Field } from '../../../views/spread/chart.tsx'
import { drawn } from './draw-curve.ts'
import type { GuessProps } from './guess.ts'

/** So many steps of the keyboard lead from the bottom to the top. */
const KEY_STEPS = 16

type Point = readonly [round: number, height: number]

interface CurvePen {
  /** Where the pen stands, and how high the curve is there. */
  readonly round: number
  readonly known: number
  /** For the element that is drawn on. */
  readonly handlers: {
    onKeyDown(event: KeyboardEvent): void
    onPointerDown(event: PointerEvent): void
    onPointerMove(event: PointerEvent): void
  }
}

/** The pen that draws a curve, led by a finger, the mouse or the keys. */
export function usePen(
  { rounds, nodes }: CurveForm,
  field: Field,
  curve: Answer,
  change: GuessProps<CurveForm>['change'],
): CurvePen {
  const pen = useRef<Point | null>(null)
  const [round, setRound] = useState(0)
  const known = curve[round] ?? 1

  const pointOf = (event: PointerEvent): Point => {
    const box = event.currentTarget.getBoundingClientRect()
    const share = (event.clientX - box.left - field.left) / (field.right - field.left)
    const up = (field.bottom - (event.clientY - box.top)) / (field.bottom - field.top)
    return [within(Math.round(share * rounds), 0, rounds), within(Math.round(up * nodes), 1, nodes)]
  }
  const draw = (to: Point): void => {
    change?.(drawn(curve, pen.current ?? to, to))
    pen.current = to
    setRound(to[0])
  }
  const hear = (event: KeyboardEvent): void => {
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
    const to = [within(round + move[0], 0, rounds), within(known + move[1], 1, nodes)] as const
    setRound(to[0])
    if (move[1] !== 0) change?.(drawn(curve, to, to))
  }
  return {
    round,
    known,
    handlers: {
      onKeyDown: hear,
      onPointerDown(event) {
        event.currentTarget.setPointerCapture(event.pointerId)
        pen.current = null
        draw(pointOf(event))
      },
      onPointerMove(event) {
        if (event.currentTarget.hasPointerCapture(event.pointerId)) draw(pointOf(event))
      },
    },
  }
}

function within(value: number, least: number, most: number): number {
  return Math.min(Math.max(value, least), most)
}
