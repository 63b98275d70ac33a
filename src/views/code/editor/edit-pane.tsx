import './editing.css'
import { useEffect, useMemo, useRef, useState } from 'react'
import { compile } from '../../../code/program.ts'
import { teachingTextOf } from '../../../code/texts/registry.ts'
import { OWN } from '../../../core/own-protocol.ts'
import { keepDraft, readDraft, settleDraft } from '../../../run/drafts.ts'
import { keepOwnCode } from '../../../run/own-code.ts'
import type { Run } from '../../../run/run.ts'
import { useWords } from '../../../ui/words.ts'
import { useRun } from '../../use-run.ts'
import { LineWords } from '../line-words.tsx'
import { TasksButton } from '../tasks-button.tsx'
import { BLANK } from './blank.ts'
import { Complaints } from './complaints.tsx'
import { DeclarationForm } from './declaration-form.tsx'
import { Names } from './names.tsx'
import { OtherTexts } from './other-texts.tsx'
import { RunThis } from './run-this.tsx'
import { goTo, moveInto, TextEditor } from './text-editor.tsx'
import { useDeclaring } from './use-declaring.ts'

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
  const { codeView } = useWords()
  const params = useRun(run, ({ scenario }) => scenario.params)
  const declaring = useDeclaring(run)
  const { protocol, declares } = declaring
  const field = useRef<HTMLTextAreaElement>(null)
  const [kept] = useState(() => readDraft(began))
  const original = began === protocol.name ? (teachingTextOf(began)?.text ?? BLANK) : began
  const [text, setText] = useState(kept ?? original)
  const change = (source: string): void => {
    setText(source)
    keepDraft(began, source === original ? null : source)
  }
  // biome-ignore lint/correctness/useExhaustiveDependencies: the initial line applies only on mount.
  useEffect(() => {
    if (!field.current) return
    // The button that opened the editor has unmounted and lost the focus. Do not steal focus from elsewhere.
    if (document.activeElement === document.body) field.current.focus({ preventScroll: true })
    moveInto(field.current, { line, column: 1 })
  }, [])
  useEffect(() => {
    if (declares) keepOwnCode({ text, members: '', declares })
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
        <Complaints
          complaints={diagnostics}
          goTo={(complaint) => field.current && goTo(field.current, complaint)}
        />
        <RunThis
          run={run}
          code={{ text, ...(declares && { declares }) }}
          isWrong={diagnostics.length > 0 || declaring.problem !== null}
          done={done}
        />
        {declaring.draft && (
          <DeclarationForm typed={declaring.draft} problem={declaring.problem} change={declaring.change} />
        )}
        <LineWords line={text.split('\n')[line - 1] ?? ''} params={params} />
        <Names kinds={protocol.messageKinds.map(({ name }) => name)} />
        <OtherTexts
          run={run}
          field={field}
          text={text}
          original={original}
          kept={kept}
          isOwn={protocol.name === OWN}
        />
        <p className="note">{codeView.editorKeys}</p>
      </div>
    </section>
  )
}
