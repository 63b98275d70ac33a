/** The fields of one cluster in the experiment form. A setting that an axis varies has none. */

import { ParameterField, RoundsField } from '../../../app/playground/settings/parameter-field.tsx'
import {
  type DraftValue,
  nodeCountParameter,
  parseDraftValue,
  timeBaseIn,
  validateDraftValue,
} from '../../../app/playground/settings/settings-draft.ts'
import { protocolName } from '../../../locales/label.ts'
import { PROTOCOL, settingLabel } from '../../../model/race/describe-change.ts'
import { isTickDuration } from '../../../model/rounds-input.ts'
import { isSteady, LOSS } from '../../../sim/core/actions/steady-loss.ts'
import type { Parameter, ParameterValue } from '../../../sim/core/parameters/parameter.ts'
import type { Registry } from '../../../sim/core/scenario.ts'
import { withValue } from '../../../sim/core/scenario-variation.ts'
import { useMessages } from '../../../ui/messages.ts'
import { measureIn } from '../messages/measure.ts'
import { axisLabel } from './axis-labels.ts'
import {
  actionsOf,
  draftCellsOf,
  fixedParameters,
  ignoredSettings,
  saferTimeoutMs,
  withTimeout,
} from './draft-cluster.ts'
import { LabelledNumber, LabelledSelect } from './form-fields.tsx'
import {
  type ClusterName,
  clusterNamesOf,
  clusterOf,
  type PlanDraft,
  varies,
  withCluster,
  withProtocol,
} from './plan-draft.ts'

interface Props {
  readonly draft: PlanDraft
  /** The plan on which the form opened. */
  readonly original: PlanDraft
  readonly name: ClusterName
  readonly registry: Registry
  change(draft: PlanDraft): void
}

export function ClusterFields({ draft, original, name, registry, change }: Props) {
  const t = useMessages()
  const measure = measureIn(t)
  const cluster = clusterOf(draft, name)
  const cells = draftCellsOf(draft, name, registry)
  const [cell] = cells
  if (!cell) return null
  const protocol = cell.protocol.name
  const set = (setting: string, value: ParameterValue): void =>
    change(withCluster(draft, name, withValue(cluster, setting, value)))
  const timeBase = timeBaseIn(cell.params)
  const fieldOf = (parameter: Parameter) => {
    const value = cell.params[parameter.name] ?? ''
    const typed = typeof value === 'number' ? String(value) : value
    const field = {
      value: typed,
      form: `plan ${name}`,
      error: validateDraftValue(parameter, typed),
      change: (next: DraftValue) => set(parameter.name, parseDraftValue(parameter, next)),
    }
    return isTickDuration(parameter) ? (
      <RoundsField key={parameter.name} parameter={parameter} timeBase={timeBase} {...field} />
    ) : (
      <ParameterField key={parameter.name} parameter={parameter} spec={{ timeBase }} {...field} />
    )
  }
  const parameters = fixedParameters(draft, cells)
  // A script belongs to its protocol, and two clusters that are named after theirs cannot have the same one.
  const taken = name === protocol ? clusterNamesOf(draft) : []
  const others = cluster.code === undefined ? registry.protocols.map((one) => one.name) : [protocol]
  const faults = actionsOf(cluster).filter((action) => !isSteady(action)).length
  const ignored = ignoredSettings(draft, name, cells)
  const saferMs = saferTimeoutMs(draft, cells)
  return (
    <fieldset className="measure-fields">
      <legend>{name === null || name === protocol ? t.settings.cluster : name}</legend>
      {!varies(draft, PROTOCOL) && (
        <LabelledSelect
          label={t.settings.protocol}
          options={others.filter((one) => one === protocol || !taken.includes(one))}
          value={protocol}
          labelOf={(one) => protocolName(t.protocolNames, one)}
          change={(next) => change(withProtocol(draft, name, next, registry, original))}
        />
      )}
      {[nodeCountParameter(registry.maximumNodes), LOSS]
        .filter((setting) => !varies(draft, setting.name))
        .map((setting) => (
          <LabelledNumber
            key={setting.name}
            label={axisLabel(setting.name, t)}
            spec={setting}
            keptAs={`plan ${name} ${setting.name}`}
            value={setting === LOSS ? cell.loss : cell.nodes}
            change={(value) => set(setting.name, value)}
          />
        ))}
      {ignored.length > 0 && (
        <p className="hint">
          <b>{measure.ignoresSettings(t.format.list(ignored.map((one) => settingLabel(one, t))))}</b>
        </p>
      )}
      {faults > 0 && <p className="hint">{measure.keepsFaults(faults)}</p>}
      {saferMs !== null && (
        <p className="hint">
          {measure.shortTimeout(Number(cell.params.tFailMs))}{' '}
          <button
            type="button"
            className="small"
            onClick={() => change(withCluster(draft, name, withTimeout(cluster, cell, saferMs)))}
          >
            {measure.setTimeoutTo(saferMs)}
          </button>
        </p>
      )}
      {parameters.length > 0 && (
        <details>
          <summary>{measure.settings}</summary>
          <div className="measure-settings">{parameters.map(fieldOf)}</div>
        </details>
      )}
    </fieldset>
  )
}
