/** The advisor's form: the operator's configuration and cluster. */
import { useEffect, useId, useState } from 'react'
import { usePage } from '../../../../app/page.ts'
import type { Registry } from '../../../../sim/core/scenario.ts'
import { useStore } from '../../../../ui/hooks/use-store.ts'
import { useMessages } from '../../../../ui/messages.ts'
import { NumberField } from '../../../../views/fields/number-field.tsx'
import {
  CONDITION_RANGES,
  type Conditions,
  DEFAULT_QUESTION,
  probeOutlastsInterval,
  type TimeoutQuestion,
  timeoutPlanOf,
} from '../../advisor/plan.ts'
import { defaultSettings, SYSTEMS, type System } from '../../advisor/systems.ts'
import { describeConfigError, describeConfigWarning } from '../../config/describe.ts'
import {
  type Config,
  errorsFor,
  mismatchOf,
  NO_CONFIG,
  needsNaming,
  productName,
  readingOf,
  settingsOf,
} from '../../config/read.ts'
import { formatValue } from '../../config/write.ts'
import { measureIn } from '../../messages/measure.ts'
import { withTimeoutText } from '../../messages/timeout.ts'
import { planText, readPlan } from '../../sweep/plan.ts'
import { keepQuestion, keptConfig } from '../kept-forms.ts'
import type { PlanFormProps } from '../sweep-form.tsx'
import { pasteConfig } from './paste-config.ts'
import './timeout.css'

const FIELDS = Object.keys(CONDITION_RANGES) as (keyof Conditions)[]
const EXAMPLE = 'gossip_lan {\n  probe_interval = "1s"\n  suspicion_mult = 4\n}'

