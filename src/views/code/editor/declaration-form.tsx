import { useId } from 'react'
import { MAX_SETTINGS } from '../../../core/own-protocol.ts'
import type { InputError } from '../../../core/problem.ts'
import { useMessages } from '../../../ui/words.ts'
import { type DeclarationDraft, NEW_SETTING, type SettingDraft } from './declaring.ts'

interface Props {
  readonly typed: DeclarationDraft
  readonly problem: InputError | null
  change(typed: DeclarationDraft): void
}

const NUMBERS = ['default', 'minimum', 'maximum'] as const

/** Edits a custom protocol's declaration: its stamp kind, message kinds and parameters. */
export function DeclarationForm({ typed, problem, change }: Props) {
  const { codeView, problems } = useMessages()
  const { declaring } = codeView
  const id = useId()
  const { settings } = typed
  const set = (at: number, part: Partial<SettingDraft>): void =>
    change({ ...typed, settings: settings.map((one, i) => (i === at ? { ...one, ...part } : one)) })
  return (
    <details className="code-declaration" open>
      <summary>{declaring.heading}</summary>
      <label htmlFor={`${id}-messages`}>{declaring.messages}</label>
      <input
        type="text"
        id={`${id}-messages`}
        value={typed.messages}
        onChange={({ target }) => change({ ...typed, messages: target.value })}
      />
      <label htmlFor={`${id}-stamp`}>{declaring.holds}</label>
      <select
        id={`${id}-stamp`}
        value={typed.stamp}
        onChange={({ target }) =>
          change({ ...typed, stamp: target.value === 'heartbeat' ? 'heartbeat' : 'timestamp' })
        }
      >
        <option value="timestamp">{declaring.timestamps}</option>
        <option value="heartbeat">{declaring.counters}</option>
      </select>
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
            <label key={number}>
              {declaring[number]}
              <input
                type="number"
                value={one[number]}
                onChange={({ target }) => set(at, { [number]: target.value })}
              />
            </label>
          ))}
          <button
            type="button"
            className="quiet"
            onClick={() => change({ ...typed, settings: settings.filter((_, i) => i !== at) })}
          >
            {declaring.remove}
          </button>
        </fieldset>
      ))}
      <button
        type="button"
        disabled={settings.length >= MAX_SETTINGS}
        onClick={() => change({ ...typed, settings: [...settings, NEW_SETTING] })}
      >
        {declaring.add}
      </button>
      <div aria-live="polite">
        {problem && <p className="refused">{problems[problem.code](problem.values)}</p>}
      </div>
    </details>
  )
}
