/** The settings dialog, which edits a draft of the scenario and then applies or compares it. */

import { type FormEvent, useState } from 'react'
import { capabilitiesOf } from '../../../model/capabilities.ts'
import { describeActions } from '../../../model/describe-actions.ts'
import { compareWithScenario } from '../../../model/race/start-comparison.ts'
import { useRun } from '../../../model/use-run.ts'
import { useTypedInDialog } from '../../../model/use-typed.ts'
import { rememberSettings, type Settings, withSettings } from '../../../session/commands/new-cluster.ts'
import { isOriginalSystem } from '../../../session/original-system.ts'
import { type Device, estimateMegabytes, hasSparseLists, workersOn } from '../../../session/samples/limits.ts'
import { scaleUp, timeoutRoundsOf } from '../../../session/samples/scale-up.ts'
import type { RunProps } from '../../../session/session.ts'
import { safeTimeoutRounds } from '../../../sim/core/parameters/timeouts.ts'
import type { InputError, Result } from '../../../sim/core/result.ts'
import { sameScenario } from '../../../sim/core/same-scenario.ts'
import { readScenario, type Scenario } from '../../../sim/core/scenario.ts'
import { CUSTOM_PROTOCOL } from '../../../sim/core/user-code/custom-protocol.ts'
import { Icon } from '../../../ui/icon.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { usePage } from '../../page.ts'
import { initialScenarioOf } from '../controls/changes.ts'
import {
  adaptActions,
  draftParams,
  draftToScenario,
  nodeCountParameter,
  parseDraftNumber,
  type SettingsDraft,
  settingsDraftOf,
  validateDraftValue,
  withNodes,
} from './settings-draft.ts'
import { describeRefusal, SettingsFields } from './settings-fields.tsx'
import './settings-form.css'

