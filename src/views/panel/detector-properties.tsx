/** Live indicators of completeness and accuracy. They appear with the first crash or false positive. */
import './detector-properties.css'
import { useId } from 'react'
import { runTimeBase } from '../../model/simulated/actual-state.ts'
import { useChanges } from '../../model/use-run.ts'
import type { RunProps } from '../../session/session.ts'
import { clockAt, roundOf } from '../../sim/core/clock.ts'
import { detectorPropertiesOf } from '../../sim/trace/queries/detector-properties.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'

export function DetectorProperties({ run }: RunProps) {
  useChanges(run)
  const { properties: t, format } = useMessages()
  const { hasCrashes, undetected, firstMistake } = detectorPropertiesOf(run.events, run.frame)
  if (!hasCrashes && firstMistake === null) return null
  const timeBase = runTimeBase(run)
  const since = (tick: number): string =>
    format.seconds(clockAt(run.frame.tick, timeBase) - clockAt(tick, timeBase))
  return (
    <ul className="detector-properties">
      {undetected ? (
        <Property run={run} icon="clock" verdict={t.pending} tick={undetected.tick}>
          {t.undetected(undetected.node, undetected.believers, undetected.suspicious, since(undetected.tick))}
        </Property>
      ) : (
        <Property run={run} icon="check" verdict={t.complete} />
      )}
      {firstMistake ? (
        <Property run={run} icon="alarm" verdict={t.inaccurate} tick={firstMistake.tick}>
          {t.mistake(firstMistake, roundOf(firstMistake.tick, timeBase))}
        </Property>
      ) : (
        <Property run={run} icon="check" verdict={t.accurate} />
      )}
    </ul>
  )
}

interface PropertyProps extends RunProps {
  readonly icon: 'check' | 'clock' | 'alarm'
  readonly verdict: string
  /** The evidence against the property, and the tick at which it begins. */
  readonly children?: string
  readonly tick?: number
}

function Property({ run, icon, verdict, tick, children = '' }: PropertyProps) {
  const { properties } = useMessages()
  const id = useId()
  return (
    <li className={icon}>
      <Icon name={icon} />
      <b>{verdict}</b>
      {tick !== undefined && (
        <>
          <button
            type="button"
            className="quiet"
            aria-describedby={id}
            onClick={() => void run.player.seek(tick + 1)}
          >
            {properties.jump}
          </button>
          <span id={id}>
            <Names>{children}</Names>
          </span>
        </>
      )}
    </li>
  )
}
