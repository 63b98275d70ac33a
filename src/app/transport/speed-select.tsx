import './speed-select.css'
import type { Run } from '../../run/run.ts'
import { useMessages } from '../../ui/words.ts'
import { usePlayer } from '../../views/use-run.ts'
import { SPEEDS } from '../commands.ts'

interface Props {
  readonly run: Run
}

/** Selects the rounds per second, and shows the actual rate if the browser cannot keep up. */
export function SpeedSelect({ run }: Props) {
  const { transport } = useMessages()
  const speed = usePlayer(run, (state) => state.roundsPerSecond)
  const reached = usePlayer(run, (state) => state.reachedPerSecond)
  const title = reached === null ? transport.speed : transport.reachedTitle(reached)
  const isSlower = reached !== null && Number.isFinite(speed)
  return (
    <div className="pace">
      <select
        className="speed"
        aria-label={transport.speed}
        title={title}
        value={SPEEDS.indexOf(speed)}
        onChange={(event) => run.player.setSpeed(SPEEDS[Number(event.target.value)] as number)}
      >
        {SPEEDS.map((rounds, i) => (
          <option key={rounds} value={i}>
            {Number.isFinite(rounds) ? transport.speedOf(rounds) : transport.fastest}
          </option>
        ))}
      </select>
      {isSlower && <small>{transport.reached(reached)}</small>}
    </div>
  )
}
