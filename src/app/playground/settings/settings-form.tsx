/** The settings dialog, which edits a draft of the scenario and then applies or compares it. */

import { type FormEvent, useState } from 'react'
import { capabilitiesOf } from '../../../model/capabilities.ts'
import { describeActions } from '../../../model/describe-actions.ts'
import { useRun } from '../../../model/use-run.ts'
import { sameScenario } from '../../../session/equality.ts'
import { rememberSettings, withSettings } from '../../../session/new-cluster.ts'
import { scaleUp } from '../../../session/samples/scale-up.ts'
import type { Run } from '../../../session/session.ts'
import { CUSTOM_PROTOCOL } from '../../../sim/core/custom-protocol.ts'
import type { InputError } from '../../../sim/core/result.ts'
import { readScenario, type Scenario } from '../../../sim/core/scenario.ts'
import { Icon } from '../../../ui/icon.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { compareWithScenario } from '../../../views/compare/commands.ts'
import { openScriptEditor } from '../../../views/requests/script-editor.ts'
import { initialScenarioOf } from '../controls/changes.ts'
import { type LargeClusterDraft, LargeClusterFields } from './large-cluster-fields.tsx'
import {
  adaptActions,
  draftToScenario,
  parseDraftNumber,
  type SettingsDraft,
  settingsDraftOf,
} from './settings-draft.ts'
import { SettingsFields } from './settings-fields.tsx'
import './settings-form.css'

interface Props {
  readonly run: Run
  close(): void
}

/** The settings form: its fields, the actions that would be dropped, and its buttons. */
export function SettingsForm({ run, close }: Props) {
  const t = useMessages()
  const { draft, scenario, large, isOther, refused, isStarting, change, apply, compare } = useSettingsDraft(
    run,
    close,
  )
  const { dropped } = adaptActions(draft, continuedBy(draft, scenario))
  const valuesOf = (protocol: string): SettingsDraft['own'] => {
    const { registry, store } = run
    const initial = initialScenarioOf(protocol, registry)
    const settings = rememberSettings(store.get().protocolSettings, scenario, registry)[protocol] ?? initial
    return settingsDraftOf(withSettings({ ...initial, nodes: scenario.nodes }, settings, registry)).own
  }
  const submit = (event: FormEvent): void => {
    event.preventDefault()
    void apply()
  }
  return (
    <form className="settings" onSubmit={submit} noValidate>
      <SettingsFields
        draft={draft}
        maximumNodes={run.loadRegistry.maximumNodes}
        change={change}
        valuesOf={valuesOf}
      >
        {large && <LargeClusterFields {...large} device={run.device} />}
      </SettingsFields>
      {dropped.length > 0 && (
        <p className="warning" role="status">
          <Icon name="warning" /> {t.settings.goes(describeActions(dropped, scenario.params, t))}
        </p>
      )}
      {refused && (
        <p className="refused" role="alert">
          <Icon name="warning" /> {t.errors[refused.code](refused.values)}
        </p>
      )}
      <div className="dialog-foot">
        <button type="button" onClick={close}>
          {t.settings.cancel}
        </button>
        {isOther && (
          <button type="button" onClick={() => void compare()}>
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

function isOtherCluster({ protocol, nodes }: SettingsDraft, scenario: Scenario): boolean {
  return protocol !== scenario.protocol || parseDraftNumber(nodes) !== scenario.nodes
}

/** The scenario whose actions a new run takes over. Another protocol or size starts without them. */
function continuedBy(draft: SettingsDraft, scenario: Scenario): Scenario {
  return isOtherCluster(draft, scenario) ? { ...scenario, actions: [] } : scenario
}

interface SettingsFormState {
  readonly draft: SettingsDraft
  /** The scenario on the page. */
  readonly scenario: Scenario
  /** Null unless the draft is a large cluster. */
  readonly large: LargeClusterDraft | null
  /** Whether the draft can be compared with the page's scenario. */
  readonly isOther: boolean
  /** Why the draft failed to load; reset to null by the next change. */
  readonly refused: InputError | null
  readonly isStarting: boolean
  change(part: Partial<SettingsDraft>): void
  /** Replaces the page's scenario with the draft, if it is valid. */
  apply(): Promise<void>
  /** Opens the draft as the comparison run. */
  compare(): Promise<void>
}

/** Holds the form's draft, starting from the page's scenario. Calls `close` once the draft is applied. */
function useSettingsDraft(run: Run, close: () => void): SettingsFormState {
  const scenario = useRun(run, (state) => state.wantedScenario)
  const [draft, setDraft] = useState(() => settingsDraftOf(scenario))
  const [refused, setRefused] = useState<InputError | null>(null)
  const [isStarting, setStarting] = useState(false)
  const wanted = readScenario(draftToScenario(draft, scenario), run.registry)
  const continued = continuedBy(draft, scenario)
  const loadable = readScenario(draftToScenario(draft, continued), run.loadRegistry)
  const nodes = parseDraftNumber(draft.nodes)
  const isLarge = nodes > run.registry.maximumNodes && nodes <= run.loadRegistry.maximumNodes
  const [choice, setScalesUp] = useState<boolean | null>(null)
  // Settings that the user has already run at this size were meant.
  const scalesUp = choice ?? (nodes > scenario.nodes || draft.protocol !== scenario.protocol)
  return {
    draft,
    scenario,
    large: isLarge ? { scenario: loadable, scalesUp, setScalesUp } : null,
    refused,
    isStarting,
    isOther: wanted.ok && capabilitiesOf(run).hasTrace && !sameScenario(wanted.value, scenario),
    change(part) {
      setRefused(null)
      setDraft({ ...draft, ...part })
    },
    async apply() {
      if (isStarting) return
      setStarting(true)
      const isScaled = isLarge && scalesUp && loadable.ok
      const result = await run.load(isScaled ? scaleUp(loadable.value) : draftToScenario(draft, continued), {
        isSwitch: isOtherCluster(draft, scenario),
      })
      if (result.ok) {
        if (result.value.protocol === CUSTOM_PROTOCOL && scenario.protocol !== CUSTOM_PROTOCOL)
          openScriptEditor(run, 1)
        return close()
      }
      setStarting(false)
      // Show the error in the form, next to the fields, instead of behind the dialog.
      run.dismiss()
      setRefused(result.error)
    },
    async compare() {
      if (!wanted.ok) return
      await compareWithScenario(run, wanted.value)
      close()
    },
  }
}
