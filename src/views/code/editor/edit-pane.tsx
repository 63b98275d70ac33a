/**
 * The script editor's pane: the editor, its diagnostics, the API reference and the buttons that replace the
 * script.
 */
import { type RefObject, useEffect, useMemo, useRef, useState } from 'react'
import { readDraft, saveDraft, saveOwnCode, settleDraft } from '../../../session/drafts.ts'
import type { Run } from '../../../session/session.ts'
import { CUSTOM_PROTOCOL } from '../../../sim/core/custom-protocol.ts'
import type { Diagnostic } from '../../../sim/core/diagnostic.ts'
import { protocolListingOf } from '../../../sim/script/listings/registry.ts'
import { compile } from '../../../sim/script/program.ts'
import { useMessages } from '../../../ui/messages.ts'
import { useRun } from '../../use-run.ts'
import { InlineCode } from '../inline-code.tsx'
import { TasksButton } from '../tasks-button.tsx'
import { LineGlossary } from '../token-help.tsx'
import { BLANK_SCRIPT, savedOrBlankScript } from './custom-script.ts'
import { DeclarationForm, useDeclarationEditor } from './declaration-form.tsx'
import { RunScriptForm } from './run-script-form.tsx'
import { applyEdit, focusAt, moveCaret, TextEditor } from './text-editor.tsx'
import './editing.css'

interface Props {
  readonly run: Run
  /**
   * The draft's key: the custom source being edited, or the name of the protocol whose listing is being
   * edited.
   */
  readonly began: string
  /** The cursor's line (1-based). */
  readonly line: number
  /** Reports the cursor's line and the current source. */
  moveTo(line: number, text: string): void
  /** Returns to the debugger. */
  close(): void
}

/** Edits, checks and runs the protocol's script. The draft persists when the user leaves the view. */
export function EditPane({ run, began, line, moveTo, close }: Props) {
  const { codeView } = useMessages()
  const params = useRun(run, ({ scenario }) => scenario.params)
  const declaring = useDeclarationEditor(run)
  const { protocol, declares } = declaring
  const field = useRef<HTMLTextAreaElement>(null)
  const [kept] = useState(() => readDraft(began))
  const original = began === protocol.name ? (protocolListingOf(began)?.text ?? BLANK_SCRIPT) : began
  const [text, setText] = useState(kept ?? original)
  const change = (source: string): void => {
    setText(source)
    saveDraft(began, source === original ? null : source)
  }
  // biome-ignore lint/correctness/useExhaustiveDependencies: the initial line applies only on mount.
  useEffect(() => {
    if (!field.current) return
    // The button that opened the editor has unmounted and lost the focus. Do not steal focus from elsewhere.
    if (document.activeElement === document.body) field.current.focus({ preventScroll: true })
    moveCaret(field.current, { line, column: 1 })
  }, [])
  useEffect(() => {
    if (declares) saveOwnCode({ text, members: '', declares })
  }, [text, declares])
  const diagnostics = useMemo(() => {
    const compiled = compile(text, protocol)
    return compiled.ok ? [] : compiled.diagnostics
  }, [text, protocol])
  const done = (): void => {
    settleDraft(protocol.name, began, text)
    close()
  }
  return (
    <section className="code editing">
      <div className="code-bar">
        <p>
          <strong>{codeView.yourText}</strong>
        </p>
        <button type="button" className="quiet" onClick={close}>
          {codeView.read}
        </button>
        <TasksButton />
      </div>
      <TextEditor
        text={text}
        params={params}
        diagnostics={diagnostics}
        field={field}
        change={change}
        label={codeView.editor}
        cursor={line}
        moveCursor={(to) => moveTo(to, field.current?.value ?? text)}
      />
      <div className="code-aside">
        <DiagnosticList
          diagnostics={diagnostics}
          goTo={(diagnostic) => field.current && focusAt(field.current, diagnostic)}
        />
        <RunScriptForm
          run={run}
          code={{ text, ...(declares && { declares }) }}
          isWrong={diagnostics.length > 0 || declaring.problem !== null}
          done={done}
        />
        {declaring.draft && (
          <DeclarationForm typed={declaring.draft} problem={declaring.problem} change={declaring.change} />
        )}
        <LineGlossary line={text.split('\n')[line - 1] ?? ''} params={params} />
        <ApiReference kinds={protocol.messageKinds.map(({ name }) => name)} />
        <ScriptPresets
          run={run}
          field={field}
          text={text}
          original={original}
          kept={kept}
          isOwn={protocol.name === CUSTOM_PROTOCOL}
        />
        <p className="note">{codeView.editorKeys}</p>
      </div>
    </section>
  )
}

