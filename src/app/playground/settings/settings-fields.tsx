/** The settings form's fields: cluster, protocol and network. */

import type { ReactNode } from 'react'
import type { Messages } from '../../../locales/index.ts'
import { fieldError, lookUpLabel, parameterLabel, protocolName } from '../../../locales/label.ts'
import type { ProtocolText } from '../../../locales/types.ts'
import { isTickDuration } from '../../../model/rounds-input.ts'
import { LOSS } from '../../../sim/core/actions/steady-loss.ts'
import {
  CLUSTER_PARAMETERS,
  LATENCY_MAX_TICKS,
  LATENCY_MIN_TICKS,
} from '../../../sim/core/parameters/cluster-parameters.ts'
import { type Parameter, type Params, valueIn } from '../../../sim/core/parameters/parameter.ts'
import type { InputError } from '../../../sim/core/result.ts'
import { CUSTOM_PROTOCOL } from '../../../sim/core/user-code/custom-protocol.ts'
import { DECLARATIONS, declarationNamed } from '../../../sim/protocols/registry.ts'
import { Select } from '../../../ui/controls/select.tsx'
import { Icon } from '../../../ui/icon.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { Explained } from '../../../ui/overlays/explained.tsx'
import { savedOrStarterScript, savedSettingsFor } from '../../../views/code/editor/custom-script.ts'
import { fieldHint, topologyWarning } from './field-hints.ts'
import { ParameterField, RoundsField } from './parameter-field.tsx'
import {
  brokenTimingAssumption,
  type DraftValue,
  draftParameters,
  draftParams,
  nodeCountParameter,
  SEED,
  type SettingsDraft,
  timeBaseIn,
  toDraftValues,
  validateDraftValue,
} from './settings-draft.ts'
import './settings-form.css'

interface Props {
  readonly draft: SettingsDraft
  readonly maximumNodes: number
  change(part: Partial<SettingsDraft>): void
  /** The values that a built-in protocol starts with when it is chosen. */
  valuesOf(protocol: string): SettingsDraft['own']
  /** Shown below the node count. */
  readonly children?: ReactNode
}

/** The network parameters that are always shown. */
const NETWORK: readonly string[] = [LATENCY_MIN_TICKS.name, LATENCY_MAX_TICKS.name]
const SHARED = new Set<string>(CLUSTER_PARAMETERS.map(({ name }) => name))

/** The draft's fields. Advanced network and clock settings are collapsed. */
export function SettingsFields({ draft, maximumNodes, change, valuesOf, children }: Props) {
  const t = useMessages()
  const values = draftParams(draft)
  const nodes = nodeCountParameter(maximumNodes)
  const fieldOf = (parameter: Parameter) => {
    const value = draft.own[parameter.name] ?? valueIn(values, parameter)
    const typed = typeof value === 'number' ? String(value) : value
    const field = {
      real: declarationNamed(draft.protocol)?.realName?.(parameter.name, values),
      value: typed,
      error: validateDraftValue(parameter, typed),
      change: (next: DraftValue) => change({ own: { ...draft.own, [parameter.name]: next } }),
    }
    if (isTickDuration(parameter))
      return (
        <RoundsField key={parameter.name} parameter={parameter} timeBase={timeBaseIn(values)} {...field} />
      )
    const aside = fieldHint(parameter, draft, values, t)
    return (
      <ParameterField
        key={parameter.name}
        parameter={parameter}
        spec={{ timeBase: timeBaseIn(values) }}
        aside={aside}
        {...field}
      />
    )
  }
  const declared = draftParameters(draft).filter(({ applies }) => applies?.(values) ?? true)
  const tooShort = topologyWarning(draft, values, t)
  const broken = brokenTimingAssumption(draft, values)
  return (
    <div className="settings-body">
      <p className="note">{t.settings.lead}</p>
      <fieldset>
        <legend>{t.settings.cluster}</legend>
        <ParameterField
          parameter={nodes}
          value={draft.nodes}
          error={validateDraftValue(nodes, draft.nodes)}
          change={(typed) => change({ nodes: String(typed) })}
        />
        <SeedField seed={draft.seed} change={(seed) => change({ seed })} />
        {children}
      </fieldset>
      <fieldset>
        <legend>{t.settings.protocol}</legend>
        <ProtocolChoice
          protocol={draft.protocol}
          choose={(protocol) =>
            change({
              protocol,
              own:
                protocol === CUSTOM_PROTOCOL
                  ? toDraftValues(savedSettingsFor(savedOrStarterScript()))
                  : valuesOf(protocol),
              code: protocol === CUSTOM_PROTOCOL ? savedOrStarterScript() : undefined,
            })
          }
          preset={(params) => change({ own: toDraftValues(params) })}
        />
        {declared.filter((parameter) => !isLatency(parameter) && !isAdvanced(parameter)).map(fieldOf)}
        {tooShort && (
          <p className="warning" aria-live="polite" aria-atomic="true">
            <Icon name="warning" /> {tooShort}
          </p>
        )}
      </fieldset>
      <fieldset>
        <legend>{t.settings.messages}</legend>
        {declared.filter(isLatency).map(fieldOf)}
        <ParameterField
          parameter={LOSS}
          named={{ loss: t.settings.steadyLoss }}
          value={draft.loss}
          error={validateDraftValue(LOSS, draft.loss)}
          change={(loss) => change({ loss: String(loss) })}
        />
        {broken && (
          <p className="warning" aria-live="polite" aria-atomic="true">
            <Icon name="warning" /> {t.errors[broken.code](broken.values)}
          </p>
        )}
      </fieldset>
      <details>
        <summary>{t.settings.network}</summary>
        <fieldset aria-label={t.settings.network}>{declared.filter(isAdvanced).map(fieldOf)}</fieldset>
      </details>
    </div>
  )
}

