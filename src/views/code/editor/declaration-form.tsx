/** The form that declares a custom protocol's stamp kind, message kinds and parameters. */
import { useId, useMemo, useState } from 'react'
import type { Run } from '../../../session/session.ts'
import {
  type Code,
  type CustomDeclaration,
  type CustomSetting,
  customDeclarationOf,
  MAX_KINDS,
  MAX_SETTINGS,
  readCustomDeclaration,
} from '../../../sim/core/custom-protocol.ts'
import type { Declaration } from '../../../sim/core/protocol.ts'
import { sentKinds } from '../../../sim/script/sent-kinds.ts'
import { useMessages } from '../../../ui/messages.ts'
import { Select } from '../../../ui/select.tsx'
import { NumberField } from '../../fields/number-field.tsx'
import { savedCode } from './run-draft.ts'

interface Props {
  readonly draft: DeclarationDraft
  /** The message kinds that the script is seen to send. */
  readonly sent: readonly string[]
  change(draft: DeclarationDraft): void
}

const NUMBERS = ['default', 'minimum', 'maximum'] as const

/** Chooses whether the views show the numbers in the member list as times or as counters. */
export function StampField({ draft, change }: Props) {
  const { declaring } = useMessages().codeView
  const id = useId()
  return (
    <label htmlFor={id}>
      {declaring.holds}
      <Select
        id={id}
        options={['timestamp', 'heartbeat']}
        value={draft.stamp}
        labelOf={(stamp) => (stamp === 'timestamp' ? declaring.timestamps : declaring.counters)}
        change={(stamp) => change({ ...draft, stamp })}
      />
    </label>
  )
}

/** Edits a custom protocol's message kinds and parameters. */
export function DeclarationForm({ draft, sent, change }: Props) {
  const { codeView, format } = useMessages()
  const { declaring } = codeView
  const id = useId()
  const { settings } = draft
  const set = (at: number, part: Partial<CustomSetting>): void =>
    change({ ...draft, settings: settings.map((one, i) => (i === at ? { ...one, ...part } : one)) })
  return (
    <div className="code-declaration">
      {sent.length > 0 && <p>{declaring.sent(format.list(sent))}</p>}
      <label htmlFor={`${id}-messages`}>{declaring.messages}</label>
      <input
        type="text"
        id={`${id}-messages`}
        value={draft.messages}
        onChange={({ target }) => change({ ...draft, messages: target.value })}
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
    </div>
  )
}

interface DeclarationDraft {
  readonly stamp: CustomDeclaration['stamp']
  /** The kinds that cannot be read from the script, comma-separated. */
  readonly messages: string
  readonly settings: readonly CustomSetting[]
}

const NEW_SETTING: CustomSetting = { name: '', default: 1, minimum: 0, maximum: 100 }

/** Converts a custom protocol to form state. */
function toDeclarationDraft({ text, declares }: Code): DeclarationDraft | undefined {
  const sent = sentKinds(text)
  return (
    declares && { ...declares, messages: declares.messages.filter((kind) => !sent.includes(kind)).join(', ') }
  )
}

/** Returns the sent and the typed kinds. Those of the run keep their order, which is part of its digest. */
function kindsToDeclare(sent: readonly string[], typed: string, running: readonly string[]): string[] {
  const kinds = [...sent, ...typed.split(/[,，、]/).flatMap((name) => name.trim() || [])]
  return [...new Set([...running.filter((kind) => kinds.includes(kind)), ...kinds])]
}

interface DeclarationEditor {
  /** The declaration that the script is compiled against. */
  readonly protocol: Declaration
  /** The custom declaration to store in the run. Undefined for a built-in protocol, as is `form`. */
  readonly declares?: CustomDeclaration
  readonly form?: Props
  /** Why the declaration is invalid. Until that is fixed, the last valid one applies. */
  readonly error: string | null
}

/** Derives a custom protocol's declaration from its script and the form. */
export function useDeclarationEditor(run: Run, text: string): DeclarationEditor {
  const { codeView, errors } = useMessages()
  const { scenario } = run.store.get()
  const [initial] = useState(() => savedCode(scenario))
  const [draft, change] = useState(() => initial && toDeclarationDraft(initial))
  const [declares, setDeclares] = useState(initial?.declares)
  const sent = useMemo(() => sentKinds(text), [text])
  if (!draft || !declares) return { protocol: run.protocol, error: null }

  const messages = kindsToDeclare(sent, draft.messages, scenario.code?.declares?.messages ?? [])
  const settings = draft.settings.map((one) => ({ ...one, name: one.name.trim() }))
  const read = readCustomDeclaration({ stamp: draft.stamp, messages, settings })
  if (read.ok && JSON.stringify(read.value) !== JSON.stringify(declares)) setDeclares(read.value)
  const error = read.ok ? null : errors[read.error.code](read.error.values)
  return {
    protocol: customDeclarationOf(declares),
    declares,
    form: { draft, sent, change },
    error: messages.length > MAX_KINDS ? codeView.declaring.tooManyKinds(MAX_KINDS) : error,
  }
}
