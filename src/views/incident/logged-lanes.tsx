/** The space–time view of an incident: a line per member, in the styles of the graph's rings, and no messages. */
import '../matrix/matrix.css'
import './views.css'
import { type MouseEvent, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react'
import type { RunProps } from '../../session/session.ts'
import { UNKNOWN } from '../../sim/core/belief.ts'
import { paintScene } from '../../ui/draw/canvas.ts'
import { clamp } from '../../ui/draw/geometry.ts'
import { filledRect, type Ink, line, type Scene, type Shape } from '../../ui/draw/shape.ts'
import { clearedContext, useSurface } from '../../ui/draw/use-surface.ts'
import { useMessages } from '../../ui/messages.ts'
import { marginLabel, visibleRange, widestNamePx } from '../matrix/scrolling-scene.ts'
import { useRun } from '../use-run.ts'
import { axisLabels, gapPlaces } from './axis-labels.ts'
import { type Lane, lanesOf, STROKES } from './lanes.ts'
import { type ReplayProps, toggleMember, useReplay } from './use-replay.ts'

const RIGHT_PX = 20

export function LoggedLanes({ run }: RunProps) {
  const replay = useRun(run, (state) => state.replay)
  return replay && <Lanes replay={replay} />
}

function Lanes({ replay }: ReplayProps) {
  const t = useMessages()
  const { order, axis } = replay
  const focus = useReplay(replay, () => replay.focus)
  const lanes = useMemo(() => lanesOf(replay.incident), [replay])
  const stage = useRef<HTMLDivElement>(null)
  const canvas = useRef<HTMLCanvasElement>(null)
  const surface = useSurface(stage)
  const [scrolled, setScrolled] = useState(0)
  const { width = 0, height = 0 } = surface ?? {}
  const textPx = (width < 500 ? 11 : 13) * (surface?.palette.textScale ?? 1)
  const left = widestNamePx(replay.shortNames, textPx) + 24
  const top = 2 * textPx
  const span = Math.max(1, width - left - RIGHT_PX)
  const rowPx = clamp(Math.floor((height - top - 1) / order.length), 2 * textPx, 5 * textPx)
  const xOf = (position: number): number => left + (position / axis.length) * span
  useLayoutEffect(() => {
    if (!canvas.current || !surface) return
    const shapes: Shape[] = []
    const rule = (x: number, ink: Ink, dash: readonly number[]): void => {
      shapes.push({ ...line(x, top, x, height, ink, 1), dash })
    }
    const labels = axisLabels(replay, span)
    for (const { x } of labels) rule(left + x, 'mute', [])
    for (const x of gapPlaces(replay, span)) rule(left + x, 'soft', [2, 4])
    for (const row of visibleRange(scrolled, height - top, rowPx, order.length)) {
      const member = order[row] as number
      const y = top + (row + 0.5) * rowPx - scrolled
      const xOfEvent = (event: number): number => xOf(axis.positions[event] as number)
      shapes.push(
        ...laneShapes(lanes[member] as Lane, xOfEvent, [left, left + span], y),
        marginLabel(
          replay.shortNames[member] ?? '',
          member === focus,
          { x: left - 10, y: y + textPx * 0.35 },
          textPx,
        ),
      )
    }
    shapes.push(filledRect({ x: 0, y: 0, width, height: top }, 'paper'))
    for (const { x, text } of labels)
      shapes.push({
        shape: 'label',
        x: left + x,
        y: 1.3 * textPx,
        text,
        size: textPx,
        weight: 400,
        ink: 'soft',
      })
    paintScene(clearedContext(canvas.current, surface), shapes, surface.palette, surface.scale)
  })
  useEffect(() => {
    const box = stage.current
    const y = order.indexOf(focus ?? -1) * rowPx
    if (box && y >= 0) box.scrollTop = clamp(box.scrollTop, top + y + rowPx - box.clientHeight, y)
  }, [focus, order, rowPx, top])
  const choose = ({ clientX, clientY, currentTarget }: MouseEvent): void => {
    const box = currentTarget.getBoundingClientRect()
    const [x, member] = [clientX - box.left, order[Math.floor((clientY - box.top - top) / rowPx)]]
    if (x >= left) replay.seek(((x - left) / span) * axis.length)
    else if (member !== undefined) toggleMember(replay, member)
  }
  return (
    <div className="matrix">
      <div className="matrix-head">
        <p className="matrix-caption logged-caption">{t.replay.lanes.lead}</p>
      </div>
      <div className="matrix-stage logged-stage">
        <canvas ref={canvas} style={{ width, height }} />
        <CursorLine replay={replay} left={left} span={span} top={top} />
        <div
          className="logged-scroller"
          ref={stage}
          role="img"
          aria-label={t.replay.lanes.label}
          // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable.
          tabIndex={0}
          onScroll={({ currentTarget }) => setScrolled(currentTarget.scrollTop)}
        >
          {/* biome-ignore lint/a11y: the timeline's slider and the panel's list of members do the same by keyboard. */}
          <div className="logged-lanes" style={{ height: top + order.length * rowPx }} onClick={choose} />
        </div>
      </div>
    </div>
  )
}

function CursorLine({
  replay,
  left,
  span,
  top,
}: ReplayProps & Readonly<Record<'left' | 'span' | 'top', number>>) {
  const x = useReplay(replay, ({ position }) => Math.round(left + (position / replay.axis.length) * span))
  return <div className="logged-cursor" style={{ top, transform: `translateX(${x}px)` }} />
}

const MIN_STATE_PX = 2

/** Draws a lane between two x coordinates. States and signals that fall on one pixel are drawn once. */
function laneShapes(
  { changes, signals }: Lane,
  xOf: (event: number) => number,
  [start, end]: readonly [number, number],
  y: number,
): Scene {
  const points = new Map(STROKES.map(([belief]) => [belief, [] as number[]]))
  const add = (belief: number, from: number, to: number): void => {
    const own = points.get(belief) as number[]
    const until = Math.max(to, from + MIN_STATE_PX)
    if ((own.at(-2) ?? Number.NEGATIVE_INFINITY) >= from) own[own.length - 2] = until
    else own.push(from, y, until, y)
  }
  let [belief, from] = [UNKNOWN, start]
  for (const change of changes) {
    add(belief, from, xOf(change.event))
    belief = change.belief
    from = xOf(change.event)
  }
  add(belief, from, end)
  const marks = [...new Set(signals.map((event) => Math.round(xOf(event))))]
  const triangles = marks.flatMap((x) => [x, y - 6, x - 3.5, y - 12, x + 3.5, y - 12])
  return [
    ...STROKES.flatMap(([each, ...strokes]) =>
      strokes.map(
        ([ink, width, dash]): Shape => ({
          shape: 'strokes',
          points: points.get(each) ?? [],
          ink,
          width,
          opacity: 1,
          dash,
        }),
      ),
    ),
    { shape: 'triangles', points: triangles, ink: 'soft', opacity: 1, hollow: false },
  ]
}