/** The settings form: its fields, the actions that would be dropped, and its buttons. */
export function SettingsForm({ run }: RunProps) {
  const page = usePage()
  const t = useMessages()
  const scenario = useRun(run, (state) => state.wantedScenario)
  const first = settingsDraftOf(scenario)
  const [draft, setDraft] = useTypedInDialog('settings', first, first)
  const remembered = rememberSettings(run.store.get().protocolSettings, scenario, run.registry)
  // Each size is derived from these, and not from the size before, so that the digits on the way to it leave no trace.
  const [chosen, setChosen] = useTypedInDialog<Settings>(
    'chosen settings',
    first,
    (!isOriginalSystem(scenario) && remembered[scenario.protocol]) || scenario,
  )
  const [refused, setRefused] = useState<InputError | null>(null)
  const [isStarting, setStarting] = useState(false)
  const [choice, setScalesUp] = useState<boolean | null>(null)

  const nodes = parseDraftNumber(draft.nodes)
  const isValid = validateDraftValue(nodeCountParameter(run.loadRegistry.maximumNodes), draft.nodes) === null
  const validNodes = isValid ? nodes : scenario.nodes
  // Another protocol or size starts without the actions. A comparison keeps them.
  const isSwitch = draft.protocol !== scenario.protocol || nodes !== scenario.nodes
  const continued = isSwitch ? { ...scenario, actions: [] } : scenario
  const { dropped } = adaptActions(draft, continued)
  const loadable = readScenario(draftToScenario(draft, continued), run.loadRegistry)
  const compared = readScenario(draftToScenario(draft, scenario), run.registry)
  const canCompare = compared.ok && capabilitiesOf(run).hasTrace && !sameScenario(compared.value, scenario)
  const isLarge = nodes > run.registry.maximumNodes && nodes <= run.loadRegistry.maximumNodes
  // A timeout that is still too short was chosen by the user, and so were settings that have run at this size.
  const hasTimeout = loadable.ok && timeoutRoundsOf(loadable.value) !== null
  const scalesUp = choice ?? (!hasTimeout && (nodes > scenario.nodes || draft.protocol !== scenario.protocol))

  const close = (): void => page.close('settings')
  const change = (part: Partial<SettingsDraft>): void => {
    setRefused(null)
    const next = { ...draft, ...part }
    // Another protocol's values are those for the size of the run.
    const size = part.protocol === undefined ? validNodes : scenario.nodes
    const base = part.own ? { nodes: size, params: draftParams(next) as Settings['params'] } : chosen
    const isResized = part.nodes !== undefined || part.protocol !== undefined
    setChosen(base)
    setDraft(isResized ? withNodes(next, base, run.loadRegistry) : next)
  }
  const valuesOf = (protocol: string): SettingsDraft['own'] => {
    const { registry } = run
    const initial = initialScenarioOf(protocol, registry)
    const cluster = { ...initial, nodes: scenario.nodes }
    return settingsDraftOf(withSettings(cluster, remembered[protocol] ?? initial, registry)).own
  }
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault()
    if (isStarting) return
    setStarting(true)
    const isScaled = isLarge && scalesUp && loadable.ok
    const next = isScaled ? scaleUp(loadable.value) : draftToScenario(draft, continued)
    const result = await run.load(next, { isSwitch })
    if (result.ok) {
      if (result.value.protocol === CUSTOM_PROTOCOL && scenario.protocol !== CUSTOM_PROTOCOL)
        page.open({ kind: 'editor' })
      return close()
    }
    setStarting(false)
    // Show the error in the form, next to the fields, instead of behind the dialog.
    run.dismiss()
    setRefused(result.error)
  }
  return (
    <form className="settings" onSubmit={(event) => void submit(event)} noValidate>
      <SettingsFields
        draft={draft}
        maximumNodes={run.loadRegistry.maximumNodes}
        change={change}
        valuesOf={valuesOf}
      >
        {isLarge && (
          <LargeClusterFields
            scenario={loadable}
            scalesUp={scalesUp}
            setScalesUp={setScalesUp}
            device={run.device}
          />
        )}
      </SettingsFields>
      {dropped.length > 0 && (
        <p className="warning" aria-live="polite" aria-atomic="true">
          <Icon name="warning" /> {t.settings.goes(describeActions(dropped, scenario.params, t))}
        </p>
      )}
      {refused && (
        <p className="refused" role="alert">
          <Icon name="warning" /> {describeRefusal(refused, draft, t)}
        </p>
      )}
      <div className="dialog-foot">
        <button type="button" onClick={close}>
          {t.settings.cancel}
        </button>
        {canCompare && (
          <button type="button" onClick={() => void compareWithScenario(run, compared.value).then(close)}>
            {t.compare.withThis}
          </button>
        )}
        <button type="submit" className="prime" aria-busy={isStarting}>
          {isStarting ? t.settings.starting : t.settings.apply}
        </button>
      </div>
    </form>
  )
}

interface LargeClusterProps {
  /** The draft as a scenario, or why it cannot run. */
  readonly scenario: Result<Scenario>
  /** Whether to apply `scaleUp` before starting. */
  readonly scalesUp: boolean
  readonly device: Device
  setScalesUp(scalesUp: boolean): void
}

/** What the settings form adds for a large cluster: its memory, and settings that suit its size. */
function LargeClusterFields({ scenario: read, scalesUp, setScalesUp, device }: LargeClusterProps) {
  const { settings, errors } = useMessages()
  if (!read.ok)
    // Any other error is shown at its own field.
    return read.error.code.startsWith('too-large-for') ? (
      <p className="warning" aria-live="polite" aria-atomic="true">
        <Icon name="warning" /> {errors[read.error.code](read.error.values)}
      </p>
    ) : null
  const scenario = read.value
  const megabytes = estimateMegabytes(scenario.nodes, scenario, workersOn(device, scenario))
  const timeout = timeoutRoundsOf(scenario)
  return (
    <div className="large-cluster">
      <p aria-live="polite" aria-atomic="true">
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
