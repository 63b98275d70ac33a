/** The way back from an earlier moment that a figure or an event has led to. */
import { useLiveValue, usePlayer } from '../../model/use-run.ts'
import type { RunProps } from '../../session/session.ts'
import { useMessages } from '../../ui/messages.ts'

export function ReturnButton({ run }: RunProps) {
  const { backTo } = useMessages().picture.following
  const place = usePlayer(run, ({ returnPlace }) => returnPlace)
  const ticksPerRound = useLiveValue(run, ({ trace }) => trace.ticksPerRound)
  if (place === null) return null
  return (
    <button type="button" className="return-button" onClick={() => void run.player.returnToPlace()}>
      {backTo(Math.floor(place.tick / ticksPerRound))}
    </button>
  )
}
