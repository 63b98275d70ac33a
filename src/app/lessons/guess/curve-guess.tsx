import './curve-guess.css'
import { type KeyboardEvent, type PointerEvent, useRef, useState } from 'react'
import type { Answer, CurveForm } from '../../../lessons/lesson.ts'
import { useWidth } from '../../../ui/use-width.ts'
import { useLaterWords } from '../../../ui/words.ts'
import { Chart, type Field, fieldOf, letterScale } from '../../../views/spread/chart.tsx'
import { drawn, flatCurve } from './draw-curve.ts'
import type { GuessProps } from './guess.ts'

const HEIGHT_PX = 250
/** Beside it stands why. */
const HEIGHT_OVER_PX = 200
/** So many steps of the keyboard lead from the bottom to the top. */
const KEY_STEPS = 16

type Point = readonly [round: number, height: number]

/** A curve that one draws with a finger, the mouse or the keys, and over which the run draws the true one. */
export function CurveGuess({ form, guess, truth, isOver, others, change }: GuessProps<CurveForm>) {
  const { lessons, format } = useLaterWords()
  const { curve: words } = lessons
  const [ref, width] = useWidth<HTMLDivElement>()
  const pen = useRef<Point | null>(null)
  const [round, setRound] = useState(0)
  const { rounds, nodes } = form
  // In a room it has large letters, and needs half as much more.
  const height = (isOver ? HEIGHT_OVER_PX : HEIGHT_PX) * (0.5 + letterScale() / 2)
  const field = fieldOf(width, height, 0, rounds, nodes)
  const curve = guess ?? flatCurve(rounds)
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
  const pathOf = (heights: Answer): string =>
    heights.map((value, at) => `${at === 0 ? 'M' : 'L'}${field.x(at)},${field.y(value)}`).join('')
  const said =
    truth && isOver ? words.happened(roundsToRead(truth).map((at) => words.at(at, truth[at] ?? 0))) : ''
  const chart = (
    <Chart field={field} label={said || words.label} xLabel={words.rounds} number={format.number}>
      {others.map((other, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: they only ever grow, and are what their place says.
        <path key={i} className="other-run" d={pathOf(upTo(other, rounds))} />
      ))}
      {(guess || change) && <path className={guess ? 'guess' : 'guess none'} d={pathOf(curve)} />}
      {truth && <path className="measured" d={pathOf(upTo(truth, rounds))} />}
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
        <Sign field={field} at={rounds * 0.98} height={guess.at(-1) ?? 1} text={lessons.you} />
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
            onKeyDown={hear}
            onPointerDown={(event) => {
              event.currentTarget.setPointerCapture(event.pointerId)
              pen.current = null
              draw(pointOf(event))
            }}
            onPointerMove={(event) =>
              event.currentTarget.hasPointerCapture(event.pointerId) && draw(pointOf(event))
            }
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

interface SignProps {
  readonly field: Field
  readonly at: number
  readonly height: number
  readonly text: string
}

/** Says whose a line is, beside its end. */
function Sign({ field, at, height, text }: SignProps) {
  const y = field.y(height)
  return (
    <text className="line-sign" x={field.x(at)} y={y < field.top + 20 ? y + 18 : y - 8}>
      {text}
    </text>
  )
}

function within(value: number, least: number, most: number): number {
  return Math.min(Math.max(value, least), most)
}

/** A curve that goes on beyond the picture ends at its rim. */
function upTo(curve: Answer, rounds: number): Answer {
  return curve.slice(0, rounds + 1)
}

/** The rounds that are read aloud: a few from the start to the end. */
function roundsToRead(curve: Answer): readonly number[] {
  const last = curve.length - 1
  return [...new Set([0, Math.round(last / 3), Math.round((last * 2) / 3), last])]
}
