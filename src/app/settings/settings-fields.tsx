import { CLUSTER_PARAMETERS, LATENCY_MAX_TICKS, LATENCY_MIN_TICKS } from '../../core/cluster-parameters.ts'
import { CUSTOM_PROTOCOL } from '../../core/own-protocol.ts'
import { type Parameter, valueIn } from '../../core/parameter.ts'
import { LOSS } from '../../core/steady-loss.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/words.ts'
import { savedOrBlankScript } from '../../views/code/editor/own-code.ts'
import { isTickDuration } from '../../views/rounds-input.ts'
import { fieldHint, realDefaultNote, workerCountHint } from './aside.ts'
import { ParameterField } from './parameter-field.tsx'
import { ProtocolChoice } from './protocol-choice.tsx'
import { realName } from './real-names.ts'
import { RoundsField } from './rounds-field.tsx'
import { SeedField } from './seed-field.tsx'
import {
  brokenTimingAssumption,
  type DraftValue,
  draftParameters,
  draftParams,
  nodeCountParameter,
  type SettingsDraft,
  timeBaseIn,
  toDraftValues,
  validateDraftValue,
} from './settings-draft.ts'

interface Props {
  readonly draft: SettingsDraft
  readonly maximumNodes: number
  change(part: Partial<SettingsDraft>): void
}

/** The network parameters that are always shown. */
const NETWORK: readonly string[] = [LATENCY_MIN_TICKS.name, LATENCY_MAX_TICKS.name]
const SHARED = new Set<string>(CLUSTER_PARAMETERS.map(({ name }) => name))

/** The draft's fields. Advanced network and clock settings are collapsed. */
export function SettingsFields({ draft, maximumNodes, change }: Props) {
  const words = useMessages()
  const values = draftParams(draft)
  const nodes = nodeCountParameter(maximumNodes)
  const fieldOf = (parameter: Parameter) => {
    const value = draft.own[parameter.name] ?? valueIn(values, parameter)
    const typed = typeof value === 'number' ? String(value) : value
    const field = {
      real: realName(draft.protocol, parameter.name, values),
      value: typed,
      note: realDefaultNote(parameter, draft, words),
      problem: validateDraftValue(parameter, typed),
      change: (next: DraftValue) => change({ own: { ...draft.own, [parameter.name]: next } }),
    }
    if (isTickDuration(parameter))
      return <RoundsField key={parameter.name} parameter={parameter} pace={timeBaseIn(values)} {...field} />
    const aside = fieldHint(parameter, draft, values, maximumNodes, words)
    return <ParameterField key={parameter.name} parameter={parameter} aside={aside} {...field} />
  }
  const declared = draftParameters(draft).filter(({ applies }) => applies?.(values) ?? true)
  const broken = brokenTimingAssumption(draft, values)
  return (
    <div className="settings-body">
      <p className="note">{words.settings.lead}</p>
      <fieldset>
        <legend>{words.settings.cluster}</legend>
        <ParameterField
          parameter={nodes}
          value={draft.nodes}
          aside={workerCountHint(draft, maximumNodes, words)}
          problem={validateDraftValue(nodes, draft.nodes)}
          change={(typed) => change({ nodes: String(typed) })}
        />
        <SeedField seed={draft.seed} change={(seed) => change({ seed })} />
      </fieldset>
      <fieldset>
        <legend>{words.settings.protocol}</legend>
        <ProtocolChoice
          protocol={draft.protocol}
          choose={(protocol) =>
            change({
              protocol,
              own: {},
              code: protocol === CUSTOM_PROTOCOL ? savedOrBlankScript() : undefined,
            })
          }
          preset={(params) => change({ own: toDraftValues(params) })}
        />
        {declared.filter((parameter) => !isLatency(parameter) && !isAdvanced(parameter)).map(fieldOf)}
      </fieldset>
      <fieldset>
        <legend>{words.settings.messages}</legend>
        {declared.filter(isLatency).map(fieldOf)}
        <ParameterField
          parameter={LOSS}
          value={draft.loss}
          problem={validateDraftValue(LOSS, draft.loss)}
          change={(loss) => change({ loss: String(loss) })}
        />
        {broken && (
          <p className="warning" role="status">
            <Icon name="warning" /> {words.problems[broken.code](broken.values)}
          </p>
        )}
      </fieldset>
      <details>
        <summary>{words.settings.network}</summary>
        <fieldset aria-label={words.settings.network}>{declared.filter(isAdvanced).map(fieldOf)}</fieldset>
      </details>
    </div>
  )
}

function isLatency({ name }: Parameter): boolean {
  return NETWORK.includes(name)
}

function isAdvanced(parameter: Parameter): boolean {
  return !isLatency(parameter) && (parameter.rare === true || SHARED.has(parameter.name))
}
