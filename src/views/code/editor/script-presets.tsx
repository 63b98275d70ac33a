/** The editor's Drafts panel. */
import { LANGUAGE_TAGS } from '../../../locales/language.ts'
import type { RunHandle } from '../../../session/session.ts'
import { earlierScripts } from '../../../session/storage/earlier-scripts.ts'
import { CUSTOM_PROTOCOL } from '../../../sim/core/user-code/custom-protocol.ts'
import { BLANK_SCRIPT, SKELETON_SCRIPT, STARTER_SCRIPT } from '../../../sim/script/templates.ts'
import { useMessages } from '../../../ui/messages.ts'
import { savedOrStarterScript, savedSettingsFor } from './custom-script.ts'

interface ScriptPresetsProps {
  readonly run: RunHandle
  readonly text: string
  /** The source before any edits. */
  readonly original: string
  /** The draft saved earlier, if any. */
  readonly savedDraft: string | null
  /** The latest version that an edit overwrote, if any. */
  readonly replaced: string | null
  /** Whether the protocol is already a custom one. */
  readonly isCustom: boolean
  replace(source: string): void
}

/**
 * Buttons that replace the source with the original, an earlier draft or a template. Each can be undone.
 */
export function ScriptPresets({
  run,
  text,
  original,
  savedDraft,
  replaced,
  isCustom,
  replace,
}: ScriptPresetsProps) {
  const { codeView, language } = useMessages()
  const earlier = earlierScripts(run.protocol.name).map(({ text: source, savedAt }) => {
    const when = new Date(savedAt).toLocaleString(LANGUAGE_TAGS[language], {
      dateStyle: 'medium',
      timeStyle: 'medium',
    })
    return { label: codeView.restoreEarlier(when, source.trimEnd().split('\n').length), source }
  })
  const isTemplate = [SKELETON_SCRIPT, STARTER_SCRIPT, BLANK_SCRIPT].includes(text)
  const presets = [
    // After a template has replaced the user's script, going back discards nothing of theirs.
    { label: isCustom && isTemplate ? codeView.restoreRunning : codeView.discardChanges, source: original },
    { label: codeView.restoreDraft, source: savedDraft ?? original },
    { label: codeView.storage.restore, source: replaced ?? original },
    { label: codeView.skeleton, source: isCustom ? SKELETON_SCRIPT : original },
    { label: codeView.starter, source: isCustom ? STARTER_SCRIPT : original },
    { label: codeView.blank, source: BLANK_SCRIPT },
    ...earlier,
  ].filter(({ source }, i, all) => source !== text && all.findIndex((one) => one.source === source) === i)
  const createProtocol = (): void => {
    const { nodes, seed, actions } = run.store.get().scenario
    const code = savedOrStarterScript()
    void run.load({ protocol: CUSTOM_PROTOCOL, nodes, seed, actions, code, params: savedSettingsFor(code) })
  }
  return (
    <p className="code-presets">
      {presets.map(({ label, source }) => (
        <button key={source} type="button" className="quiet" onClick={() => replace(source)}>
          {label}
        </button>
      ))}
      {!isCustom && (
        <button type="button" className="quiet" onClick={createProtocol}>
          {codeView.createProtocol}
        </button>
      )}
    </p>
  )
}
