import './position.css'
import { clockAt, roundOf } from '../../core/clock.ts'
import type { Run } from '../../run/run.ts'
import { useMessages } from '../../ui/words.ts'
import { runTimeBase } from '../../views/moment.ts'
import { useRefresh } from '../../views/use-refresh.ts'
import { usePlayer, useRun } from '../../views/use-run.ts'

interface Props {
  readonly run: Run
}

/** Shows the round and the virtual time. It is not announced during playback, which would never stop talking. */
export function Position({ run }: Props) {
  useRefresh(run)
  const { transport } = useMessages()
  const playing = usePlayer(run, (state) => state.playing)
  // Show the destination only during a long seek. A short one ends before it could be read.
  const destination = usePlayer(run, (state) => (state.computing ? state.destinationTick : null))
  const starting = useRun(run, (state) => state.status === 'starting')
  const nodes = useRun(run, (state) => state.scenario.nodes)
  const pace = runTimeBase(run)
  const { tick } = run.frame
  if (starting) return <output className="position">{transport.starting(nodes)}</output>
  return (
    <output className="position" aria-live={playing ? 'off' : 'polite'}>
      <b>{transport.round(roundOf(tick, pace))}</b>{' '}
      <span>
        {destination === null
          ? transport.time(clockAt(tick, pace))
          : transport.onTheWay(roundOf(destination, pace))}
      </span>
    </output>
  )
}
