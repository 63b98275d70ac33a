/** Live indicators of completeness and accuracy. They appear with the first crash or false positive. */
import './detector-properties.css'
import { useId } from 'react'
import { runTimeBase } from '../../model/simulated/actual-state.ts'
import { useLive } from '../../model/use-run.ts'
import type { RunProps } from '../../session/session.ts'
import { clockAt, roundOf } from '../../sim/core/time/clock.ts'
import { detectorPropertiesAt } from '../../sim/trace/queries/detector-properties.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'

export function DetectorProperties({ run: handle }: RunProps) {
  const run = useLive(handle)
  const { properties: t, format } = useMessages()
  const { hasCrashes, undetected, firstMistake } = detectorPropertiesAt(run.trace, run.frame.tick)
  if (!hasCrashes && firstMistake === null) return null
  const [oldest, ...others] = undetected
  const timeBase = runTimeBase(run)
  const since = (tick: number): string =>
    format.seconds(clockAt(run.frame.tick, timeBase) - clockAt(tick, timeBase))
  return (
    <ul className="detector-properties">
      {oldest ? (
        <Property icon="clock" status={t.pending} jump={() => run.player.revisit(oldest.tick + 1)}>
          {t.undetected(oldest.node, oldest.believers, oldest.suspicious, since(oldest.tick)) +
            (others.length > 0 ? t.moreUndetected(others.length) : '')}
        </Property>
      ) : (
        <Property icon="check" status={t.complete} />
      )}
      {firstMistake ? (
        <Property icon="alarm" status={t.inaccurate} jump={() => run.player.revisit(firstMistake)}>
          {t.mistake(firstMistake, roundOf(firstMistake.tick, timeBase))}
        </Property>
      ) : (
        <Property icon="check" status={t.accurate} />
      )}
    </ul>
  )
}

interface PropertyProps {
  readonly icon: 'check' | 'clock' | 'alarm'
  readonly status: string
  /** The evidence against the property, and a way to go there. */
  readonly children?: string
  readonly jump?: () => unknown
}

function Property({ icon, status, jump, children = '' }: PropertyProps) {
  const { properties } = useMessages()
  const id = useId()
  return (
    <li className={icon}>
      <Icon name={icon} />
      <b>{status}</b>
      {jump && (
        <>
          <button type="button" className="quiet" aria-describedby={id} onClick={jump}>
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