interface DiagnosticListProps {
  readonly diagnostics: readonly Diagnostic[]
  goTo(diagnostic: Diagnostic): void
}

/** Lists a script's diagnostics. Clicking one jumps to its line. */
function DiagnosticList({ diagnostics, goTo }: DiagnosticListProps) {
  const { code, codeView } = useMessages()
  return (
    <div className="code-diagnostics" aria-live="polite">
      {diagnostics.length === 0 && <p>{codeView.canRun}</p>}
      <ul>
        {diagnostics.map((diagnostic) => (
          <li key={`${diagnostic.line} ${diagnostic.column}`}>
            <button type="button" onClick={() => goTo(diagnostic)}>
              <InlineCode>{code.diagnostic(diagnostic)}</InlineCode>
            </button>
          </li>
        ))}
      </ul>
    </div>
  )
}

/** The script API reference: the handlers that a script defines and the built-ins that it can call. */
function ApiReference({ kinds }: { readonly kinds: readonly string[] }) {
  const { codeNames, codeView } = useMessages()
  return (
    <details>
      <summary>{codeView.names}</summary>
      <p className="note">{codeView.namesGiven(kinds.map((kind) => `'${kind}'`).join(', '))}</p>
      <dl className="code-names">
        {Object.entries(codeNames).map(([name, entry]) => (
          <div key={name}>
            <dt>
              <code>{entry.written}</code>
            </dt>
            <dd>{entry.means}</dd>
          </div>
        ))}
      </dl>
    </details>
  )
}

interface ScriptPresetsProps {
  readonly run: Run
  readonly field: RefObject<HTMLTextAreaElement | null>
  readonly text: string
  /** The source before any edits. */
  readonly original: string
  /** The draft saved earlier, if any. */
  readonly kept: string | null
  /** Whether the protocol is already a custom one. */
  readonly isOwn: boolean
}

/**
 * Buttons that replace the source with the original, the saved draft or a blank script. Each can be undone.
 */
function ScriptPresets({ run, field, text, original, kept, isOwn }: ScriptPresetsProps) {
  const { codeView } = useMessages()
  const others = [
    { label: codeView.takeBack, other: original },
    { label: codeView.bringBack, other: kept ?? original },
    { label: codeView.blank, other: BLANK_SCRIPT },
  ].filter(({ other }, i, all) => other !== text && all.findIndex((one) => one.other === other) === i)
  const replace = (other: string): void => {
    if (field.current) applyEdit(field.current, { text: other, from: 0, to: text.length, chosen: [0, 0] })
  }
  const makeOwn = (): void => {
    const { nodes, seed, actions } = run.store.get().scenario
    void run.load({ protocol: CUSTOM_PROTOCOL, nodes, seed, actions, code: savedOrBlankScript() })
  }
  return (
    <p className="code-others">
      {others.map(({ label, other }) => (
        <button key={label} type="button" className="quiet" onClick={() => replace(other)}>
          {label}
        </button>
      ))}
      {!isOwn && (
        <button type="button" className="quiet" onClick={makeOwn}>
          {codeView.makeOwn}
        </button>
      )}
    </p>
  )
}