/** Reads a pasted configuration, and asks for the cluster's size, loss, latency and pauses. */
export function TimeoutForm({ cluster: { registry }, start }: PlanFormProps) {
  const page = usePage()
  const messages = withTimeoutText(useMessages())
  const { timeout } = messages
  const measure = measureIn(messages)
  const id = useId()
  const question = useStore(page.forms, (typed) => typed.question) ?? DEFAULT_QUESTION
  const pasted = useStore(page.forms, (typed) => typed.pasted)
  const config = pasted?.config ?? NO_CONFIG
  const [rejection, setRejection] = useState<string | null>(null)
  const isReading = pasted?.reading !== undefined
  useEffect(() => {
    // Reading the text needs the parsers, which load with this form.
    const kept = page.forms.get().pasted ? undefined : keptConfig.read()
    if (kept)
      pasteConfig(
        page.forms,
        kept.text,
        SYSTEMS.find((one) => one.id === kept.systemId),
      )
  }, [page])
  const change = (part: Partial<TimeoutQuestion>): void => {
    setRejection(null)
    page.forms.set({ question: { ...question, ...part } })
    keepQuestion(page.forms)
  }
  const paste = (text: string): void => {
    setRejection(null)
    pasteConfig(page.forms, text)
  }
  const needsSystem = config.systems.length === 0 && needsNaming(config)
  const errors = errorsFor(config, question.system).map((error) => describeConfigError(error, messages))
  const warnings = new Set(config.warnings.map((warning) => describeConfigWarning(warning, messages)))
  const other = isReading ? undefined : mismatchOf(config, question.system)
  if (other) errors.push(timeout.errors.otherSystem(productName(other, config), question.system.name))
  if (probeOutlastsInterval({ ...defaultSettings(question.system, registry), ...question.settings }))
    errors.push(timeout.errors.probeTimeout)
  const submit = (): string | null => {
    if (errors.length > 0 || FIELDS.some((name) => Number.isNaN(question[name]))) return timeout.errors.fields
    const raw = timeoutPlanOf(question, registry)
    const plan = readPlan(raw, registry)
    if (!plan.ok) return messages.errors[plan.error.code](plan.error.values)
    start(planText(raw), plan.value)
    return null
  }
  return (
    <form
      className="measure-form"
      onSubmit={(event) => {
        event.preventDefault()
        setRejection(submit())
      }}
    >
      <section className="timeout-config">
        <div>
          <label htmlFor={`${id}-text`}>{timeout.paste}</label>
          {/* A browser may send spell-checked text to a server, and keep autocompleted text on disk. */}
          <textarea
            id={`${id}-text`}
            rows={7}
            wrap="off"
            spellCheck={false}
            autoComplete="off"
            autoCapitalize="off"
            placeholder={EXAMPLE}
            aria-invalid={errors.length > 0}
            aria-describedby={`${id}-errors ${id}-hint`}
            value={pasted?.text ?? ''}
            onChange={({ target }) => paste(target.value)}
          />
          <div id={`${id}-errors`} aria-live="polite">
            {isReading && <p className="note">{timeout.reading}</p>}
            {errors.map((error) => (
              <p key={error} className="refused">
                {error}
              </p>
            ))}
            {[...warnings].map((warning) => (
              <p key={warning} className="timeout-warning">
                {warning}
              </p>
            ))}
          </div>
          <p id={`${id}-hint`} className="note">
            {timeout.pasteHint}
          </p>
        </div>
        <div>
          <label htmlFor={`${id}-system`}>{timeout.system}</label>
          <select
            id={`${id}-system`}
            value={needsSystem ? '' : question.system.id}
            onChange={({ target }) => {
              const system = SYSTEMS.find((one) => one.id === target.value) as System
              change({ system, settings: settingsOf(config, system) })
              pasteConfig(page.forms, pasted?.text ?? '', system)
            }}
          >
            {/* Without a blank option, the system that is already selected could not be chosen. */}
            {needsSystem && <option value="" disabled />}
            {SYSTEMS.map((system) => (
              <option key={system.id} value={system.id}>
                {system.name}
              </option>
            ))}
          </select>
          {!needsSystem && !other && (
            <CurrentSettings question={question} config={config} registry={registry} />
          )}
        </div>
      </section>
      {FIELDS.map((name) => (
        <div key={name}>
          <label htmlFor={`${id}-${name}`}>{timeout.fields[name]}</label>
          <NumberField
            id={`${id}-${name}`}
            spec={{ ...CONDITION_RANGES[name], ...(name === 'nodes' && { maximum: registry.maximumNodes }) }}
            keptAs={`advisor ${name}`}
            value={question[name]}
            change={(value) => change({ [name]: value })}
          />
        </div>
      ))}
      <button type="submit" className="prime" disabled={isReading}>
        {measure.start}
      </button>
      {rejection && (
        <p className="refused" role="alert">
          {rejection}
        </p>
      )}
      <p className="hint">{timeout.about}</p>
    </form>
  )
}

interface CurrentSettingsProps {
  readonly question: TimeoutQuestion
  readonly config: Config
  readonly registry: Registry
}

/** Lists the system's settings, each with its value and where that comes from. */
function CurrentSettings({ question: { system, settings }, config, registry }: CurrentSettingsProps) {
  const { timeout, format } = withTimeoutText(useMessages())
  const defaults = defaultSettings(system, registry)
  const reading = readingOf(config, system)
  const found = reading?.found
  const others = config.systems.filter((one) => one !== reading).map((one) => one.system.name)
  const sourceOf = (param: string): string => {
    const one = found?.find(({ setting }) => setting.param === param)
    if (one) return one.exact === null ? timeout.fromLine(one.line) : timeout.roundedFrom(one.line, one.exact)
    return param in settings ? '' : timeout.isDefault
  }
  return (
    <>
      <table className="timeout-current" aria-label={timeout.settings}>
        <tbody>
          {system.settings.map((setting) => (
            <tr key={setting.key} className={setting.param in settings ? 'is-set' : undefined}>
              <th scope="row" translate="no">
                {setting.key}
              </th>
              <td>
                {formatValue(system, setting, Number(settings[setting.param] ?? defaults[setting.param]))}
              </td>
              <td>{sourceOf(setting.param)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p className="note" aria-live="polite">
        {found &&
          errorsFor(config, system).length === 0 &&
          timeout.recognised(productName(system, config), found.length)}{' '}
        {others.length > 0 && timeout.alsoFound(format.list(others))}
      </p>
    </>
  )
}