/** Describes why the draft's scenario was refused, naming the field as the form does. */
export function describeRefusal(error: InputError, draft: SettingsDraft, t: Messages): string {
  const name = String(error.values.name)
  // The scenario holds the loss as the `percent` of an action.
  const isLoss = name === 'percent' && validateDraftValue(LOSS, draft.loss) !== null
  return fieldError(
    t.errors,
    error,
    isLoss ? t.settings.steadyLoss.label : parameterLabel(t.parameters, name),
  )
}

function isLatency({ name }: Parameter): boolean {
  return NETWORK.includes(name)
}

function isAdvanced(parameter: Parameter): boolean {
  return !isLatency(parameter) && (parameter.rare === true || SHARED.has(parameter.name))
}

interface SeedFieldProps {
  readonly seed: string
  change(seed: string): void
}

const SEEDS = 100_000

/** The seed input, with a button that picks a random seed. */
function SeedField({ seed, change }: SeedFieldProps) {
  const { settings } = useMessages()
  return (
    <div className="with-button">
      <ParameterField
        parameter={SEED}
        value={seed}
        error={validateDraftValue(SEED, seed)}
        change={(typed) => change(String(typed))}
      />
      <button
        type="button"
        className="round"
        aria-label={settings.anotherSeed}
        title={settings.anotherSeed}
        onClick={() => change(String(Math.floor(Math.random() * SEEDS)))}
      >
        <Icon name="dice" />
      </button>
    </div>
  )
}

interface ProtocolChoiceProps {
  readonly protocol: string
  choose(protocol: string): void
  /** Applies a preset's parameters. */
  preset(params: Params): void
}

/** Selects a protocol and shows its description and presets. */
function ProtocolChoice({ protocol, choose, preset }: ProtocolChoiceProps) {
  const t = useMessages()
  const about: ProtocolText | undefined = t.protocols[protocol]
  const presets = DECLARATIONS.find(({ name }) => name === protocol)?.presets ?? []
  return (
    <div className="protocol-choice">
      <Select
        aria-label={t.settings.protocol}
        options={[...DECLARATIONS.map(({ name }) => name), CUSTOM_PROTOCOL]}
        value={protocol}
        labelOf={(name) => protocolName(t.protocolNames, name)}
        change={choose}
      />
      {about && (
        <dl>
          <dd className="sentence">
            <Explained>{about.sentence}</Explained>
          </dd>
          <dt>{t.settings.watch}</dt>
          <dd>
            <Explained>{about.watch}</Explained>
          </dd>
          {about.source && (
            <>
              <dt>{t.settings.source}</dt>
              <dd>{about.source}</dd>
            </>
          )}
        </dl>
      )}
      {presets.length > 0 && (
        // biome-ignore lint/a11y/useSemanticElements: these buttons are not form fields.
        <div className="presets" role="group" aria-label={t.settings.presets}>
          <span className="hint">{t.settings.presets}</span>
          {presets.map(({ name, params }) => (
            <button key={name} type="button" className="small" onClick={() => preset(params)}>
              {lookUpLabel(about?.presets ?? {}, name)}
            </button>
          ))}
        </div>
      )}
      {about?.models && (
        <details className="preset-models">
          <summary>{t.settings.models}</summary>
          <dl>
            {about.models.map(([system, text]) => (
              <div key={system}>
                <dt>{system}</dt>
                <dd>{text}</dd>
              </div>
            ))}
          </dl>
        </details>
      )}
    </div>
  )
}
