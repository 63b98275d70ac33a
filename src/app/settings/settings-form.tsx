import './settings-form.css'
import type { FormEvent } from 'react'
import { CLUSTER_PARAMETERS, LATENCY_MAX_TICKS, LATENCY_MIN_TICKS } from '../../core/cluster-parameters.ts'
import { OWN } from '../../core/own-protocol.ts'
import { type Parameter, valueIn } from '../../core/parameter.ts'
import { LOSS } from '../../core/steady-loss.ts'
import { actionInWords } from '../../locales/label.ts'
import type { Run } from '../../run/run.ts'
import { Icon } from '../../ui/icon.tsx'
import { useLaterWords } from '../../ui/words.ts'
import { ownCode } from '../../views/code/editor/own-code.ts'
import { asideOf, noteOn, workersOf } from './aside.ts'
import { ParameterField } from './parameter-field.tsx'
import { ProtocolChoice } from './protocol-choice.tsx'
import { realName } from './real-names.ts'
import { SeedField } from './seed-field.tsx'
import {
  brokenPremise,
  declarationsOf,
  nodesUpTo,
  ownOf,
  problemWith,
  replan,
  valuesOf,
} from './settings-draft.ts'
import { useDraft } from './use-draft.ts'

interface Props {
  readonly run: Run
  close(): void
}

/** What one asks of a network first. */
const NETWORK: readonly string[] = [LATENCY_MIN_TICKS.name, LATENCY_MAX_TICKS.name]
/** More actions than these are counted, and not named. */
const MOST_NAMED = 6

/** The scenario as a form: few fields first, the network and the clocks behind one click. */
export function SettingsForm({ run, close }: Props) {
  const words = useLaterWords()
  const { draft, scenario, isOther, refused, isStarting, change, apply, compare } = useDraft(run, close)
  const values = valuesOf(draft)
  const { maximumNodes } = run.registry
  const nodes = nodesUpTo(maximumNodes)
  const fieldOf = (parameter: Parameter) => {
    const value = draft.own[parameter.name] ?? valueIn(values, parameter)
    const typed = typeof value === 'number' ? String(value) : value
    return (
      <ParameterField
        key={parameter.name}
        parameter={parameter}
        real={realName(draft.protocol, parameter.name, values)}
        value={typed}
        aside={asideOf(parameter, draft, values, maximumNodes, words)}
        note={noteOn(parameter, draft, words)}
        problem={problemWith(parameter, typed)}
        change={(next) => change({ own: { ...draft.own, [parameter.name]: next } })}
      />
    )
  }
  const shared = new Set<string>(CLUSTER_PARAMETERS.map(({ name }) => name))
  const declared = declarationsOf(draft).filter(({ applies }) => applies?.(values) ?? true)
  const isLatency = ({ name }: Parameter): boolean => NETWORK.includes(name)
  const isLater = (parameter: Parameter): boolean =>
    !isLatency(parameter) && (parameter.rare === true || shared.has(parameter.name))
  const { go } = replan(draft, scenario)
  const broken = brokenPremise(draft, values)
  const submit = (event: FormEvent): void => {
    event.preventDefault()
    void apply()
  }
  return (
    <form className="settings" onSubmit={submit} noValidate>
      <div className="settings-body">
        <p className="note">{words.settings.lead}</p>
        <fieldset>
          <legend>{words.settings.cluster}</legend>
          <ParameterField
            parameter={nodes}
            value={draft.nodes}
            aside={workersOf(draft, maximumNodes, words)}
            problem={problemWith(nodes, draft.nodes)}
            change={(typed) => change({ nodes: String(typed) })}
          />
          <SeedField seed={draft.seed} change={(seed) => change({ seed })} />
        </fieldset>
        <fieldset>
          <legend>{words.settings.protocol}</legend>
          <ProtocolChoice
            protocol={draft.protocol}
            choose={(protocol) =>
              change({ protocol, own: {}, code: protocol === OWN ? ownCode() : undefined })
            }
            preset={(params) => change({ own: ownOf(params) })}
          />
          {declared.filter((parameter) => !isLatency(parameter) && !isLater(parameter)).map(fieldOf)}
        </fieldset>
        <fieldset>
          <legend>{words.settings.messages}</legend>
          {declared.filter(isLatency).map(fieldOf)}
          <ParameterField
            parameter={LOSS}
            value={draft.loss}
            problem={problemWith(LOSS, draft.loss)}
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
          <fieldset aria-label={words.settings.network}>{declared.filter(isLater).map(fieldOf)}</fieldset>
        </details>
      </div>
      {go.length > 0 && (
        <p className="warning" role="status">
          <Icon name="warning" />{' '}
          {words.settings.goes(
            go.slice(0, MOST_NAMED).map((action) => actionInWords(words.faultWords, action, scenario.params)),
            Math.max(0, go.length - MOST_NAMED),
          )}
        </p>
      )}
      {refused && (
        <p className="refused" role="alert">
          <Icon name="warning" /> {words.problems[refused.code](refused.values)}
        </p>
      )}
      <div className="dialog-foot">
        <button type="button" onClick={close}>
          {words.settings.cancel}
        </button>
        {isOther && (
          <button type="button" onClick={() => void compare()}>
            {words.compare.withThis}
          </button>
        )}
        <button type="submit" className="prime" aria-busy={isStarting}>
          {isStarting ? words.settings.starting : words.settings.apply}
        </button>
      </div>
    </form>
  )
}
