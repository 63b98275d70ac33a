import type { TimeBase } from '../../core/clock.ts'
import type { ActiveFault } from '../../core/span.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/words.ts'
import type { PlacedGroup } from './lane-layout.ts'

interface GroupProps {
  readonly group: PlacedGroup
  readonly spans: readonly ActiveFault[]
  readonly pace: TimeBase
  open(): void
}

/** A button that stands for several overlapping actions. */
export function LaneGroupButton({ group, spans, pace, open }: GroupProps) {
  const { format, acting, time } = useMessages()
  const { ticksPerRound, roundMs } = pace
  const from = Math.min(...spans.map((span) => span.from)) / ticksPerRound
  const until = Math.max(...spans.map((span) => span.from)) / ticksPerRound
  const name = acting.lanes.many(spans.length, time.range(from, until, roundMs))
  return (
    <button
      type="button"
      className="lane-group"
      style={{
        transform: `translateX(${group.x}px)`,
        width: `${group.width}px`,
        top: `calc(${group.row} * var(--lane))`,
      }}
      aria-label={name}
      title={name}
      onClick={open}
    >
      <Icon name="more" />
      <span className="label">{format.number(spans.length)}</span>
    </button>
  )
}
