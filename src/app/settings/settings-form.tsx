import './settings-form.css'
import type { FormEvent } from 'react'
import { actionLabel } from '../../locales/label.ts'
import type { Run } from '../../run/run.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/words.ts'
import { adaptActions } from './settings-draft.ts'
import { SettingsFields } from './settings-fields.tsx'
import { useSettingsDraft } from './use-draft.ts'

interface Props {
  readonly run: Run
  close(): void
}

/** Further actions are shown as a count. */
const MAX_NAMED = 6

/** The settings form: its fields, the actions that would be dropped, and its buttons. */
export function SettingsForm({ run, close }: Props) {
  const words = useMessages()
  const { draft, scenario, isOther, refused, isStarting, change, apply, compare } = useSettingsDraft(
    run,
    close,
  )
  const { dropped } = adaptActions(draft, scenario)
  const submit = (event: FormEvent): void => {
    event.preventDefault()
    void apply()
  }
  return (
    <form className="settings" onSubmit={submit} noValidate>
      <SettingsFields draft={draft} maximumNodes={run.registry.maximumNodes} change={change} />
      {dropped.length > 0 && (
        <p className="warning" role="status">
          <Icon name="warning" />{' '}
          {words.settings.goes(
            dropped
              .slice(0, MAX_NAMED)
              .map((action) => actionLabel(words.faultWords, action, scenario.params)),
            Math.max(0, dropped.length - MAX_NAMED),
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
