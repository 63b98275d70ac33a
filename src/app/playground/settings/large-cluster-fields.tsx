/** What the settings form adds for a large cluster: its memory, and settings that suit its size. */
import { type Device, estimateMegabytes, hasSparseLists, workersOn } from '../../../session/samples/limits.ts'
import { scaleUp, timeoutRoundsOf } from '../../../session/samples/scale-up.ts'
import { safeTimeoutRounds } from '../../../sim/core/parameters/main-parameter.ts'
import type { Result } from '../../../sim/core/result.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import { Icon } from '../../../ui/icon.tsx'
import { useMessages } from '../../../ui/messages.ts'

interface Props {
  /** The draft as a scenario, or why it cannot run. */
  readonly scenario: Result<Scenario>
  /** Whether to apply `scaleUp` before starting. */
  readonly scalesUp: boolean
  readonly device: Device
  setScalesUp(scalesUp: boolean): void
}

export function LargeClusterFields({ scenario: read, scalesUp, setScalesUp, device }: Props) {
  const { settings, errors } = useMessages()
  if (!read.ok)
    // Any other error is shown at its own field.
    return read.error.code.startsWith('too-large-for') ? (
      <p className="warning" role="status">
        <Icon name="warning" /> {errors[read.error.code](read.error.values)}
      </p>
    ) : null
  const scenario = read.value
  const megabytes = estimateMegabytes(scenario.nodes, scenario, workersOn(device, scenario))
  const timeout = timeoutRoundsOf(scenario)
  return (
    <div className="large-cluster">
      <p role="status">
        <b>{settings.memory(megabytes)}</b> {hasSparseLists(scenario) && settings.swimMemory} {settings.large}
      </p>
      {scaleUp(scenario) !== scenario && (
        <label className="toggle">
          <input type="checkbox" checked={scalesUp} onChange={({ target }) => setScalesUp(target.checked)} />
          {timeout === null
            ? settings.startAcquainted
            : settings.raiseTimeout(safeTimeoutRounds(scenario), timeout)}
        </label>
      )}
    </div>
  )
}
