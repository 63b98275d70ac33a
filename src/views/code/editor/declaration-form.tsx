/** The form that declares a custom protocol's settings, and what its member list holds. */
import { useId, useState } from 'react'
import { fieldError, lookUpLabel } from '../../../locales/label.ts'
import type { RunHandle } from '../../../session/session.ts'
import { typedWork } from '../../../session/storage/typed-work.ts'
import type { Declaration } from '../../../sim/core/protocol.ts'
import {
  type CustomDeclaration,
  type CustomSetting,
  customDeclarationOf,
  MAX_SETTINGS,
  readCustomDeclaration,
  STAMPS,
  scenarioDeclaration,
} from '../../../sim/core/user-code/custom-protocol.ts'
import { Select } from '../../../ui/controls/select.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { NumberField } from '../../fields/number-field.tsx'
import { savedCode } from './run-draft.ts'

interface Props {
  readonly stamp: CustomDeclaration['stamp']
  readonly settings: readonly CustomSetting[]
  change(settings: readonly CustomSetting[]): void
  changeStamp(stamp: CustomDeclaration['stamp']): void
}

const NUMBERS = ['default', 'minimum', 'maximum'] as const

export function DeclarationForm({ stamp, settings, change, changeStamp }: Props) {
  const { declaring } = useMessages().codeView
  const id = useId()
  const set = (at: number, part: Partial<CustomSetting>): void =>
    change(settings.map((one, i) => (i === at ? { ...one, ...part } : one)))
  return (
    <div className="code-declaration">
      <label htmlFor={id}>
        {declaring.holds}{' '}
        <Select
          id={id}
          options={STAMPS}
          value={stamp}
          labelOf={(one) => declaring.stamps[one]}
          change={changeStamp}
        />
      </label>
      <p className="note">{declaring.lead}</p>
      {settings.map((one, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the name changes while it is being typed.
        <fieldset key={at}>
          <legend className="unseen">{declaring.setting(at + 1)}</legend>
          <input
            type="text"
            aria-label={declaring.name}
            placeholder={declaring.name}
            value={one.name}
            onChange={({ target }) => set(at, { name: target.value })}
          />
          {NUMBERS.map((number) => (
            <div key={number}>
              <label htmlFor={`${id}-${at}-${number}`}>{declaring[number]}</label>
              <NumberField
                id={`${id}-${at}-${number}`}
                spec={{ minimum: 0 }}
                checkedByForm
                keptAs={`declaration ${at} ${number}`}
                value={one[number]}
                change={(value) => set(at, { [number]: value })}
              />
            </div>
          ))}
          <button type="button" className="quiet" onClick={() => change(settings.filter((_, i) => i !== at))}>
            {declaring.remove}
          </button>
        </fieldset>
      ))}
      <button
        type="button"
        disabled={settings.length >= MAX_SETTINGS}
        onClick={() => change([...settings, NEW_SETTING])}
      >
        {declaring.add}
      </button>
    </div>
  )
}

const NEW_SETTING: CustomSetting = { name: '', default: 1, minimum: 0, maximum: 100 }

interface DeclarationEditor {
  /** The declaration that the script is compiled against. */
  readonly protocol: Declaration
  /** The custom declaration to store in the run. Undefined for a built-in protocol, as is `form`. */
  readonly declares?: CustomDeclaration
  readonly form?: Props
  /** Why the declaration is invalid. Until that is fixed, the last valid one applies. */
  readonly error: string | null
}

/** Settings that are not valid yet, and the valid ones that they were edited from. Only those are in the draft. */
const unfinished = typedWork<Record<'settings' | 'base', readonly CustomSetting[]>>('declaration')

/** Derives a custom protocol's declaration from the form. Its message kinds stay, because the digest depends on them. */
export function useDeclarationEditor(run: RunHandle): DeclarationEditor {
  const { errors, codeView } = useMessages()
  const { default: initial, minimum, maximum } = codeView.declaring
  const { scenario } = run.store.get()
  const [declares, setDeclares] = useState(() => savedCode(scenario)?.declares)
  const [settings, setSettings] = useState(() => {
    const kept = unfinished.read()
    const saved = declares?.settings ?? []
    return kept && JSON.stringify(kept.base) === JSON.stringify(saved) ? kept.settings : saved
  })
  if (!declares) return { protocol: scenarioDeclaration(scenario, run.registry), error: null }

  const readWith = (typed: readonly CustomSetting[]) =>
    readCustomDeclaration({ ...declares, settings: typed.map((one) => ({ ...one, name: one.name.trim() })) })
  const change = (typed: readonly CustomSetting[]): void => {
    setSettings(typed)
    unfinished.write(readWith(typed).ok ? undefined : { settings: typed, base: declares.settings })
  }
  const read = readWith(settings)
  if (read.ok && JSON.stringify(read.value) !== JSON.stringify(declares)) setDeclares(read.value)
  return {
    protocol: customDeclarationOf(declares),
    declares,
    form: {
      stamp: declares.stamp,
      settings,
      change,
      changeStamp: (stamp) => setDeclares({ ...declares, stamp }),
    },
    error: read.ok
      ? null
      : fieldError(
          errors,
          read.error,
          lookUpLabel({ default: initial, minimum, maximum }, String(read.error.values.name)),
        ),
  }
}
