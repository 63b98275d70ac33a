/** The timeline's axis, in rounds and seconds. */
import './timeline.css'
import { memo } from 'react'
import { useOpeningMessages } from '../../ui/messages.ts'
import { axisTicks } from './time-scale.ts'

interface Props {
  readonly spanRounds: number
  readonly roundMs: number
  readonly width: number
}

const SPACING_PX = 150
/** A label closer to the right end than this is aligned to it, so that it stays inside. */
const HALF_LABEL_PX = 40

/** The rounds below the timeline, with seconds beside them. */
export const TimelineAxis = memo(function TimelineAxis({ spanRounds, roundMs, width }: Props) {
  const { time } = useOpeningMessages()
  if (width === 0) return null
  const rounds = axisTicks(spanRounds, width, SPACING_PX)
  const stepPx = ((rounds[1] ?? spanRounds) / spanRounds) * width
  return (
    <div className="axis" aria-hidden="true">
      {rounds.map((round) => {
        const x = (round / spanRounds) * width
        const end = width - x < HALF_LABEL_PX ? 'end' : undefined
        const edge = round === 0 ? 'start' : end
        // A right-aligned label needs the space of one and a half.
        if (edge === 'end' && stepPx < SPACING_PX) return null
        return (
          <span key={round} className={edge} style={{ transform: `translateX(${x}px)` }}>
            {time.axisLabel(round, roundMs)}
          </span>
        )
      })}
    </div>
  )
})
