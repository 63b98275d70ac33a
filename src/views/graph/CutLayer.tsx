import './cut-layer.css'
import { type PointerEvent, type RefObject, useState } from 'react'
import type { Point } from '../../draw/point.ts'
import { type PartitionDraft, toggleSide } from '../cutting.ts'
import { splitByLine } from './divide.ts'
import type { GraphRenderer } from './picture.ts'

interface Props {
  readonly cutting: PartitionDraft
  readonly picture: RefObject<GraphRenderer | null>
}

/** Smaller movements count as a click. */
const SLACK_PX = 6
/** Points closer than this are merged. */
const STEP_PX = 3

/** Captures the line that partitions the cluster. A click on a node moves it to the other side. */
export function PartitionLayer({ cutting, picture }: Props) {
  const [line, setLine] = useState<readonly Point[]>([])
  const [drawing, setDrawing] = useState(false)
  const pointOf = ({ currentTarget, clientX, clientY }: PointerEvent<Element>): Point => {
    const box = currentTarget.getBoundingClientRect()
    return { x: clientX - box.left, y: clientY - box.top }
  }
  const begin = (event: PointerEvent<SVGSVGElement>): void => {
    if (event.button !== 0 || !event.isPrimary) return
    event.currentTarget.setPointerCapture(event.pointerId)
    setDrawing(true)
    setLine([pointOf(event)])
  }
  const draw = (event: PointerEvent<SVGSVGElement>): void => {
    const last = line.at(-1)
    const next = pointOf(event)
    if (drawing && last && Math.hypot(next.x - last.x, next.y - last.y) >= STEP_PX) setLine([...line, next])
  }
  const end = (): void => {
    const first = line[0]
    const current = picture.current
    if (!drawing || !first || !current) return
    setDrawing(false)
    const isLine = line.some(({ x, y }) => Math.hypot(x - first.x, y - first.y) > SLACK_PX)
    const target = current.targetAt(first, 'mouse')
    if (isLine) {
      const side = splitByLine(line, current.input.places)
      cutting.setSideA(new Set(side))
    } else {
      setLine([])
      if (target.kind === 'node') cutting.setSideA(toggleSide(cutting.sideA, target.node))
    }
  }
  // Clear the line when the page resets the partition.
  const shown = drawing || cutting.sideA !== null ? line : []
  return (
    <svg
      className="cut-layer"
      aria-hidden="true"
      onPointerDown={begin}
      onPointerMove={draw}
      onPointerUp={end}
      onPointerCancel={() => setDrawing(false)}
    >
      <polyline points={shown.map(({ x, y }) => `${x},${y}`).join(' ')} />
    </svg>
  )
}
