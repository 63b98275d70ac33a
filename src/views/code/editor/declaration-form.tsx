/** The form that declares a custom protocol's stamp kind, message kinds and parameters. */
import { useId, useMemo, useState } from 'react'
import type { Run } from '../../../session/session.ts'
import {
  type CustomDeclaration,
  type CustomSetting,
  customDeclarationOf,
  MAX_SETTINGS,
  readCustomDeclaration,
} from '../../../sim/core/custom-protocol.ts'
import type { Declaration } from '../../../sim/core/protocol.ts'
import type { InputError, Result } from '../../../sim/core/result.ts'
import { useMessages } from '../../../ui/messages.ts'
import { Select } from '../../../ui/select.tsx'
import { NumberField } from '../../fields/number-field.tsx'

interface Props {
  readonly draft: DeclarationDraft
  readonly error: InputError | null
  change(draft: DeclarationDraft): void
}

const NUMBERS = ['default', 'minimum', 'maximum'] as const

/** Edits a custom protocol's declaration: its stamp kind, message kinds and parameters. */
export function DeclarationForm({ draft, error, change }: Props) {
  const { codeView, errors } = useMessages()
  const { declaring } = codeView
  const id = useId()
  const { settings } = draft
  const set = (at: number, part: Partial<CustomSetting>): void =>
    change({ ...draft, settings: settings.map((one, i) => (i === at ? { ...one, ...part } : one)) })
  return (
    <details className="code-declaration" open>
      <summary>{declaring.heading}</summary>
      <label htmlFor={`${id}-messages`}>{declaring.messages}</label>
      <input
        type="text"
        id={`${id}-messages`}
        value={draft.messages}
        onChange={({ target }) => change({ ...draft, messages: target.value })}
      />
      <label htmlFor={`${id}-stamp`}>{declaring.holds}</label>
      <Select
        id={`${id}-stamp`}
        options={['timestamp', 'heartbeat']}
        value={draft.stamp}
        labelOf={(stamp) => (stamp === 'timestamp' ? declaring.timestamps : declaring.counters)}
        change={(stamp) => change({ ...draft, stamp })}
      />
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
                value={one[number]}
                change={(value) => set(at, { [number]: value })}
              />
            </div>
          ))}
          <button
            type="button"
            className="quiet"
            onClick={() => change({ ...draft, settings: settings.filter((_, i) => i !== at) })}
          >
            {declaring.remove}
          </button>
        </fieldset>
      ))}
      <button
        type="button"
        disabled={settings.length >= MAX_SETTINGS}
        onClick={() => change({ ...draft, settings: [...settings, NEW_SETTING] })}
      >
        {declaring.add}
      </button>
      <div aria-live="polite">{error && <p className="refused">{errors[error.code](error.values)}</p>}</div>
    </details>
  )
}

interface DeclarationDraft {
  readonly stamp: CustomDeclaration['stamp']
  /** Comma-separated. */
  readonly messages: string
  readonly settings: readonly CustomSetting[]
}

const NEW_SETTING: CustomSetting = { name: '', default: 1, minimum: 0, maximum: 100 }

/** Converts a declaration to form state. */
function toDeclarationDraft({ stamp, messages, settings }: CustomDeclaration): DeclarationDraft {
  return { stamp, messages: messages.join(', '), settings }
}

/** Parses and validates the form state. */
function parseDeclarationDraft({ stamp, messages, settings }: DeclarationDraft): Result<CustomDeclaration> {
  return readCustomDeclaration({
    stamp,
    messages: messages.split(/[,，、]/).flatMap((name) => name.trim() || []),
    settings: settings.map((one) => ({ ...one, name: one.name.trim() })),
  })
}

interface DeclarationEditor {
  /** The declaration that the script is compiled against. */
  readonly protocol: Declaration
  /** The custom declaration to store in the run. Undefined for a built-in protocol. */
  readonly declares: CustomDeclaration | undefined
  readonly draft: DeclarationDraft | null
  /** The form's validation error. Until it is fixed, the last valid declaration applies. */
  readonly error: InputError | null
  change(draft: DeclarationDraft): void
}

/** Holds the declaration form's state and the last valid declaration. */
export function useDeclarationEditor(run: Run): DeclarationEditor {
  const [declares, setDeclares] = useState(() => run.store.get().scenario.code?.declares)
  const [draft, setDraft] = useState(() => declares && toDeclarationDraft(declares))
  const [error, setError] = useState<InputError | null>(null)
  const custom = useMemo(() => declares && customDeclarationOf(declares), [declares])
  return {
    declares,
    draft: draft ?? null,
    error,
    protocol: custom ?? run.protocol,
    change(next) {
      setDraft(next)
      const read = parseDeclarationDraft(next)
      setError(read.ok ? null : read.error)
      if (read.ok) setDeclares(read.value)
    },
  }
}
