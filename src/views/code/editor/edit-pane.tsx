import './editing.css'
import { useEffect, useMemo, useRef, useState } from 'react'
import { compile } from '../../../code/program.ts'
import { protocolListingOf } from '../../../code/texts/registry.ts'
import { CUSTOM_PROTOCOL } from '../../../core/own-protocol.ts'
import { readDraft, saveDraft, settleDraft } from '../../../run/drafts.ts'
import { saveOwnCode } from '../../../run/own-code.ts'
import type { Run } from '../../../run/run.ts'
import { useMessages } from '../../../ui/words.ts'
import { useRun } from '../../use-run.ts'
import { LineGlossary } from '../line-words.tsx'
import { TasksButton } from '../tasks-button.tsx'
import { BLANK_SCRIPT } from './blank.ts'
import { DiagnosticList } from './complaints.tsx'
import { DeclarationForm } from './declaration-form.tsx'
import { ApiReference } from './names.tsx'
import { ScriptPresets } from './other-texts.tsx'
import { RunScriptForm } from './run-this.tsx'
import { focusAt, moveCaret, TextEditor } from './text-editor.tsx'
import { useDeclarationEditor } from './use-declaring.ts'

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
    return compiled.ok ? [] : compiled.complaints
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
        complaints={diagnostics}
        field={field}
        change={change}
        label={codeView.editor}
        cursor={line}
        moveCursor={(to) => moveTo(to, field.current?.value ?? text)}
      />
      <div className="code-aside">
        <DiagnosticList
          complaints={diagnostics}
          goTo={(complaint) => field.current && focusAt(field.current, complaint)}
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
